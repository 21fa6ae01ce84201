/**
 * Checks the clients' history and the final data against Covey's guarantees, once writes have stopped and the cluster
 * has healed.
 */
import { setTimeout as delay } from "node:timers/promises";
import type { Item } from "../../../core/items/attribute-value.js";
import { DEFAULT_REPLICATION_SETTINGS } from "../../../replication/settings.js";
import { checkCounters } from "../../checkers/exactly-once.js";
import { checkIndexProjection } from "../../checkers/index-projection.js";
import { textOfItem } from "../../checkers/item-text.js";
import { checkLinearizable } from "../../checkers/linearizability.js";
import { StreamChain, type SeenRecord } from "../../checkers/stream-chain.js";
import { InvariantViolation } from "../../checkers/violation.js";
import { printHistory } from "../../simulator/history.js";
import type { Client } from "./clients.js";
import type { LoadRecord } from "./record.js";
import { sendUntilOk, PROJECTION, scan, TABLE, valueOf } from "./table.js";

const WAIT_MS = 180_000;
const POLL_MS = 500;

/**
 * Runs the checks and resolves to one summary line per guarantee. Rejects with the first violation. `perNode` has one
 * client for each node.
 */
export async function judge(
  record: LoadRecord,
  client: Client,
  perNode: readonly Client[],
): Promise<string[]> {
  // A node keeps trying a write until its deadline, even if the client has given up. Scan only after that.
  const deadlineMs = record.lastUnknownMs + DEFAULT_REPLICATION_SETTINGS.requestTimeoutMs;
  await delay(Math.max(0, deadlineMs - Date.now()));
  const calledMs = performance.now();
  const items = await scan(client, { consistent: true });
  const byId = new Map(items.map((item) => [item["id"]!.S!, item]));
  return [
    checkRegisters(record, byId, calledMs),
    checkIncrements(record, byId),
    checkWritten(record, byId),
    await checkIndex(client, items),
    await checkStream(record, client, items),
    await checkReplicas(perNode, items),
  ];
}

function checkRegisters({ history }: LoadRecord, items: ReadonlyMap<string, Item>, calledMs: number): string {
  const returnedMs = performance.now();
  let operations = 0;
  let undecided = 0;
  const keys = [...history.keys];
  for (const key of keys) {
    const result = { value: valueOf(items.get(key)) };
    const operation = { kind: "read" } as const;
    history.record({ key, node: "the end", operation, calledMs, returnedMs, result });
    const entries = history.of(key);
    const { outcome, longest } = checkLinearizable(entries);
    if (outcome === "violated")
      throw new InvariantViolation("I1", `${key} is not linearizable\n${printHistory(entries, longest)}`);
    if (outcome === "undecided") undecided++;
    operations += entries.length;
  }
  const open = undecided === 0 ? "" : `; ${undecided} too long to decide`;
  return `${keys.length} registers are linearizable, with ${operations} operations${open}`;
}

function checkIncrements({ history }: LoadRecord, items: ReadonlyMap<string, Item>): string {
  const totals = [...history.counters].map(([key, { acknowledged, possible }]) => ({
    ...{ key, acknowledged, possible },
    value: valueOf(items.get(key)) ?? 0,
  }));
  checkCounters(totals);
  const count = totals.reduce((sum, { acknowledged }) => sum + acknowledged, 0);
  return `${count} increments of ${totals.length} counters took effect once`;
}

function checkWritten({ written }: LoadRecord, items: ReadonlyMap<string, Item>): string {
  const count = { ok: 0, failed: 0, unknown: 0 };
  for (const [id, end] of written) {
    count[end]++;
    if (end === "ok" && !items.has(id))
      throw new InvariantViolation("I3", `${id} was acknowledged and is lost`);
    if (end === "failed" && items.has(id))
      throw new InvariantViolation("I4", `${id} was reported as failed and is there`);
  }
  return `${count.ok} acknowledged items are there, and none of ${count.failed} that failed`;
}

async function checkIndex(client: Client, items: readonly Item[]): Promise<string> {
  for (const deadlineMs = performance.now() + WAIT_MS; ; await delay(POLL_MS)) {
    const rows = await scan(client, { index: true });
    try {
      checkIndexProjection(PROJECTION, items, { rows });
      return `the global index equals its table of ${items.length} items`;
    } catch (error) {
      // Retry until the deadline, because the latest changes may not have reached the index yet.
      if (performance.now() > deadlineMs) throw error;
    }
  }
}

