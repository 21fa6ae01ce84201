/**
 * Decides which constraint violations are reported and how, matching DynamoDB as of mid-2026. DynamoDB has two styles.
 * The older one lists every violation with its value. It applies to table operations and to any request that lacks a
 * required member. Item operations use the newer one, which checks members in steps, reports only the first step that
 * fails, and defers `Select` and `ConditionalOperator` to later checks.
 */
import { abridged, CoveyError, validationError } from "../../core/errors.js";
import { renderValue } from "./render.js";
import type { Shape, Steps } from "./shape.js";

export interface Violation {
  /** Member names, 1-based list positions and map keys. Each position or key is followed by "member". */
  readonly path: readonly string[];
  readonly shape: Shape;
  /** `null` when a required member is absent. */
  readonly value: unknown;
  readonly constraint: string;
  /** If true, the message omits the value and spells the member name as in the request. */
  readonly terse: boolean;
}

/** A message lists up to ten violations. Each quotes a value and a path, and both can be as long as the request (W11). */
const VALUE_LENGTH_MAX = 4_096;
const PATH_PART_LENGTH_MAX = 1_024;

/** DynamoDB's fixed message for ReturnValues, including its UPDATE_NEW typo. */
const RETURN_VALUES =
  "Failed to satisfy constraint: Member must satisfy enum value set: [ALL_OLD, UPDATED_OLD, ALL_NEW, UPDATE_NEW, NONE]";
const DEFERRED_MEMBERS: readonly string[] = ["Select", "ConditionalOperator"];
const ENUMS: readonly string[] = [
  "ReturnConsumedCapacity",
  "ReturnValues",
  "ReturnItemCollectionMetrics",
  "ReturnValuesOnConditionCheckFailure",
];
/**
 * UpdateItem reports only one violation, chosen in this order. Violations of the members in `UNCOUNTED` omit the "1
 * validation error detected" prefix.
 */
const UPDATE_ENUMS: readonly string[] = [
  "ReturnValues",
  "ReturnValuesOnConditionCheckFailure",
  "ReturnItemCollectionMetrics",
  "ReturnConsumedCapacity",
];
const UNCOUNTED: readonly string[] = ["ReturnValuesOnConditionCheckFailure", "ReturnConsumedCapacity"];

/**
 * Returns the error to report, or `undefined` if all violations are deferred. `steps` is undefined for operations that
 * use the older style.
 */
export function violationError(
  violations: readonly Violation[],
  steps: Steps | undefined,
): CoveyError | undefined {
  if (steps === "streams") return listed(violations.map(streamsSentenceOf));
  if (steps === undefined || violations.some((violation) => violation.value === null)) {
    return listed(violations.map(sentenceOf));
  }
  if (steps === "batchWrite") {
    const enums = violations.filter((violation) => ENUMS.includes(memberOf(violation)));
    return listed((enums.length > 0 ? enums : violations).map(sentenceOf));
  }
  const bounds = violations.filter(isBound);
  if (bounds.length > 0) {
    bounds.sort((a, b) => (memberOf(a) < memberOf(b) ? -1 : 1));
    return listed(bounds.map((violation) => sentenceOf({ ...violation, terse: true })));
  }
  const names = violations.filter((violation) => violation.shape.kind === "tableName");
  const others = violations.filter(
    (violation) => !names.includes(violation) && !DEFERRED_MEMBERS.includes(memberOf(violation)),
  );
  if (steps === "update") return updateError(names, others);
  const name = names.find((violation) => violation.constraint.includes("length")) ?? names[0];
  const reported = [...(name ? [name] : []), ...inOrder(others, ENUMS)];
  return reported.length === 0 ? undefined : listed(reported.map(newSentenceOf));
}

/**
 * Runs `check` and prefixes any ValidationException with "1 validation error detected". DynamoDB uses this prefix for
 * the write checks that run after the shape check and before the table lookup.
 */
export function withViolationPrefix<T>(check: () => T): T {
  try {
    return check();
  } catch (error) {
    if (error instanceof CoveyError && error.code === "ValidationException") throw listed([error.message]);
    throw error;
  }
}

function updateError(names: readonly Violation[], others: readonly Violation[]): CoveyError | undefined {
  if (names.length > 0) return listed(names.map(sentenceOf));
  const [first] = inOrder(others, UPDATE_ENUMS);
  if (first === undefined) return undefined;
  return UNCOUNTED.includes(memberOf(first))
    ? validationError(sentenceOf(first))
    : listed([newSentenceOf(first)]);
}

function listed(sentences: readonly string[]): CoveyError {
  const count = sentences.length;
  return validationError(
    `${count} validation error${count > 1 ? "s" : ""} detected: ${sentences.join("; ")}`,
  );
}

/** Whether this is a length or range violation on a top-level member, or an empty table name. */
function isBound({ path, shape, value }: Violation): boolean {
  if (path.length > 1) return false;
  return shape.kind === "integer" || shape.kind === "list" || (shape.kind === "tableName" && value === "");
}

/** Sorts violations by their member's position in `members`. Unlisted members come last. */
function inOrder(violations: readonly Violation[], members: readonly string[]): readonly Violation[] {
  const rankOf = (violation: Violation): number => {
    const rank = members.indexOf(memberOf(violation));
    return rank < 0 ? members.length : rank;
  };
  return [...violations].sort((a, b) => rankOf(a) - rankOf(b));
}

function memberOf(violation: Violation): string {
  return violation.path[0]!;
}

function newSentenceOf(violation: Violation): string {
  return memberOf(violation) === "ReturnValues" ? RETURN_VALUES : sentenceOf(violation);
}

/** Formats a violation for a stream operation. These messages omit the value. */
function streamsSentenceOf({ path, constraint }: Violation): string {
  return `Value at '${namesIn(path)}' failed to satisfy constraint: ${constraint}`;
}

function sentenceOf({ path, shape, value, constraint, terse }: Violation): string {
  if (terse) return `Value at '${path.map(shortPart).join(".")}' failed to satisfy constraint: ${constraint}`;
  const shown = value === null ? "null" : `'${abridged(renderValue(shape, value), VALUE_LENGTH_MAX)}'`;
  return `Value ${shown} at '${namesIn(path)}' failed to satisfy constraint: ${constraint}`;
}

function namesIn(path: Violation["path"]): string {
  return path.map((part, i) => (isMemberName(path, i) ? lowerFirst(part) : shortPart(part))).join(".");
}

function shortPart(part: string): string {
  return abridged(part, PATH_PART_LENGTH_MAX);
}

/**
 * Whether a path segment is a structure member, as opposed to a list position, a map key or the "member" after them.
 */
function isMemberName(path: readonly string[], i: number): boolean {
  return path[i + 1] !== "member" && path[i] !== "member";
}

function lowerFirst(text: string): string {
  return text.charAt(0).toLowerCase() + text.slice(1);
}
