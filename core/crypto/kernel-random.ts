/**
 * Random bytes for nonces and keys (E9). Every call asks the kernel. Do not buffer them, and do not use `randomBytes` of
 * `node:crypto` instead: its generator lives in the process, so a restored snapshot of a virtual machine repeats its output.
 */
import sodium from "sodium-native";

export function kernelRandomBytes(length: number): Buffer {
  const bytes = Buffer.allocUnsafe(length);
  sodium.randombytes_buf(bytes);
  return bytes;
}
