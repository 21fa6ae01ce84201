/** Converts 32-bit floats to DynamoDB numbers. */
import { normalizeNumber } from "./decimal.js";

/** Every decimal of 6 digits survives the round trip through a float, and 9 digits identify every float. */
const DIGITS_MIN = 6;
const DIGITS_MAX = 9;

/** Returns a short canonical number that rounds to the same float as `value`. Throws ValidationException if that is not finite. */
export function floatText(value: number): string {
  const float = Math.fround(value);
  for (let digits = DIGITS_MIN; ; digits++) {
    const text = float.toPrecision(digits);
    if (digits === DIGITS_MAX || Math.fround(Number(text)) === float) return normalizeNumber(text);
  }
}
