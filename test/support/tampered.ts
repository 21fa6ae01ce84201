/** Returns two copies for every `step`th position: one with a bit flipped there, and one truncated there. */
export function tampered(bytes: Uint8Array, step = 1): Uint8Array[] {
  return Array.from(bytes.keys())
    .filter((at) => at % step === 0)
    .flatMap((at) => [Uint8Array.from(bytes).with(at, bytes[at]! ^ 1), bytes.subarray(0, at)]);
}
