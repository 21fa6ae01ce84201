/**
 * A stream consumer that reads every shard through random nodes. It occasionally rewinds, as a real consumer would
 * after a failure. It also checks that items deleted by TTL were actually due (X15, X16).
 */
import type { Item } from "../../../../core/items/attribute-value.js";
import { nextInteger, type Random } from "../../../../core/random.js";
import { textOfItem } from "../../../checkers/item-text.js";
import type { SeenRecord, StreamChain } from "../../../checkers/stream-chain.js";
import { InvariantViolation } from "../../../checkers/violation.js";
import type { SimulatedNode } from "../../node.js";
import type { Run } from "../../workload.js";
import { nowSecond, SIMULATED_TABLE } from "./simulated-table.js";

const PAGE_RECORDS = 4;
/** Tolerance for healthy clocks, which can be off by two seconds and drift by a few more. */
const CLOCK_SECONDS = 6;
const FAILURES_MAX = 50;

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
  readonly iterator: string;
  readonly after: string | undefined;
}

export class StreamReader {
  readonly #run: Run;
  readonly #chain: StreamChain;
  #arn = "";
  /** Number of TTL deletions seen, including repeats. */
  expiredItems = 0;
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
    const described = await cluster.insist("DescribeStream", { StreamArn: this.#arn });
    const { Shards } = described["StreamDescription"] as { Shards: { ShardId: string }[] };
    for (const { ShardId } of Shards) this.#places.set(ShardId, []);
  }

  shardOf(partition: number): string {
    return [...this.#places.keys()][partition]!;
  }

  /** Reads the whole stream from every node. Once writes have stopped, each node must return all records. */
  async readEverything(): Promise<void> {
    for (const node of this.#run.cluster.nodesUp) {
      for (const shard of this.#places.keys()) {
        let place = await this.#begin(node, shard, undefined);
        for (let failures = 0; ;) {
          const read = place && (await this.#read(node, shard, place, 100));
          if (read === undefined && ++failures > FAILURES_MAX)
            throw new InvariantViolation("I14", `${node.nodeId} does not show ${shard}`);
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
      if (node !== undefined)
        await this.#readShard(random, node, this.shardOf(nextInteger(random, this.#places.size)));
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

  async #begin(node: SimulatedNode, ShardId: string, after: string | undefined): Promise<Place | undefined> {
    const from =
      after === undefined
        ? { ShardIteratorType: "TRIM_HORIZON" }
        : { ShardIteratorType: "AFTER_SEQUENCE_NUMBER", SequenceNumber: after };
    const input = { StreamArn: this.#arn, ShardId, ...from };
    const { response } = await node.execute("GetShardIterator", input);
    return response && { iterator: response["ShardIterator"] as string, after };
  }

  async #read(
    node: SimulatedNode,
    shard: string,
    { iterator, after }: Place,
    Limit: number,
  ): Promise<{ readonly next: Place; readonly count: number } | undefined> {
    const { response } = await node.execute("GetRecords", { ShardIterator: iterator, Limit });
    if (response === undefined) return undefined;
    const found = response["Records"] as StreamRecord[];
    const records = found.map((record) => this.#seen(record));
    this.#chain.read(shard, { after, records });
    const next = {
      iterator: response["NextShardIterator"] as string,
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
