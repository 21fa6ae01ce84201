/**
 * Wire format for sending a request's expressions to the replica that evaluates them. Each is sent as text with its
 * names and values, or as the equivalent legacy parameter. The coordinator has already validated them, and the replica
 * binds them again. Both sides cache parse results by text.
 *
 *     flags (1), then for each flag set: text or JSON as length-prefixed UTF-8
 */
import type { AttributeValue } from "../../core/items/attribute-value.js";
import { MalformedRecordError, type ByteReader, type ByteWriter } from "../../core/byte-writer.js";
import type { ConditionKind } from "../../core/expressions/syntax.js";
import {
  bindCondition,
  bindProjection,
  bindUpdate,
  conditionFromExpected,
  conditionFromFilter,
  parseCondition,
  parseProjection,
  parseUpdate,
  projectionFromAttributesToGet,
  Substitutions,
  updateFromAttributeUpdates,
  type BoundCondition,
  type BoundProjection,
  type BoundUpdate,
} from "../expressions/expressions.js";

/** A `ConditionExpression`, a `FilterExpression`, or the legacy equivalent. */
export type ConditionClause =
  | { readonly kind: "expression"; readonly text: string }
  | { readonly kind: "expected"; readonly expected: unknown; readonly operator: unknown }
  | { readonly kind: "filter"; readonly filter: unknown; readonly operator: unknown };

export type UpdateClause =
  | { readonly kind: "expression"; readonly text: string }
  | { readonly kind: "attributeUpdates"; readonly updates: unknown };

export type ProjectionClause =
  | { readonly kind: "expression"; readonly text: string }
  | { readonly kind: "attributesToGet"; readonly names: readonly string[] };

export interface Clauses {
  readonly condition?: ConditionClause | undefined;
  readonly update?: UpdateClause | undefined;
  readonly projection?: ProjectionClause | undefined;
  readonly names?: Readonly<Record<string, string>> | undefined;
  readonly values?: Readonly<Record<string, AttributeValue>> | undefined;
}

export const NO_CLAUSES: Clauses = Object.freeze({});

const Flag = {
  conditionText: 0x01,
  conditionLegacy: 0x02,
  updateText: 0x04,
  updateLegacy: 0x08,
  projectionText: 0x10,
  projectionLegacy: 0x20,
  names: 0x40,
  values: 0x80,
} as const;

export function writeClauses(writer: ByteWriter, clauses: Clauses): void {
  const { condition, update, projection, names, values } = clauses;
  let flags = 0;
  if (condition) flags |= condition.kind === "expression" ? Flag.conditionText : Flag.conditionLegacy;
  if (update) flags |= update.kind === "expression" ? Flag.updateText : Flag.updateLegacy;
  if (projection) flags |= projection.kind === "expression" ? Flag.projectionText : Flag.projectionLegacy;
  if (names) flags |= Flag.names;
  if (values) flags |= Flag.values;
  writer.byte(flags);
  if (condition) writer.string(condition.kind === "expression" ? condition.text : JSON.stringify(condition));
  if (update) writer.string(update.kind === "expression" ? update.text : JSON.stringify(update));
  if (projection)
    writer.string(projection.kind === "expression" ? projection.text : JSON.stringify(projection));
  if (names) writer.string(JSON.stringify(names));
  if (values) writer.string(JSON.stringify(values));
}

export function readClauses(reader: ByteReader): Clauses {
  const flags = reader.byte();
  if (flags === 0) return NO_CLAUSES;
  return {
    condition: readClause<ConditionClause>(reader, flags, Flag.conditionText, Flag.conditionLegacy),
    update: readClause<UpdateClause>(reader, flags, Flag.updateText, Flag.updateLegacy),
    projection: readClause<ProjectionClause>(reader, flags, Flag.projectionText, Flag.projectionLegacy),
    names: flags & Flag.names ? (readJson(reader) as Record<string, string>) : undefined,
    values: flags & Flag.values ? (readJson(reader) as Record<string, AttributeValue>) : undefined,
  };
}

/** Clauses with their names and values resolved, ready to evaluate. */
export interface BoundClauses {
  readonly condition?: BoundCondition | undefined;
  readonly update?: BoundUpdate | undefined;
  readonly projection?: BoundProjection | undefined;
}

const NOTHING_BOUND: BoundClauses = Object.freeze({});

/** Binds clauses that the coordinator has already validated. `kind` says how to parse the text in `condition`. */
export function bindTrusted(clauses: Clauses, kind: ConditionKind): BoundClauses {
  const { condition, update, projection } = clauses;
  if (!condition && !update && !projection) return NOTHING_BOUND;
  const substitutions = Substitutions.trusted(clauses.names, clauses.values);
  return {
    condition: condition && bindConditionClause(condition, kind, substitutions),
    update: update && bindUpdateClause(update, substitutions),
    projection: projection && bindProjectionClause(projection, substitutions),
  };
}

export function bindConditionClause(
  clause: ConditionClause,
  kind: ConditionKind,
  substitutions: Substitutions,
): BoundCondition {
  switch (clause.kind) {
    case "expression":
      return bindCondition(parseCondition(clause.text, kind), substitutions);
    case "expected":
      return conditionFromExpected(clause.expected, clause.operator);
    case "filter":
      return conditionFromFilter(clause.filter, clause.operator);
  }
}

export function bindUpdateClause(clause: UpdateClause, substitutions: Substitutions): BoundUpdate {
  return clause.kind === "expression"
    ? bindUpdate(parseUpdate(clause.text), substitutions)
    : updateFromAttributeUpdates(clause.updates);
}

export function bindProjectionClause(
  clause: ProjectionClause,
  substitutions: Substitutions,
): BoundProjection {
  return clause.kind === "expression"
    ? bindProjection(parseProjection(clause.text), substitutions)
    : projectionFromAttributesToGet(clause.names);
}

function readClause<T>(reader: ByteReader, flags: number, text: number, legacy: number): T | undefined {
  if (flags & text) return { kind: "expression", text: reader.string() } as T;
  return flags & legacy ? (readJson(reader) as T) : undefined;
}

function readJson(reader: ByteReader): unknown {
  const text = reader.string();
  try {
    return JSON.parse(text);
  } catch (cause) {
    throw new MalformedRecordError("a clause is not valid JSON", { cause });
  }
}
