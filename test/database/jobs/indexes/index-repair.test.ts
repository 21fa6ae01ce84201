/** After a repair, indexes must match their items, whatever an unsafe recovery did to a partition. */
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { quorumUnavailable } from "../../../../core/errors.js";
import { RecordKind } from "../../../../core/record-kind.js";
import { IndexRepair } from "../../../../database/jobs/indexes/index-repair.js";
import type { TableTask } from "../../../../database/jobs/runner/job.js";
import { JobRunner } from "../../../../database/jobs/runner/job-runner.js";
import { TaskRunner } from "../../../../database/jobs/runner/task-runner.js";
import { decodeReadRequest } from "../../../../database/commands/read-request.js";
import { decodeCommand, encodeCommand } from "../../../../database/commands/write-command.js";
import { statisticsKey } from "../../../../database/records/record-key.js";
import { jsonOfRow } from "../../../../database/sealing/sealed-item.js";
import { derivedDataOf } from "../../../../database/tables/derived-data.js";
import { SingleNode } from "../../../support/single-node.js";
import { createTable } from "../../../support/tables.js";

const PARTITIONS = 8;

describe("the job that checks and repairs global indexes", () => {
  let node: SingleNode;
  let job: IndexRepair;
  let runner: JobRunner<TableTask>;
  let time: ReturnType<typeof setInterval>;
  let lastRecovery = 0;
  const rowsOf = async (kind: number) => {
    const all = await Promise.all(Array.from({ length: PARTITIONS }, (_, id) => node.partitions.rows(id)));
    return all.flat().filter(({ key }) => key[0] === kind);
  };
  const shown = async (kind: number) =>
    (await rowsOf(kind))
      .map(({ key, value }) => Buffer.from(jsonOfRow(node.tables, key, value)).toString())
      .sort();
  const table = () => node.tables.usable("Things");
  /** Repairs the table's indexes once, whether or not a repair is due. */
  const repair = (tableId: number) => {
    const once = new TaskRunner(job.name, node.jobContext);
    once.start();
    return once.run("repair", (attempt) => job.repair(tableId, attempt));
  };
  /** Silently deletes every other row of this kind in every partition. */
  const lose = async (kind: number): Promise<number> => {
    let count = 0;
    for (let partition = 0; partition < PARTITIONS; partition++) {
      const rows = (await node.partitions.rows(partition)).filter(({ key }) => key[0] === kind);
      const keys = rows.map(({ key }) => key).filter((_, i) => i % 2 === 0);
      await node.partitions.write(partition, encodeCommand({ kind: "sweep", keys }), {});
      count += keys.length;
    }
    return count;
  };

  beforeEach(async () => {
    lastRecovery = 0;
    node = new SingleNode({ partitionCount: PARTITIONS });
    await createTable(node, "Things", "pk:S", {
      request: {
        AttributeDefinitions: [
          { AttributeName: "pk", AttributeType: "S" },
          { AttributeName: "color", AttributeType: "S" },
        ],
        GlobalSecondaryIndexes: [
          {
            IndexName: "byColor",
            KeySchema: [{ AttributeName: "color", KeyType: "HASH" }],
            Projection: { ProjectionType: "ALL" },
          },
        ],
      },
    });
    job = new IndexRepair({ ...node.jobContext, lastRecovery: () => lastRecovery });
    runner = new JobRunner(job, node.jobContext);
    node.feedRunner.start();
    for (let i = 0; i < 300; i++)
      await node.run("PutItem", {
        TableName: "Things",
        Item: { pk: { S: `id${i}` }, ...(i % 10 > 0 && { color: { S: `color${i % 7}` } }) },
      });
    await expect.poll(() => rowsOf(RecordKind.globalIndex)).toHaveLength(270);
    time = setInterval(() => node.clock.advance(100), 1);
    runner.start();
  });
  afterEach(async () => {
    await runner.stop();
    await node.feedRunner.stop();
    clearInterval(time);
  });

  it("writes nothing to an index that is correct", async () => {
    await repair(table().id);
    expect(job.wrongRows).toBe(0);
    expect(node.feeding.counters.rows).toBe(270);
  });

  it("does not count changes that are still in flight to the index as errors", async () => {
    const { partitions } = node;
    const write = partitions.write.bind(partitions);
    let fences = 0;
    let change: Promise<unknown> | undefined;
    partitions.write = async (partition, bytes, options) => {
      const result = await write(partition, bytes, options);
      if (decodeCommand(bytes).kind === "fence" && ++fences === PARTITIONS) {
        // Stop the feed for longer than the delay between two checks.
        await node.feedRunner.stop();
        setTimeout(() => node.feedRunner.start(), 100);
        change = node.run("PutItem", {
          TableName: "Things",
          Item: { pk: { S: "id1" }, color: { S: "changed" } },
        });
        await change;
      }
      return result;
    };
    await repair(table().id);
    expect(change).toBeDefined();
    expect(job.wrongRows).toBe(0);
    expect(await shown(RecordKind.globalIndex)).toContainEqual(expect.stringContaining("changed"));
  });

  it("recreates missing index rows, and counts and logs them as errors when there has been no disaster recovery", async () => {
    const count = await lose(RecordKind.globalIndex);
    await repair(table().id);
    expect(job.wrongRows).toBe(count);
    expect(node.logged).toContainEqual(expect.objectContaining({ table: "Things", index: "byColor" }));
    expect(await rowsOf(RecordKind.globalIndex)).toHaveLength(270);
  });

  it("starts automatically after a disaster recovery, and deletes the index rows of items that were lost", async () => {
    await lose(RecordKind.item);
    for (let partition = 0; partition < PARTITIONS; partition += 2) {
      const keys = [statisticsKey(table().id)];
      await node.partitions.write(partition, encodeCommand({ kind: "sweep", keys }), {});
    }
    lastRecovery = 5;
    expect(job.find()).toHaveLength(1);
    await expect.poll(() => derivedDataOf(table()).repaired).toBe(5);
    expect(job.wrongRows).toBe(0);
    const items = (await shown(RecordKind.item)).filter((item) => item.includes("color"));
    expect(await shown(RecordKind.globalIndex)).toEqual(items);
  });

  it("also repairs a newly created index that it did not know of when it started", async () => {
    const old = table();
    await node.run("UpdateTable", {
      TableName: "Things",
      AttributeDefinitions: [{ AttributeName: "color", AttributeType: "S" }],
      GlobalSecondaryIndexUpdates: [
        {
          Create: {
            IndexName: "keysByColor",
            KeySchema: [{ AttributeName: "color", KeyType: "HASH" }],
            Projection: { ProjectionType: "KEYS_ONLY" },
          },
        },
      ],
    });
    const byId = vi.spyOn(node.tables, "byId").mockReturnValueOnce(old);
    lastRecovery = 5;
    await repair(old.id);
    byId.mockRestore();
    expect(derivedDataOf(table()).repaired).toBe(5);
    expect(await rowsOf(RecordKind.globalIndex)).toHaveLength(2 * 270);
  });

  it("resumes where it left off after a step fails", async () => {
    const { partitions } = node;
    const read = partitions.read.bind(partitions);
    let pages = 0;
    let failures = 0;
    partitions.read = async (partition, bytes, options) => {
      const request = decodeReadRequest(bytes);
      if (request.kind === "keys" && request.gte[0] === RecordKind.item) {
        pages++;
        if (pages % 5 === 0) {
          failures++;
          throw quorumUnavailable(partition, { needed: 2, reachable: 1 });
        }
      }
      return await read(partition, bytes, options);
    };
    const items = await Promise.all(Array.from({ length: PARTITIONS }, (_, id) => partitions.rows(id)));
    const needed = items
      .map((rows) => rows.filter(({ key }) => key[0] === RecordKind.item).length)
      .reduce((sum, count) => sum + Math.floor(count / 25) + 1, 0);
    lastRecovery = 5;
    expect(job.repairIfNeeded(table())).toBe(true);
    await expect.poll(() => derivedDataOf(table()).repaired).toBe(5);
    expect(failures).toBeGreaterThan(0);
    expect(pages).toBe(needed + failures);
  });

  it("runs once a week without being asked", async () => {
    await lose(RecordKind.globalIndex);
    node.clock.advance(8 * 24 * 60 * 60 * 1_000);
    await expect.poll(() => rowsOf(RecordKind.globalIndex)).toHaveLength(270);
    expect(job.wrongRows).toBeGreaterThan(0);
  });
});
