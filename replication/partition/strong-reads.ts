/**
 * The strong reads pending on one replica. Usually a read passes a barrier (R43), which any voter can do, and then waits
 * until the entries that it must see are applied.
 *
 * If the barrier fails, only the leader can serve the read. It then waits until this replica is the leader, until a
 * majority confirms its ballot (R7), and again until the entries are applied. A write's negative result is handled like
 * that too, except that the result is known before the ballot is confirmed.
 */
import type { LogIndex, NodeId } from "../../core/ids.js";
import { Pending, takeWhere } from "./pending.js";
import type { PendingRequest, Request, Settle } from "./request.js";
import type { Replica } from "../consensus/replica.js";
import type { NodeContext } from "../context/node-context.js";

interface StrongRead extends PendingRequest {
  /** A write's negative result. Undefined for a real read, which is served from the applied state. */
  readonly result: Uint8Array | undefined;
}

/** A follower's store gets this many barrier timeouts for a read. Large reads are slow anywhere, and should not run twice. */
const STORE_TIMEOUTS = 10;

/** A read that only waits for this replica. */
interface Confirmed {
  readonly read: StrongRead;
  /** When the read goes elsewhere, on the monotonic clock. */
  readonly untilMs: number;
}

export interface StrongReadsOptions {
  readonly context: Pick<NodeContext, "clock" | "settings"> & {
    readonly barriers: Pick<NodeContext["barriers"], "join">;
  };
  readonly replica: Replica;
  readonly visibleIndex: LogIndex;
  /** Serves a read from the current applied state. */
  readonly serve: (read: PendingRequest) => void;
  /** Called when the replica may have output. */
  readonly wake: () => void;
}

export class StrongReads {
  readonly #context: StrongReadsOptions["context"];
  readonly #replica: Replica;
  readonly #serve: (read: PendingRequest) => void;
  readonly #wake: () => void;
  #lastId = 0;
  readonly #waiting: StrongRead[] = [];
  /** Reads waiting for their read round, keyed by id. */
  readonly #confirming = new Pending<StrongRead>();
  readonly #unapplied: (Confirmed & { readonly index: LogIndex })[] = [];
  /** Reads waiting for the store, keyed by id. */
  readonly #reading = new Pending<Confirmed>();
  /** Invariant: all effects up to this index are readable from the store. */
  #visibleIndex: LogIndex;

  constructor(options: StrongReadsOptions) {
    this.#context = options.context;
    this.#wake = options.wake;
    this.#replica = options.replica;
    this.#visibleIndex = options.visibleIndex;
    this.#serve = options.serve;
  }

  get isWaitingForBallot(): boolean {
    return this.#waiting.length > 0;
  }

  /** Whether any read has a deadline to check. */
  get isBusy(): boolean {
    return this.#waiting.length + this.#confirming.size + this.#unapplied.length + this.#reading.size > 0;
  }

  /** Adds a read to the replica's next barrier. Returns false if barriers cannot be used. */
  addAtBarrier(request: Request, settle: Settle): boolean {
    const read = { request, settle, result: undefined };
    return this.#context.barriers.join(this.#replica, (readIndex) => {
      if (readIndex !== undefined) return this.#serveAt(readIndex, read);
      if (!this.#replica.isLeading) return settle({ kind: "elsewhere", hint: this.#replica.leader });
      this.#confirmOrWait(read);
      this.#wake();
    });
  }

  /** Adds a read to the next read round, for which this replica must be or become the leader. */
  add(request: Request, settle: Settle): void {
    this.#confirmOrWait({ request, settle, result: undefined });
  }

  /**
   * Settles a write with a negative result once the ballot is confirmed and `dependsOn` is committed. Returns false if
   * this replica cannot serve strong reads.
   */
  addResult({ request, settle }: PendingRequest, result: Uint8Array, dependsOn: LogIndex): boolean {
    return this.#confirm({ request, settle, result }, dependsOn);
  }

  /** Adds the reads that were waiting for this replica to become the leader to the next read round. */
  ballotOpened(): void {
    for (const read of this.#waiting.splice(0)) this.#confirmOrWait(read);
  }

  /** Called when a read's round is confirmed. The read must see everything up to `index`. Unknown ids are ignored. */
  ready(id: number, index: LogIndex): void {
    const read = this.#confirming.take(id);
    if (read === undefined) return;
    if (read.result !== undefined) read.settle({ kind: "done", result: read.result, index });
    else this.#serveAt(index, read);
  }

  /** Called when everything up to `index` is readable from the store. */
  visible(index: LogIndex): void {
    this.#visibleIndex = index;
    if (this.#unapplied.length === 0) return;
    for (const { read } of takeWhere(this.#unapplied, (waiter) => waiter.index <= index)) this.#read(read);
  }

  /** Redirects all unconfirmed reads after the ballot is lost. */
  lost(): void {
    const reads = [...this.#confirming.takeAll(), ...this.#waiting.splice(0)];
    for (const { settle } of reads) settle({ kind: "elsewhere", hint: this.#replica.leader });
  }

  /** Redirects the reads that are waiting for this replica to become the leader. */
  sendElsewhere(hint: NodeId | undefined): void {
    for (const { settle } of this.#waiting.splice(0)) settle({ kind: "elsewhere", hint });
  }

  /** Redirects the reads that are waiting for entries to be applied. */
  dropUnapplied(): void {
    for (const { read } of this.#unapplied.splice(0)) read.settle({ kind: "elsewhere", hint: undefined });
  }

  /** Redirects the reads that have waited too long. */
  expire(nowMs: number): void {
    const late = ({ request }: StrongRead): boolean => request.deadlineMs <= nowMs;
    const expired = [...takeWhere(this.#waiting, late), ...this.#confirming.takeAll(late)];
    const isDue = ({ untilMs }: Confirmed): boolean => untilMs <= nowMs;
    for (const { read } of [...takeWhere(this.#unapplied, isDue), ...this.#reading.takeAll(isDue)])
      expired.push(read);
    // Redirect instead of failing. The coordinator enforces the deadline and reports that the replicas are unreachable.
    for (const { settle } of expired) settle({ kind: "elsewhere", hint: undefined });
  }

  /** Serves a read once `index`, which this replica has committed, is applied. */
  #serveAt(index: LogIndex, read: StrongRead): void {
    if (index <= this.#visibleIndex) return this.#read(read);
    this.#unapplied.push({ index, read, untilMs: this.#untilMs(read, 1) });
    if (this.#replica.hasOutput) this.#wake();
  }

  #read(read: StrongRead): void {
    const id = ++this.#lastId;
    this.#reading.add(id, { read, untilMs: this.#untilMs(read, STORE_TIMEOUTS) });
    this.#serve({ request: read.request, settle: (result) => this.#reading.take(id)?.read.settle(result) });
  }

  /** A follower may be slow where the leader is not, so it gives up after this many barrier timeouts. */
  #untilMs({ request }: StrongRead, timeouts: number): number {
    const { clock, settings } = this.#context;
    return this.#replica.isLeading
      ? request.deadlineMs
      : clock.monotonicMs() + timeouts * settings.barrierTimeoutMs;
  }

  #confirmOrWait(read: StrongRead): void {
    if (!this.#confirm(read, 0)) this.#waiting.push(read);
  }

  #confirm(read: StrongRead, dependsOn: LogIndex): boolean {
    const id = ++this.#lastId;
    if (!this.#replica.requestRead(id, dependsOn)) return false;
    this.#confirming.add(id, read);
    return true;
  }
}
