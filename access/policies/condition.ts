/** Compiles the `Condition` element, including the `IfExists`, `ForAllValues` and `ForAnyValue` modifiers. */
import { listOf, MalformedPolicy, objectOf } from "./grammar.js";
import { OPERATORS } from "./operators.js";
import { keyReader, type PolicyRequest } from "./request-keys.js";
import { compileTemplate, matchesAny } from "./variables.js";

/** One operator applied to one key. */
export interface Condition {
  /** Lowercase. */
  readonly key: string;
  /** As written in the policy, such as `ForAllValues:StringEquals`. */
  readonly operator: string;
  /** As written in the policy. */
  readonly values: readonly string[];
  readonly holdsWhenAbsent: boolean;
  readonly holds: (request: PolicyRequest) => boolean;
}

interface Place {
  /** A condition that cannot be evaluated is true in a Deny and false in an Allow (P6). */
  readonly isDeny: boolean;
  readonly hasVariables: boolean;
}

const OPERATOR_NAME = /^(?:(ForAllValues|ForAnyValue):)?(\w+?)(IfExists)?$/;

/** Returns the conditions of a statement, all of which must hold. Throws MalformedPolicy. */
export function compileConditions(element: unknown, place: Place): readonly Condition[] {
  if (element === undefined) return [];
  return Object.entries(objectOf(element, "Condition")).flatMap(([operator, keys]) =>
    Object.entries(objectOf(keys, operator)).map(([name, values]) => {
      if (!name.includes(":")) throw new MalformedPolicy(`Conditions must be prefaced by a vendor: ${name}.`);
      const key = name.toLowerCase();
      const texts = listOf(values, name).map((value) => textOf(value, name));
      return operator === "Null" ? nullCheck(key, texts, place) : comparison(operator, key, texts, place);
    }),
  );
}

function textOf(value: unknown, key: string): string {
  if (typeof value === "object")
    throw new MalformedPolicy(`${key} must be compared with strings, numbers or booleans.`);
  if (typeof value === "number" && Math.abs(value) > Number.MAX_SAFE_INTEGER) {
    throw new MalformedPolicy(`Put the large number for ${key} in quotes, or it loses digits.`);
  }
  return String(value);
}

function nullCheck(key: string, texts: readonly string[], { isDeny }: Place): Condition {
  const matchers = texts.map((text) => OPERATORS.get("Bool")!.matcherOf([{ text, isLiteral: true }]));
  const holdsWhenAbsent = matchers.some((matches) => matches("true"));
  const holdsWhenPresent = matchers.some((matches) => matches("false"));
  const read = keyReader(key);
  const holds = (request: PolicyRequest): boolean => {
    const value = read(request);
    if (value === null) return isDeny;
    return typeof value === "string" || value?.length ? holdsWhenPresent : holdsWhenAbsent;
  };
  return { key, operator: "Null", values: texts, holdsWhenAbsent, holds };
}

function comparison(
  operator: string,
  key: string,
  texts: readonly string[],
  { isDeny, hasVariables }: Place,
): Condition {
  const [, set, name = "", ifExists] = OPERATOR_NAME.exec(operator) ?? [];
  const found = OPERATORS.get(name);
  if (found === undefined) throw new MalformedPolicy(`Invalid condition operator: ${operator}.`);
  const { matcherOf, takesVariables, isNegated = false } = found;
  const templates = texts.map((text) => compileTemplate(text, hasVariables && takesVariables, matcherOf));
  const holdsWhenAbsent = ifExists !== undefined || (set === undefined ? isNegated : set === "ForAllValues");
  // Without `ForAllValues` or `ForAnyValue`, use the stricter reading of a multivalued key: an Allow needs all values
  // to match, and a Deny needs only one (P4).
  const needsAll = set === undefined ? !isDeny : set === "ForAllValues";
  const read = keyReader(key);

  const fits = (text: string, request: PolicyRequest): boolean => {
    const isMatch = matchesAny(templates, text, request);
    return isMatch === null ? isDeny : isMatch !== isNegated;
  };
  const holds = (request: PolicyRequest): boolean => {
    const value = read(request);
    if (value === null) return isDeny;
    if (typeof value === "string") return fits(value, request);
    if (value === undefined || value.length === 0) return holdsWhenAbsent;
    return needsAll ? value.every((one) => fits(one, request)) : value.some((one) => fits(one, request));
  };
  return { key, operator, values: texts, holdsWhenAbsent, holds };
}
