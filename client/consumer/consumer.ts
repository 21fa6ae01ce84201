/**
 * Reads a stream with several workers that share its shards:
 *
 *     const consumer = new StreamConsumer({ client, streamArn, leaseTable: "search-sync", handle: async (records) => … });
 *     await consumer.start();
 *
 * Each change is delivered at least once, those of one item in order; `eventID` tells repetitions. Workers that share a lease
 * table share the work. When one is lost, the others go on from its last checkpoint.
 */
import type { Clock } from "../../core/clock.js";
import { CoveyError } from "../../core/errors.js";
import { pause } from "../../core/pause.js";
import { newId, SystemClock } from "../../core/system.js";
import type { CoveyClient } from "../covey-client.js";
import { LeaseTable, type Lease } from "./leases.js";
import { SHARD_END, ShardReader } from "./shard-reader.js";
import type { StreamRecord } from "../streams/stream-requests.js";

export interface ConsumerOptions {
  readonly client: CoveyClient;
  readonly streamArn: string;
  /** The name of a table for leases and checkpoints, of this stream alone. It is made when it is missing. */
  readonly leaseTable: string;
  /**
   * Takes some records of one shard, in order. The next ones come when it has resolved; when it rejects, the same ones come
   * again after a pause.
   */
  readonly handle: (records: readonly StreamRecord[], shardId: string) => Promise<void> | void;
  /** Hears what `handle` rejected with, and what else was tried again. Default: nobody does. */
  readonly onError?: (error: unknown) => void;
  /** Called once, when nothing comes any more: the stream is disabled and its records are handled, or its table is deleted. */
  readonly onEnd?: () => void;
  /** Without a checkpoint, begin with changes that are yet to come. Default: with the oldest. */
  readonly fromLatest?: boolean;
  /** Different for each worker. Default: a random one. */
  readonly workerId?: string;
  /** A worker that has not been heard of for so long has lost its shards. Default 10,000. */
  readonly leaseTimeoutMs?: number;
  readonly clock?: Clock;
}

export interface ConsumerFigures {
  /** Shards that this worker reads. */
  readonly shards: number;
  /** Records handled since the start. */
  readonly records: number;
  /** How old the changes are that this worker has come to, in the shard that is furthest behind. 0: it has done all. */
  readonly behindMs: number;
}

/** Leases are kept, and others looked for, so many times before they would run out. */
const ROUNDS_PER_TIMEOUT = 4;
/** How long a worker that stops tries to give up its leases. */
const RELEASE_MS = 3_000;

interface HeldShard {
  lease: Lease;
  readonly reader: ShardReader;
  /** The last write that keeps the lease. Never rejects. */
  keeping: Promise<void>;
  /** No more records are read; the lease is kept until the handler has taken those it has. */
  isLeaving: boolean;
  /** The handler is done, and the lease is being released. */
  isReleasing: boolean;
}

export class StreamConsumer {
  readonly #options: ConsumerOptions;
  readonly #clock: Clock;
  readonly #workerId: string;
  readonly #timeoutMs: number;
  readonly #leases: LeaseTable;
  readonly #held = new Map<string, HeldShard>();
  #recordsBefore = 0;
  /** In how many rounds, up to the last one, there was no such stream. */
  #missedCount = 0;
  #hasEnded = false;
  #isStopped = false;
  #wake: () => void = () => undefined;
  #running: Promise<void> | undefined;

