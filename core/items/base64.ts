/**
 * Base64 as DynamoDB takes it: the standard alphabet, padded, and with no bits set beyond the last byte. Binaries stay
 * in this text form everywhere; canonical text is equal exactly when the bytes are.
 */
const PADDING = 0x3d;
/** One padding character leaves 2 bits of the last character unused, two leave 4. */
const VALID = /^[A-Za-z0-9+/]*(?:[AQgw]==|[AEIMQUYcgkosw048]=)?$/;

/** By character code, the 6 bits that a character stands for, plus one. Padding is 0. */
const RANKS = new Uint8Array(128);
for (const [i, code] of Buffer.from(
  "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/",
).entries())
  RANKS[code] = i + 1;

/** The service's one message for any character out of place, its spelling included. */
const BAD_CHARACTER = "Invalid last non-pad Base64 character dectected";

/** What is wrong with the text, in the service's words, or `undefined`. */
export function base64Problem(text: string): string | undefined {
  const length = text.length;
  if (length % 4 !== 0) {
    return `Base64 encoded length is expected a multiple of 4 bytes but found: ${length}`;
  }
  return VALID.test(text) ? undefined : BAD_CHARACTER;
}

/** The number of bytes that valid text stands for. */
export function base64Size(text: string): number {
  return (text.length / 4) * 3 - paddingOf(text);
}

/** Negative, 0 or positive as the bytes of `a` come before, with or after those of `b`. Both must be valid. */
export function compareBase64(a: string, b: string): number {
  const length = Math.min(a.length, b.length);
  let i = 0;
  while (i < length && a.charCodeAt(i) === b.charCodeAt(i)) i++;
  return i === length ? a.length - b.length : RANKS[a.charCodeAt(i)]! - RANKS[b.charCodeAt(i)]!;
}

function paddingOf(text: string): number {
  if (text.charCodeAt(text.length - 1) !== PADDING) return 0;
  return text.charCodeAt(text.length - 2) === PADDING ? 2 : 1;
}
