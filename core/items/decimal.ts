/**
 * DynamoDB numbers are exact decimals with up to 38 significant digits and magnitudes from 1E-130 to 9.99…E+125.
 *
 * A number is stored as its canonical text, which is the form that DynamoDB returns: no exponent, plus sign or
 * redundant zeros ("-0.5", "1200"). Canonical texts are equal exactly when the numbers are equal, so most of the code
 * treats numbers as strings. Nearly all numbers are already canonical on arrival, and one allocation-free scan confirms
 * that.
 *
 * Source: DynamoDB's responses in the public conformance captures (accepted forms, stored form, messages).
 */
import { CoveyError, validationError } from "../errors.js";

export const SIGNIFICANT_DIGITS_MAX = 38;
/** Limits on the exponent of the first significant digit. */
export const EXPONENT_MAX = 125;
export const EXPONENT_MIN = -130;

export const NOT_NUMERIC = "The parameter cannot be converted to a numeric value";
const OVERFLOW = "Number overflow. Attempting to store a number with magnitude larger than supported range";
export const UNDERFLOW =
  "Number underflow. Attempting to store a number with magnitude smaller than supported range";
const TOO_PRECISE = "Attempting to store more than 38 significant digits in a Number";

/** Integers of up to this many digits can be added exactly as JavaScript numbers. */
const SMALL_INTEGER_LENGTH = 15;
/**
 * DynamoDB parses exponents as 64-bit integers. Text with a larger exponent is rejected as non-numeric, whatever its
 * mantissa.
 */
const WRITTEN_EXPONENT_MAX = "9223372036854775807";

const MINUS = 0x2d;
const PLUS = 0x2b;
const POINT = 0x2e;
const ZERO = 0x30;
const NINE = 0x39;

/**
 * A number split into sign, significant digits and exponent: `d.ddd × 10^exponent`. `digits` has no leading or trailing
 * zeros. Zero has empty `digits`, is never negative, and keeps the exponent it was written with.
 */
export interface Decimal {
  readonly negative: boolean;
  readonly digits: string;
  readonly exponent: number;
}

/** Thrown for a number whose magnitude is too large or too small. */
export class NumberRangeError extends CoveyError {
  /** The number as the client wrote it. */
  readonly text: string;
  /** Exponent of the first significant digit. */
  readonly exponent: number;

  constructor(text: string, exponent: number) {
    super("ValidationException", exponent > 0 ? OVERFLOW : UNDERFLOW);
    this.text = text;
    this.exponent = exponent;
  }
}

/**
 * Returns the canonical text of a number given in any form that DynamoDB accepts ("+1", ".5", "5.", "1e+2"). Throws
 * ValidationException with DynamoDB's message.
 */
export function normalizeNumber(text: string): string {
  if (isCanonical(text)) return text;
  const decimal = scan(text);
  if (decimal === undefined) throw validationError(`${NOT_NUMERIC}: ${text}`);
  if (decimal.exponent > EXPONENT_MAX || decimal.exponent < EXPONENT_MIN)
    throw new NumberRangeError(text, decimal.exponent);
  if (decimal.digits.length > SIGNIFICANT_DIGITS_MAX) throw validationError(TOO_PRECISE);
  return formatDecimal(decimal);
}

/** Splits a canonical number into sign, digits and exponent. */
export function parseDecimal(canonical: string): Decimal {
  const decimal = scan(canonical);
  if (decimal === undefined) throw new Error(`not a canonical number: ${canonical}`);
  return decimal;
}

/** Returns the canonical text of a decimal. The inverse of `parseDecimal`. */
export function formatDecimal({ negative, digits, exponent }: Decimal): string {
  if (digits === "") return "0";
  const sign = negative ? "-" : "";
  if (exponent < 0) return `${sign}0.${"0".repeat(-exponent - 1)}${digits}`;
  const integerLength = exponent + 1;
  if (digits.length <= integerLength) return sign + digits.padEnd(integerLength, "0");
  return `${sign}${digits.slice(0, integerLength)}.${digits.slice(integerLength)}`;
}

