/**
 * Returns random bytes for nonces and keys, read from the kernel on every call (E9). Do not buffer them or switch to
 * `randomBytes` from `node:crypto`: its state is kept in the process, so a VM restored from a snapshot would repeat its
 * output.
 */
import sodium from "sodium-native";

export function kernelRandomBytes(length: number): Buffer {
  const bytes = Buffer.allocUnsafe(length);
  sodium.randombytes_buf(bytes);
  return bytes;
}
