import { afterEach, beforeEach, describe, expect, it } from "vitest";
import type { Fixture } from "../../node/grpc/grpc-fixture.js";
import { Sightings, StreamCluster } from "./stream-cluster.js";

describe("followStream", () => {
  let cluster: StreamCluster;
  let streamArn: string;
  beforeEach(async () => {
    cluster = await StreamCluster.start();
    streamArn = await cluster.createTable();
  });
  afterEach(() => cluster.stop());

  it("delivers existing and new records, and resumes on another node when its node stops", async () => {
    const serving = new Set<Fixture>();
    for (const fixture of cluster.servers) {
      fixture.database.respond = ({ operation, input }) => {
        if (operation === "GetRecords") serving.add(fixture);
        return cluster.node.run(operation, input);
      };
    }
    const seen = new Sightings();
    await cluster.write(10, 0, 3);
    const stopped = new AbortController();
    const following = (async () => {
      for await (const { records } of cluster.connect().followStream({ streamArn, signal: stopped.signal }))
        seen.add(records);
    })();
    await expect.poll(() => seen.isComplete(10, 3)).toBe(true);
    expect(serving.size).toBe(1);
    await [...serving][0]!.server.stop();
    await cluster.write(10, 3, 6);
    await expect.poll(() => seen.isComplete(10, 6), { timeout: 10_000 }).toBe(true);
    expect(seen.count).toBe(60);
    expect(serving.size).toBe(2);
    stopped.abort();
    await following;
  });

  it("can start at the end of the stream, or resume from saved shard positions", async () => {
    await cluster.write(1, 0, 2);
    const client = cluster.connect();
    const positions: Record<string, string> = {};
    for await (const { shardId, position } of client.followStream({ streamArn, fromLatest: true })) {
      positions[shardId] = position;
      if (Object.keys(positions).length === 4) break;
    }
    await cluster.write(1, 2, 4);
    const seen = new Sightings();
    for await (const { records } of client.followStream({ streamArn, positions })) {
      seen.add(records);
      if (seen.count >= 2) break;
    }
    expect(seen.byItem.get("item-0")).toEqual([2, 3]);
  });

  it("stops reading while the caller consumes nothing", async () => {
    await cluster.write(1, 0, 150, { text: { S: "x".repeat(300_000) } });
    let readCount = 0;
    for (const { database } of cluster.servers) {
      database.respond = async ({ operation, input }) => {
        const response = await cluster.node.run(operation, input);
        readCount += response.Records?.length ?? 0;
        return response;
      };
    }
    const pages = cluster.connect().followStream({ streamArn });
    const seen = new Sightings();
    seen.add((await pages.next()).value!.records);
    let before = -1;
    const isStill = (): boolean => {
      const wasStill = readCount > 0 && readCount === before;
      before = readCount;
      return wasStill;
    };
    await expect.poll(isStill, { interval: 1_500, timeout: 20_000 }).toBe(true);
    // grpc-js buffers up to 16 pages on each side, and a page has three of these records.
    expect(readCount).toBeLessThan(3 * (2 * 16 + 2));
    for await (const { records } of pages) {
      seen.add(records);
      if (records.at(-1)?.dynamodb.newImage!["n"] === 149) break;
    }
    expect(seen.byItem.get("item-0")).toEqual(Array.from({ length: 150 }, (_, n) => n));
  }, 60_000);

  it("ends after delivering the last record of a stream that has been disabled", async () => {
    await cluster.write(3, 0, 2);
    await cluster.node.run("UpdateTable", {
      TableName: "Things",
      StreamSpecification: { StreamEnabled: false },
    });
    await cluster.node.adoptDerivedData("Things");
    const seen = new Sightings();
    const closed: string[] = [];
    for await (const { records, shardId, isClosed } of cluster.connect().followStream({ streamArn })) {
      seen.add(records);
      if (isClosed) closed.push(shardId);
    }
    expect(seen.isComplete(3, 2)).toBe(true);
    expect(closed).toHaveLength(4);
  });

  it("throws ResourceNotFoundException for a stream that does not exist", async () => {
    const missing = streamArn.replace("Things", "Others");
    await expect(cluster.connect().followStream({ streamArn: missing }).next()).rejects.toMatchObject({
      code: "ResourceNotFoundException",
    });
  });
});

describe("the client's stream operations", () => {
  it("accept and return native JavaScript values instead of DynamoDB JSON", async () => {
    const cluster = await StreamCluster.start();
    try {
      const streamArn = await cluster.createTable();
      await cluster.write(1, 0, 1);
      const client = cluster.connect();
      expect((await client.listStreams()).streams).toMatchObject([{ streamArn, tableName: "Things" }]);
      const { streamDescription } = await client.describeStream({ streamArn });
      expect(streamDescription.creationRequestDateTime).toEqual(new Date(Date.UTC(2026, 10, 22)));
      const pages = await Promise.all(
        streamDescription.shards.map(async ({ shardId }) => {
          const at = {
            streamArn,
            shardId,
            shardIteratorType: "AT_TIMESTAMP",
            timestamp: new Date(0),
          } as const;
          return await client.getRecords(await client.getShardIterator(at));
        }),
      );
      expect(pages.flatMap(({ records }) => records)).toMatchObject([
        { eventName: "INSERT", dynamodb: { keys: { pk: "item-0" }, newImage: { pk: "item-0", n: 0 } } },
      ]);
    } finally {
      await cluster.stop();
    }
  });
});
