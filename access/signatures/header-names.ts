/**
 * Lowercases header names and interns the ones that SDKs send, so the engine can compare them by pointer. Each name is
 * compared dozens of times per request, and comparing a sliced string calls into the runtime every time.
 */
const USUAL_NAMES = [
  "accept",
  "accept-encoding",
  "amz-sdk-invocation-id",
  "amz-sdk-request",
  "authorization",
  "connection",
  "content-length",
  "content-type",
  "host",
  "traceparent",
  "user-agent",
  "x-amz-content-sha256",
  "x-amz-date",
  "x-amz-security-token",
  "x-amz-target",
  "x-amz-user-agent",
];

const BY_LENGTH: ({ readonly name: string; readonly bytes: Buffer }[] | undefined)[] = [];
for (const name of USUAL_NAMES) (BY_LENGTH[name.length] ??= []).push({ name, bytes: Buffer.from(name) });

const LOWER_CASE = Uint8Array.from({ length: 256 }, (_, byte) =>
  byte >= 0x41 && byte <= 0x5a ? byte | 0x20 : byte,
);

/** Returns the header name in `bytes` from `start` to `end` (exclusive), in lowercase. */
export function headerNameIn(bytes: Buffer, start: number, end: number): string {
  const length = end - start;
  for (const usual of BY_LENGTH[length] ?? []) {
    let same = 0;
    while (same < length && LOWER_CASE[bytes[start + same]!] === usual.bytes[same]) same++;
    if (same === length) return usual.name;
  }
  return bytes.toString("latin1", start, end).toLowerCase();
}

/** Returns the interned copy of `name` if there is one, and otherwise `name`. */
export function constantName(name: string): string {
  return USUAL_NAMES.find((usual) => usual === name) ?? name;
}