/**
 * Compares two canonical numbers. Returns a negative number if `a` is less than `b`, 0 if equal, and a positive number
 * if greater.
 */
export function compareNumbers(a: string, b: string): number {
  if (a === b) return 0;
  const aNegative = a.charCodeAt(0) === MINUS;
  if (aNegative !== (b.charCodeAt(0) === MINUS)) return aNegative ? -1 : 1;
  return aNegative ? compareMagnitudes(b, a, 1) : compareMagnitudes(a, b, 0);
}

/**
 * Returns the canonical sum of two canonical numbers. Throws ValidationException if the sum is out of range or needs
 * more than 38 digits. DynamoDB does not round, and reports too many digits as an overflow.
 */
export function addNumbers(a: string, b: string): string {
  if (isSmallInteger(a) && isSmallInteger(b)) return String(Number(a) + Number(b));
  return addDecimals(parseDecimal(a), parseDecimal(b));
}

/** Returns the canonical difference. Throws the same errors as `addNumbers`. */
export function subtractNumbers(a: string, b: string): string {
  if (isSmallInteger(a) && isSmallInteger(b)) return String(Number(a) - Number(b));
  const subtrahend = parseDecimal(b);
  return addDecimals(parseDecimal(a), { ...subtrahend, negative: !subtrahend.negative });
}

/**
 * Returns the DynamoDB size of a canonical number: 1 byte, plus 1 per pair of significant digits (rounded up separately
 * on each side of the decimal point), plus 1 if negative. The developer guide's formula is wrong when digits straddle
 * the point.
 */
export function numberSize(canonical: string): number {
  if (canonical === "0") return 1;
  const start = canonical.charCodeAt(0) === MINUS ? 1 : 0;
  const point = canonical.indexOf(".", start);
  if (point < 0) {
    let end = canonical.length;
    while (canonical.charCodeAt(end - 1) === ZERO) end--;
    return 1 + start + ((end - start + 1) >> 1);
  }
  let firstFraction = point + 1;
  let integerDigits = point - start;
  if (canonical.charCodeAt(start) === ZERO) {
    integerDigits = 0;
    while (canonical.charCodeAt(firstFraction) === ZERO) firstFraction++;
  }
  return 1 + start + ((integerDigits + 1) >> 1) + ((canonical.length - firstFraction + 1) >> 1);
}

/**
 * Returns true if the text is canonical and has at most 38 digits in total. False only means that a full parse is
 * needed.
 */
function isCanonical(text: string): boolean {
  const length = text.length;
  const start = text.charCodeAt(0) === MINUS ? 1 : 0;
  if (length === start || length - start > SIGNIFICANT_DIGITS_MAX) return false;
  let point = -1;
  for (let i = start; i < length; i++) {
    const code = text.charCodeAt(i);
    if (code === POINT && point < 0) point = i;
    else if (code < ZERO || code > NINE) return false;
  }
  if (point === start || point === length - 1) return false;
  if (point > 0 && text.charCodeAt(length - 1) === ZERO) return false;
  if (text.charCodeAt(start) !== ZERO) return true;
  return point === start + 1 || length === 1;
}

/**
 * Parses any accepted form, or returns `undefined` if the text is not a number. The only range check is that the
 * written exponent fits in 64 bits.
 */
function scan(text: string): Decimal | undefined {
  let at = 0;
  const negative = text.charCodeAt(0) === MINUS;
  if (negative || text.charCodeAt(0) === PLUS) at++;
  const integerStart = at;
  at = skipDigits(text, at);
  let digits = text.slice(integerStart, at);
  const integerLength = digits.length;
  if (text.charCodeAt(at) === POINT) {
    const fractionStart = at + 1;
    at = skipDigits(text, fractionStart);
    digits += text.slice(fractionStart, at);
  }
  if (digits === "") return undefined;
  const written = at === text.length ? 0 : scanExponent(text, at);
  if (written === undefined) return undefined;
  let first = 0;
  while (digits.charCodeAt(first) === ZERO) first++;
  let end = digits.length;
  while (end > first && digits.charCodeAt(end - 1) === ZERO) end--;
  if (first === end) return { negative: false, digits: "", exponent: written };
  return { negative, digits: digits.slice(first, end), exponent: integerLength - 1 + written - first };
}

