import { randomBytes } from "node:crypto";
import { expect, test } from "vitest";
import { Keyring, SEAL_BYTES } from "../../../gossip/wire/keyring.js";

const oldKey = Buffer.alloc(32, 1);
const newKey = Buffer.alloc(32, 2);
const packet = Buffer.from("a packet");

test("a gossip packet encrypted with a shared key can be decrypted, and its ciphertext differs each time", () => {
  const ring = new Keyring(randomBytes, { keys: [oldKey] });
  const sealed = ring.seal(packet);
  expect(sealed.length).toBe(packet.length + SEAL_BYTES);
  expect(ring.open(sealed)).toEqual({ kind: "opened", bytes: packet });
  expect(ring.seal(packet)).not.toEqual(sealed);
});

test("gossip keys can be rotated without interrupting communication", () => {
  const before = new Keyring(randomBytes, { keys: [oldKey] });
  const during = new Keyring(randomBytes, { keys: [oldKey, newKey] });
  const switched = new Keyring(randomBytes, { keys: [newKey, oldKey] });
  const after = new Keyring(randomBytes, { keys: [newKey] });
  for (const [a, b] of [
    [before, during],
    [during, switched],
    [switched, after],
  ] as const) {
    expect(b.open(a.seal(packet)).kind).toBe("opened");
    expect(a.open(b.seal(packet)).kind).toBe("opened");
  }
  expect(after.open(before.seal(packet))).toEqual({ kind: "refused", reason: "unknownKey" });
});

test("no bit of a sealed packet can be changed or cut off without detection", () => {
  const ring = new Keyring(randomBytes, { keys: [oldKey] });
  const sealed = ring.seal(packet);
  for (let place = 0; place < sealed.length; place++) {
    const changed = Uint8Array.from(sealed);
    changed[place]! ^= 1;
    expect(ring.open(changed).kind).toBe("refused");
    expect(ring.open(sealed.subarray(0, place)).kind).toBe("refused");
  }
});

test("a node with gossip encryption keys refuses unencrypted packets", () => {
  const ring = new Keyring(randomBytes, { keys: [oldKey] });
  expect(ring.open(packet)).toEqual({ kind: "refused", reason: "plain" });
});

test("nonces do not repeat within one run of a node", () => {
  const ring = new Keyring((length) => new Uint8Array(length), { keys: [oldKey] });
  const nonces = new Set<string>();
  for (let i = 0; i < 1_000; i++) nonces.add(Buffer.from(ring.seal(packet).subarray(5, 29)).toString("hex"));
  expect(nonces.size).toBe(1_000);
});

test("encryption nonces differ even if a restored VM snapshot repeats the sender id and packet counter (E9)", () => {
  const sealAfterRestore = () => {
    let isRestored = false;
    const ring = new Keyring((length) => (isRestored ? randomBytes(length) : new Uint8Array(length)), {
      keys: [oldKey],
    });
    isRestored = true;
    return ring.seal(packet);
  };
  const [first, second] = [sealAfterRestore(), sealAfterRestore()];
  expect(first.subarray(5, 17)).toEqual(second.subarray(5, 17));
  expect(first.subarray(17, 29)).not.toEqual(second.subarray(17, 29));
});

test.each([
  ["a short key", [Buffer.alloc(16)]],
  ["no key", []],
  ["a key twice", [oldKey, oldKey]],
])("creating a gossip encryption keyring with %s throws", (_, keys) => {
  expect(() => new Keyring(randomBytes, { keys })).toThrow(RangeError);
});

test("a packet can be opened once only, in any order, unless it is very old", () => {
  const start = () => new Keyring(randomBytes, { keys: [oldKey] });
  const [sender, receiver] = [start(), start()];
  const sent = Array.from({ length: 1_100 }, () => sender.seal(packet));
  // A forged packet must not advance the replay window.
  receiver.open(sent[1_099]!.subarray(0, -1));
  const arrivals = [2, 0, 2, 0, 3, 0, 1, 1_099, 3, 75, 76, 76];
  expect(arrivals.filter((i) => receiver.open(sent[i]!).kind === "opened")).toEqual([2, 0, 3, 1, 1_099, 76]);
  expect(receiver.open(start().seal(packet)).kind).toBe("opened");
});
