/**
 * Implements Database.FollowStream, which sends the records of a stream's shards as they are written. A call reads a
 * few shards at a time and pauses under backpressure, so it buffers at most a few pages.
 */
import type { ServerWritableStream } from "@grpc/grpc-js";
import { backoffMs } from "../../core/async/backoff.js";
import type { Clock } from "../../core/clock.js";
import { CoveyError, type ErrorCode } from "../../core/errors.js";
import {
  endedShardIterator,
  partitionOfIterator,
  renewedShardIterator,
} from "../../database/operations/streams/shard-iterator.js";
import type { covey } from "../../proto/generated/covey.js";
import { holdResponse } from "../memory/held-response.js";
import type { MemoryShare } from "../memory/memory-share.js";
import { authOf } from "./grpc-gate.js";
import { ownerOf } from "../security/auth-context.js";
import type { CallRunner } from "./call-runner.js";
import { ShardQueue, type ListedShard, type ShardStart } from "./shard-queue.js";
import { serviceError } from "./status.js";

type Request = covey.v1.FollowStreamRequest.$Properties;
type Response = covey.v1.FollowStreamResponse.$Properties;
type Call = ServerWritableStream<Request, Response>;

export interface FollowerOptions {
  readonly runner: CallRunner;
  readonly clock: Clock;
  /** The memory share that requests are charged to, and pages until they are delivered. */
  readonly responses: MemoryShare;
  /**
   * Returns a version that changes whenever the partition's data, the tables or the policies change. Returns undefined
   * if this node cannot track the partition, in which case the call polls.
   */
  readonly versionOf?: ((partition: number) => number | undefined) | undefined;
}

const PAGE_CONCURRENCY = 4;
/** The memory that a position or a shard id of the request takes once it is decoded. It may be two bytes on the wire. */
const ENTRY_BYTES = 100;
/** Initial poll interval for a shard without new records. It doubles with each empty page. */
const POLL_BACKOFF = { minMs: 20, maxMs: 1_000 };
/**
 * Maximum time between reads of a shard that appears unchanged. It must still be read occasionally, because this node's
 * replica may be lagging and iterators expire.
 */
const UNREAD_MS_MAX = 30_000;
/**
 * If a principal follows more shards than this on one node, its poll intervals are lengthened in proportion. This
 * bounds the cost of polling idle shards (W8).
 */
const PROMPT_SHARDS_MAX = 1_024;
/** Errors after which a shard read is retried instead of failing the call. */
const TRANSIENT_ERRORS: ReadonlySet<ErrorCode> = new Set([
  "ThrottlingException",
  "ServiceUnavailable",
  "InternalServerError",
]);

interface Shard {
  readonly shardId: string;
  iterator: string;
  /** True until the client has been notified that it is caught up on this shard. */
  isBehind: boolean;
  /** Number of pauses since the last page with records. */
  pauses: number;
  /** Monotonic time of the next read. */
  dueMs: number;
  /** Set if the shard's last page was empty. */
  idle?: Idle | undefined;
}

/**
 * The partition's version when a shard was last found empty. Reads of the shard are skipped until the version changes
 * or `untilMs` passes.
 */
interface Idle {
  readonly partition: number;
  readonly version: number;
  readonly untilMs: number;
}

interface Description {
  readonly StreamDescription: {
    readonly Shards: readonly ListedShard[];
    readonly LastEvaluatedShardId?: string;
  };
}

/** Number of followed shards, keyed by `ownerOf`. */
type ShardCounts = Map<string | undefined, number>;

/** Tracks all FollowStream calls on a server. */
export class StreamFollowers {
  readonly #options: FollowerOptions;
  readonly #followers = new Set<Follower>();
  readonly #shardCounts: ShardCounts = new Map();

  constructor(options: FollowerOptions) {
    this.#options = options;
  }

