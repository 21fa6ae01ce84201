/** Sizes and durations as operators type them, such as "128MiB" and "10s". Settings and commands share this parser. */

export interface Quantity {
  readonly name: "size" | "duration";
  /** Maps each unit to its value in bytes or milliseconds, in ascending order. */
  readonly units: ReadonlyMap<string, number>;
  /** If false, a number without a unit is rejected, except for 0. */
  readonly allowsPlainNumber: boolean;
  /** Explains the syntax in error messages. */
  readonly syntax: string;
}

export const SIZE: Quantity = {
  name: "size",
  units: new Map(
    Object.entries({ B: 1, kB: 1e3, KiB: 2 ** 10, MB: 1e6, MiB: 2 ** 20, GB: 1e9, GiB: 2 ** 30 }),
  ),
  allowsPlainNumber: true,
  syntax: "in whole bytes, or with a unit: KiB, MiB, GiB, kB, MB or GB",
};

export const DURATION: Quantity = {
  name: "duration",
  units: new Map(Object.entries({ ms: 1, s: 1_000, m: 60_000, h: 3_600_000, d: 86_400_000 })),
  allowsPlainNumber: false,
  syntax: "with a unit: ms, s, m, h or d",
};

/**
 * Parses to bytes or milliseconds. Returns undefined if the text is malformed, or the result is fractional or exceeds
 * 2^53 - 1.
 */
export function parseQuantity({ units, allowsPlainNumber }: Quantity, text: string): number | undefined {
  const [, whole, fraction = "", unit = ""] = /^(\d+)(?:\.(\d+))?([A-Za-z]*)$/.exec(text) ?? [];
  const isPlain = unit === "" && (allowsPlainNumber || text === "0");
  const factor = isPlain ? 1 : units.get(unit);
  if (whole === undefined || factor === undefined) return undefined;
  // Use BigInt, because 1.1 * 3_600_000 is not an integer in floating point.
  const scaled = BigInt(whole + fraction) * BigInt(factor);
  const divisor = 10n ** BigInt(fraction.length);
  const value = Number(scaled / divisor);
  return scaled % divisor === 0n && Number.isSafeInteger(value) ? value : undefined;
}

/** Formats a whole number of bytes or milliseconds, using the largest unit that divides it evenly. */
export function formatQuantity({ units }: Quantity, value: number): string {
  if (value === 0) return "0";
  const [unit, factor] = [...units].findLast(([, factor]) => value % factor === 0)!;
  return `${value / factor}${unit}`;
}
