/**
 * Base64 in the form that DynamoDB accepts: standard alphabet, padded, and with no bits set after the last byte.
 * Binaries stay in this text form everywhere, and two canonical texts are equal exactly when their bytes are equal.
 */
const PADDING = 0x3d;
/** Matches canonical base64. Unused trailing bits must be zero: 2 bits before a single `=`, and 4 bits before `==`. */
const VALID = /^[A-Za-z0-9+/]*(?:[AQgw]==|[AEIMQUYcgkosw048]=)?$/;

/** Maps a character code to its 6-bit value plus one. Padding maps to 0. */
const RANKS = new Uint8Array(128);
for (const [i, code] of Buffer.from(
  "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/",
).entries())
  RANKS[code] = i + 1;

/** DynamoDB's message for any invalid character. The misspelling is in the original. */
const BAD_CHARACTER = "Invalid last non-pad Base64 character dectected";

/** Returns DynamoDB's error message for invalid base64, or `undefined` if the text is valid. */
export function base64Problem(text: string): string | undefined {
  const length = text.length;
  if (length % 4 !== 0) {
    return `Base64 encoded length is expected a multiple of 4 bytes but found: ${length}`;
  }
  return VALID.test(text) ? undefined : BAD_CHARACTER;
}

/** Returns the decoded size of valid base64 text, in bytes. */
export function base64Size(text: string): number {
  return (text.length / 4) * 3 - paddingOf(text);
}

/** Compares two valid base64 texts by their decoded bytes. Returns a negative number, 0 or a positive number. */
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
