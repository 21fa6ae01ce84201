/**
 * Writes to a table with an index and a stream while a split is under way. After each cutover, it sends what a client or a node
 * that has missed the cutover would send.
 */
import type { PartitionId } from "../../../core/ids.js";
import { firstDepthOf, parentOf } from "../../../core/partition-map.js";
import { nextInteger, type Random } from "../../../core/random.js";
import { RecordKind } from "../../../core/record-kind.js";
import { encodeReadRequest } from "../../../database/commands/read-request.js";
import { BARRIER } from "../../../database/commands/write-command.js";
import { rangeOfKind, statisticsKey, rangeOfPrefix } from "../../../database/records/record-key.js";
import { readTableStats } from "../../../database/records/table-statistics-record.js";
import { isForeign, SWEPT_ROWS } from "../../../database/replica/own-rows.js";
import { readKeys } from "../../../database/tables/read-keys.js";
import { withoutVersion } from "../../../replication/log/records.js";
import { REPEATABLE, type Session } from "../../../replication/partitions.js";
import { familyOf } from "../../../storage/store.js";
import { InvariantViolation } from "../../checkers/violation.js";
import { between } from "../faults/links.js";
import type { Run } from "../workload.js";
import { tableWithIndexes } from "./indexes/simulated-table.js";

const TableName = "Halves";
const KEYS = 12;
const REPEATS_MAX = 16;
const CUT_MS = 150;
const REFUSALS: readonly unknown[] = ["ConditionalCheckFailedException", "TransactionCanceledException"];

interface Write {
  readonly operation: "PutItem" | "TransactWriteItems";
  readonly input: object;
  /** Undefined for a transaction, which its token identifies. */
  readonly operationId?: string;
  readonly sentMs: number;
}

export class SplitClient {
  readonly #run: Run;
  #acknowledged: readonly Write[] = [];
  #version = 0;

  constructor(run: Run) {
    this.#run = run;
  }

  async setUp(): Promise<void> {
    await this.#run.cluster.createTable(tableWithIndexes(TableName, 1));
    await this.#writeAll();
  }

