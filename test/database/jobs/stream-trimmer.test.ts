/** Streams keep their records for 24 hours, and are removed 24 hours after they are disabled. */
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { RecordKind } from "../../../core/record-kind.js";
import type { Job, JobContext } from "../../../database/jobs/runner/job.js";
import { JobRunner } from "../../../database/jobs/runner/job-runner.js";
import { StreamRemover } from "../../../database/jobs/stream-remover.js";
import { StreamTrimmer } from "../../../database/jobs/stream-trimmer.js";
import { HOUR_MS, StreamClient } from "../operations/streams/stream-client.js";

describe("the job that trims old stream records", () => {
  let client: StreamClient;
  let arn: string;
  const put = (n: number) => client.put("Things", "a", { n: { N: String(n) } });
  /** Polls both jobs once. */
  const trim = async (changes: Partial<JobContext> = {}) => {
    const context = { ...client.node.jobContext, ...changes };
    const jobs: Job[] = [new StreamTrimmer(context), new StreamRemover(context)];
    for (const job of jobs) {
      const runner = new JobRunner(job, context);
      runner.start();
      await runner.poll();
      await runner.stop();
    }
  };
  const valuesLeft = async () =>
    (await client.readAll(arn)).map(({ dynamodb }) => Number(dynamodb!.NewImage!["n"]!.N));

  beforeEach(async () => {
    client = await StreamClient.start();
    arn = await client.createTable("Things");
  });
  afterEach(() => client.stop());

  it("deletes records older than 24 hours, and tells readers that they were trimmed", async () => {
    for (let hour = 0; hour < 10; hour++) {
      await put(2 * hour);
      await put(2 * hour + 1);
      client.node.clock.advance(HOUR_MS);
    }
    const ShardId = await client.shardWithRecords(arn);
    const numbers = (await client.read(arn, ShardId)).map(({ dynamodb }) => dynamodb!.SequenceNumber!);
    await trim();
    expect(await valuesLeft()).toHaveLength(20);
    client.node.clock.advance(17.5 * HOUR_MS - 5 * 60_000);
    const old = await client.iterator({
      StreamArn: arn,
      ShardId,
      ShardIteratorType: "AT_SEQUENCE_NUMBER",
      SequenceNumber: numbers[5]!,
    });
    client.node.clock.advance(5 * 60_000);
    await trim();
    expect(await valuesLeft()).toEqual(Array.from({ length: 12 }, (_, i) => 8 + i));
    const error = { name: "TrimmedDataAccessException", $metadata: { httpStatusCode: 400 } };
    await expect(client.page(old)).rejects.toMatchObject(error);
    const at = (ShardIteratorType: "AT_SEQUENCE_NUMBER" | "AFTER_SEQUENCE_NUMBER", i: number) =>
      client.iterator({ StreamArn: arn, ShardId, ShardIteratorType, SequenceNumber: numbers[i]! });
    await expect(at("AT_SEQUENCE_NUMBER", 7)).rejects.toMatchObject(error);
    await expect(at("AFTER_SEQUENCE_NUMBER", 6)).rejects.toMatchObject(error);
    // A reader that has already seen the last deleted record misses nothing.
    const next = await client.page(await at("AFTER_SEQUENCE_NUMBER", 7));
    expect(next.Records).toHaveLength(12);
  });

  it("judges a record's age by the partition's replicated time, not by the node's own clock", async () => {
    await put(1);
    const ahead = Object.assign(Object.create(client.node.clock), {
      wallMs: () => client.node.clock.wallMs() + 48 * HOUR_MS,
      after: () => () => undefined,
    });
    await trim({ clock: ahead });
    expect(await valuesLeft()).toEqual([1]);
  });

  it("runs on a follower only when the leader is an hour overdue with trimming", async () => {
    await put(1);
    client.node.partitions.isProposing = false;
    client.node.clock.advance(24.5 * HOUR_MS);
    await trim();
    expect(await valuesLeft()).toEqual([1]);
    client.node.clock.advance(HOUR_MS);
    await trim();
    expect(await valuesLeft()).toEqual([]);
  });

  it("notifies a replica when reading its storage hits corruption, and goes on to trim the other partitions", async () => {
    for (const pk of ["a", "b", "c", "d", "e", "f"]) await client.put("Things", pk);
    client.node.clock.advance(25 * HOUR_MS);
    const { partitions } = client.node;
    const rows = await Promise.all(partitions.map.all.map((partition) => partitions.rows(partition)));
    const recordsIn = rows.map((all) => all.filter(({ key }) => key[0] === RecordKind.stream).length);
    const corrupt = recordsIn.findIndex((count) => count > 0);
    const error = new Error("Corruption: block checksum mismatch");
    const failures: unknown[] = [];
    const replicas = partitions.localPartitions().map((replica) => {
      if (replica.partition !== partitions.map.all[corrupt]) return replica;
      const view = { ...replica.view, scan: () => Promise.reject(error) };
      return { ...replica, view, readFailed: (failure: unknown) => failures.push(failure) };
    });
    const local = {
      localPartitions: () => replicas,
      localPartition: (id: number) => replicas.find(({ partition }) => partition === id),
    };
    await trim({ local });
    expect(failures).toEqual([error]);
    expect(await client.readAll(arn)).toHaveLength(recordsIn[corrupt]! / 2);
    expect(recordsIn.filter((count) => count > 0).length).toBeGreaterThan(1);
  });

  it("removes a disabled stream after 24 hours, once no partition writes to it any more", async () => {
    await put(1);
    await client.node.run("UpdateTable", {
      TableName: "Things",
      StreamSpecification: { StreamEnabled: false },
    });
    client.node.clock.advance(24 * HOUR_MS - 1);
    await trim();
    expect(client.node.tables.usable("Things").derived!.streams).toHaveLength(1);
    client.node.clock.advance(1);
    await trim();
    expect(client.node.tables.usable("Things").derived!.streams).toHaveLength(1);
    await client.node.adoptDerivedData("Things");
    await trim();
    expect(client.node.tables.usable("Things").derived!.streams).toEqual([]);
    const rows = await client.node.partitions.allRows();
    expect(rows.filter(({ key }) => key[0] === RecordKind.stream)).toEqual([]);
    const { Table } = await client.node.run("DescribeTable", { TableName: "Things" });
    expect(Table.LatestStreamArn).toBeUndefined();
  });

  it("runs periodically until it is stopped", async () => {
    await put(1);
    client.node.database.start();
    client.node.clock.advance(25 * HOUR_MS);
    await expect.poll(valuesLeft).toEqual([]);
    await client.node.database.stop();
  });
});
