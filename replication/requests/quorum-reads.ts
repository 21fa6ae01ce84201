/**
 * Falls back to a quorum read (R8) when the leader does not serve a strong read in time, because it is frozen,
 * unreachable or down. The original request stays in flight, and the first result wins.
 */
import { firstIdOf, type Epoch, type NodeId, type PartitionId } from "../../core/ids.js";
import type { QuorumReadReply, QuorumReadRequest } from "../messages.js";
import type { NodeContext } from "../context/node-context.js";
import type { PartitionReplica } from "../partition/partition-replica.js";
import { takeWhere } from "../partition/pending.js";
import type { Request } from "../partition/request.js";
import { QuorumRead, type QuorumReadPart } from "../consensus/quorum-read.js";
import { votersOf, type Configuration } from "../../ring/configuration.js";
import { principalOf } from "./forwarding.js";

/**
 * Maximum quorum reads in flight per node, since each one queries all voters. Further reads just keep waiting for the
 * leader.
 */
const READS_MAX = 256;
/**
 * Quorum read requests from a node are ignored while more than this many bytes are queued for it. Its reads are then
 * slow because of large results, not a failed leader, and sending three copies of each result would grow the backlog
 * until the links broke.
 */
const WAITING_BYTES_MAX = 4 * 1024 * 1024;

/** A strong read that is waiting for the leader. */
export interface WatchedRead {
  readonly request: Request;
  /** True once the leader or a quorum has served the read, or it has failed. */
  readonly isDone: boolean;
  /** The node that was tried last, or undefined if none was reachable. */
  readonly target: NodeId | undefined;
  complete(result: Uint8Array): void;
}

interface Watched {
  readonly read: WatchedRead;
  readonly dueMs: number;
  /** Length of the wait that ends at `dueMs`. */
  readonly pauseMs: number;
  /** Id of the previous quorum read for this request, or 0 if there was none. */
  readonly requestId: number;
}

/** Counts since the node started. */
export class QuorumReadCounters {
  begun = 0;
  replied = 0;
  /** Quorum reads abandoned because of entries with an undecided outcome. */
  pending = 0;
}

export class QuorumReads {
  readonly counters = new QuorumReadCounters();
  readonly #context: NodeContext;
  readonly #configurationOf: (partition: PartitionId) => Configuration;
  readonly #replicaOf: (partition: PartitionId) => PartitionReplica | undefined;
  /** Reads still in their initial wait for the leader, ordered by due time. */
  #watched: Watched[] = [];
  /** Reads whose initial wait for the leader has expired. */
  #overdue: Watched[] = [];
  /** When each node last served a strong read, on the monotonic clock. */
  readonly #repliedMs = new Map<NodeId, number>();
  readonly #asked = new Map<number, { readonly read: WatchedRead; readonly tally: QuorumRead }>();
  /**
   * The last request id. Ids derive from the boot id, so that replies from before a restart are not mistaken for
   * current ones.
   */
  #lastId: number;

  constructor(options: {
    readonly context: NodeContext;
    readonly configurationOf: (partition: PartitionId) => Configuration;
    readonly replicaOf: (partition: PartitionId) => PartitionReplica | undefined;
  }) {
    this.#context = options.context;
    this.#configurationOf = options.configurationOf;
    this.#replicaOf = options.replicaOf;
    this.#lastId = firstIdOf(options.context.boot);
  }

  /**
   * Starts a quorum read if the read is still pending after a delay, and repeats it with the delay doubling each time.
   * Each attempt discards the replies to the previous one, so with a fixed delay, voters that take longer than the
   * delay could never complete a read.
   */
  watch(read: WatchedRead): void {
    const { clock, settings } = this.#context;
    if (settings.quorumReadAfterMs === 0) return;
    const pauseMs = settings.quorumReadAfterMs;
    this.#watched.push({ read, dueMs: clock.monotonicMs() + pauseMs, pauseMs, requestId: 0 });
  }

  /** Whether any read may still need a quorum read. */
  get isWatching(): boolean {
    return this.#watched.length + this.#overdue.length > 0;
  }

  /** Records that a node has served a strong read as the leader. */
  heard(leader: NodeId): void {
    this.#repliedMs.set(leader, this.#context.clock.monotonicMs());
  }

