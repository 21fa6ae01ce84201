/** The JSON forms that all elements of a policy share. */

/** Its message tells the policy's author what is wrong. */
export class MalformedPolicy extends Error {}

/** Throws MalformedPolicy unless `value` is an object, with no other members than `known` if that is given. */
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

/** A single value stands for a list of one. Throws MalformedPolicy if there is none. */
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
