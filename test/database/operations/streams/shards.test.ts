import {
  DescribeStreamCommand,
  ListStreamsCommand,
  type DescribeStreamCommandInput,
  type GetShardIteratorCommandInput,
  type ListStreamsCommandInput,
} from "@aws-sdk/client-dynamodb-streams";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { derivedDataOf } from "../../../../database/tables/derived-data.js";
import { StreamClient } from "./stream-client.js";

const INVALID = "One or more parameter values were invalid: ";
const VIOLATED = "1 validation error detected: Value at ";
const OTHER_ARN = "arn:aws:dynamodb:us-east-1:000000000000:table/Things/stream/2020-01-01T00:00:00.000";

let client: StreamClient;
function startEachWith(partitionCount: number): void {
  beforeEach(async () => {
    client = await StreamClient.start(partitionCount);
  });
  afterEach(() => client.stop());
}

describe("ListStreams", () => {
  startEachWith(8);
  const list = async (input: ListStreamsCommandInput) => await client.sdk.send(new ListStreamsCommand(input));

  it("lists streams by table, the newest first, in pages", async () => {
    const first = await client.createTable("Apples");
    const other = await client.createTable("Pears");
    const update = (StreamSpecification: object) =>
      client.node.run("UpdateTable", { TableName: "Apples", StreamSpecification });
    await update({ StreamEnabled: false });
    await update({ StreamEnabled: true, StreamViewType: "KEYS_ONLY" });
    const { Streams } = await list({});
    const [second] = Streams!.map(({ StreamArn }) => StreamArn!);
    expect(Streams!.map(({ StreamArn }) => StreamArn)).toEqual([second, first, other]);
    expect(Streams![1]).toEqual({
      StreamArn: first,
      TableName: "Apples",
      StreamLabel: first.split("/").at(-1),
    });
    expect((await list({ TableName: "Pears" })).Streams).toHaveLength(1);
    expect((await list({ TableName: "Missing" })).Streams).toEqual([]);

    const pages: (string | undefined)[][] = [];
    let ExclusiveStartStreamArn: string | undefined;
    do {
      const page = await list({ Limit: 2, ExclusiveStartStreamArn });
      pages.push(page.Streams!.map(({ StreamArn }) => StreamArn));
      ExclusiveStartStreamArn = page.LastEvaluatedStreamArn;
    } while (ExclusiveStartStreamArn !== undefined);
    expect(pages).toEqual([[second, first], [other]]);
  });

  const refused: [ListStreamsCommandInput, string][] = [
    [{ Limit: 101 }, `${INVALID}Limit cannot be greater than the maximum allowed size: 100`],
    [
      { Limit: 0 },
      `${VIOLATED}'limit' failed to satisfy constraint: Member must have value greater than or equal to 1`,
    ],
    [{ ExclusiveStartStreamArn: "x" }, "Invalid StreamArn"],
    [
      { TableName: "Others", ExclusiveStartStreamArn: OTHER_ARN },
      `${INVALID}ExclusiveStartStreamArn provided is invalid: ${OTHER_ARN}`,
    ],
  ];
  for (const [input, message] of refused) {
    it(`refuses an invalid request: ${JSON.stringify(input)}`, async () => {
      await expect(list(input)).rejects.toMatchObject({ name: "ValidationException", message });
    });
  }
});

