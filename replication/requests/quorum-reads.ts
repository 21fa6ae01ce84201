/**
 * Quorum reads (R8) for strong reads that their proposer leaves waiting: it is frozen, cut off from whoever asks, or just
 * gone. The read goes on waiting for the proposer beside it, and whoever answers first has answered.
 */
import { firstIdOf, type Epoch, type NodeId, type PartitionId } from "../../core/ids.js";
import type { QuorumReadReply, QuorumReadRequest } from "../messages.js";
import type { NodeContext } from "../context/node-context.js";
import type { PartitionReplica } from "../partition/partition-replica.js";
import { takeWhere } from "../partition/pending.js";
import type { Request } from "../partition/request.js";
import { QuorumRead, type QuorumReadPart } from "../consensus/quorum-read.js";
import { votersOf, type Configuration } from "../../ring/configuration.js";

/** Quorum reads of a node that are under way; each asks all voters for a result. Past it reads only wait. */
const READS_MAX = 256;
/**
 * Nothing is answered while so much waits to be sent to the node that asks. It waits for large results rather than for a
 * proposer that is gone, and three copies of each would make it wait longer, until the links broke.
 */
const WAITING_BYTES_MAX = 4 * 1024 * 1024;

/** A strong read that waits for its proposer. */
export interface WatchedRead {
  readonly request: Request;
  /** It was answered, by the proposer or by a quorum, or has failed. */
  readonly isDone: boolean;
  /** The node that was asked last; undefined while none could be. */
  readonly target: NodeId | undefined;
  answer(result: Uint8Array): void;
}

interface Watched {
  readonly read: WatchedRead;
  readonly dueMs: number;
  /** How long it has waited since it was asked for last, or since it began, when it is due. */
  readonly pauseMs: number;
  /** Of the quorum read that was begun for it before; 0: none. */
  readonly requestId: number;
}

/** Counts since the node started. */
export class QuorumReadCounters {
  begun = 0;
  answered = 0;
  /** Given up: entries whose outcome nobody knew. */
  pending = 0;
}

export class QuorumReads {
  readonly counters = new QuorumReadCounters();
  readonly #context: NodeContext;
  readonly #configurationOf: (partition: PartitionId) => Configuration;
  readonly #replicaOf: (partition: PartitionId) => PartitionReplica | undefined;
  /** Reads that no quorum was asked for yet, in the order in which they are due. */
  #watched: Watched[] = [];
  /** Reads that were due before. */
  #overdue: Watched[] = [];
  /** When each node answered a strong read last, on the monotonic clock. */
  readonly #answeredMs = new Map<NodeId, number>();
  readonly #asked = new Map<number, { readonly read: WatchedRead; readonly tally: QuorumRead }>();
  /** Answers to questions of an earlier life must not pass for answers to these. */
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
   * Has a quorum asked when the read is not done after a while, and again after twice as long, and so on: what comes for
   * an earlier question is of no use any more, and a quorum that needs longer than the pause would never be heard.
   */
  watch(read: WatchedRead): void {
    const { clock, settings } = this.#context;
    if (settings.quorumReadAfterMs === 0) return;
    const pauseMs = settings.quorumReadAfterMs;
    this.#watched.push({ read, dueMs: clock.monotonicMs() + pauseMs, pauseMs, requestId: 0 });
  }

  /** Whether reads may have to be asked for. */
  get isWatching(): boolean {
    return this.#watched.length + this.#overdue.length > 0;
  }

  /** A node has answered a strong read as the proposer. */
  heard(proposer: NodeId): void {
    this.#answeredMs.set(proposer, this.#context.clock.monotonicMs());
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
   * Whether a proposer answers others: it is there and has much to do, and three nodes that are asked for the same would
   * have more. It may still be cut off from this partition's voters, so a read waits for it a second time and no longer.
   */
  #isBusy(proposer: NodeId | undefined, nowMs: number): boolean {
    const answeredMs = proposer === undefined ? undefined : this.#answeredMs.get(proposer);
    return answeredMs !== undefined && nowMs - answeredMs < this.#context.settings.quorumReadAfterMs;
  }

  /** Ends the waiting: nothing is asked any more. */
  stop(): void {
    this.#watched = [];
    this.#overdue = [];
    this.#asked.clear();
  }

  receive(from: NodeId, message: QuorumReadRequest | QuorumReadReply): void {
    if (message.kind === "quorumRead") this.#answer(from, message);
    else this.#take(message.requestId, from, message.epoch, message);
  }

  #ask(read: WatchedRead): number {
    if (this.#asked.size >= READS_MAX) return 0;
    const { self, transport } = this.#context;
    const { partition, command } = read.request;
    const configuration = this.#configurationOf(partition);
    const { epoch } = configuration;
    const requestId = ++this.#lastId;
    this.counters.begun++;
    this.#asked.set(requestId, { read, tally: new QuorumRead(configuration) });
    for (const voter of votersOf(configuration)) {
      if (voter === self) {
        this.#replicaOf(partition)?.readPart(command, (part) => {
          if (part !== undefined) this.#take(requestId, self, epoch, part);
        });
      } else if (transport.isLinked(voter)) {
        transport.send(voter, { kind: "quorumRead", partition, epoch, requestId, command });
      }
    }
    return requestId;
  }

  #answer(to: NodeId, { partition, epoch, requestId, command }: QuorumReadRequest): void {
    const about = { kind: "quorumReadReply", partition, epoch, requestId } as const;
    const { transport } = this.#context;
    const replica = this.#replicaOf(partition);
    const isCrowded = (): boolean => transport.waitingBytes(to) > WAITING_BYTES_MAX;
    if (replica === undefined || isCrowded()) return;
    replica.readPart(command, (part) => {
      // The configuration may have changed while it was read (R31).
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
      this.counters.answered++;
      read.answer(outcome.result);
    }
  }
}
