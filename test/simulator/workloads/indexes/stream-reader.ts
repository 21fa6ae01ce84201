/**
 * A stream consumer that reads every shard through random nodes. It occasionally rewinds, as a real consumer would
 * after a failure. It also checks that items deleted by TTL were actually due (X15, X16).
 */
import type { Item } from "../../../../core/items/attribute-value.js";
import { PartitionMap } from "../../../../core/partition-map.js";
import { nextInteger, type Random } from "../../../../core/random.js";
import { textOfItem } from "../../../checkers/item-text.js";
import type { SeenRecord, StreamChain } from "../../../checkers/stream-chain.js";
import { InvariantViolation } from "../../../checkers/violation.js";
import type { SimulatedNode, ApiResponse } from "../../node.js";
import type { Run } from "../../workload.js";
import { nowSecond, SIMULATED_TABLE } from "./simulated-table.js";

const PAGE_RECORDS = 4;
/** Tolerance for healthy clocks, which can be off by two seconds and drift by a few more. */
const CLOCK_SECONDS = 6;
const FAILURES_MAX = 50;
const RETRY_MS = 200;
const DEPTHS = [0, 1, 2, 3];

interface StreamRecord {
  readonly userIdentity?: object;
  readonly dynamodb: {
    readonly SequenceNumber: string;
    readonly Keys: Item;
    readonly OldImage?: Item;
    readonly NewImage?: Item;
  };
}

/** A position from which the reader can resume. */
interface Place {
  /** Undefined at the end of a closed shard. */
  readonly iterator: string | undefined;
  readonly after: string | undefined;
}

export class StreamReader {
  readonly #run: Run;
  readonly #chain: StreamChain;
  #arn = "";
  /** Number of TTL deletions seen, including repeats. */
  expiredItems = 0;
  /** The id of each shard, by its name: the depth and partition at the id's end. */
  readonly #ids = new Map<string, string>();
  /** The positions visited in each shard, oldest first. */
  readonly #places = new Map<string, Place[]>();

  constructor(run: Run, chain: StreamChain) {
    this.#run = run;
    this.#chain = chain;
  }

  async findShards(): Promise<void> {
    const { cluster } = this.#run;
    const listed = await cluster.insist("ListStreams", { TableName: SIMULATED_TABLE });
    this.#arn = (listed["Streams"] as { StreamArn: string }[])[0]!.StreamArn;
    this.#addShards(await cluster.insist("DescribeStream", { StreamArn: this.#arn }));
  }

  /** Returns the names of the shards, past or future, that may have records of the items that the partition has now. */
  shardsOf(partition: number): string[] {
    const { options, partitionCount } = this.#run.cluster;
    const tokens = PartitionMap.of(options.partitionCount, partitionCount).rangeOf(partition);
    return DEPTHS.flatMap((depth) =>
      PartitionMap.of(options.partitionCount, options.partitionCount * 2 ** depth)
        .covering(tokens)
        .map((one) => `0${depth}${String(one).padStart(6, "0")}`),
    );
  }

  #addShards(described: ApiResponse | undefined): void {
    const { Shards = [] } = (described?.["StreamDescription"] ?? {}) as { Shards?: { ShardId: string }[] };
    const greatest = [...this.#ids.values()].sort().at(-1) ?? "";
    for (const { ShardId } of Shards) {
      const name = ShardId.slice(-8);
      const known = this.#ids.get(name);
      const isInOrder = known === undefined ? ShardId > greatest : ShardId === known;
      if (!isInOrder && !this.#run.has("unsafeRecovery"))
        throw new InvariantViolation("L21", `the stream lists ${ShardId} after ${known ?? greatest}`);
      this.#ids.set(name, ShardId);
      if (known === undefined) this.#places.set(name, []);
    }
  }

  /** Whether a cutover has opened shards that this reader does not know. Each opens two. */
  get #lacksShards(): boolean {
    const { partitionCount, options } = this.#run.cluster;
    return this.#places.size < 2 * partitionCount - options.partitionCount;
  }

