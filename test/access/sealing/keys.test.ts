/**
 * The test vectors were generated with Python. These bytes are stored on disk, so changing them requires a new data
 * format.
 */
import { randomBytes } from "node:crypto";
import sodium from "sodium-native";
import { afterEach, expect, it, vi } from "vitest";
import { kernelRandomBytes } from "../../../core/crypto/kernel-random.js";
import { LookupKey } from "../../../access/sealing/lookup-key.js";
import { ValueKey } from "../../../access/sealing/value-key.js";
import { tampered } from "../../support/tampered.js";

const KEY = Buffer.alloc(32, 7);
const PLACE = Buffer.from("row");
const VALUE = Buffer.from("a value");

afterEach(() => vi.restoreAllMocks());

it("deterministic encryption and hashing of item keys match the test vectors", () => {
  const key = new LookupKey(KEY);
  expect(key.seal(Buffer.from("a partition key")).toString("hex")).toBe(
    "6101ca2dcfc4535e368e5037c48ec2fe9dfde28e6427a68d925c79f924a53a",
  );
  expect(key.digest("text")).toBe("TY0H7rccb8m9wzzJld33wtxZZYkmP0cA4mkWJ8BLy3U=");
  expect(key.mask(5)).toBe(0x9f5fe1b8);
});

it("deterministic encryption of item keys round-trips, and detects any tampering", () => {
  const key = new LookupKey(KEY);
  for (const length of [0, 1, 63, 64, 65, 2_056]) {
    const plain = randomBytes(length);
    expect(key.open(key.seal(plain))).toEqual(plain);
  }
  for (const bytes of tampered(key.seal(PLACE))) expect(key.open(bytes)).toBeUndefined();
});

it("the cipher for stored values decrypts the test vector and detects any tampering", () => {
  const key = new ValueKey(5, KEY, kernelRandomBytes);
  const nonce = "000102030405060708090a0b0c0d0e0f1011121314151617";
  const sealed = Buffer.from(`00000005${nonce}246b60f7cf1fa16028657cd0e0379ef7e8fdf3f011bc9c`, "hex");
  expect(key.open(sealed, PLACE)).toEqual(VALUE);
  expect(key.open(sealed, Buffer.from("another row"))).toBeUndefined();
  for (const bytes of tampered(sealed)) expect(key.open(bytes, PLACE)).toBeUndefined();
});

it("the cipher for stored values gets each nonce from the kernel, so a restored VM snapshot reuses none (E9)", () => {
  const key = new ValueKey(5, KEY, kernelRandomBytes);
  expect(key.seal(VALUE, PLACE, 0)).not.toEqual(key.seal(VALUE, PLACE, 0));
  vi.spyOn(sodium, "randombytes_buf").mockImplementation((bytes) => void bytes.fill(0xab));
  const sealed = key.seal(VALUE, PLACE, 0);
  expect(sealed.subarray(4, 28)).toEqual(Buffer.alloc(24, 0xab));
  expect(key.open(sealed, PLACE)).toEqual(VALUE);
});
