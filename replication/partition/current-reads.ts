/**
 * Eventual reads that would miss a write acknowledged before them, and wait a moment for it (R37). A replica knows when that
 * may be: it holds an entry that it does not know to be committed, or has not applied yet; or the node that asks has
 * acknowledged a later one. Then it asks the proposer how far the log is committed, once for all reads that wait, and
 * answers as soon as that is applied.
 *
 * A read that comes when a question has left belongs to the next one: the answer may be older than what was acknowledged
 * meanwhile. Nobody waits longer than `WAIT_MS`. Then the read is answered as it is, or sent to the proposer if
 * this node has acknowledged more than it would show.
 */
import type { Clock } from "../../core/clock.js";
import { firstIdOf, type BootId, type LogIndex, type NodeId } from "../../core/ids.js";
import type { CommitAnswer } from "../messages.js";
import { takeWhere } from "./pending.js";
import type { PendingRequest } from "./request.js";
import type { Replica } from "../consensus/replica.js";
import type { Transport } from "../transport.js";

/** Several round trips within a data centre, and no more than people notice. Milliseconds. */
const WAIT_MS = 25;

interface Waiting {
  readonly read: PendingRequest;
  /** The question whose answer may shorten the wait; 0: none any more. */
  question: number;
  /** It waits until this can be read from the store. */
  index: LogIndex;
  readonly untilMs: number;
}

export interface CurrentReadsOptions {
  readonly self: NodeId;
  readonly boot: BootId;
  readonly clock: Clock;
  readonly transport: Transport;
  readonly consensus: Replica;
  /** Every effect up to here can be read from the store. */
  readonly visibleIndex: () => LogIndex;
  readonly answer: (read: PendingRequest) => void;
}

export class CurrentReads {
  readonly #options: CurrentReadsOptions;
  readonly #waiting: Waiting[] = [];
  /** The newest question, and the newest one that was answered. */
  #asked: number;
  #answered: number;
  /** The newest question leaves at the end of this turn. */
  #isLeaving = false;
  #isTimed = false;

  constructor(options: CurrentReadsOptions) {
    this.#options = options;
    // R38. A reopened replica repeats these numbers, but under a new epoch (R31).
    this.#asked = this.#answered = firstIdOf(options.boot);
  }

  /** Whether a read that must show the log up to `afterIndex` has nothing to wait for. */
  isCurrent(afterIndex: LogIndex): boolean {
    const { consensus, visibleIndex } = this.#options;
    const visible = visibleIndex();
    if (afterIndex > visible) return false;
    // Without a proposer, nobody can tell more.
    return this.#dueIndex <= visible || (!consensus.isLeading && this.#otherProposer === undefined);
  }

  /** Answers at once, unless something newer is due. */
  read(read: PendingRequest): void {
    const { afterIndex } = read.request;
    const { clock, consensus, answer } = this.#options;
    if (this.isCurrent(afterIndex)) return answer(read);
    const index = Math.max(this.#dueIndex, afterIndex);
    const isInDoubt = !consensus.isLeading && index > consensus.commitIndex;
    this.#waiting.push({
      read,
      question: !isInDoubt ? 0 : this.#isLeaving ? this.#asked : this.#asked + 1,
      index,
      untilMs: clock.monotonicMs() + WAIT_MS,
    });
    if (isInDoubt && this.#asked === this.#answered) this.#ask();
    this.#watch();
  }

  /** The proposer tells how far the log is committed; the replica has heard it. */
  told({ question, commitIndex }: CommitAnswer): void {
    if (question <= this.#answered || question > this.#asked) return;
    this.#answered = question;
    for (const waiting of this.#waiting) {
      if (waiting.question === 0 || waiting.question > question) continue;
      waiting.index = Math.max(commitIndex, waiting.read.request.afterIndex);
      waiting.question = 0;
    }
    this.visible();
    this.#askForOthers();
  }

  /** More can be read from the store. */
  visible(): void {
    if (this.#waiting.length === 0) return;
    const visible = this.#options.visibleIndex();
    for (const { read } of takeWhere(this.#waiting, ({ index }) => index <= visible))
      this.#options.answer(read);
  }

  /** This replica has no say any more. */
  sendElsewhere(): void {
    for (const { read } of this.#waiting.splice(0)) read.settle({ kind: "elsewhere", hint: undefined });
  }

  /** How far the log may be committed. */
  get #dueIndex(): LogIndex {
    const { consensus } = this.#options;
    return consensus.isLeading ? consensus.commitIndex : consensus.lastIndex;
  }

  get #otherProposer(): NodeId | undefined {
    const { self, transport, consensus } = this.#options;
    const { proposer } = consensus;
    return proposer !== undefined && proposer !== self && transport.isLinked(proposer) ? proposer : undefined;
  }

  /** Reads that came after the last question had left. */
  #askForOthers(): void {
    if (this.#waiting.some(({ question }) => question > this.#answered)) this.#ask();
  }

  /** The transport gets the question only when no more reads can join it: it may send a frame before our turn has ended. */
  #ask(): void {
    this.#asked++;
    if (this.#isLeaving) return;
    this.#isLeaving = true;
    this.#options.clock.atTurnEnd(() => {
      this.#isLeaving = false;
      const { transport, consensus } = this.#options;
      const proposer = this.#otherProposer;
      // Without an answer it is given up with the reads that wait for it.
      if (proposer === undefined) return;
      transport.send(proposer, { kind: "commitQuestion", ...consensus.header, question: this.#asked });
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
    const unanswered = Math.max(...expired.map(({ question }) => question));
    const isGivenUp = unanswered > this.#answered;
    if (isGivenUp) this.#answered = Math.min(unanswered, this.#asked);
    const { visibleIndex, answer } = this.#options;
    for (const { read } of expired) {
      if (read.request.afterIndex <= visibleIndex()) answer(read);
      else read.settle({ kind: "elsewhere", hint: undefined });
    }
    if (isGivenUp) this.#askForOthers();
  }
}
