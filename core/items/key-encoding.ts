/**
 * Encodes key values so that, within one type, byte order (unsigned, prefix first) matches value order.
 *
 * Strings are encoded as UTF-8, and binaries as their raw bytes. A number starts with a sign byte (0x7f for negative,
 * 0x80 for zero, 0x81 for positive), followed by the exponent and then the digits, two per byte. Each digit pair is
 * shifted left to make room for a continuation bit, which is set if more pairs follow. In a negative number, all bytes
 * after the sign are inverted. The continuation bit makes numbers self-delimiting, so one encoded number is never a
 * prefix of another, whatever follows it in a composite key.
 *
 * Source for the numbers: the key encoding of SQLite4 ("Numeric values"), reduced to a single exponent format.
 */
import { asBuffer } from "../bytes.js";
import type { AttributeValue, KeyType } from "./attribute-value.js";
import { EXPONENT_MIN, formatDecimal, parseDecimal } from "./decimal.js";

export { KeyReader, KeyWriter } from "./key-writer.js";

const ZERO_SIGN = 0x80;
const NEGATIVE_SIGN = 0x7f;
const POSITIVE_SIGN = 0x81;
const DIGIT_ZERO = 0x30;

/**
 * Encodes the content of a valid key value: a string, a canonical number or base64 text. The caller owns the result,
 * which is empty only for an empty string or binary.
 */
export function encodeKeyValue(type: KeyType, value: string): Uint8Array {
  switch (type) {
    case "S":
      return Buffer.from(value, "utf8");
    case "B":
      return Buffer.from(value, "base64");
    case "N":
      return encodeNumber(value);
  }
}

/** The inverse of `encodeKeyValue`. Throws Error if the bytes are not a valid encoding. */
export function decodeKeyValue(type: KeyType, bytes: Uint8Array): AttributeValue {
  switch (type) {
    case "S":
      return { S: asBuffer(bytes).toString("utf8") };
    case "B":
      return { B: asBuffer(bytes).toString("base64") };
    case "N":
      return { N: decodeNumber(bytes) };
  }
}

function encodeNumber(canonical: string): Uint8Array {
  const { negative, digits, exponent } = parseDecimal(canonical);
  if (digits === "") return Uint8Array.of(ZERO_SIGN);
  const pairs = (digits.length + 1) >> 1;
  const bytes = new Uint8Array(2 + pairs);
  const invert = negative ? 0xff : 0;
  bytes[0] = negative ? NEGATIVE_SIGN : POSITIVE_SIGN;
  bytes[1] = (exponent - EXPONENT_MIN) ^ invert;
  for (let pair = 0; pair < pairs; pair++) {
    const tens = digits.charCodeAt(2 * pair) - DIGIT_ZERO;
    const units = 2 * pair + 1 < digits.length ? digits.charCodeAt(2 * pair + 1) - DIGIT_ZERO : 0;
    const more = pair + 1 < pairs ? 1 : 0;
    bytes[2 + pair] = ((10 * tens + units) * 2 + more) ^ invert;
  }
  return bytes;
}

function decodeNumber(bytes: Uint8Array): string {
  const sign = bytes[0];
  if (sign === ZERO_SIGN) return "0";
  if ((sign !== POSITIVE_SIGN && sign !== NEGATIVE_SIGN) || bytes.length < 3) {
    throw new Error("bytes do not encode a number");
  }
  const invert = sign === NEGATIVE_SIGN ? 0xff : 0;
  let digits = "";
  for (let i = 2; i < bytes.length; i++) {
    digits += String((bytes[i]! ^ invert) >> 1).padStart(2, "0");
  }
  if (digits.endsWith("0")) digits = digits.slice(0, -1);
  return formatDecimal({
    negative: invert !== 0,
    digits,
    exponent: (bytes[1]! ^ invert) + EXPONENT_MIN,
  });
}
