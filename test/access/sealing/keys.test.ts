/** The ciphers against plain use of node:crypto: these bytes are on disk and must never change. */
import { createCipheriv, createDecipheriv, createHmac, hkdfSync, randomBytes } from "node:crypto";
import { expect, it } from "vitest";
import { LookupKey } from "../../../access/sealing/lookup-key.js";
import { ValueKey } from "../../../access/sealing/value-key.js";

const KEY = Buffer.alloc(32, 7);
const PLACE = Buffer.from("row");
const derived = (label: string) => Buffer.from(hkdfSync("sha256", KEY, "covey", label, 32));
const altered = (bytes: Buffer) =>
  Array.from(bytes.keys()).flatMap((at) => [
    bytes.map((byte, i) => (i === at ? byte ^ 1 : byte)),
    bytes.subarray(0, at),
  ]);

it("a lookup key is HMAC-SHA256 and AES-CTR, and notices every change", () => {
  const key = new LookupKey(KEY);
  for (const length of [1, 15, 16, 17, 2_056]) {
    const plain = randomBytes(length);
    const iv = createHmac("sha256", derived("iv")).update(plain).digest().subarray(0, 16);
    const cipher = createCipheriv("aes-256-ctr", derived("stream"), Buffer.from(iv).fill(0, 14));
    expect(key.seal(plain)).toEqual(Buffer.concat([iv, cipher.update(plain)]));
    expect(key.open(key.seal(plain))).toEqual(plain);
  }
  for (const bytes of altered(key.seal(PLACE))) expect(key.open(bytes)).toBeUndefined();
});

it("a value key is AES-GCM with a new nonce each time, and notices every change", () => {
  const key = new ValueKey(5, KEY);
  const plain = Buffer.from("a value");
  const sealed = key.seal(plain, PLACE, 0);
  const decipher = createDecipheriv("aes-256-gcm", KEY, sealed.subarray(4, 16));
  decipher.setAAD(PLACE).setAuthTag(sealed.subarray(-16));
  expect(Buffer.concat([decipher.update(sealed.subarray(16, -16)), decipher.final()])).toEqual(plain);
  expect(new ValueKey(5, KEY).seal(plain, PLACE, 0)).not.toEqual(sealed);
  expect(key.open(sealed, PLACE)).toEqual(plain);
  expect(key.open(sealed, Buffer.from("another row"))).toBeUndefined();
  for (const bytes of altered(sealed)) expect(key.open(bytes, PLACE)).toBeUndefined();
});