  /** Reads the whole stream from every node. Once writes have stopped, each node must return all records. */
  async readEverything(): Promise<void> {
    // An unsafe recovery may have changed the ids of children (L21).
    if (this.#lacksShards || this.#places.size > this.#run.cluster.options.partitionCount)
      await this.findShards();
    if (this.#lacksShards)
      throw new InvariantViolation("L12", `the stream lists only ${this.#places.size} shards`);
    for (const node of this.#run.cluster.nodesUp) {
      for (const shard of this.#places.keys()) {
        let place = await this.#begin(node, shard, undefined);
        for (let failures = 0; ;) {
          const read = place && (await this.#read(node, shard, place, 100));
          if (read === undefined && ++failures > FAILURES_MAX)
            throw new InvariantViolation("I14", `${node.nodeId} does not show ${shard}`);
          // A node that has just started refuses at once (F9).
          if (read === undefined) await this.#run.world.sleep(RETRY_MS);
          if (read?.count === 0) {
            this.#chain.read(shard, { after: place!.after, records: [], isWhole: true });
            break;
          }
          place = read?.next ?? place ?? (await this.#begin(node, shard, undefined));
        }
      }
    }
  }

  run(signal: AbortSignal): Promise<void> {
    return this.#run.clients({ name: "stream reader", pauseMs: 100, signal }, async (random) => {
      const node = this.#run.cluster.anyNode(random);
      if (node === undefined) return;
      if (this.#lacksShards)
        this.#addShards((await node.execute("DescribeStream", { StreamArn: this.#arn })).response);
      await this.#readShard(random, node, [...this.#places.keys()][nextInteger(random, this.#places.size)]!);
    });
  }

  async #readShard(random: Random, node: SimulatedNode, shard: string): Promise<void> {
    const places = this.#places.get(shard)!;
    const isReset = random.next() < 0.1;
    if (isReset) places.length = nextInteger(random, places.length + 1);
    const place = places.at(-1) ?? (await this.#begin(node, shard, undefined));
    const read = place && (await this.#read(node, shard, place, 1 + nextInteger(random, PAGE_RECORDS)));
    if (read !== undefined) {
      places.push(read.next);
    } else if (place !== undefined && random.next() < 0.3) {
      // Get a new iterator after a failed read. The old one may have come from a node with a wrong clock, in which case
      // other nodes reject it as expired.
      const again = await this.#begin(node, shard, place.after);
      if (again !== undefined) places.push(again);
    }
  }

  async #begin(node: SimulatedNode, shard: string, after: string | undefined): Promise<Place | undefined> {
    const from =
      after === undefined
        ? { ShardIteratorType: "TRIM_HORIZON" }
        : { ShardIteratorType: "AFTER_SEQUENCE_NUMBER", SequenceNumber: after };
    const input = { StreamArn: this.#arn, ShardId: this.#ids.get(shard), ...from };
    const { response } = await node.execute("GetShardIterator", input);
    return response && { iterator: response["ShardIterator"] as string, after };
  }

  async #read(
    node: SimulatedNode,
    shard: string,
    { iterator, after }: Place,
    Limit: number,
  ): Promise<{ readonly next: Place; readonly count: number } | undefined> {
    if (iterator === undefined) return { next: { iterator, after }, count: 0 };
    const { response } = await node.execute("GetRecords", { ShardIterator: iterator, Limit });
    if (response === undefined) return undefined;
    const found = response["Records"] as StreamRecord[];
    const records = found.map((record) => this.#seen(record));
    this.#chain.read(shard, { after, records });
    const next = {
      iterator: response["NextShardIterator"] as string | undefined,
      after: records.at(-1)?.sequenceNumber ?? after,
    };
    return { next, count: records.length };
  }

  #seen({ userIdentity, dynamodb }: StreamRecord): SeenRecord {
    const { SequenceNumber: sequenceNumber, Keys, OldImage, NewImage } = dynamodb;
    if (userIdentity !== undefined) this.expiredItems++;
    const due = Number(OldImage?.["due"]?.N);
    const isDue = due <= nowSecond(this.#run.world) + CLOCK_SECONDS;
    if (userIdentity !== undefined && !isDue)
      throw new InvariantViolation("expiry", `${textOfItem(OldImage!)} was deleted before it was due`);
    return {
      sequenceNumber,
      key: textOfItem(Keys),
      before: OldImage && textOfItem(OldImage),
      after: NewImage && textOfItem(NewImage),
    };
  }
}
