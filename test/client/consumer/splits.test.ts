import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { lacksChildren, missingLeases, readableLeases } from "../../../client/consumer/lineage.js";
import { SHARD_END } from "../../../client/consumer/shard-reader.js";
import { StreamConsumer, type ConsumerOptions } from "../../../client/index.js";
import { gate } from "../scripted-cluster.js";
import { everyItem, SplittingStream } from "../streams/splitting-stream.js";
import { Sightings, StreamCluster } from "../streams/stream-cluster.js";

const LONG_WAIT = { timeout: 20_000 };

describe("StreamConsumer when partitions split", { timeout: 60_000 }, () => {
  let cluster: StreamCluster;
  let stream: SplittingStream;
  let seen: Sightings;
  let workers: StreamConsumer[];
  let endCount: number;
  beforeEach(async () => {
    cluster = await StreamCluster.start();
    stream = new SplittingStream(cluster);
    seen = new Sightings();
    workers = [];
    endCount = 0;
  });
  afterEach(async () => {
    await Promise.all(workers.map((worker) => worker.stop()));
    await cluster.stop();
  });

  async function work(options: Partial<ConsumerOptions> = {}): Promise<void> {
    const worker = new StreamConsumer({
      client: cluster.connect(),
      streamArn: stream.arn,
      leaseTable: "leases",
      leaseTimeoutMs: 1_000,
      handle: (records) => seen.add(records),
      onEnd: () => endCount++,
      ...options,
    });
    workers.push(worker);
    await worker.start();
  }

  /** Returns the shards whose leases have a checkpoint. */
  async function begunShards(): Promise<unknown[]> {
    const { items } = await cluster.connect().scan({ tableName: "leases" });
    return items!
      .filter(({ checkpoint }) => checkpoint !== "")
      .map(({ lease }) => lease as string)
      .sort();
  }

  it("handles a parent shard's records before its children's, however slow the handler is", async () => {
    stream.write(1);
    stream.split();
    stream.write(1);
    const parent = gate();
    await work({
      handle: async (records, shardId) => {
        if (shardId === "0/0") await parent.opened;
        seen.add(records);
      },
    });
    await expect.poll(() => workers[0]!.stats().shards, LONG_WAIT).toBeGreaterThan(0);
    const scans = () =>
      cluster.servers
        .flatMap(({ database }) => database.executions)
        .filter(({ operation }) => operation === "Scan").length;
    await expect.poll(scans, LONG_WAIT).toBeGreaterThan(3);
    parent.open();
    await expect.poll(() => seen.byItem, LONG_WAIT).toEqual(everyItem(0, 1));
  });

  it("waits for child shards that the server does not list yet, and ends only when the stream is disabled", async () => {
    await work();
    stream.write(1);
    stream.unlisted.add("1/0").add("1/1");
    stream.split();
    stream.write(1);
    await expect.poll(() => stream.listingCount, LONG_WAIT).toBeGreaterThan(4);
    stream.unlisted.clear();
    await expect.poll(() => seen.byItem, LONG_WAIT).toEqual(everyItem(0, 1));
    expect(endCount).toBe(0);
    stream.split();
    stream.write(1);
    stream.isDisabled = true;
    await expect.poll(() => endCount, LONG_WAIT).toBe(1);
    expect(seen.byItem).toEqual(everyItem(0, 1, 2));
  });

  it("started at the end of the stream (fromLatest), skips already split shards but misses no record in later splits", async () => {
    stream.write(1);
    stream.split();
    stream.write(1);
    await work({ fromLatest: true });
    await expect.poll(begunShards, LONG_WAIT).toEqual(["1/0", "1/1"]);
    stream.write(1);
    stream.split();
    stream.write(1);
    await expect.poll(() => seen.byItem, LONG_WAIT).toEqual(everyItem(2, 3));
  });
});

describe("when a stream shard has split in two, the consumer that assigns shards to workers through leases", () => {
  const lease = (name: string, parent = "", checkpoint = "") => ({
    name,
    parent,
    checkpoint,
    owner: "",
    counter: 0,
  });
  const open = { startingSequenceNumber: "1" };
  const shards = [
    { shardId: "p", sequenceNumberRange: { ...open, endingSequenceNumber: "9" } },
    { shardId: "a", parentShardId: "p", sequenceNumberRange: open },
    { shardId: "b", parentShardId: "p", sequenceNumberRange: open },
  ];

  it("detects that a lease is missing until both child shards have one", () => {
    const leases = [lease("p", "", SHARD_END), lease("a", "p")];
    expect([lacksChildren(leases), lacksChildren([...leases, lease("b", "p")])]).toEqual([true, false]);
  });

  it("creates no lease for the parent shard if reading began at one of its children", () => {
    expect(missingLeases(shards, [lease("a")], false)).toEqual([{ name: "b", parent: "" }]);
  });

  it("does not read a child shard if a scan of the lease table missed its parent's lease", () => {
    expect(missingLeases(shards, [lease("a", "p")], true)).toEqual([{ name: "b", parent: "p" }]);
    expect(readableLeases([lease("a", "p")])).toEqual([]);
  });
});
