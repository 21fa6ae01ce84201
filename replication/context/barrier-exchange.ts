/**
 * Runs the read barriers of all replicas of a node (R43; see consensus/read-barrier.ts). At the end of a turn, each
 * partition with new strong reads begins one barrier, and each peer gets one request for all of them.
 *
 * Nothing is repeated here. A barrier fails at the first refusal, broken link or timeout, and its reads then go through
 * the leader, which elects, resends and steps down as needed (R7).
 */
import type { Clock } from "../../core/clock.js";
import { firstIdOf, type BootId, type LogIndex, type NodeId, type PartitionId } from "../../core/ids.js";
import { CLUSTER_VERSION_0_3 } from "../../core/version.js";
import { NOT_CONFIRMED } from "../consensus/messages.js";
import type { ReadBarrier } from "../consensus/read-barrier.js";
import type { Replica } from "../consensus/replica.js";
import type { BarrierReply, BarrierRequest } from "../messages.js";
import type { ReplicationSettings } from "../settings.js";
import type { Transport } from "../transport.js";

/** Gets the index that a read must see, which the replica has committed, or undefined if the barrier failed. */
export type AfterBarrier = (readIndex: LogIndex | undefined) => void;

export interface BarrierExchangeOptions {
  readonly boot: BootId;
  readonly clock: Pick<Clock, "monotonicMs" | "atTurnEnd">;
  readonly transport: Pick<Transport, "send" | "isLinked">;
  readonly settings: Pick<ReplicationSettings, "barrierTimeoutMs">;
  readonly clusterVersion: () => number;
  readonly consensusOf: (partition: PartitionId) => Replica | undefined;
}

/** Strong reads since the node started, by the outcome of their barrier. */
export class BarrierCounters {
  passed = 0;
  failed = 0;
}

interface Waiting {
  readonly consensus: Replica;
  readonly barrier: ReadBarrier;
  /** Emptied when the barrier passes or fails. */
  readonly reads: AfterBarrier[];
}

interface Peer {
  /** The requests without a reply, oldest first. */
  readonly asked: { readonly requestId: number; readonly sentMs: number; readonly waiting: Waiting[] }[];
  /** How long the last request took to get its reply or to time out. */
  roundTripMs: number;
}

export class BarrierExchange {
  readonly counters = new BarrierCounters();
  readonly #options: BarrierExchangeOptions;
  readonly #peers = new Map<NodeId, Peer>();
  /** The reads of this turn. They never join a barrier that has begun, since its results may be older than they are. */
  #next = new Map<Replica, AfterBarrier[]>();
  /** The voter that last refused each replica's barrier. It may have lost its vote, and would still reply fastest. */
  readonly #refusedBy = new WeakMap<Replica, NodeId>();
  #lastId: number;
  #isStopped = false;

  constructor(options: BarrierExchangeOptions) {
    this.#options = options;
    // A reply to a request from before a restart may still arrive (R38).
    this.#lastId = firstIdOf(options.boot);
  }