  async write(random: Random): Promise<void> {
    const { cluster, world } = this.#run;
    const key = nextInteger(random, KEYS);
    const Put = this.#put(key);
    const TransactItems = [{ Put }, { Put: this.#put((key + 1 + nextInteger(random, KEYS - 1)) % KEYS) }];
    const [id, sentMs] = [`halves-${this.#version}`, world.nowMs];
    const write: Write =
      random.next() < 0.4
        ? { operation: "PutItem", input: Put, operationId: id, sentMs }
        : { operation: "TransactWriteItems", input: { TransactItems, ClientRequestToken: id }, sentMs };
    const outcome = await cluster.anyNode(random)?.execute(write.operation, write.input, write);
    if (outcome?.end === "ok") this.#acknowledged = [write, ...this.#acknowledged].slice(0, REPEATS_MAX);
  }

  /** Call it when the topology has recorded the child. */
  async afterCutover(random: Random, child: PartitionId): Promise<void> {
    await Promise.all([
      this.#askParent(random, child),
      this.#run.has("unsafeRecovery") || this.#repeat(random),
    ]);
  }

  /** Checks that a session which assumes other partitions reads its write on a node that has missed it (L18). */
  async readOwnWrite(random: Random): Promise<void> {
    const { cluster, nemesis } = this.#run;
    const [writer, reader] = [cluster.anyNode(random), cluster.anyNode(random)];
    if (writer === undefined || reader === undefined || this.#run.has("unsafeRecovery")) return;
    const Key = { pk: { S: `own${++this.#version}` } };
    nemesis.cut(between([reader], cluster.nodes), CUT_MS);
    if ((await writer.execute("PutItem", { TableName, Item: Key })).end !== "ok") return;
    const session: Session = { partitionCount: 0, writtenTo: () => 0, wrote: () => undefined };
    const body = await reader.call(({ database }) =>
      database.execute("GetItem", { TableName, Key }, { session }),
    );
    if (body !== undefined && !Buffer.from(body).includes(Key.pk.S))
      throw new InvariantViolation("L18", `a session misses its own write on ${reader.name}`);
  }

  async check(): Promise<void> {
    this.#checkCounts();
    await this.#writeAll();
    await this.#checkShards();
  }

  /** Returns a put that is refused if it is evaluated twice. */
  #put(key: number): object {
    const v = { N: String(++this.#version) };
    return {
      TableName,
      Item: { pk: { S: `k${key}` }, color: { S: v.N }, v },
      ConditionExpression: "attribute_not_exists(v) OR v < :v",
      ExpressionAttributeValues: { ":v": v },
    };
  }

  async #writeAll(): Promise<void> {
    for (let key = 0; key < KEYS; key++)
      await this.#run.cluster.insist("PutItem", this.#put(key), "ConditionalCheckFailedException");
  }

  /** Checks that both halves remember the writes that their parent has acknowledged (L4, L5). */
  async #repeat(random: Random): Promise<void> {
    const { cluster, world } = this.#run;
    for (const { operation, input, operationId, sentMs } of this.#acknowledged) {
      const node = cluster.anyNode(random);
      if (node === undefined || world.nowMs - sentMs >= node.settings.operationWindowMs) return;
      const retry = operationId !== undefined;
      // Tokens expire by the wall clock.
      if (!retry && this.#run.has("wrongClocks")) continue;
      const { error } = await node.execute(operation, input, { operationId, retry });
      if (REFUSALS.includes(error?.code))
        throw new InvariantViolation(retry ? "L4" : "L5", `evaluated twice: ${JSON.stringify(input)}`);
    }
  }

  /** Checks that the parent shows only its own rows (L15), and serves nothing at its former depth (L9). */
  async #askParent(random: Random, child: PartitionId): Promise<void> {
    const { cluster } = this.#run;
    const { foundingCount } = cluster.newest;
    const [parent, depth] = [parentOf(foundingCount, child), firstDepthOf(foundingCount, child) - 1];
    const request = encodeReadRequest({ kind: "keys", ...SWEPT_ROWS[0], limit: 1 });
    const node = cluster.nodesUp.find(({ topology }) => topology.partitionCount > child);
    const [showsForeignRows, ...results] = await Promise.all([
      node?.call(async ({ driver: { current } }) => {
        const keys = await readKeys(current, parent, { ...SWEPT_ROWS[0], after: undefined }, 100);
        return keys.some((key) => isForeign(key, current.map.rangeOf(parent)));
      }),
      cluster
        .anyNode(random)
        ?.call(({ driver }) => driver.read(parent, request, { consistency: "strong" }, depth)),
      cluster.anyNode(random)?.call(({ driver }) => driver.write(parent, BARRIER, REPEATABLE, depth)),
    ]);
    if (showsForeignRows === true)
      throw new InvariantViolation("L15", `partition ${parent} shows rows of its child`);
    if (results.some((result) => result !== undefined))
      throw new InvariantViolation("L9", `partition ${parent} serves depth ${depth} after its cutover`);
  }

  /** Checks that the sweeps have corrected the statistics (L16). */
  #checkCounts(): void {
    for (const { partition, replicas } of this.#run.cluster.partitions)
      for (const { node, replica } of replicas) {
        if (!replica.consensus.canVote) continue;
        const { id } = node.tables.usable(TableName);
        const [items, records] = [rangeOfKind(RecordKind.item, id), rangeOfPrefix(statisticsKey(id))].map(
          (range) => node.disk.rowsWritten(familyOf(node.disk, partition), { ...range, limit: Infinity }),
        );
        const { count } = readTableStats(records![0] && withoutVersion(records![0].value), 0)[0]!;
        if (count !== items!.length)
          throw new InvariantViolation(
            "L16",
            `partition ${partition} counts ${count} of ${items!.length} items`,
          );
      }
  }

  /** Checks that no change is in two shards (L12). */
  async #checkShards(): Promise<void> {
    type Described = { StreamDescription: { Shards: { ShardId: string }[] } };
    type Page = { Records: { dynamodb: { Keys: object; SequenceNumber: string } }[] };
    const { cluster } = this.#run;
    const { Streams } = await cluster.insist<{ Streams: { StreamArn: string }[] }>("ListStreams", {
      TableName,
    });
    const { StreamArn } = Streams[0]!;
    const { StreamDescription } = await cluster.insist<Described>("DescribeStream", { StreamArn });
    const seen = new Set<string>();
    for (const { ShardId } of StreamDescription.Shards) {
      const start = { StreamArn, ShardId, ShardIteratorType: "TRIM_HORIZON" };
      const iterator = await cluster.insist("GetShardIterator", start);
      const page = await cluster.insist<Page | undefined>("GetRecords", iterator, "ExpiredIteratorException");
      for (const { dynamodb } of page?.Records ?? []) {
        const change = JSON.stringify([dynamodb.Keys, dynamodb.SequenceNumber]);
        if (seen.has(change))
          throw new InvariantViolation("L12", `${change} is in ${ShardId} and in another shard`);
        seen.add(change);
      }
    }
  }
}