describe("DescribeStream", () => {
  startEachWith(128);
  const describeIt = async (input: DescribeStreamCommandInput) =>
    (await client.sdk.send(new DescribeStreamCommand(input))).StreamDescription!;

  it("shows one shard for each partition, 100 on a page", async () => {
    const StreamArn = await client.createTable("Things");
    const first = await describeIt({ StreamArn });
    expect(first).toMatchObject({
      StreamArn,
      StreamLabel: "2026-11-22T00:00:00.000",
      StreamStatus: "ENABLED",
      StreamViewType: "NEW_AND_OLD_IMAGES",
      CreationRequestDateTime: new Date("2026-11-22T00:00:00Z"),
      TableName: "Things",
      KeySchema: [{ AttributeName: "pk", KeyType: "HASH" }],
    });
    expect(first.Shards).toHaveLength(100);
    expect(first.Shards![99]).toEqual({
      ShardId: first.LastEvaluatedShardId,
      SequenceNumberRange: { StartingSequenceNumber: `1${"0".repeat(28)}` },
    });
    const rest = await describeIt({ StreamArn, ExclusiveStartShardId: first.LastEvaluatedShardId });
    expect(rest.Shards).toHaveLength(28);
    expect(rest.LastEvaluatedShardId).toBeUndefined();
    expect((await describeIt({ StreamArn, Limit: 3 })).Shards).toEqual(first.Shards!.slice(0, 3));
  });

  it("lists no child shards, since no shard has a parent", async () => {
    const StreamArn = await client.createTable("Things");
    const [ShardId] = await client.shards(StreamArn);
    const ShardFilter = { Type: "CHILD_SHARDS", ShardId } as const;
    expect((await describeIt({ StreamArn, ShardFilter })).Shards).toEqual([]);
  });

  it("shows ENABLING or DISABLING only until every partition has turned the stream on or off, and not during unrelated table updates", async () => {
    const update = (change: object) => client.node.run("UpdateTable", { TableName: "Things", ...change });
    /** Simulates the background task that records when all partitions have adopted a change. */
    const adopt = () =>
      client.node.tables.change("Things", ({ table }) => {
        const derived = derivedDataOf(table);
        return { ...table, derived: { ...derived, adopted: derived.revision } };
      });
    const first = await client.createTable("Things");
    const statuses = async (...arns: string[]) =>
      await Promise.all(arns.map(async (StreamArn) => (await describeIt({ StreamArn })).StreamStatus));
    await update({ StreamSpecification: { StreamEnabled: false } });
    expect(await statuses(first)).toEqual(["DISABLING"]);
    await adopt();
    expect(await statuses(first)).toEqual(["DISABLED"]);
    await update({ StreamSpecification: { StreamEnabled: true, StreamViewType: "KEYS_ONLY" } });
    const second = (await client.node.run("DescribeTable", { TableName: "Things" })).Table.LatestStreamArn;
    expect(await statuses(first, second)).toEqual(["DISABLED", "ENABLING"]);
    await adopt();
    expect(await statuses(first, second)).toEqual(["DISABLED", "ENABLED"]);
    await client.node.run("UpdateTimeToLive", {
      TableName: "Things",
      TimeToLiveSpecification: { Enabled: true, AttributeName: "ttl" },
    });
    expect(await statuses(first, second)).toEqual(["DISABLED", "ENABLED"]);
    await update({ StreamSpecification: { StreamEnabled: false } });
    expect(await statuses(first, second)).toEqual(["DISABLED", "DISABLING"]);
  });

  it("shows that a disabled stream has closed shards", async () => {
    const StreamArn = await client.createTable("Things");
    await client.node.run("UpdateTable", {
      TableName: "Things",
      StreamSpecification: { StreamEnabled: false },
    });
    const { Shards } = await describeIt({ StreamArn });
    expect(Shards![0]!.SequenceNumberRange!.EndingSequenceNumber).toBe("9".repeat(29));
  });

  const refused: [DescribeStreamCommandInput, string, string][] = [
    [{ StreamArn: "short" }, "ValidationException", "Invalid StreamArn"],
    [{ StreamArn: undefined }, "ValidationException", "Invalid StreamArn"],
    [
      { StreamArn: OTHER_ARN },
      "ResourceNotFoundException",
      `Requested resource not found: Stream: ${OTHER_ARN} not found`,
    ],
    [
      { StreamArn: OTHER_ARN, Limit: 101 },
      "ValidationException",
      `${INVALID}Limit cannot be greater than the maximum: 100`,
    ],
    [
      { StreamArn: OTHER_ARN, ExclusiveStartShardId: "x" },
      "ValidationException",
      `${VIOLATED}'exclusiveStartShardId' failed to satisfy constraint: Member must have length greater than or equal to 28`,
    ],
    [
      { StreamArn: OTHER_ARN, ShardFilter: { Type: "PARENTS" as "CHILD_SHARDS" } },
      "ValidationException",
      `${VIOLATED}'shardFilter.type' failed to satisfy constraint: Member must satisfy enum value set: [CHILD_SHARDS]`,
    ],
  ];
  for (const [input, name, message] of refused) {
    it(`refuses an invalid request: ${JSON.stringify(input)}`, async () => {
      await expect(describeIt(input)).rejects.toMatchObject({ name, message });
    });
  }
});

