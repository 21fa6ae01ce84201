import { expect, it } from "vitest";
import { isKeyed, isProven, NodeKey } from "../../core/node-key.js";

const statement = Buffer.from("node-1 is here");

it("a node key's proof verifies only for its node id and purpose, and only if it is intact", () => {
  const key = NodeKey.create();
  const proof = key.prove("gossip record", statement);
  expect(isProven(key.nodeId, "gossip record", { statement, proof })).toBe(true);
  expect(isProven(key.nodeId, "peer greeting", { statement, proof })).toBe(false);
  expect(isProven(NodeKey.create().nodeId, "gossip record", { statement, proof })).toBe(false);
  for (let i = 0; i < proof.length; i++) {
    const damaged = proof.slice();
    damaged[i]! ^= 1;
    expect(isProven(key.nodeId, "gossip record", { statement, proof: damaged })).toBe(false);
  }
  expect(isProven(key.nodeId, "gossip record", { statement, proof: proof.subarray(1) })).toBe(false);
});

it("a node key is unchanged after it is serialized and parsed", () => {
  const key = NodeKey.create();
  const read = NodeKey.parse(key.toString());
  expect(read.nodeId).toBe(key.nodeId);
  expect(read.prove("gossip record", statement)).toEqual(key.prove("gossip record", statement));
  expect(() => NodeKey.parse("no key")).toThrow();
});

it("node ids derived from a key can be told from ids without a key", () => {
  expect(isKeyed(NodeKey.create().nodeId)).toBe(true);
  expect(isKeyed("00112233445566aa")).toBe(false);
});
