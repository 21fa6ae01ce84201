/**
 * Goal: real nodes double their partitions by themselves, but not under a reader that may not follow new shards.
 * Method: two nodes have enough partitions. Covey's own readers follow one stream, and others are read by an AWS SDK and shard by shard. Then a third node joins.
 */
import { DynamoDB } from "@aws-sdk/client-dynamodb";
import { DynamoDBStreams } from "@aws-sdk/client-dynamodb-streams";
import { expect, it, onTestFinished } from "vitest";
import { CoveyClient } from "../../../client/index.js";
import type { RouteOutput } from "../../../node/admin/api/routes.js";
import { MAIN } from "../../support/local-nodes.js";
import { Receiver } from "../../support/receiver.js";
import { tableRequest } from "../../support/tables.js";
import { Program } from "../support/program.js";
import { ask } from "../support/topology-admin.js";
import { useNodes } from "../support/use-nodes.js";
import { until } from "../support/waiting.js";

const nodes = useNodes({
  initialMembers: 2,
  environment: { COVEY_PARTITIONS: "8", COVEY_SPLIT_POLICY: "automatic" },
  tuning: { splitTimes: { pollMs: 100, settleMs: 200, watchMs: 0 } },
});

const topology = () => ask<RouteOutput<"topology">>(nodes().admin[0]!, "/topology");

it("asks while an unknown program reads a stream, and splits by itself under a sink", async () => {
  const [db, streams] = [new DynamoDB(nodes().sdkConfig(1)), new DynamoDBStreams(nodes().sdkConfig(1))];
  const request = { StreamSpecification: { StreamEnabled: true, StreamViewType: "NEW_IMAGE" } };
  await db.createTable(tableRequest("ours", "id:S", { request }));
  const { TableDescription } = await db.createTable(tableRequest("theirs", "id:S", { request }));
  const receiver = await new Receiver().start();
  const readers = [
    ["sink", "webhook", receiver.url, "--table", "ours", "--nodes", nodes().grpc[0]!],
    ["tail", "ours", "--from-start", "--endpoint", nodes().http[0]!],
  ].map((args) => new Program(MAIN, args));
  onTestFinished(async () => {
    for (const reader of readers) reader.signal("SIGKILL");
    for (const client of [db, streams]) client.destroy();
    await receiver.stop();
  });
  const untilRead = async (id: string): Promise<void> => {
    await db.putItem({ TableName: "ours", Item: { id: { S: id } } });
    await until(`both readers have ${id}`, () =>
      [receiver.bodies.join(), readers[1]!.output].every((text) => text.includes(id)),
    );
  };
  await untilRead("before");
  const StreamArn = TableDescription!.LatestStreamArn!;
  const { ShardId } = (await streams.describeStream({ StreamArn })).StreamDescription!.Shards![0]!;
  const { ShardIterator } = await streams.getShardIterator({
    StreamArn,
    ShardId,
    ShardIteratorType: "LATEST",
  });
  await streams.getRecords({ ShardIterator });

  const named = (await db.createTable(tableRequest("named", "id:S", { request }))).TableDescription!;
  const client = new CoveyClient(nodes().clientOptions());
  onTestFinished(() => client.close());
  const streamArn = named.LatestStreamArn!;
  const shardIds = [
    (await streams.describeStream({ StreamArn: streamArn })).StreamDescription!.Shards![0]!.ShardId!,
  ];
  for await (const { records } of client.followStream({ streamArn, shardIds }))
    if (records.length === 0) break;

  await nodes().restart(2);
  await until("the move has ended", async () => (await topology()).progress.partitionsLeft === 0);
  const doctor = new Program(MAIN, ["doctor", "--admin", nodes().admin[2]!]);
  await doctor.ended;
  expect(doctor.output.replaceAll(/\s+/g, " ")).toContain(
    "other programs read the streams of named, theirs. If",
  );
  expect(await topology()).toMatchObject({ partitions: { length: 8 }, needsSplit: true });

  await db.deleteTable({ TableName: "theirs" });
  await db.updateTable({ TableName: "named", StreamSpecification: { StreamEnabled: false } });
  await until("the partitions have doubled", async () => (await topology()).partitions.length === 16);
  await untilRead("after");
  expect((await topology()).splitAdvice).toBeUndefined();
});