  constructor(options: ConsumerOptions) {
    this.#options = options;
    this.#clock = options.clock ?? new SystemClock();
    this.#workerId = options.workerId ?? newId();
    this.#timeoutMs = options.leaseTimeoutMs ?? 10_000;
    this.#leases = new LeaseTable({
      client: options.client,
      clock: this.#clock,
      tableName: options.leaseTable,
      workerId: this.#workerId,
      timeoutMs: this.#timeoutMs,
    });
  }

  /** Resolves when the lease table is ready; from then on, records come. Rejects with CoveyError. */
  async start(): Promise<void> {
    await this.#leases.open();
    const known = new Set((await this.#leases.list()).map(({ name }) => name));
    const missing = (await this.#shardIds()).filter((id) => !known.has(id));
    await Promise.all(missing.map((id) => this.#leases.add(id)));
    this.#running = this.#run();
  }

  /**
   * Resolves when no handler runs any more and others can take the shards over. When the cluster does not answer, that is
   * not waited for longer than a few seconds: then others have to wait for the leases to run out.
   */
  async stop(): Promise<void> {
    this.#isStopped = true;
    this.#wake();
    const released = new AbortController();
    const handled = Promise.all([...this.#held.values()].map(({ reader }) => reader.stop()));
    await Promise.race([
      this.#running?.then(() => released.abort()),
      handled.then(() => pause(this.#clock, RELEASE_MS, released.signal)),
    ]);
  }

  figures(): ConsumerFigures {
    const readers = [...this.#held.values()].map(({ reader }) => reader);
    return {
      shards: readers.length,
      records: readers.reduce((sum, { recordCount }) => sum + recordCount, this.#recordsBefore),
      behindMs: Math.max(0, ...readers.map(({ behindMs }) => behindMs)),
    };
  }

  async #shardIds(): Promise<readonly string[]> {
    const { client, streamArn } = this.#options;
    const ids: string[] = [];
    let exclusiveStartShardId: string | undefined;
    do {
      const { streamDescription } = await client.describeStream({
        streamArn,
        ...(exclusiveStartShardId !== undefined && { exclusiveStartShardId }),
      });
      ids.push(...streamDescription.shards.map(({ shardId }) => shardId));
      exclusiveStartShardId = streamDescription.lastEvaluatedShardId;
    } while (exclusiveStartShardId !== undefined);
    return ids;
  }

  async #run(): Promise<void> {
    while (!this.#isStopped) {
      await this.#tried(() => this.#round());
      if (!this.#isStopped) await this.#pause();
    }
    for (const [name, shard] of this.#held) this.#letGo(name, shard);
    while (this.#held.size > 0) {
      await this.#pause();
      if (this.#held.size > 0) await this.#tried(() => this.#keepAll());
    }
    await this.#tried(() => this.#leases.leave());
  }

  async #pause(): Promise<void> {
    await new Promise<void>((resolve) => {
      const cancel = this.#clock.after(this.#timeoutMs / ROUNDS_PER_TIMEOUT, resolve);
      this.#wake = () => (cancel(), resolve());
    });
  }

  /** Keeps this worker's leases with how far they are, then takes or gives away what makes the shares equal. */
  async #round(): Promise<void> {
    const leases = await this.#keepAll();
    const shards = leases.filter(({ checkpoint }) => checkpoint !== SHARD_END);
    if ((shards.length === 0 || (await this.#isGone())) && !this.#hasEnded) {
      this.#hasEnded = true;
      this.#options.onEnd?.();
    }
    const share = Math.ceil(shards.length / this.#leases.workerCount);
    const staying = [...this.#held].filter(([, { isLeaving }]) => !isLeaving);
    for (const [name, shard] of staying.slice(share)) this.#letGo(name, shard);
    for (const lease of shards) {
      if (this.#held.size >= share || this.#isStopped) return;
      // One of its own that it does not hold is left from a write whose outcome it did not learn.
      if (this.#held.has(lease.name) || (lease.owner !== this.#workerId && this.#leases.isHeld(lease)))
        continue;
      const taken = await this.#leases.keep(lease);
      if (taken === undefined) continue;
      if (this.#isStopped) await this.#leases.release(taken);
      else this.#begin(taken);
    }
  }

  /** Whether the stream was deleted. One answer does not tell: a node may be late to hear of a new table. */
  async #isGone(): Promise<boolean> {
    const { client, streamArn } = this.#options;
    try {
      await client.describeStream({ streamArn, limit: 1 });
      this.#missedCount = 0;
    } catch (error) {
      if (!(error instanceof CoveyError) || error.code !== "ResourceNotFoundException") throw error;
      this.#missedCount++;
    }
    return this.#missedCount > ROUNDS_PER_TIMEOUT;
  }

  #begin(lease: Lease): void {
    const { client, streamArn, fromLatest = false, handle, onError } = this.#options;
    const reader = new ShardReader({
      client,
      clock: this.#clock,
      streamArn,
      shardId: lease.name,
      checkpoint: lease.checkpoint,
      fromLatest,
      handle,
      onError: (error) => onError?.(error),
    });
    const keeping = Promise.resolve();
    this.#held.set(lease.name, { lease, reader, keeping, isLeaving: false, isReleasing: false });
  }

  /** Resolves to all leases, as they were before. */
  async #keepAll(): Promise<readonly Lease[]> {
    const leases = await this.#leases.list();
    const byName = new Map(leases.map((lease) => [lease.name, lease]));
    const kept = [...this.#held].map(async ([name, shard]) => {
      if (shard.isReleasing) return;
      shard.keeping = this.#tried(() => this.#keep(name, shard, byName.get(name)));
      await shard.keeping;
    });
    await Promise.all([this.#leases.showPresence(), ...kept]);
    return leases;
  }

  /** `listed` has the counter of the last write, even of one whose outcome this worker did not learn. */
  async #keep(name: string, shard: HeldShard, listed: Lease | undefined): Promise<void> {
    if (listed?.owner !== this.#workerId) {
      this.#letGo(name, shard);
      return;
    }
    const { checkpoint } = shard.reader;
    shard.lease = listed;
    // When it is refused, the next list tells who has the lease.
    if (checkpoint !== listed.checkpoint)
      shard.lease = (await this.#leases.keep(listed, checkpoint)) ?? listed;
    if (checkpoint === SHARD_END) this.#letGo(name, shard);
  }

  /** Hands a shard on, with the last checkpoint, when its handler is done. Nothing waits for that: it may take long. */
  #letGo(name: string, shard: HeldShard): void {
    if (shard.isLeaving) return;
    shard.isLeaving = true;
    void this.#tried(async () => {
      const { reader } = shard;
      await reader.stop();
      shard.isReleasing = true;
      await shard.keeping;
      await this.#leases.release(shard.lease, reader.checkpoint);
    }).then(() => {
      this.#held.delete(name);
      this.#recordsBefore += shard.reader.recordCount;
      if (this.#held.size === 0) this.#wake();
    });
  }

  /** What fails is tried again with the next round. */
  async #tried(step: () => Promise<unknown>): Promise<void> {
    try {
      await step();
    } catch (error) {
      this.#options.onError?.(error);
    }
  }
}
