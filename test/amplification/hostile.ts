/** Makes hostile inputs from a valid one, by changing one value at a time. */

/** Beyond every limit on a name, an error or a log line. Short enough for an item, so some inputs stay valid. */
export const HUGE = 100_000;
const MANY = 1_000;
const DEEP = 10_000;
const PLACE = "\0place\0";

export interface Hostile {
  /** Where the value is, such as `Tags.0.Key`, and what was done to it. */
  readonly what: string;
  readonly json: () => string;
}

export function hostileTexts(text: string): Record<string, string> {
  const repeated = (part: string): string => part.repeat(Math.ceil(HUGE / part.length));
  return {
    huge: text + repeated("a"),
    "of lone surrogates": text + repeated("\udc00"),
    "of control characters": text + repeated("\u0001"),
    repeated: repeated(`${text},`),
    deep: "(".repeat(DEEP) + text + ")".repeat(DEEP),
  };
}

export function hostileInputs(valid: unknown): Hostile[] {
  const walk = (value: unknown, path: readonly string[]): Hostile[] => [
    ...Object.entries(replacementsOf(value)).map(([how, replacement]) => ({
      what: `${path.join(".")} ${how}`,
      json: () => JSON.stringify(replaced(valid, path)).replace(JSON.stringify(PLACE), replacement),
    })),
    ...(isContainer(value) ? Object.entries(value) : []).flatMap(([name, one]) => walk(one, [...path, name])),
  ];
  return walk(valid, []);
}

/** Each function returns JSON text, because `JSON.stringify` cannot write deep values. */
function replacementsOf(value: unknown): Record<string, () => string> {
  const json = (make: () => unknown) => (): string => JSON.stringify(make());
  if (typeof value === "number")
    return { huge: () => "1e308", "beyond a float": () => "1e999", negative: () => "-1" };
  if (typeof value === "string")
    return Object.fromEntries(
      Object.entries(hostileTexts(value)).map(([how, text]) => [how, json(() => text)]),
    );
  if (!isContainer(value)) return {};
  const [name = "a", first = {}] = Object.entries(value)[0] ?? [];
  const nested = (open: string, close: string) => (): string => `${open.repeat(DEEP)}{}${close.repeat(DEEP)}`;
  if (Array.isArray(value))
    return {
      repeated: json(() => Array(MANY).fill(first)),
      "of empty elements": json(() => Array(MANY).fill(hollow(first))),
      deep: nested("[", "]"),
    };
  const names = Array.from({ length: MANY }, (_, i) => name + i);
  const { [name]: _first, ...others } = value;
  const renamed = Object.entries(hostileTexts(name)).slice(0, 2);
  return {
    repeated: json(() => ({ ...value, ...Object.fromEntries(names.map((one) => [one, first])) })),
    deep: nested('{"M":{"a":', "}}"),
    ...Object.fromEntries(
      renamed.flatMap(([how, text]) => [
        [`with a name that is ${how}`, json(() => ({ [text]: first, ...others }))],
        // Each error in the value may repeat the name.
        [`with an invalid member whose name is ${how}`, json(() => ({ [text]: hollow(first) }))],
      ]),
    ),
  };
}

/** Keeps the outer two levels of a value. A list gets ten elements. */
function hollow(value: unknown, levels = 1): unknown {
  if (Array.isArray(value)) return Array(10).fill(hollow(value[0], levels));
  if (!isContainer(value)) return value;
  const members = levels === 0 ? [] : Object.entries(value).slice(0, 1);
  return Object.fromEntries(members.map(([name, one]) => [name, hollow(one, levels - 1)]));
}

function replaced(value: unknown, [name, ...rest]: readonly string[]): unknown {
  if (name === undefined || !isContainer(value)) return PLACE;
  const member = replaced(value[name], rest);
  return Array.isArray(value) ? value.with(Number(name), member) : { ...value, [name]: member };
}

function isContainer(value: unknown): value is Record<string, unknown> {
  return typeof value === "object" && value !== null;
}

/** Returns a line for each count that is over its limit. */
export function excesses(
  what: string,
  counts: Record<string, readonly [count: number, max: number]>,
): string[] {
  return Object.entries(counts).flatMap(([name, [count, max]]) =>
    count > max ? [`${what}: ${name} is ${count}, more than ${max}`] : [],
  );
}
