/** Readers with the habits of other programs follow a stream while 2 partitions split into 8, one cutover at a time. */
import { beforeAll, describe, expect, it } from "vitest";
import { decodeCutoverTime, encodeCutoverTime } from "../../../database/commands/split-commands.js";
import { decodeCommand } from "../../../database/commands/write-command.js";
import { tableRequest } from "../../support/tables.js";
import { SimulatedCluster } from "../cluster.js";
import type { SimulatedNode } from "../node.js";
import { World } from "../world/world.js";
import { keyIn } from "./indexes/simulated-table.js";
import { createdMsOf, HABITS, type Habit, type ListedShard } from "./stream-habits.js";

const TableName = "Things";
const PARTITIONS = 8;
const DAY_MS = 86_400_000;

interface Scenario {
  /** Changes the time that a partition reports for its cutover. `cutovers` is the number of earlier ones. */
  readonly reported?: (timeMs: number, cutovers: number, firstMs: number) => number;
  /** The error of all clocks after the readers have started. */
  readonly clockErrorMs?: number;
  /** The number of cutovers before the table is created. */
  readonly earlierCutovers?: number;
}

interface Described {
  readonly StreamDescription: { Shards: ListedShard[]; LastEvaluatedShardId?: string };
}

interface Page {
  readonly Records: { dynamodb: { NewImage: { write: { S: string } } } }[];
  readonly NextShardIterator?: string;
}

/** A cluster whose cutovers wait for the test. Each request goes through a random node. */
class SteppedCluster {
  readonly cluster = new SimulatedCluster(new World(1), { nodeCount: 3, partitionCount: 2 });
  arn = "";
  /** The ids that any node has listed while it learned of a cutover. */
  readonly shown = new Set<string>();
  #allowedCount = 2;
  #firstMs: number | undefined;

