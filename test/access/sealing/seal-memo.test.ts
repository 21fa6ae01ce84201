import { randomBytes } from "node:crypto";
import { expect, it } from "vitest";
import { LookupKey } from "../../../access/sealing/lookup-key.js";
import { SealMemo } from "../../../access/sealing/seal-memo.js";

function recalled(memo: SealMemo, owner: number, plain: string): Buffer | undefined {
  const sealed = Buffer.alloc(16 + plain.length);
  return memo.recall(owner, Buffer.from(plain), sealed) ? sealed : undefined;
}

it("a slot answers only for the owner and plaintext that it kept last", () => {
  const memo = new SealMemo(1);
  const sealed = randomBytes(19);
  memo.keep(1, Buffer.from("old"), randomBytes(19));
  memo.keep(1, Buffer.from("abc"), sealed);
  expect(recalled(memo, 1, "abc")).toEqual(sealed);
  expect(recalled(memo, 2, "abc")).toBeUndefined();
  for (const other of ["old", "", "ab", "abcd", "xbc", "abx"])
    expect(recalled(memo, 1, other)).toBeUndefined();
});

it("a key that is too long for a slot leaves it as it is", () => {
  const memo = new SealMemo(1);
  const sealed = randomBytes(16 + 55);
  memo.keep(1, Buffer.alloc(55, "a"), sealed);
  memo.keep(1, Buffer.alloc(56, "a"), randomBytes(16 + 56));
  expect(recalled(memo, 1, "a".repeat(56))).toBeUndefined();
  expect(recalled(memo, 1, "a".repeat(55))).toEqual(sealed);
});

it("lookup keys share nothing with each other or with their callers", () => {
  const plain = Buffer.from("customer");
  for (const key of [new LookupKey(randomBytes(32)), new LookupKey(randomBytes(32))]) {
    key.seal(plain).fill(0);
    expect(key.open(key.seal(plain))).toEqual(plain);
  }
});