describe("GetShardIterator", () => {
  startEachWith(8);
  let arn: string;
  let ShardId: string;
  let numbers: string[];
  const values = async (input: Partial<GetShardIteratorCommandInput>) => {
    const request = { StreamArn: arn, ShardId, ...input } as GetShardIteratorCommandInput;
    const { Records } = await client.page(await client.iterator(request));
    return Records!.map(({ dynamodb }) => dynamodb!.NewImage!["n"]!.N);
  };

  beforeEach(async () => {
    arn = await client.createTable("Things");
    for (let n = 1; n <= 4; n++) {
      client.node.clock.advance(1_000);
      await client.put("Things", "a", { n: { N: String(n) } });
    }
    ShardId = await client.shardWithRecords(arn);
    numbers = (await client.read(arn, ShardId)).map(({ dynamodb }) => dynamodb!.SequenceNumber!);
  });

  it("starts at the oldest record, at or after a given record, or after the latest one", async () => {
    expect(await values({ ShardIteratorType: "TRIM_HORIZON" })).toEqual(["1", "2", "3", "4"]);
    const SequenceNumber = numbers[1]!;
    expect(await values({ ShardIteratorType: "AT_SEQUENCE_NUMBER", SequenceNumber })).toEqual([
      "2",
      "3",
      "4",
    ]);
    expect(await values({ ShardIteratorType: "AFTER_SEQUENCE_NUMBER", SequenceNumber })).toEqual(["3", "4"]);
    const first = `1${"0".repeat(28)}`;
    expect(await values({ ShardIteratorType: "AT_SEQUENCE_NUMBER", SequenceNumber: first })).toHaveLength(4);
    const end = "9".repeat(29);
    expect(await values({ ShardIteratorType: "AFTER_SEQUENCE_NUMBER", SequenceNumber: end })).toEqual([]);
    const latest = await client.iterator({ StreamArn: arn, ShardId, ShardIteratorType: "LATEST" });
    await client.put("Things", "a", { n: { N: "5" } });
    const { Records } = await client.page(latest);
    expect(Records!.map(({ dynamodb }) => dynamodb!.NewImage!["n"]!.N)).toEqual(["5"]);
  });

  it("starts at the first record at or after a given time", async () => {
    const startSeconds = Date.UTC(2026, 10, 22) / 1000;
    for (const [seconds, expected] of [
      [-startSeconds - 1, ["1", "2", "3", "4"]],
      [0, ["1", "2", "3", "4"]],
      [1, ["1", "2", "3", "4"]],
      [1.5, ["2", "3", "4"]],
      [3, ["3", "4"]],
      [4, ["4"]],
    ] as const) {
      const { ShardIterator } = await client.node.run("GetShardIterator", {
        StreamArn: arn,
        ShardId,
        ShardIteratorType: "AT_TIMESTAMP",
        Timestamp: startSeconds + seconds,
      });
      const { Records } = await client.page(ShardIterator);
      expect(Records!.map(({ dynamodb }) => dynamodb!.NewImage!["n"]!.N)).toEqual(expected);
    }
  });

  const refused: [object, string, string][] = [
    [{ StreamArn: "x" }, "ValidationException", "Invalid StreamArn"],
    [
      { StreamArn: OTHER_ARN },
      "ResourceNotFoundException",
      "Requested resource not found: Stream does not exist",
    ],
    [
      { ShardId: "shardId-00000000000000000000-00000000" },
      "ResourceNotFoundException",
      "Requested resource not found: Shard does not exist",
    ],
    [
      { ShardId: "x" },
      "ValidationException",
      `${VIOLATED}'shardId' failed to satisfy constraint: Member must have length greater than or equal to 28`,
    ],
    [
      { ShardIteratorType: undefined },
      "ValidationException",
      `${VIOLATED}'shardIteratorType' failed to satisfy constraint: Member must not be null`,
    ],
    [
      { ShardIteratorType: "BOGUS" },
      "ValidationException",
      `${VIOLATED}'shardIteratorType' failed to satisfy constraint: Member must satisfy enum value set: ` +
        "[AFTER_SEQUENCE_NUMBER, LATEST, AT_TIMESTAMP, AT_SEQUENCE_NUMBER, TRIM_HORIZON]",
    ],
    [
      { ShardIteratorType: "AT_SEQUENCE_NUMBER" },
      "ValidationException",
      `${INVALID}SequenceNumber cannot be null`,
    ],
    [
      { SequenceNumber: `1${"0".repeat(28)}` },
      "ValidationException",
      `${INVALID}SequenceNumber should not be passed for this iterator type`,
    ],
    [
      { ShardIteratorType: "AFTER_SEQUENCE_NUMBER", SequenceNumber: "abcdefghijabcdefghijk" },
      "ValidationException",
      "Invalid SequenceNumber for the shard",
    ],
    [{ ShardIteratorType: "AT_TIMESTAMP" }, "ValidationException", `${INVALID}Timestamp cannot be null`],
  ];
  for (const [input, name, message] of refused) {
    it(`refuses an invalid request: ${JSON.stringify(input)}`, async () => {
      const request = { StreamArn: arn, ShardId, ShardIteratorType: "LATEST" as const, ...input };
      await expect(client.iterator(request)).rejects.toMatchObject({ name, message });
    });
  }
});
