/**
 * LRU caches of parsed expressions, keyed by kind and text. Applications send the same few expressions repeatedly, and
 * a lookup is much cheaper than a parse.
 */
import { BoundedMap } from "../../core/bounded-map.js";
import { parseConditionText } from "./condition-parser.js";
import { parseProjectionText } from "./projection-parser.js";
import type {
  ConditionExpression,
  ConditionKind,
  ProjectionExpression,
  UpdateExpression,
} from "../../core/expressions/syntax.js";
import { parseUpdateText } from "./update-parser.js";

/** Maximum entries per cache. An expression is at most 4 KB, and its syntax tree is only a few times larger. */
const CAPACITY = 1000;

/** An LRU cache that relies on Map's insertion order. */
export class ParseCache<T> {
  readonly #parse: (text: string) => T;
  readonly #trees: BoundedMap<string, T>;
  /** The most recently requested text. Repeats are common, and this lets them skip the map. */
  #lastText: string | undefined;
  #lastTree: T | undefined;

  constructor(parse: (text: string) => T, capacity = CAPACITY) {
    this.#parse = parse;
    this.#trees = new BoundedMap(capacity);
  }

  get size(): number {
    return this.#trees.size;
  }

  /** Returns the tree for `text`, which is shared between callers. Parser errors propagate and are not cached. */
  get(text: string): T {
    if (text === this.#lastText) return this.#lastTree as T;
    const tree = this.#trees.get(text) ?? this.#parse(text);
    this.#trees.set(text, tree);
    this.#lastText = text;
    this.#lastTree = tree;
    return tree;
  }
}

const conditions: Readonly<Record<ConditionKind, ParseCache<ConditionExpression>>> = {
  ConditionExpression: new ParseCache((text) => parseConditionText(text, "ConditionExpression")),
  FilterExpression: new ParseCache((text) => parseConditionText(text, "FilterExpression")),
  SearchConditionExpression: new ParseCache((text) => parseConditionText(text, "SearchConditionExpression")),
  KeyConditionExpression: new ParseCache((text) => parseConditionText(text, "KeyConditionExpression")),
};
const updates = new ParseCache<UpdateExpression>(parseUpdateText);
const projections = new ParseCache<ProjectionExpression>(parseProjectionText);

/** This and the parse functions below throw ValidationException with the message `Invalid <kind>: …`. */
export function parseCondition(text: string, kind: ConditionKind): ConditionExpression {
  return conditions[kind].get(text);
}

export function parseKeyCondition(text: string): ConditionExpression {
  return conditions.KeyConditionExpression.get(text);
}

export function parseUpdate(text: string): UpdateExpression {
  return updates.get(text);
}

export function parseProjection(text: string): ProjectionExpression {
  return projections.get(text);
}
