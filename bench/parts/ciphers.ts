/**
 * The measurements behind ADR 0014: CPU time per call, including garbage collection. The candidates take turns, so a
 * busy machine slows all of them equally.
 *
 *     node dist/bench/parts/ciphers.js
 */
import { createCipheriv, createDecipheriv, createHmac, hash, randomBytes } from "node:crypto";
import { readFileSync } from "node:fs";
import { deflateRawSync, inflateRawSync } from "node:zlib";
import sodium from "sodium-native";
import { Aead, NONCE_BYTES, TAG_BYTES } from "../../core/crypto/aead.js";
import { kernelRandomBytes } from "../../core/crypto/kernel-random.js";

const ROUNDS = 7;
const ROUND_MS = 20;
const SIZES = [16, 140, 523, 4_096, 16_384, 65_536];

const key = randomBytes(32);
const nonce = randomBytes(NONCE_BYTES);
const place = randomBytes(50);
const aead = new Aead(key);
const prose = Buffer.concat(
  ["protocol", "compatibility", "operations"].map((name) =>
    readFileSync(new URL(`../../../docs/${name}.md`, import.meta.url)),
  ),
);

const table: Record<string, Record<string, number>> = {};
for (const size of SIZES) {
  const plain = prose.subarray(0, size);
  const candidates = Object.entries(candidatesFor(plain));
  const rounds = Array.from({ length: ROUNDS }, () => candidates.map(([, call]) => cpuMicrosecondsOf(call)));
  for (const [i, [name]] of candidates.entries())
    record(name, size, rounds.map((round) => round[i]!).sort((a, b) => a - b)[ROUNDS >> 1]!);
  record("deflated size, %", size, (100 * deflateRawSync(plain, { level: 1 }).length) / size);
}
console.table(table);

function record(name: string, size: number, value: number): void {
  (table[name] ??= {})[`${size} B`] = Number(value.toFixed(1));
}

function candidatesFor(plain: Buffer): Record<string, () => unknown> {
  const iv = nonce.subarray(0, 12);
  const sealGcm = () => {
    const cipher = createCipheriv("aes-256-gcm", key, iv).setAAD(place);
    return Buffer.concat([cipher.update(plain), cipher.final(), cipher.getAuthTag()]);
  };
  const sealChacha = () => {
    const sealed = Buffer.allocUnsafe(plain.length + TAG_BYTES);
    sodium.crypto_aead_xchacha20poly1305_ietf_encrypt(sealed, plain, place, null, nonce, key);
    return sealed;
  };
  const seal = () => aead.seal(plain, place, kernelRandomBytes(NONCE_BYTES), 0);
  const deflate = () => deflateRawSync(plain, { level: 1 });
  const [gcm, chacha, sealed, deflated] = [sealGcm(), sealChacha(), seal(), deflate()];
  const digest = Buffer.alloc(32);
  return {
    "seal, AES-GCM": sealGcm,
    "seal, XChaCha20-Poly1305": sealChacha,
    "seal, Covey (with nonce)": seal,
    "open, AES-GCM": () => {
      const decipher = createDecipheriv("aes-256-gcm", key, iv).setAAD(place);
      decipher.setAuthTag(gcm.subarray(-TAG_BYTES)).update(gcm.subarray(0, -TAG_BYTES));
      return decipher.final();
    },
    "open, XChaCha20-Poly1305": () => {
      const opened = Buffer.allocUnsafe(plain.length);
      return sodium.crypto_aead_xchacha20poly1305_ietf_decrypt(opened, null, chacha, place, nonce, key);
    },
    "open, Covey": () => aead.open(sealed, place, 0),
    "keyed BLAKE2b": () => sodium.crypto_generichash(digest, plain, key),
    createHmac: () => createHmac("sha256", key).update(plain).digest("hex"),
    "SHA-256": () => hash("sha256", plain),
    deflate,
    inflate: () => inflateRawSync(deflated),
  };
}

function cpuMicrosecondsOf(call: () => unknown): number {
  const before = process.cpuUsage();
  let calls = 0;
  for (const endMs = performance.now() + ROUND_MS; performance.now() < endMs; calls += 16)
    for (let i = 0; i < 16; i++) call();
  const { user, system } = process.cpuUsage(before);
  return (user + system) / calls;
}