/**
 * Checks that an eventually consistent scan through each node returns `items`. A node serves such reads from its own
 * replica if it has one.
 */
async function checkReplicas(clients: readonly Client[], items: readonly Item[]): Promise<string> {
  const expected = textsOf(items);
  for (const [i, client] of clients.entries()) {
    for (const deadlineMs = performance.now() + WAIT_MS; ; await delay(POLL_MS)) {
      const found = textsOf(await scan(client, {}));
      const missing = [...expected].find((text) => !found.has(text));
      if (missing === undefined && found.size === expected.size) break;
      if (performance.now() > deadlineMs)
        throw new InvariantViolation("I6", `node ${i + 1} of ${clients.length} does not show ${missing}`);
    }
  }
  return `eventual scans through each of ${clients.length} nodes show the same items`;
}

const textsOf = (items: readonly Item[]): Set<string> => new Set(items.map(textOfItem));

interface StreamResponses {
  readonly Table: { readonly LatestStreamArn: string };
  readonly StreamDescription: {
    readonly Shards: readonly { readonly ShardId: string }[];
    readonly LastEvaluatedShardId?: string;
  };
  readonly ShardIterator: string;
  readonly Records: readonly {
    readonly eventID: string;
    readonly dynamodb: { Keys: Item; NewImage?: Item; OldImage?: Item; SequenceNumber: string };
  }[];
  readonly NextShardIterator?: string;
}

async function checkStream(record: LoadRecord, client: Client, items: readonly Item[]): Promise<string> {
  const request = async (operation: string, input: object): Promise<StreamResponses> =>
    (await sendUntilOk(client, operation, input)) as unknown as StreamResponses;
  const StreamArn = (await request("DescribeTable", { TableName: TABLE })).Table.LatestStreamArn;
  const shards: string[] = [];
  let last: string | undefined;
  do {
    const from = last === undefined ? {} : { ExclusiveStartShardId: last };
    const { StreamDescription } = await request("DescribeStream", { StreamArn, ...from });
    shards.push(...StreamDescription.Shards.map(({ ShardId }) => ShardId));
    last = StreamDescription.LastEvaluatedShardId;
  } while (last !== undefined);

  const chain = new StreamChain();
  for (const ShardId of shards) {
    const start = { StreamArn, ShardId, ShardIteratorType: "TRIM_HORIZON" };
    let iterator: string | undefined = (await request("GetShardIterator", start)).ShardIterator;
    let after: string | undefined;
    while (iterator !== undefined) {
      const page: StreamResponses = await request("GetRecords", { ShardIterator: iterator });
      if (page.Records.length === 0) break;
      const records = page.Records.map(({ dynamodb }) => seen(dynamodb));
      chain.read(ShardId, { after, records });
      after = records.at(-1)!.sequenceNumber;
      iterator = page.NextShardIterator;
    }
  }
  return checkChain(chain, record, items);
}

/** Checks that a webhook got every change at least once, and those of each item in order. */
export async function checkWebhook(
  record: LoadRecord,
  client: Client,
  bodies: readonly string[],
): Promise<string> {
  const chain = new StreamChain();
  const records = bodies.flatMap((body) => (JSON.parse(body) as StreamResponses).Records);
  // Events name no shard, so each item counts as one. A repeated event keeps its first place.
  const last = new Map<string, string>();
  for (const one of new Map(records.map(({ eventID, dynamodb }) => [eventID, seen(dynamodb)])).values()) {
    chain.read(one.key, { after: last.get(one.key), records: [one] });
    last.set(one.key, one.sequenceNumber);
  }
  const summary = checkChain(chain, record, await scan(client, { consistent: true }));
  return `at the webhook, ${summary}; ${records.length - chain.count} came again`;
}

function checkChain(chain: StreamChain, record: LoadRecord, items: readonly Item[]): string {
  chain.check({
    items: new Map(items.map((item) => [item["id"]!.S!, textOfItem(item)])),
    writes: record.values,
  });
  return `${chain.count} stream records form one chain for each item`;
}

function seen({
  Keys,
  NewImage,
  OldImage,
  SequenceNumber,
}: StreamResponses["Records"][0]["dynamodb"]): SeenRecord {
  return {
    sequenceNumber: SequenceNumber,
    key: Keys["id"]!.S!,
    before: OldImage && textOfItem(OldImage),
    after: NewImage && textOfItem(NewImage),
  };
}
