/** Parses, binds and evaluates a text as every kind of expression. Only a ValidationException may refuse it. */
import assert from "node:assert/strict";
import type { Item } from "../../../core/items/attribute-value.js";
import { CoveyError } from "../../../core/errors.js";
import {
  applyUpdate,
  bindCondition,
  bindProjection,
  bindUpdate,
  evaluateCondition,
  keyConditionOf,
  keyTermsOf,
  parseCondition,
  parseKeyCondition,
  parseProjection,
  parseUpdate,
  project,
  Substitutions,
} from "../../../database/expressions/expressions.js";

function substitutions(): Substitutions {
  const values = { ":s": { S: "a" }, ":n": { N: "1" }, ":l": { L: [{ N: "1" }] }, ":ss": { SS: ["a"] } };
  return new Substitutions({ "#n": "d" }, values);
}

/** The number of runs so far that were not refused. */
export let accepted = 0;

function mayRefuse(run: () => void): void {
  try {
    run();
    accepted++;
  } catch (error) {
    if (!(error instanceof CoveyError)) throw error;
    assert.equal(error.code, "ValidationException");
    assert.notEqual(error.message, "");
  }
}

export function runAll(source: string, item: Item): void {
  for (const kind of ["ConditionExpression", "FilterExpression"] as const) {
    mayRefuse(() => evaluateCondition(bindCondition(parseCondition(source, kind), substitutions()), item));
  }
  mayRefuse(() => {
    const terms = keyTermsOf(bindCondition(parseKeyCondition(source), substitutions()));
    keyConditionOf(terms, { partition: [{ name: "a", type: "S" }], sort: [{ name: "b", type: "N" }] });
  });
  mayRefuse(() => applyUpdate(bindUpdate(parseUpdate(source), substitutions()), item, { a: { S: "k" } }));
  mayRefuse(() => project(bindProjection(parseProjection(source), substitutions()), item));
}