  /** Whether any barrier has a timeout to check. */
  get isBusy(): boolean {
    for (const { asked } of this.#peers.values()) if (asked.length > 0) return true;
    return false;
  }

  /** Adds a read to the replica's next barrier, and later calls `after` once. Returns false if barriers cannot be used. */
  join(consensus: Replica, after: AfterBarrier): boolean {
    const { clock, clusterVersion } = this.#options;
    if (this.#isStopped || clusterVersion() < CLUSTER_VERSION_0_3) return false;
    if (this.#next.size === 0) clock.atTurnEnd(() => this.#begin());
    const reads = this.#next.get(consensus);
    if (reads === undefined) this.#next.set(consensus, [after]);
    else reads.push(after);
    return true;
  }

  onRequest(from: NodeId, { requestId, checks }: BarrierRequest): void {
    const { clock, transport, consensusOf } = this.#options;
    const nowMs = clock.monotonicMs();
    const results = checks.map(
      (check) => consensusOf(check.partition)?.checkBallot(from, check, nowMs) ?? NOT_CONFIRMED,
    );
    transport.send(from, { kind: "barrierReply", requestId, results });
  }

  onReply(from: NodeId, { requestId, results }: BarrierReply): void {
    const peer = this.#peers.get(from);
    const at = peer?.asked.findIndex((asked) => asked.requestId === requestId) ?? -1;
    if (peer === undefined || at === -1) return;
    const { sentMs, waiting } = peer.asked.splice(at, 1)[0]!;
    const nowMs = this.#options.clock.monotonicMs();
    peer.roundTripMs = nowMs - sentMs;
    waiting.forEach((one, i) => {
      if (one.barrier.add(from, results[i] ?? NOT_CONFIRMED)) return this.#passIfConfirmed(one, nowMs);
      this.#refusedBy.set(one.consensus, from);
      this.#end(one.reads, undefined);
    });
  }

  /** Fails the barriers that have waited too long for a reply. */
  expire(nowMs: number): void {
    const lateMs = nowMs - this.#options.settings.barrierTimeoutMs;
    for (const peer of this.#peers.values()) {
      while (peer.asked[0] !== undefined && peer.asked[0].sentMs <= lateMs) {
        const { sentMs, waiting } = peer.asked.shift()!;
        peer.roundTripMs = nowMs - sentMs;
        for (const { reads } of waiting) this.#end(reads, undefined);
      }
    }
  }

  linkBroke(nodeId: NodeId): void {
    const asked = this.#peers.get(nodeId)?.asked ?? [];
    this.#peers.delete(nodeId);
    for (const { waiting } of asked) for (const { reads } of waiting) this.#end(reads, undefined);
  }

  /** Fails all barriers, and begins no more. */
  stop(): void {
    this.#isStopped = true;
    for (const reads of this.#takeNext().values()) this.#end(reads, undefined);
    for (const nodeId of this.#peers.keys()) this.linkBroke(nodeId);
  }

  #begin(): void {
    const { clock, transport } = this.#options;
    const nowMs = clock.monotonicMs();
    const requests = new Map<NodeId, Waiting[]>();
    for (const [consensus, reads] of this.#takeNext()) {
      const barrier = consensus.beginBarrier();
      const voters = barrier?.votersToAsk((nodeId) => this.#delayMs(consensus, nodeId, nowMs));
      if (barrier === undefined || voters === undefined) {
        this.#end(reads, undefined);
        continue;
      }
      const waiting = { consensus, barrier, reads };
      if (voters.length === 0) this.#passIfConfirmed(waiting, nowMs);
      for (const to of voters) if (requests.get(to)?.push(waiting) === undefined) requests.set(to, [waiting]);
    }
    for (const [to, waiting] of requests) {
      const requestId = ++this.#lastId;
      if (!this.#peers.has(to)) this.#peers.set(to, { asked: [], roundTripMs: 0 });
      this.#peers.get(to)!.asked.push({ requestId, sentMs: nowMs, waiting });
      const checks = waiting.map(({ barrier: { partition, epoch, ballot } }) => ({
        partition,
        epoch,
        ballot,
      }));
      transport.send(to, { kind: "barrierRequest", requestId, checks });
    }
  }

  #takeNext(): Map<Replica, AfterBarrier[]> {
    const next = this.#next;
    this.#next = new Map();
    return next;
  }

  /** Estimates how long a peer takes to reply. A request in flight counts too, so that a frozen peer is soon avoided. */
  #delayMs(consensus: Replica, nodeId: NodeId, nowMs: number): number {
    const { transport, settings } = this.#options;
    if (!transport.isLinked(nodeId)) return Infinity;
    const peer = this.#peers.get(nodeId);
    const ms = peer === undefined ? 0 : Math.max(peer.roundTripMs, nowMs - (peer.asked[0]?.sentMs ?? nowMs));
    return this.#refusedBy.get(consensus) === nodeId ? ms + settings.barrierTimeoutMs / 2 : ms;
  }

  #passIfConfirmed({ consensus, barrier, reads }: Waiting, nowMs: number): void {
    const { ballot, readIndex } = barrier;
    if (readIndex === undefined || reads.length === 0) return;
    this.#end(reads, consensus.passBarrier(ballot, readIndex, nowMs) ? readIndex : undefined);
  }

  #end(reads: AfterBarrier[], readIndex: LogIndex | undefined): void {
    if (readIndex === undefined) this.counters.failed += reads.length;
    else this.counters.passed += reads.length;
    for (const after of reads.splice(0)) after(readIndex);
  }
}
