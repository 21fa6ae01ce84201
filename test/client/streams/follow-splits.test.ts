import { afterEach, beforeEach, describe, expect, it } from "vitest";
import type { FollowedRecords, FollowStreamInput } from "../../../client/index.js";
import { everyItem, SplittingStream } from "./splitting-stream.js";
import { Sightings, StreamCluster } from "./stream-cluster.js";

describe("followStream when partitions split", () => {
  let cluster: StreamCluster;
  let stream: SplittingStream;
  let seen: Sightings;
  /** The last position of each shard that was followed. */
  let positions: Record<string, string>;
  beforeEach(async () => {
    cluster = await StreamCluster.start();
    stream = new SplittingStream(cluster);
    seen = new Sightings();
    positions = {};
  });
  afterEach(() => cluster.stop());

  /** Follows the stream until it ends, or until `isDone` returns true for a page. */
  async function follow(
    input: Partial<FollowStreamInput>,
    isDone = (_page: FollowedRecords) => false,
  ): Promise<void> {
    for await (const page of cluster.connect().followStream({ streamArn: stream.arn, ...input })) {
      seen.add(page.records);
      positions[page.shardId] = page.position;
      if (isDone(page)) return;
    }
  }

  /** Splits twice, with two writes before, between and after, and then disables the stream. */
  function splitTwice(): void {
    stream.write(2);
    for (let i = 0; i < 2; i++) {
      stream.split();
      stream.write(2);
    }
    stream.isDisabled = true;
  }

  it("delivers a parent shard's records before its children's, and fetches the shard list only once for past splits", async () => {
    splitTwice();
    await follow({});
    expect(seen.byItem).toEqual(everyItem(0, 1, 2, 3, 4, 5));
    expect(stream.listingCount).toBe(1);
  });

  it.each([false, true])(
    "continues into child shards that are created while it runs (fromLatest: %s)",
    async (fromLatest) => {
      await follow({ fromLatest }, () => {
        if (!stream.isDisabled) splitTwice();
        return false;
      });
      expect(seen.byItem).toEqual(everyItem(0, 1, 2, 3, 4, 5));
    },
  );

  it("with fromLatest, skips shards that have split, and the old records of their children", async () => {
    splitTwice();
    await follow({ fromLatest: true });
    expect(Object.keys(positions).sort()).toEqual(["1/1", "2/0", "2/2"]);
    expect(seen.count).toBe(0);
  });

  it.each([false, true])(
    "resumes from a saved position in a parent shard and continues into its children (parent too old to be listed: %s)",
    async (isOld) => {
      await follow({ fromLatest: true }, () => true);
      splitTwice();
      if (isOld) stream.unlisted.add("0/0");
      await follow({ fromLatest: true, positions });
      expect(seen.byItem).toEqual(everyItem(0, 1, 2, 3, 4, 5));
    },
  );

  it.each([false, true])(
    "does not redeliver a fully read parent shard when it resumes (parent's saved position dropped: %s)",
    async (isDropped) => {
      splitTwice();
      await follow({}, ({ shardId }) => shardId === "1/1");
      if (isDropped) delete positions["0/0"];
      await follow({ positions });
      expect(seen.byItem).toEqual(everyItem(0, 1, 2, 3, 4, 5));
    },
  );

  it("reads only the requested shards, even one that the server does not list yet", async () => {
    splitTwice();
    stream.unlisted.add("1/0");
    await follow({ shardIds: ["1/0"] });
    expect([Object.keys(positions), seen.count]).toEqual([["1/0"], 4]);
  });

  it("fails if a named shard does not exist, instead of ending as if it were closed", async () => {
    await expect(follow({ shardIds: ["1/0"] })).rejects.toMatchObject({ code: "ResourceNotFoundException" });
  });
});