  constructor({ reported = (timeMs) => timeMs }: Scenario) {
    this.cluster.disturbances.add((partitions) => ({
      ...partitions,
      write: async (partition, bytes, options) => {
        const command = decodeCommand(bytes);
        if (command.kind !== "split") return await partitions.write(partition, bytes, options);
        const { partitionCount } = this.cluster;
        if (command.step === "cutover" && partitionCount >= this.#allowedCount)
          return encodeCutoverTime(undefined);
        const timeMs = decodeCutoverTime(await partitions.write(partition, bytes, options));
        return encodeCutoverTime(timeMs && reported(timeMs, partitionCount - 2, (this.#firstMs ??= timeMs)));
      },
    }));
  }

  async createTable(): Promise<void> {
    const StreamSpecification = { StreamEnabled: true, StreamViewType: "NEW_IMAGE" };
    await this.cluster.createTable({ ...tableRequest(TableName, "pk:S"), StreamSpecification });
    const { Table } = await this.cluster.insist<{ Table: { LatestStreamArn: string } }>("DescribeTable", {
      TableName,
    });
    this.arn = Table.LatestStreamArn;
  }

  async cutOverOne(): Promise<void> {
    const { cluster } = this;
    if (cluster.partitionCount === (cluster.newest.split?.count ?? cluster.partitionCount)) {
      await cluster.until("the last split is done", () => cluster.isSettled);
      await cluster.nodes[0]!.call(({ services, topology }) =>
        services.admin.startSplit(topology.epoch, () => undefined),
      );
    }
    const count = ++this.#allowedCount;
    await Promise.all(cluster.nodes.map((node) => this.#listUntilCutover(node, count)));
  }

  async #listUntilCutover(node: SimulatedNode, count: number): Promise<void> {
    const { world } = this.cluster;
    await world.poll(60_000, () => node.driver.current.map.all.length === count);
    // The stream may not exist yet.
    if (this.arn === "") return;
    const { response } = await node.execute<Described>("DescribeStream", { StreamArn: this.arn });
    for (const { ShardId } of response!.StreamDescription.Shards) this.shown.add(ShardId);
  }

  /** Writes to the tokens of every final partition, and returns the names of the writes. */
  async write(round: string): Promise<string[]> {
    const writes: string[] = [];
    for (let partition = 0; partition < PARTITIONS; partition++) {
      const pk = keyIn(partition, { options: this.cluster.options, partitionCount: PARTITIONS });
      writes.push(`${round} ${pk}`);
      await this.cluster.insist("PutItem", {
        TableName,
        Item: { pk: { S: pk }, write: { S: writes.at(-1) } },
      });
    }
    // Reads of a stream are eventual.
    await this.cluster.world.sleep(200);
    return writes;
  }

  readonly list = async (request = {}): Promise<ListedShard[]> => {
    const input = { StreamArn: this.arn, Limit: 3, ...request };
    const { StreamDescription } = await this.cluster.insist<Described>("DescribeStream", input);
    const { Shards, LastEvaluatedShardId: last } = StreamDescription;
    return last === undefined
      ? Shards
      : [...Shards, ...(await this.list({ ...request, ExclusiveStartShardId: last }))];
  };
}

class Reader {
  readonly seen: string[] = [];
  error: unknown;
  readonly #stepped: SteppedCluster;
  readonly #habit: Habit;
  readonly #startedMs: number;
  /** The iterator is undefined once the shard has ended. */
  readonly #iterators = new Map<string, string | undefined>();

  constructor(stepped: SteppedCluster, habit: Habit) {
    this.#stepped = stepped;
    this.#habit = habit;
    this.#startedMs = stepped.cluster.nodes[0]!.clock.wallMs();
  }

  /** Finds new shards, and reads all shards to their present end. */
  async poll(): Promise<void> {
    const { cluster, arn: StreamArn, list } = this.#stepped;
    const state = { list, startedMs: this.#startedMs, known: new Set(this.#iterators.keys()) };
    const found = await this.#habit.discover(state).catch((error: unknown) => ((this.error ??= error), []));
    for (const [{ ShardId }, ShardIteratorType] of found) {
      if (this.#iterators.has(ShardId)) continue;
      const start = await cluster.insist("GetShardIterator", { StreamArn, ShardId, ShardIteratorType });
      this.#iterators.set(ShardId, start["ShardIterator"] as string);
    }
    for (const id of this.#iterators.keys()) await this.#read(id);
  }

  async #read(id: string): Promise<void> {
    const ShardIterator = this.#iterators.get(id);
    if (ShardIterator === undefined) return;
    const page = await this.#stepped.cluster.insist<Page>("GetRecords", { ShardIterator });
    this.#iterators.set(id, page.NextShardIterator);
    if (page.NextShardIterator === undefined && this.#habit.dropsLastPage === true) return;
    this.seen.push(...page.Records.map(({ dynamodb }) => dynamodb.NewImage.write.S));
    if (page.Records.length > 0) await this.#read(id);
  }
}

describe.each<[string, Scenario]>([
  ["with right clocks", {}],
  ["with all cutovers in one millisecond", { reported: (_, __, firstMs) => firstMs }],
  [
    "with each cutover dated before the last",
    { reported: (_, cutovers, firstMs) => firstMs - cutovers * DAY_MS },
  ],
  ["after all clocks have jumped three days back", { clockErrorMs: -3 * DAY_MS }],
  ["of a stream that was created in the middle of a split", { earlierCutovers: 3 }],
])("splits %s", (_, scenario) => {
  const readers = new Map<string, Reader>();
  /** All writes since the readers started, and those between a cutover and the next poll. */
  const [writes, early]: [string[], string[]] = [[], []];
  /** The ids that were listed before the first cutover, and after each one. */
  const listings: string[][] = [];

  let stepped: SteppedCluster;

  beforeAll(async () => {
    stepped = new SteppedCluster(scenario);
    const { cluster } = stepped;
    const poll = async (): Promise<void> => {
      for (const reader of readers.values()) await reader.poll();
      listings.push((await stepped.list()).map(({ ShardId }) => ShardId));
    };
    const script = async (): Promise<void> => {
      for (let i = 0; i < (scenario.earlierCutovers ?? 0); i++) await stepped.cutOverOne();
      await stepped.createTable();
      // This leaves the differences between healthy clocks behind, and lets the reference time begin (X21).
      await cluster.world.sleep(10_000);
      for (const [name, habit] of Object.entries(HABITS)) readers.set(name, new Reader(stepped, habit));
      await poll();
      for (const { skew } of cluster.nodes) skew.errorMs = scenario.clockErrorMs ?? 0;
      await cluster.world.sleep(10_000);
      while (cluster.partitionCount < PARTITIONS) {
        writes.push(...(await stepped.write(`before ${cluster.partitionCount}`)));
        await stepped.cutOverOne();
        early.push(...(await stepped.write(`after ${cluster.partitionCount}`)));
        await poll();
      }
      writes.push(...early, ...(await stepped.write("last")));
      for (const reader of readers.values()) await reader.poll();
    };
    await cluster.start();
    await cluster.world.within(600_000, script());
  });

  it.each(Object.entries(HABITS))("lose no record for %s", (name, { startsLate }) => {
    const { seen, error } = readers.get(name)!;
    const isPromised = (write: string): boolean => startsLate !== true || !early.includes(write);
    expect(error).toBeUndefined();
    expect(seen.filter(isPromised).sort()).toEqual(writes.filter(isPromised).sort());
  });

  it("show the same shard ids through every node (L21)", () => {
    expect([...stepped.shown].sort()).toEqual(listings.at(-1));
  });

  it("give each cutover's two shards a time of their own, after that of the stream (L21)", () => {
    const times = listings.at(-1)!.map(createdMsOf);
    expect(new Set(times).size).toBe(times.length / 2);
  });

  it("keep every shard id, and add two at the end of the list with a later time (L21)", () => {
    for (const [i, after] of listings.slice(1).entries()) {
      const before = listings[i]!;
      expect(after.slice(0, -2)).toEqual(before);
      expect(createdMsOf(after.at(-2)!)).toBeGreaterThan(createdMsOf(before.at(-1)!));
    }
  });
});