  /** Handles a new call. An arrow function, so that it can be passed to grpc-js. */
  readonly handle = (call: Call): void => {
    const follower = new Follower(call, this.#options, this.#shardCounts);
    this.#followers.add(follower);
    void follower.run().finally(() => this.#followers.delete(follower));
  };

  /** Ends all calls. Their clients resume on another node. */
  drain(): void {
    for (const follower of this.#followers) follower.stop();
  }
}

class Follower {
  readonly #call: Call;
  readonly #options: FollowerOptions;
  readonly #shardCounts: ShardCounts;
  readonly #owner: string | undefined;
  #heldBytes = 0;
  #isStopped = false;
  /** Interrupts the current wait. */
  #wake: () => void = () => undefined;

  constructor(call: Call, options: FollowerOptions, shardCounts: ShardCounts) {
    this.#shardCounts = shardCounts;
    this.#owner = ownerOf(authOf(call));
    this.#call = call;
    this.#options = options;
    call.on("drain", () => this.#wake());
    for (const event of ["cancelled", "error", "close"]) call.on(event, () => this.stop());
  }

  stop(): void {
    this.#isStopped = true;
    this.#wake();
  }

  async run(): Promise<void> {
    const { positions, shardIds } = this.#call.request;
    const requestBytes = ENTRY_BYTES * ((positions?.length ?? 0) + (shardIds?.length ?? 0));
    const memory = this.#options.responses.of(this.#owner);
    let takenBytes = 0;
    let counted = 0;
    try {
      memory.take(requestBytes);
      takenBytes = requestBytes;
      const queue = new ShardQueue(this.#call.request);
      let shards: Shard[] = [];
      while (!this.#isStopped) {
        shards.push(...(await this.#begin(queue)));
        this.#count(shards.length - counted);
        counted = shards.length;
        if (shards.length === 0) break;
        const closed = await this.#readUntilClosed(shards);
        for (const { shardId } of closed) queue.finish(shardId);
        shards = shards.filter((shard) => !closed.has(shard));
      }
      if (this.#isStopped) throw new CoveyError("ServiceUnavailable", "the node is stopping");
      this.#call.end();
    } catch (error) {
      if (!(error instanceof CoveyError)) throw error;
      if (!this.#call.cancelled) this.#call.emit("error", serviceError(error));
    } finally {
      this.#isStopped = true;
      this.#releasePages();
      memory.release(takenBytes);
      this.#count(-counted);
    }
  }

  #releasePages(): void {
    this.#options.responses.of(this.#owner).release(this.#heldBytes);
    this.#heldBytes = 0;
  }

  #count(shards: number): void {
    const count = (this.#shardCounts.get(this.#owner) ?? 0) + shards;
    if (count === 0) this.#shardCounts.delete(this.#owner);
    else this.#shardCounts.set(this.#owner, count);
  }

  /** Starts the shards whose turn has come. */
  async #begin(queue: ShardQueue): Promise<Shard[]> {
    if (queue.needsListing) {
      const listed = await this.#list();
      // A shard may be too old to be listed, or newer than this node's topology. This fails unless it exists.
      for (const shardId of queue.unlisted(listed)) await this.#iteratorOf(shardId, "TRIM_HORIZON");
      queue.add(listed);
    }
    const shards: Shard[] = [];
    for (const start of queue.takeReady()) {
      if (this.#isStopped) break;
      const iterator = await this.#startOf(start);
      shards.push({ shardId: start.shardId, iterator, isBehind: true, pauses: 0, dueMs: 0 });
    }
    return shards;
  }

  async #startOf({ shardId, position, fromLatest }: ShardStart): Promise<string> {
    if (position !== undefined) return renewedShardIterator(position, this.#options.clock.wallMs());
    const iterator = await this.#iteratorOf(shardId, fromLatest ? "LATEST" : "TRIM_HORIZON");
    // Send the start position, so that the client can resume after a failure without missing records.
    if (fromLatest) await this.#send({ shardId, position: iterator });
    return iterator;
  }

  async #iteratorOf(ShardId: string, ShardIteratorType: "LATEST" | "TRIM_HORIZON"): Promise<string> {
    const input = { StreamArn: this.#call.request.streamArn, ShardId, ShardIteratorType };
    return (await this.#ask<{ readonly ShardIterator: string }>("GetShardIterator", input)).ShardIterator;
  }

  async #list(): Promise<readonly ListedShard[]> {
    const shards: ListedShard[] = [];
    let ExclusiveStartShardId: string | undefined;
    do {
      const input = { StreamArn: this.#call.request.streamArn, ExclusiveStartShardId };
      const { StreamDescription } = await this.#ask<Description>("DescribeStream", input);
      shards.push(...StreamDescription.Shards);
      ExclusiveStartShardId = StreamDescription.LastEvaluatedShardId;
    } while (ExclusiveStartShardId !== undefined);
    return shards;
  }

  /** Reads until some shards have ended, and returns them. Returns none if the call stops first. */
  async #readUntilClosed(shards: readonly Shard[]): Promise<ReadonlySet<Shard>> {
    let closed: ReadonlySet<Shard> = new Set();
    while (closed.size === 0 && !this.#isStopped) closed = await this.#readSome(shards);
    return closed;
  }

  /** Reads the most overdue shards, or waits until one is due. Returns the shards that have ended. */
  async #readSome(shards: readonly Shard[]): Promise<ReadonlySet<Shard>> {
    const nowMs = this.#options.clock.monotonicMs();
    for (const shard of shards) {
      if (shard.dueMs > nowMs || !this.#isUnchanged(shard, nowMs)) continue;
      // Align due times, so that one timer serves all idle shards.
      const pauseMs = Math.ceil(this.#nextPauseMs(shard));
      shard.dueMs = (Math.floor(nowMs / pauseMs) + 1) * pauseMs;
    }
    const next = [...shards].sort((a, b) => a.dueMs - b.dueMs).slice(0, PAGE_CONCURRENCY);
    const due = next.filter(({ dueMs }) => dueMs <= nowMs);
    const closed = new Set<Shard>();
    if (due.length === 0) {
      await this.#wait(next[0]!.dueMs - nowMs);
      return closed;
    }
    const pages = await Promise.all(due.map((shard) => this.#read(shard)));
    for (const [i, page] of pages.entries()) {
      if (page === undefined) continue;
      if (page.isClosed) closed.add(due[i]!);
      await this.#send(page);
    }
    this.#releasePages();
    return closed;
  }

  #isUnchanged({ idle }: Shard, nowMs: number): boolean {
    if (idle === undefined || nowMs >= idle.untilMs) return false;
    return this.#options.versionOf?.(idle.partition) === idle.version;
  }

  /**
   * Records the partition's version, so that polls can skip this shard until the version changes or `UNREAD_MS_MAX`
   * has passed. Call it before reading the shard, so that a write during the read is not missed.
   */
  #idleFromNow({ iterator }: Shard): Idle | undefined {
    const { versionOf, clock } = this.#options;
    if (versionOf === undefined) return undefined;
    const partition = partitionOfIterator(iterator);
    const version = versionOf(partition);
    const untilMs = clock.monotonicMs() + UNREAD_MS_MAX;
    return version === undefined ? undefined : { partition, version, untilMs };
  }

  /** Reads one page. Resolves to `undefined` if there is nothing to send. */
  async #read(shard: Shard): Promise<Response | undefined> {
    const { clock, responses } = this.#options;
    const idle = this.#idleFromNow(shard);
    shard.idle = undefined;
    try {
      const { followsSplits, shardIds } = this.#call.request;
      const body = await this.#run("GetRecords", {
        ShardIterator: shard.iterator,
        CoveyFollowsSplits: followsSplits === true || !shardIds?.length,
      });
      if (this.#isStopped) return undefined;
      this.#heldBytes += holdResponse(responses.of(this.#owner), body.length, "GetRecords");
      const { Records, NextShardIterator } = JSON.parse(Buffer.from(body).toString("utf8")) as {
        readonly Records: readonly unknown[];
        readonly NextShardIterator?: string;
      };
      const isClosed = NextShardIterator === undefined;
      // A client that resumes must not get a parent's last page again, after the records of its children.
      shard.iterator = NextShardIterator ?? endedShardIterator(shard.iterator, clock.wallMs());
      const { shardId, iterator: position, isBehind } = shard;
      shard.isBehind = Records.length > 0;
      if (Records.length > 0 || isClosed) {
        shard.pauses = 0;
        shard.dueMs = clock.monotonicMs();
        return { shardId, body, position, isClosed };
      }
      shard.idle = idle;
      if (isBehind) return { shardId, position };
    } catch (error) {
      if (!(error instanceof CoveyError) || !TRANSIENT_ERRORS.has(error.code)) throw error;
    }
    shard.dueMs = clock.monotonicMs() + this.#nextPauseMs(shard);
    return undefined;
  }

  #nextPauseMs(shard: Shard): number {
    const slowdown = Math.max(1, (this.#shardCounts.get(this.#owner) ?? 0) / PROMPT_SHARDS_MAX);
    return slowdown * backoffMs(POLL_BACKOFF, shard.pauses++);
  }

  /** Sends a response and waits for any backpressure to clear. */
  async #send(response: Response): Promise<void> {
    if (this.#isStopped || this.#call.write(response)) return;
    await this.#wait(undefined);
  }

  #wait(ms: number | undefined): Promise<void> {
    if (this.#isStopped) return Promise.resolve();
    return new Promise((resolve) => {
      const cancel = ms === undefined ? undefined : this.#options.clock.after(ms, resolve);
      this.#wake = () => {
        cancel?.();
        resolve();
      };
    });
  }

  async #ask<Result>(operation: string, input: object): Promise<Result> {
    return JSON.parse(Buffer.from(await this.#run(operation, input)).toString("utf8")) as Result;
  }

  #run(operation: string, input: object): Promise<Uint8Array> {
    return this.#options.runner.run({
      operation,
      auth: authOf(this.#call),
      input: () => input,
      output: (body) => body,
      requestBytes: 0,
      isClientGone: () => this.#isStopped,
      operationId: undefined,
      retry: false,
      timeoutMs: undefined,
    });
  }
}
