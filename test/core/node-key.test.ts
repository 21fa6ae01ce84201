import { expect, it } from "vitest";
import { isKeyed, isProven, NodeKey } from "../../core/node-key.js";

const statement = Buffer.from("node-1 is here");

it("a node's signature verifies only for that node's id and the same purpose, and only if it is intact", () => {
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

it("a node's key pair is unchanged after it is serialized and parsed", () => {
  const key = NodeKey.create();
  const read = NodeKey.parse(key.toString());
  expect(read.nodeId).toBe(key.nodeId);
  expect(read.prove("gossip record", statement)).toEqual(key.prove("gossip record", statement));
  expect(() => NodeKey.parse("no key")).toThrow();
});

it("a node id's format shows whether or not it was derived from the node's public key", () => {
  expect(isKeyed(NodeKey.create().nodeId)).toBe(true);
  expect(isKeyed("00112233445566aa")).toBe(false);
});
