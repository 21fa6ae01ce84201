/** Runs the expirer over one node's partitions, one round at a time. */
import { beforeEach, describe, expect, it, onTestFinished } from "vitest";
import { CoveyError, quorumUnavailable } from "../../../core/errors.js";
import { RecordKind } from "../../../core/record-kind.js";
import type { ExpireCommand } from "../../../database/commands/expire-command.js";
import { decodeCommand } from "../../../database/commands/write-command.js";
import { encodeWriteResult } from "../../../database/commands/write-result.js";
import { tableIdOfItemKey } from "../../../database/records/record-key.js";
import { Expirer } from "../../../database/jobs/expirer.js";
import type { JobContext } from "../../../database/jobs/runner/job.js";
import { JobRunner } from "../../../database/jobs/runner/job-runner.js";
import type { Partitions } from "../../../replication/partitions.js";
import { derivedDataOf, withDerivedData, FIRST_DERIVED_ID } from "../../../database/tables/derived-data.js";
import { SingleNode } from "../../support/single-node.js";
import { createTable } from "../../support/tables.js";

const TableName = "Sessions";
const YEAR = 365 * 24 * 60 * 60;
const PARTITIONS = 2;

type Writer = Pick<Partitions, "write">;

describe("the TTL deletion job", () => {
  let node: SingleNode;
  let nowSecond: number;
  let reads: number;

  const expirer = (options: Partial<Omit<JobContext, "partitions">> & { partitions?: Writer } = {}) => {
    const { partitions } = node;
    const replicas = partitions.localPartitions().map((replica) => {
      const { view } = replica;
      const scan: typeof view.scan = (range) => {
        reads++;
        return view.scan(range);
      };
      return Object.create(replica, { view: { value: { ...view, scan } } }) as typeof replica;
    });
    const context = {
      ...node.jobContext,
      local: { localPartitions: () => replicas, localPartition: (partition) => replicas[partition] },
      clock: {
        ...node.clock,
        monotonicMs: () => 0,
        wallMs: () => 0,
        after: restImmediately,
        every: never,
      } as never,
      ...options,
      partitions: {
        current: { map: partitions.map, write: (options.partitions ?? partitions).write.bind(partitions) },
      },
    } as JobContext;
    const job = new Expirer(context);
    const runner = new JobRunner(job, context);
    runner.start();
    return Object.assign(runner, { job });
  };
  const never = () => () => undefined;
  const restImmediately = (_delayMs: number, callback: () => void) => {
    setImmediate(callback);
    return () => undefined;
  };
  const put = (id: number, ttl: object) =>
    node.run("PutItem", { TableName, Item: { pk: { S: `${id}` }, ttl } });
  const left = async () =>
    (await node.run("Scan", { TableName })).Items.map(({ pk }: { pk: { S: string } }) => Number(pk.S)).sort(
      (a: number, b: number) => a - b,
    );

  const expiringTable = async (name: string) => {
    await createTable(node, name, "pk:S");
    await node.tables.change(name, ({ table }) =>
      withDerivedData(table, {
        ...derivedDataOf(table),
        lastId: FIRST_DERIVED_ID,
        expiry: { id: FIRST_DERIVED_ID, attribute: "ttl", state: "active" },
      }),
    );
  };

  beforeEach(async () => {
    reads = 0;
    node = new SingleNode({ partitionCount: PARTITIONS });
    nowSecond = node.clock.nowMs / 1_000;
    await expiringTable(TableName);
  });

  it("deletes expired items, but not those whose TTL is in the future, over five years old or not a number", async () => {
    await put(1, { N: String(nowSecond) });
    await put(2, { N: String(nowSecond + 1) });
    await put(3, { N: String(nowSecond - 5 * YEAR + 1) });
    await put(4, { N: String(nowSecond - 5 * YEAR - 1) });
    await put(5, { S: String(nowSecond - 1) });
    await put(6, { N: "-1" });
    const one = expirer();
    await one.poll();
    expect(await left()).toEqual([2, 4, 5, 6]);
    expect(one.job.expiredItems).toBe(2);
  });

  it("reads nothing in an idle partition until its next item expires", async () => {
    await put(1, { N: String(nowSecond + 100) });
    const one = expirer();
    for (let i = 0; i < 2; i++) await one.poll();
    reads = 0;
    node.clock.advance(99_000);
    await one.poll();
    expect([reads, await left()]).toEqual([0, [1]]);
    node.clock.advance(1_000);
    await one.poll();
    expect(await left()).toEqual([]);
  });

  it("deletes an expired item at the next poll after it is written to an idle partition", async () => {
    const one = expirer();
    for (let i = 0; i < 3; i++) await one.poll();
    await put(1, { N: String(nowSecond) });
    await one.poll();
    expect(await left()).toEqual([]);
  });

  it("looks at an idle partition again after a repair, and after the clocks were far ahead", async () => {
    const one = expirer();
    node.clock.nowMs += 6 * YEAR * 1_000;
    const readsOfPolls = async (): Promise<number> => {
      reads = 0;
      for (let i = 0; i < 2; i++) await one.poll();
      return reads;
    };
    await readsOfPolls();
    expect(await readsOfPolls()).toBe(0);
    Object.assign(node.partitions.localPartition(0)!, { repairCount: 1 });
    expect(await readsOfPolls()).toBe(2);
    node.clock.nowMs -= 6 * YEAR * 1_000;
    expect(await readsOfPolls()).toBe(PARTITIONS);
  });

  it("deletes all expired items in one pass, however many there are", async () => {
    for (let id = 0; id < 300; id++) await put(id, { N: String(nowSecond - id) });
    await expirer().poll();
    expect(await left()).toEqual([]);
  });

  it("skips a partition that throttles its deletions, and returns to it in the next pass", async () => {
    for (let id = 0; id < 300; id++) await put(id, { N: String(nowSecond - 1) });
    let refused = 0;
    node.partitions.intercept = (kind, partition) => {
      if (kind !== "write" || partition !== 0) return;
      refused++;
      throw new CoveyError("ThrottlingException", "busy");
    };
    const one = expirer();
    await one.poll();
    // The expirer stops after one batch of commands. Each of the two partitions gets half of the in-flight limit.
    expect(refused).toBe(32);
    node.partitions.intercept = undefined;
    expect((await left()).length).toBe(300 - one.job.expiredItems);
    await one.poll();
    expect(await left()).toEqual([]);
  });

  it("retries throttled deletions when it is run on demand", async () => {
    node.database.jobs.start();
    onTestFinished(() => node.database.jobs.stop());
    await put(1, { N: String(nowSecond - 1) });
    node.partitions.intercept = (kind) => {
      if (kind !== "write") return;
      node.partitions.intercept = undefined;
      throw new CoveyError("ThrottlingException", "the indexes are behind");
    };
    const ticker = setInterval(() => node.clock.advance(20), 5);
    onTestFinished(() => clearInterval(ticker));

    await node.database.jobs.expireNow();

    expect(await left()).toEqual([]);
    expect(node.logged).toMatchObject([{ job: "expiry", code: "ThrottlingException" }]);
  });

  it("continues with other tables when one table's deletions are throttled", async () => {
    await expiringTable("Others");
    const tableId = node.tables.usable(TableName).id;
    const Item = (id: number) => ({ pk: { S: `${id}` }, ttl: { N: String(nowSecond) } });
    for (const name of [TableName, "Others"])
      for (let id = 0; id < 100; id++) await node.run("PutItem", { TableName: name, Item: Item(id) });
    const refused = { kind: "refused", code: "ThrottlingException", message: "behind" } as const;
    const partitions: Writer = {
      write: async (partition, command, options) => {
        const { key } = decodeCommand(command) as ExpireCommand;
        if (tableIdOfItemKey(key) === tableId) return encodeWriteResult(refused);
        return await node.partitions.write(partition, command, options);
      },
    };
    await expirer({ partitions }).poll();
    expect((await node.run("Scan", { TableName: "Others" })).Count).toBe(0);
    expect(await left()).toHaveLength(100);
    expect(node.logged).toMatchObject([{ job: "expiry", code: "ThrottlingException", reason: "behind" }]);
  });

  const itemsIn = async (partition: number) =>
    (await node.partitions.rows(partition)).filter(({ key }) => key[0] === RecordKind.item).length;

  it("sends few deletions to a partition that has lost its quorum, and continues with the others", async () => {
    for (const name of ["More", "Others"]) await expiringTable(name);
    for (const name of [TableName, "More", "Others"])
      for (let id = 0; id < 100; id++) {
        const Item = { pk: { S: `${id}` }, ttl: { N: String(nowSecond) } };
        await node.run("PutItem", { TableName: name, Item });
      }
    const stuck = await itemsIn(0);
    const waiting: (() => void)[] = [];
    const partitions: Writer = {
      write: async (partition, command, options) => {
        if (partition !== 0) return await node.partitions.write(partition, command, options);
        await new Promise<void>((resolve) => waiting.push(resolve));
        throw quorumUnavailable(partition, { needed: 2, reachable: 1 });
      },
    };
    const one = expirer({ partitions });
    const round = one.poll();
    await expect.poll(() => itemsIn(1)).toBe(0);
    // Later rounds neither wait for the stuck partition nor send it more commands.
    for (const id of [1_000, 1_001, 1_002]) await put(id, { N: String(nowSecond) });
    expect(await itemsIn(1)).toBeGreaterThan(0);
    await expect.poll(() => one.poll().then(() => itemsIn(1))).toBe(0);
    expect(await itemsIn(0)).toBeGreaterThanOrEqual(stuck);
    for (const end of waiting) end();
    await round;
    expect(waiting.length).toBe(32);
    await expirer().poll();
    expect(await itemsIn(0)).toBe(0);
  });

  it("limits its concurrent deletions, and rests after each batch for as long as the batch took", async () => {
    for (let id = 0; id < 300; id++) await put(id, { N: String(nowSecond) });
    let nowMs = 0;
    let underWay = 0;
    let most = 0;
    const rests: number[] = [];
    const partitions: Writer = {
      write: async (partition, command, options) => {
        most = Math.max(most, ++underWay);
        await new Promise(setImmediate);
        nowMs++;
        underWay--;
        return node.partitions.write(partition, command, options);
      },
    };
    const after = (delayMs: number, callback: () => void) => {
      rests.push(delayMs);
      return restImmediately(delayMs, callback);
    };
    const clock = { ...node.clock, monotonicMs: () => nowMs, wallMs: () => 0, after, every: never } as never;
    const count = await itemsIn(1);
    await expirer({ partitions, clock, isFirstReplica: (partition) => partition === 1 }).poll();
    expect(rests.reduce((sum, restMs) => sum + restMs, 0)).toBe(count);
    await expirer({ partitions, clock }).poll();
    expect(await left()).toEqual([]);
    expect(most).toBe(64);
  });

  it("reads nothing if no table has TTL enabled, or if another replica is responsible", async () => {
    await expirer({ isFirstReplica: () => false }).poll();
    await expirer({ tables: { expiring: () => [] } as never }).poll();
    expect(reads).toBe(0);
  });

  it("runs every 10 s until it is stopped", async () => {
    await put(1, { N: String(nowSecond - 1) });
    const one = expirer({ clock: node.clock });
    node.clock.advance(9_999);
    expect(reads).toBe(0);
    node.clock.advance(1);
    await expect.poll(() => one.job.expiredItems).toBe(1);
    await one.stop();
    node.clock.advance(60_000);
    expect(reads).toBe(PARTITIONS);
  });
});
