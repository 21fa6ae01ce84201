/** JSON validation helpers shared by all policy elements. */

/** A policy error whose message is meant for the policy's author. */
export class MalformedPolicy extends Error {}

/**
 * Returns `value` as an object. Throws MalformedPolicy if it is not an object, or if `known` is given and the object
 * has a field that is not listed there.
 */
export function objectOf(
  value: unknown,
  what: string,
  known?: readonly string[],
): Readonly<Record<string, unknown>> {
  if (typeof value !== "object" || value === null || Array.isArray(value)) {
    throw new MalformedPolicy(`${what} must be a JSON object.`);
  }
  const unknown = known && Object.keys(value).find((name) => !known.includes(name));
  if (unknown !== undefined) throw new MalformedPolicy(`${what} has the prohibited field ${unknown}.`);
  return value as Record<string, unknown>;
}

/** Returns `value` as a list, wrapping a single value. Throws MalformedPolicy if it is missing or empty. */
export function listOf(value: unknown, what: string): readonly unknown[] {
  const list: readonly unknown[] = Array.isArray(value) ? value : [value];
  if (list[0] === undefined) throw new MalformedPolicy(`${what} must not be missing or empty.`);
  return list;
}

export function stringsOf(value: unknown, what: string): readonly string[] {
  const list = listOf(value, what);
  if (list.every((one) => typeof one === "string")) return list;
  throw new MalformedPolicy(`${what} must be a string or a list of strings.`);
}
