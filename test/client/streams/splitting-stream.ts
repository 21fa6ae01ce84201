/** A fake stream whose shards split. The servers of a StreamCluster serve it in place of their database's streams. */
import { CoveyError } from "../../../core/errors.js";
import { PartitionMap } from "../../../core/partition-map.js";
import {
  decodeShardIterator,
  encodeShardIterator,
} from "../../../database/operations/streams/shard-iterator.js";
import { shardsOf, type Shard } from "../../../database/operations/streams/stream-lookup.js";
import type { Execution } from "../../node/grpc/fake-database.js";
import type { StreamCluster } from "./stream-cluster.js";

export const ITEMS = 4;
const PAGE_RECORDS = 2;
const PAGE_SHARDS = 2;

/** Begins with one shard, "0/0". A shard's id is its depth and its partition. */
export class SplittingStream {
  readonly arn = "arn";
  /** Shards that DescribeStream leaves out, as if they were too old, or too new for the node. */
  readonly unlisted = new Set<string>();
  isDisabled = false;
  listingCount = 0;
  #map = PartitionMap.of(1);
  #writeCount = 0;
  readonly #records = new Map<string, object[]>();

  constructor({ servers }: StreamCluster) {
    for (const { database } of servers) {
      const { respond } = database;
      database.respond = (execution) => this.#respond(execution) ?? respond(execution);
    }
  }

  /** Splits the next partition. */
  split(): void {
    this.#map = PartitionMap.of(1, this.#map.all.length + 1);
  }

  /** Writes every item `times` times. Its attribute `n` counts the writes from 0. */
  write(times: number): void {
    for (let i = 0; i < times; i++, this.#writeCount++) {
      for (let item = 0; item < ITEMS; item++) {
        const partition = this.#map.of((item * 2 ** 32) / ITEMS);
        const Keys = { pk: { S: `item-${item}` } };
        const NewImage = { ...Keys, n: { N: String(this.#writeCount) } };
        this.#recordsOf({ partition, depth: this.#map.depthOf(partition) }).push({
          dynamodb: { ApproximateCreationDateTime: 1, Keys, NewImage },
        });
      }
    }
  }

  #respond({ operation, input }: Execution): object | undefined {
    if (operation === "DescribeStream") return this.#describe(input);
    if (operation === "GetRecords") return this.#page(input["ShardIterator"] as string);
    if (operation !== "GetShardIterator") return undefined;
    const shard = shardsOf(this.#map).find((one) => idOf(one) === input["ShardId"]);
    if (shard === undefined) throw new CoveyError("ResourceNotFoundException", "no such shard");
    const index = input["ShardIteratorType"] === "LATEST" ? this.#recordsOf(shard).length : 0;
    return { ShardIterator: this.#iterator(shard, index) };
  }

  #describe({ ExclusiveStartShardId, Limit }: Execution["input"]): object {
    if (ExclusiveStartShardId === undefined && Limit === undefined) this.listingCount++;
    const shards = shardsOf(this.#map)
      .map((shard) => ({
        ShardId: idOf(shard),
        ParentShardId: shard.parent && idOf(shard.parent),
        SequenceNumberRange: { EndingSequenceNumber: this.#isClosed(shard) ? "9" : undefined },
      }))
      .filter(
        ({ ShardId }) => !this.unlisted.has(ShardId) && ShardId > ((ExclusiveStartShardId as string) ?? ""),
      )
      .sort((a, b) => (a.ShardId < b.ShardId ? -1 : 1));
    const Shards = shards.slice(0, PAGE_SHARDS);
    const LastEvaluatedShardId = shards.length > PAGE_SHARDS ? Shards.at(-1)!.ShardId : undefined;
    const StreamStatus = this.isDisabled ? "DISABLED" : "ENABLED";
    return { StreamDescription: { StreamStatus, Shards, LastEvaluatedShardId } };
  }

  #page(text: string): object {
    const shard = decodeShardIterator(text, Date.now());
    const [records, { index }] = [this.#recordsOf(shard), shard.from.position];
    const Records = records.slice(index, index + PAGE_RECORDS);
    const next = index + Records.length;
    const isOver = next >= records.length && this.#isClosed(shard);
    return { Records, NextShardIterator: isOver ? undefined : this.#iterator(shard, next) };
  }

  #iterator({ partition, depth }: Shard, index: number): string {
    const from = { position: { recoveryEpoch: 0, index }, number: 0 };
    return encodeShardIterator({ arn: this.arn, partition, depth, from }, Date.now());
  }

  #isClosed({ partition, depth }: Shard): boolean {
    return this.isDisabled || depth < this.#map.depthOf(partition);
  }

  #recordsOf(shard: Shard): object[] {
    const records = this.#records.get(idOf(shard)) ?? [];
    this.#records.set(idOf(shard), records);
    return records;
  }
}

function idOf({ partition, depth }: Shard): string {
  return `${depth}/${partition}`;
}

/** Returns what `Sightings.byItem` holds when every item was seen with exactly these values. */
export function everyItem(...values: number[]): Map<string, number[]> {
  return new Map(Array.from({ length: ITEMS }, (_, item) => [`item-${item}`, values]));
}
