/**
 * A stream consumer that reads every shard through random nodes. It occasionally rewinds, as a real consumer would
 * after a failure. It also checks that items deleted by TTL were actually due (X15, X16).
 */
import type { Item } from "../../../core/items/attribute-value.js";
import { nextBetween, nextInteger, type Random } from "../../../core/random.js";
import { textOfItem } from "../../checkers/item-text.js";
import type { SeenRecord, StreamChain } from "../../checkers/stream-chain.js";
import { InvariantViolation } from "../../checkers/violation.js";
import type { ReplicaNode } from "../log/replica-node.js";
import type { World } from "../world/world.js";
import type { DatabaseCluster } from "./database-cluster.js";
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
  readonly #world: World;
  readonly #cluster: DatabaseCluster;
  readonly #chain: StreamChain;
  #arn = "";
  /** Number of TTL deletions seen, including repeats. */
  expiredItems = 0;
  /** The positions visited in each shard, oldest first. */
  readonly #places = new Map<string, Place[]>();
  #isRunning = true;

  constructor(cluster: DatabaseCluster, chain: StreamChain) {
    this.#world = cluster.world;
    this.#cluster = cluster;
    this.#chain = chain;
  }

  /** Looks up the stream's shards and starts reading them in the background. The table must already exist. */
  async start(): Promise<void> {
    const node = this.#cluster.nodesUp[0]!;
    // Retry on an unknown outcome. ListStreams and DescribeStream both need a strong read of the system group, which
    // can take longer than a short request timeout.
    const ask = async (operation: string, input: object) => {
      for (;;) {
        const { end, response } = await this.#cluster.execute(node, operation, input);
        if (end === "ok") return response!;
        if (end === "failed") throw new Error(`${operation} was refused`);
      }
    };
    const listed = await ask("ListStreams", { TableName: SIMULATED_TABLE });
    this.#arn = (listed["Streams"] as { StreamArn: string }[])[0]!.StreamArn;
    const described = await ask("DescribeStream", { StreamArn: this.#arn });
    const { Shards } = described["StreamDescription"] as { Shards: { ShardId: string }[] };
    for (const { ShardId } of Shards) this.#places.set(ShardId, []);
    this.#follow(this.#world.stream("stream reader")).catch((error: unknown) => this.#world.fail(error));
  }

  shardOf(partition: number): string {
    return [...this.#places.keys()][partition]!;
  }

  stop(): void {
    this.#isRunning = false;
  }

  /** Reads the whole stream from every node. Once writes have stopped, each node must return all records. */
  async readEverything(): Promise<void> {
    for (const node of this.#cluster.nodesUp) {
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

  async #follow(random: Random): Promise<void> {
    const shards = [...this.#places.keys()];
    while (this.#isRunning) {
      await this.#world.sleep(nextBetween(random, 5, 100));
      const node = this.#cluster.anyNode(random);
      const shard = shards[nextInteger(random, shards.length)]!;
      if (node !== undefined) await this.#readShard(random, node, shard);
    }
  }

  async #readShard(random: Random, node: ReplicaNode, shard: string): Promise<void> {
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

  async #begin(node: ReplicaNode, ShardId: string, after: string | undefined): Promise<Place | undefined> {
    const from =
      after === undefined
        ? { ShardIteratorType: "TRIM_HORIZON" }
        : { ShardIteratorType: "AFTER_SEQUENCE_NUMBER", SequenceNumber: after };
    const input = { StreamArn: this.#arn, ShardId, ...from };
    if (!node.isUp) return undefined;
    const { response } = await this.#cluster.execute(node, "GetShardIterator", input);
    return response && { iterator: response["ShardIterator"] as string, after };
  }

  async #read(
    node: ReplicaNode,
    shard: string,
    { iterator, after }: Place,
    Limit: number,
  ): Promise<{ readonly next: Place; readonly count: number } | undefined> {
    if (!node.isUp) return undefined;
    const { response } = await this.#cluster.execute(node, "GetRecords", { ShardIterator: iterator, Limit });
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
    if (userIdentity !== undefined && !(due <= nowSecond(this.#world) + CLOCK_SECONDS))
      throw new InvariantViolation("expiry", `${textOfItem(OldImage!)} was deleted before it was due`);
    return {
      sequenceNumber,
      key: textOfItem(Keys),
      before: OldImage && textOfItem(OldImage),
      after: NewImage && textOfItem(NewImage),
    };
  }
}
