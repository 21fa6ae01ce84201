/**
 * The test vectors were generated with PyCryptodome and Python's hashlib. These bytes are stored on disk, so changing
 * them requires a new data format.
 */
import { hash } from "node:crypto";
import { expect, it } from "vitest";
import { Aead } from "../../../core/crypto/aead.js";
import { tampered } from "../../support/tampered.js";

const aead = new Aead(Buffer.alloc(32, 7));
const NONCE = Uint8Array.from({ length: 24 }, (_, i) => i);
const ROW = Buffer.from("row");

it.each([
  [0, "125a857310ea6c92bc832579668a48ce107d736eb069db6f127f0caece20bc32"],
  [7, "9d10cfcf3ba8f5555ed0394cddc10eb5560e1ac6b2f72b67a11b7203b86d0442"],
  [8_191, "a4e274634e4e952227a16d828e03e24e8465865cce42a8dca0e3a2cabbb34140"],
  [8_192, "ac7719a840dce44dead7287ff9f089d332bdfc237d861af3b7e8c4d54e737ed6"],
])("encrypts %i bytes to match the test vector, and decrypts them", (length, sha256) => {
  const plain = Buffer.alloc(length, "x");
  const sealed = aead.seal(plain, ROW, NONCE, 3);
  expect(hash("sha256", sealed.subarray(3))).toBe(sha256);
  expect(aead.open(sealed, ROW, 3)).toEqual(plain);
});

// For the long value, tampering with every 11th byte is enough to hit the nonce, the ciphertext and the tag.
it.each([
  [7, 1],
  [8_192, 11],
])(
  "refuses to decrypt a %i-byte message that was altered, truncated, extended or meant for another purpose",
  (length, step) => {
    const sealed = aead.seal(Buffer.alloc(length), ROW, NONCE, 0);
    const forgeries = [...tampered(sealed, step), Buffer.concat([sealed, Buffer.of(0)])];
    expect(forgeries.filter((bytes) => aead.open(bytes, ROW, 0) !== undefined)).toEqual([]);
    expect(aead.open(sealed, Buffer.from("another row"), 0)).toBeUndefined();
    expect(new Aead(Buffer.alloc(32, 8)).open(sealed, ROW, 0)).toBeUndefined();
  },
);