/** Parses an exponent such as "e5", "E+5" or "e-12" that runs from `at` to the end of the text. */
function scanExponent(text: string, at: number): number | undefined {
  if ((text.charCodeAt(at) | 0x20) !== 0x65) return undefined;
  let start = at + 1;
  const sign = text.charCodeAt(start);
  if (sign === MINUS || sign === PLUS) start++;
  const end = skipDigits(text, start);
  if (end === start || end !== text.length) return undefined;
  while (start < end - 1 && text.charCodeAt(start) === ZERO) start++;
  const magnitude = text.slice(start, end);
  const excess = magnitude.length - WRITTEN_EXPONENT_MAX.length;
  if (excess > 0 || (excess === 0 && magnitude > WRITTEN_EXPONENT_MAX)) return undefined;
  return sign === MINUS ? -Number(magnitude) : Number(magnitude);
}

function skipDigits(text: string, from: number): number {
  let at = from;
  for (;;) {
    const code = text.charCodeAt(at);
    if (!(code >= ZERO && code <= NINE)) return at;
    at++;
  }
}

/**
 * Compares the magnitudes of two canonical texts, beginning at `start`. The longer integer part is greater. If the
 * lengths are equal, string order decides.
 */
function compareMagnitudes(a: string, b: string, start: number): number {
  const aPoint = a.indexOf(".", start);
  const bPoint = b.indexOf(".", start);
  const difference = (aPoint < 0 ? a.length : aPoint) - (bPoint < 0 ? b.length : bPoint);
  if (difference !== 0) return difference;
  return a < b ? -1 : 1;
}

function isSmallInteger(canonical: string): boolean {
  return canonical.length <= SMALL_INTEGER_LENGTH && !canonical.includes(".");
}

function addDecimals(a: Decimal, b: Decimal): string {
  const scale = Math.min(lastPlace(a), lastPlace(b));
  const sum = scaled(a, scale) + scaled(b, scale);
  const negative = sum < 0n;
  const all = (negative ? -sum : sum).toString();
  const exponent = all.length - 1 + scale;
  let end = all.length;
  while (end > 0 && all.charCodeAt(end - 1) === ZERO) end--;
  const digits = all.slice(0, end);
  if (digits === "") return "0";
  if (exponent > EXPONENT_MAX || digits.length > SIGNIFICANT_DIGITS_MAX) throw validationError(OVERFLOW);
  if (exponent < EXPONENT_MIN) throw validationError(UNDERFLOW);
  return formatDecimal({ negative, digits, exponent });
}

/** Returns the power of ten of the last significant digit, or 0 for zero. */
function lastPlace({ digits, exponent }: Decimal): number {
  return digits === "" ? 0 : exponent - digits.length + 1;
}

/** Returns the number divided by 10^scale. The result must be an integer. */
function scaled(decimal: Decimal, scale: number): bigint {
  if (decimal.digits === "") return 0n;
  const magnitude = BigInt(decimal.digits + "0".repeat(lastPlace(decimal) - scale));
  return decimal.negative ? -magnitude : magnitude;
}

/** DynamoDB reads the exponent of a number into 32 bits. */
export const INT32_EXPONENT_MAX = 2 ** 31 - 1;

/** Whether a number is written with an exponent that does not fit in 32 bits. */
export function hasHugeExponent(number: string): boolean {
  return Number(/e[+-]?(\d+)$/i.exec(number)?.[1]) > INT32_EXPONENT_MAX;
}