  tick(nowMs: number): void {
    const due = this.#watched.findIndex(({ dueMs }) => dueMs > nowMs);
    const late = this.#watched.splice(0, due < 0 ? this.#watched.length : due);
    if (late.length === 0 && this.#overdue.length === 0) return;
    late.push(...takeWhere(this.#overdue, ({ dueMs }) => dueMs <= nowMs));
    for (const { read, requestId, pauseMs } of late) {
      this.#asked.delete(requestId);
      if (read.isDone) continue;
      const nextMs = 2 * pauseMs;
      const isFirst = pauseMs === this.#context.settings.quorumReadAfterMs;
      const asked = isFirst && this.#isBusy(read.target, nowMs) ? 0 : this.#ask(read);
      this.#overdue.push({ read, dueMs: nowMs + nextMs, pauseMs: nextMs, requestId: asked });
    }
  }

  /**
   * Whether the leader has recently served other reads. If so, it is alive but busy, and querying three nodes would
   * only add load. Only the first quorum read is skipped for this reason, because the leader may still be cut off from
   * this partition's voters.
   */
  #isBusy(leader: NodeId | undefined, nowMs: number): boolean {
    const repliedMs = leader === undefined ? undefined : this.#repliedMs.get(leader);
    return repliedMs !== undefined && nowMs - repliedMs < this.#context.settings.quorumReadAfterMs;
  }

  /** Stops watching all reads. */
  stop(): void {
    this.#watched = [];
    this.#overdue = [];
    this.#asked.clear();
  }

  receive(from: NodeId, message: QuorumReadRequest | QuorumReadReply): void {
    if (message.kind === "quorumRead") this.#complete(from, message);
    else this.#take(message.requestId, from, message.epoch, message);
  }

  #ask(read: WatchedRead): number {
    if (this.#asked.size >= READS_MAX) return 0;
    const { self, transport } = this.#context;
    const { partition, command, depth, slice } = read.request;
    const configuration = this.#configurationOf(partition);
    // Voters reply only at the depth of this configuration (L9).
    if (depth !== undefined && depth !== (configuration.depth ?? 0)) return 0;
    const { epoch } = configuration;
    const requestId = ++this.#lastId;
    this.counters.begun++;
    this.#asked.set(requestId, { read, tally: new QuorumRead(configuration) });
    for (const voter of votersOf(configuration)) {
      if (voter === self) {
        this.#replicaOf(partition)?.readPart({ command, slice }, (part) => {
          if (part !== undefined) this.#take(requestId, self, epoch, part);
        });
      } else if (transport.isLinked(voter)) {
        transport.send(voter, {
          kind: "quorumRead",
          partition,
          epoch,
          requestId,
          command,
          principal: principalOf(slice),
        });
      }
    }
    return requestId;
  }

  #complete(to: NodeId, { partition, epoch, requestId, command, principal }: QuorumReadRequest): void {
    const about = { kind: "quorumReadReply", partition, epoch, requestId } as const;
    const { transport, scheduler } = this.#context;
    const replica = this.#replicaOf(partition);
    const isCrowded = (): boolean => transport.waitingBytes(to) > WAITING_BYTES_MAX;
    if (replica === undefined || isCrowded()) return;
    replica.readPart({ command, slice: scheduler.sliceOf(principal) }, (part) => {
      // Check the epoch again, because the configuration may have changed during the read (R31).
      if (part === undefined || this.#configurationOf(partition).epoch !== epoch || isCrowded()) return;
      transport.send(to, { ...about, ...part });
    });
  }

  #take(requestId: number, from: NodeId, epoch: Epoch, part: QuorumReadPart): void {
    const asked = this.#asked.get(requestId);
    if (asked === undefined || asked.tally.configuration.epoch !== epoch) return;
    const { read, tally } = asked;
    tally.add(from, part);
    const { outcome } = tally;
    if (outcome.kind === "open") return;
    this.#asked.delete(requestId);
    if (outcome.kind === "pending") this.counters.pending++;
    else if (!read.isDone) {
      this.counters.replied++;
      read.complete(outcome.result);
    }
  }
}
