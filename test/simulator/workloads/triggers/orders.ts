/** The table that the triggers follow. Every write has a value of its own, which names its change. */
import type { Item } from "../../../../core/items/attribute-value.js";
import { nextInteger, type Random } from "../../../../core/random.js";
import type { ChangeEvent } from "../../../../sinks/change-event.js";
import type { Delivered } from "../../../checkers/deliveries.js";
import { InvariantViolation } from "../../../checkers/violation.js";
import { tableRequest } from "../../../support/tables.js";
import type { SimulatedCluster } from "../../cluster.js";

export const TableName = "Orders";
const BUSY_KEYS = 12;
/** Few writes go to these, so that most of them reach a function only as copies. */
const QUIET_KEYS = 24;
const POISON_SHARE = 0.04;

export type Event = Pick<ChangeEvent, "eventName" | "covey"> & {
  readonly dynamodb: Pick<ChangeEvent["dynamodb"], "Keys" | "NewImage" | "OldImage">;
};

export interface Write {
  readonly startMs: number;
  /** Infinity unless it was acknowledged. */
  readonly endMs: number;
}

interface Shard {
  readonly ShardId: string;
  readonly ParentShardId?: string;
}

export function deliveredOf({ covey, dynamodb: { Keys, NewImage, OldImage } }: Event): Delivered {
  const id = NewImage === undefined ? removalOf(OldImage!) : NewImage["value"]!.S!;
  return { id: covey !== undefined && "copy" in covey ? `the copy of ${id}` : id, key: Keys["pk"]!.S! };
}

function removalOf(item: Item): string {
  return `the removal of ${item["value"]!.S}`;
}

export class Orders {
  readonly cluster: SimulatedCluster;
  /** By the id of their change. A removal is here only if it was acknowledged. */
  readonly writes = new Map<string, Write>();
  readonly #prefix: string;
  #count = 0;

  /** All values begin with `prefix`. */
  constructor(cluster: SimulatedCluster, prefix: string) {
    this.cluster = cluster;
    this.#prefix = prefix;
  }

  async create(random: Random, { hasRecovery }: { readonly hasRecovery: boolean }): Promise<void> {
    const StreamSpecification = { StreamEnabled: true, StreamViewType: "NEW_AND_OLD_IMAGES" };
    await this.cluster.createTable(tableRequest(TableName, "pk:S", { request: { StreamSpecification } }));
    const PointInTimeRecoverySpecification = { PointInTimeRecoveryEnabled: true };
    if (hasRecovery)
      await this.cluster.insist("UpdateContinuousBackups", { TableName, PointInTimeRecoverySpecification });
    await Promise.all(Array.from({ length: QUIET_KEYS }, (_, i) => this.#put(random, `quiet ${i}`)));
  }

  async streamArn(): Promise<string> {
    type Described = { Table: { LatestStreamArn: string } };
    return (await this.cluster.insist<Described>("DescribeTable", { TableName })).Table.LatestStreamArn;
  }

  /** Tries once to put or delete an item. */
  async write(random: Random): Promise<void> {
    const pk =
      random.next() < 0.04
        ? `quiet ${nextInteger(random, QUIET_KEYS)}`
        : `busy ${nextInteger(random, BUSY_KEYS)}`;
    await (random.next() < 0.25 ? this.#delete(random, pk) : this.#put(random, pk));
  }

  /** Tries once to put two items in a transaction. A fault can make it apply one of them long after the other. */
  async transact(random: Random): Promise<void> {
    const { world } = this.cluster;
    const startMs = world.nowMs;
    const ids = [0, 1].map(() => `${this.#prefix}${++this.#count}`);
    const TransactItems = ids.map((id) => ({
      Put: { TableName, Item: { pk: { S: `pair ${id}` }, value: { S: id }, ...attributesOf(random) } },
    }));
    const outcome = await this.cluster.anyNode(random)?.execute("TransactWriteItems", { TransactItems });
    for (const id of ids)
      this.writes.set(id, { startMs, endMs: outcome?.end === "ok" ? world.nowMs : Infinity });
  }

  /** Inserts an item that every filter lets pass, and resolves to the id of that change. */
  async insertRed(random: Random): Promise<string> {
    for (; ; await this.cluster.world.sleep(100)) {
      const id = await this.#put(random, `new ${this.#prefix}${this.#count}`, { color: { S: "red" } });
      if (this.writes.get(id)!.endMs < Infinity) return id;
    }
  }

  async items(): Promise<Item[]> {
    return (await this.cluster.insist<{ Items: Item[] }>("Scan", { TableName, ConsistentRead: true })).Items;
  }

  /** Reads the whole stream, parents first. A child inherits its parent's checkpoint, so its numbers must be higher (L12). */
  async records(): Promise<ChangeEvent[]> {
    const StreamArn = await this.streamArn();
    type Described = { StreamDescription: { Shards: Shard[] } };
    const { Shards } = (await this.cluster.insist<Described>("DescribeStream", { StreamArn }))
      .StreamDescription;
    const all: ChangeEvent[] = [];
    const ends = new Map<string | undefined, string>();
    for (const { ShardId, ParentShardId } of Shards.toSorted((a, b) => (a.ShardId < b.ShardId ? -1 : 1))) {
      const records = await this.#recordsOf({ StreamArn, ShardId });
      const numbers = records.map(({ dynamodb }) => dynamodb.SequenceNumber);
      const inherited = ends.get(ParentShardId) ?? "";
      if (numbers.some((number) => number <= inherited))
        throw new InvariantViolation("L12", `${ShardId} begins at ${numbers[0]}, after ${inherited}`);
      ends.set(ShardId, numbers.at(-1) ?? inherited);
      all.push(...records);
    }
    return all;
  }

  async #recordsOf(shard: object): Promise<ChangeEvent[]> {
    const { cluster } = this;
    const start = { ...shard, ShardIteratorType: "TRIM_HORIZON" };
    let { ShardIterator } = await cluster.insist<{ ShardIterator: string }>("GetShardIterator", start);
    for (const records: ChangeEvent[] = []; ;) {
      type Page = { Records: ChangeEvent[]; NextShardIterator: string };
      const page = await cluster.insist<Page>("GetRecords", { ShardIterator });
      if (page.Records.length === 0) return records;
      records.push(...page.Records);
      ShardIterator = page.NextShardIterator;
    }
  }

  async #put(random: Random, pk: string, attributes = attributesOf(random)): Promise<string> {
    const { world } = this.cluster;
    const [id, startMs] = [`${this.#prefix}${++this.#count}`, world.nowMs];
    const Item = { pk: { S: pk }, value: { S: id }, ...attributes };
    const outcome = await this.cluster.anyNode(random)?.execute("PutItem", { TableName, Item });
    this.writes.set(id, { startMs, endMs: outcome?.end === "ok" ? world.nowMs : Infinity });
    return id;
  }

  async #delete(random: Random, pk: string): Promise<void> {
    const { world } = this.cluster;
    const startMs = world.nowMs;
    const input = { TableName, Key: { pk: { S: pk } }, ReturnValues: "ALL_OLD" };
    const outcome = await this.cluster.anyNode(random)?.execute<{ Attributes?: Item }>("DeleteItem", input);
    const old = outcome?.response?.Attributes;
    if (old !== undefined) this.writes.set(removalOf(old), { startMs, endMs: world.nowMs });
  }
}

function attributesOf(random: Random): Item {
  const color = { S: random.next() < 0.5 ? "red" : "blue" };
  return { color, ...(random.next() < POISON_SHARE && { poison: { BOOL: true } }) };
}
