/**
 * Briefly delays eventual reads that could miss an acknowledged write (R37). That can happen if the replica holds an
 * entry that it has not applied or does not know to be committed, or if the requesting node has acknowledged a later
 * entry. The replica then sends the leader one commit-index request for all waiting reads, and serves them as soon as
 * that index is applied.
 *
 * A read that arrives while such a request is in flight waits for the next one, because the pending reply could miss a
 * write acknowledged in the meantime. No read waits longer than `WAIT_MS`. After that it is served from the current
 * state, or redirected to the leader if it would miss a write that the requesting node has acknowledged.
 */
import type { Clock } from "../../core/clock.js";
import { firstIdOf, type BootId, type LogIndex, type NodeId } from "../../core/ids.js";
import type { CommitReply } from "../messages.js";
import { takeWhere } from "./pending.js";
import type { PendingRequest } from "./request.js";
import type { Replica } from "../consensus/replica.js";
import type { Transport } from "../transport.js";

/**
 * Maximum delay of a read. Long enough for several round trips within a data center, but too short for users to notice.
 */
const WAIT_MS = 25;

interface Waiting {
  readonly read: PendingRequest;
  /** Id of the commit-index request whose reply may shorten the wait, or 0 if there is none. */
  requestNumber: number;
  /** The read waits until this index is readable from the store. */
  index: LogIndex;
  readonly untilMs: number;
}

export interface EventualReadsOptions {
  readonly self: NodeId;
  readonly boot: BootId;
  readonly clock: Clock;
  readonly transport: Transport;
  readonly consensus: Replica;
  /** Returns the index up to which all effects are readable from the store. */
  readonly visibleIndex: () => LogIndex;
  readonly serve: (read: PendingRequest) => void;
}

export class EventualReads {
  readonly #options: EventualReadsOptions;
  readonly #waiting: Waiting[] = [];
  /** Ids of the latest commit-index request and of the latest one that got a reply. */
  #asked: number;
  #replied: number;
  /** True if the latest request is still to be sent at the end of this turn. */
  #isLeaving = false;
  #isTimed = false;

  constructor(options: EventualReadsOptions) {
    this.#options = options;
    // Ids derive from the boot id (R38). A reopened replica reuses them, but under a new epoch (R31).
    this.#asked = this.#replied = firstIdOf(options.boot);
  }

  /** Whether a read that must reflect the log up to `afterIndex` can be served without waiting. */
  isCurrent(afterIndex: LogIndex): boolean {
    const { consensus, visibleIndex } = this.#options;
    const visible = visibleIndex();
    if (afterIndex > visible) return false;
    // Do not wait if no leader is reachable, because there is no one to ask for the commit index.
    return this.#dueIndex <= visible || (!consensus.isLeading && this.#otherLeader === undefined);
  }

  /** Serves the read immediately, unless newer entries may be committed. */
  read(read: PendingRequest): void {
    const { afterIndex } = read.request;
    const { clock, consensus, serve } = this.#options;
    if (this.isCurrent(afterIndex)) return serve(read);
    const index = Math.max(this.#dueIndex, afterIndex);
    const isInDoubt = !consensus.isLeading && index > consensus.commitIndex;
    this.#waiting.push({
      read,
      requestNumber: !isInDoubt ? 0 : this.#isLeaving ? this.#asked : this.#asked + 1,
      index,
      untilMs: clock.monotonicMs() + WAIT_MS,
    });
    if (isInDoubt && this.#asked === this.#replied) this.#ask();
    this.#watch();
  }

  /** Handles the leader's reply with its commit index. The consensus replica has already processed it. */
  onCommitReply({ requestNumber, commitIndex }: CommitReply): void {
    if (requestNumber <= this.#replied || requestNumber > this.#asked) return;
    this.#replied = requestNumber;
    for (const waiting of this.#waiting) {
      if (waiting.requestNumber === 0 || waiting.requestNumber > requestNumber) continue;
      waiting.index = Math.max(commitIndex, waiting.read.request.afterIndex);
      waiting.requestNumber = 0;
    }
    this.visible();
    this.#askForOthers();
  }

  /** Serves the reads whose index has become visible. */
  visible(): void {
    if (this.#waiting.length === 0) return;
    const visible = this.#options.visibleIndex();
    for (const { read } of takeWhere(this.#waiting, ({ index }) => index <= visible))
      this.#options.serve(read);
  }

  /** Redirects all waiting reads, because this replica can no longer serve them. */
  sendElsewhere(): void {
    for (const { read } of this.#waiting.splice(0)) read.settle({ kind: "elsewhere", hint: undefined });
  }

  /** The highest index that may be committed. */
  get #dueIndex(): LogIndex {
    const { consensus } = this.#options;
    return consensus.isLeading ? consensus.commitIndex : consensus.lastIndex;
  }

  get #otherLeader(): NodeId | undefined {
    const { self, transport, consensus } = this.#options;
    const { leader } = consensus;
    return leader !== undefined && leader !== self && transport.isLinked(leader) ? leader : undefined;
  }

  /** Sends another request for the reads that arrived after the last one was sent. */
  #askForOthers(): void {
    if (this.#waiting.some(({ requestNumber }) => requestNumber > this.#replied)) this.#ask();
  }

  /**
   * Requests the leader's commit index at the end of the turn, so that the request covers all of this turn's reads. If
   * it were queued now, the transport might flush it before the turn ends.
   */
  #ask(): void {
    this.#asked++;
    if (this.#isLeaving) return;
    this.#isLeaving = true;
    this.#options.clock.atTurnEnd(() => {
      this.#isLeaving = false;
      const { transport, consensus } = this.#options;
      const leader = this.#otherLeader;
      // With no leader to ask, send nothing. The request expires when the reads waiting for it time out.
      if (leader === undefined) return;
      transport.send(leader, { kind: "commitRequest", ...consensus.header, requestNumber: this.#asked });
    });
  }

  #watch(): void {
    if (this.#isTimed || this.#waiting.length === 0) return;
    this.#isTimed = true;
    const { clock } = this.#options;
    clock.after(Math.max(1, this.#waiting[0]!.untilMs - clock.monotonicMs()), () => {
      this.#isTimed = false;
      this.#expire(clock.monotonicMs());
      this.#watch();
    });
  }

  #expire(nowMs: number): void {
    const expired = takeWhere(this.#waiting, ({ untilMs }) => untilMs <= nowMs);
    if (expired.length === 0) return;
    const pending = Math.max(...expired.map(({ requestNumber }) => requestNumber));
    const isGivenUp = pending > this.#replied;
    if (isGivenUp) this.#replied = Math.min(pending, this.#asked);
    const { visibleIndex, serve } = this.#options;
    for (const { read } of expired) {
      if (read.request.afterIndex <= visibleIndex()) serve(read);
      else read.settle({ kind: "elsewhere", hint: undefined });
    }
    if (isGivenUp) this.#askForOthers();
  }
}
