/** A child that release 0.2.0 has forked again after an unsafe recovery has a copy of its parent's prepares (ADR 0040). */
import { beforeEach, expect, it } from "vitest";
import { NO_CLAUSES } from "../../../database/commands/clauses.js";
import type { TransactionCommand } from "../../../database/commands/transaction-command.js";
import { encodeTransactionResult } from "../../../database/commands/transaction-result.js";
import { encodeCommand } from "../../../database/commands/write-command.js";
import { createMachine } from "../../../database/machine.js";
import { itemKey } from "../../../database/records/record-key.js";
import { recordKey } from "../../../database/records/transaction-record.js";
import { addressOfKey } from "../../../database/tables/table-key.js";
import { lockKey } from "../../../replication/log/locks.js";
import { WHOLE_RANGE } from "../../support/local-partitions.js";
import { SingleNode } from "../../support/single-node.js";
import { createTable } from "../../support/tables.js";

const attempt = { nodeId: "n", series: 1, number: 1 };
const COMMON = { kind: "transaction", token: "t", attempt, hash: new Uint8Array(16) } as const;

let node: SingleNode;
/** The index of the parent's prepare. */
let index: number;

const addressOf = (pk: string) => addressOfKey(node.tables.usable("Things"), { pk: { S: pk } });
const keyOf = (pk: string) => itemKey(addressOf(pk));

function prepareOf(pk: string): TransactionCommand {
  const json = Buffer.from(JSON.stringify({ pk: { S: pk } }));
  const options = { returns: "NONE", failsWithItem: false, clauses: NO_CLAUSES } as const;
  const write = { kind: "put", key: keyOf(pk), size: 10, json, ...options } as const;
  const actions = [{ isCheck: false, write }];
  return { ...COMMON, step: "prepare", operationId: "o", decider: 0, isDecider: false, actions };
}

/** Evaluates a command on the parent's rows, in a partition that owns only the item "child". */
async function inChild(command: TransactionCommand) {
  const write = createMachine({ tables: node.tables, vectors: node.vectors, clock: node.clock }).decodeWrite(
    encodeCommand(command),
  );
  const { token } = addressOf("child");
  return write.evaluate({
    values: await node.partitions.localPartition(0)!.view.getMany(write.keys),
    position: { recoveryEpoch: 1, index: index + 1 },
    range: { ...WHOLE_RANGE, partition: 1, depth: 1, firstToken: token, lastToken: token },
    agreedMs: () => node.clock.wallMs(),
    lockOf: () => undefined,
  });
}

beforeEach(async () => {
  node = new SingleNode({ partitionCount: 1 });
  await createTable(node, "Things", "pk:S");
  await node.partitions.write(0, encodeCommand(prepareOf("parent")), {});
  index = node.partitions.localPartition(0)!.position.index;
});

it("a child partition does not mistake its own part of a transaction for a duplicate of its parent's part", async () => {
  expect(await inChild(prepareOf("child"))).toEqual({ kind: "tooEarly" });
});

it("a child partition unlocks its parent's part of a committed transaction without applying it", async () => {
  const finished = await inChild({ ...COMMON, step: "finish", second: 1, index, keys: [keyOf("parent")] });
  expect(finished).toMatchObject({ effects: [{ key: lockKey(keyOf("parent")) }, { key: recordKey("t") }] });
});

it("a child partition does not commit a transaction of which it has only its parent's part", async () => {
  const places = [{ partition: 0, index }];
  const decided = await inChild({ ...COMMON, step: "decide", places, clock: 0, keys: [keyOf("child")] });
  expect(decided).toEqual({ kind: "result", result: encodeTransactionResult({ kind: "canceled" }) });
});
