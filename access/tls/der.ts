/**
 * DER-encodes the few ASN.1 types that a certificate needs. Parsing is left to OpenSSL (docs/adr/0008).
 *
 * Source: ITU-T X.690.
 */
export const TRUE = element(0x01, Buffer.of(0xff));

function element(tag: number, ...contents: readonly Uint8Array[]): Buffer {
  const body = Buffer.concat(contents);
  const digits = digitsOf(body.length, 256);
  const length = body.length < 0x80 ? digits : [0x80 | digits.length, ...digits];
  return Buffer.concat([Buffer.of(tag, ...length), body]);
}

export function sequence(...members: readonly Uint8Array[]): Buffer {
  return element(0x30, ...members);
}

export function setOf(member: Uint8Array): Buffer {
  return element(0x31, member);
}

/** `bytes` is the number in minimal big-endian two's complement. */
export function integer(bytes: Uint8Array): Buffer {
  return element(0x02, bytes);
}

export function bitString(bytes: Uint8Array, unusedBits = 0): Buffer {
  return element(0x03, Buffer.of(unusedBits), bytes);
}

export function octetString(bytes: Uint8Array): Buffer {
  return element(0x04, bytes);
}

export function utf8String(text: string): Buffer {
  return element(0x0c, Buffer.from(text));
}

/** Encodes a dotted OID such as "2.5.4.3". */
export function objectId(dotted: string): Buffer {
  const [first, second, ...rest] = dotted.split(".").map(Number);
  const bytes = [40 * first! + second!, ...rest].flatMap((arc) =>
    digitsOf(arc, 128).map((digit, i, all) => (i < all.length - 1 ? 0x80 | digit : digit)),
  );
  return element(0x06, Buffer.from(bytes));
}

/** Encodes a time in whole seconds. Years before 2050 use two digits (RFC 5280, 4.1.2.5). */
export function time(wallMs: number): Buffer {
  const date = new Date(wallMs);
  const text = Buffer.from(date.toISOString().replace(/[-:T]|\.\d+/g, ""));
  return date.getUTCFullYear() < 2050 ? element(0x17, text.subarray(2)) : element(0x18, text);
}

/** Wraps a complete element in a `[number] EXPLICIT` tag. */
export function explicit(number: number, inner: Uint8Array): Buffer {
  return element(0xa0 | number, inner);
}

/** Encodes a string's contents with a `[number] IMPLICIT` tag. */
export function implicit(number: number, contents: Uint8Array): Buffer {
  return element(0x80 | number, contents);
}

function digitsOf(value: number, base: number): number[] {
  return value < base ? [value] : [...digitsOf(Math.floor(value / base), base), value % base];
}
