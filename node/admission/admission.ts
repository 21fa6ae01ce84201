/**
 * Decides when a client's request may start (S23). Peer messages never pass through here.
 *
 * Each principal may have a bounded cost in flight on this node, so that no one can fill the event loop, the disk or the
 * peer links with a backlog that others would wait behind. The rest of its requests wait, and are throttled once the
 * wait grows too long (`fair-queue.ts`). While several principals or tables share the node, the bound is the smallest
 * that keeps the event loop busy. Principals that stay under the bound never wait.
 */
import { BoundedMap } from "../../core/bounded-map.js";
import type { Clock } from "../../core/clock.js";
import { FairQueue, type Slot, type Waiter, type QueueStats } from "./fair-queue.js";

/** A request costs 1 per item, plus the bytes that it sends or reads divided by this. A full page costs about 256. */
const BYTES_PER_COST = 4 * 1024;
/** Requests whose bytes cost this much or more have a queue of their own, so that small ones never wait for them. */
const LARGE_COST = 15;
/** The bound never shrinks below this. */
const COST_MIN = 32;
/** How far the expected result size moves toward each new result. */
const LEARNING_RATE = 1 / 16;
/** For how many tables a principal's result sizes are remembered. */
const RESULT_SIZES_MAX = 4_096;
/** Principals without requests in flight are forgotten once there are this many. */
const PRINCIPALS_KEPT = 10_000;
/** The bound may shrink for this long after requests of different principals or tables have followed each other. */
const SHARED_MS = 1_000;
const TICK_MS = 25;
/** The bound shrinks if the event loop was busy for more than this fraction of a tick, and grows otherwise. */
const BUSY_PART = 0.5;
const SHRINK_FACTOR = 0.7;
const GROWTH_FACTOR = 1.1;
/**
 * Time slices do not free the CPU for other processes. So if the machine is short of CPU and the node also serves small
 * requests, a principal with a backlog of large ones pauses after each one. The pause is up to this many times the
 * request's duration, and no longer than `REST_MS_MAX`.
 */
const REST_FACTOR = 4;
const REST_MS_MAX = 4_000;
/** The pause reaches its full length once waiting for a core makes work take this many times longer. */
const CONTENTION_FULL = 1.2;
/**
 * A principal may use this part of the node's time to parse large bodies, and save up for `PARSING_SAVED_MS` (W12). Their
 * size does not tell the time, because a value costs far more than a byte of a string.
 */
const PARSING_PART = 1 / 4;
const PARSING_SAVED_MS = 400;
/** While it has the node to itself, only bodies that take longer count. They delay the requests of other nodes. */
const PARSING_ALONE_MS = 50;

export interface AdmissionOptions {
  readonly clock: Clock;
  /** The bound while the node has spare time or is not shared. */
  readonly costMax: number;
  /** Returns the total time that the event loop has spent waiting. By default, it is never busy. */
  readonly idleMs?: () => number;
  /** Returns how many times longer work takes because the thread waits for a core. Defaults to 1. */
  readonly contention?: () => number;
}

/** What is known about a request before it is parsed. */
export interface UnparsedRequest extends Pick<Waiter, "startByMs" | "isClientGone"> {
  /** The user or role, or undefined if signatures are not verified. */
  readonly owner: string | undefined;
  readonly requestBytes: number;
  /** Monotonic time. */
  readonly arrivedMs: number;
}

export interface AdmissionRequest extends UnparsedRequest, Pick<Waiter, "table"> {
  readonly operation: string;
  readonly isRead: boolean;
  /** The size of a batch or transaction, and 1 for other requests. */
  readonly itemCount: number;
  /** The largest result that the request can have. Assumed until a request of its kind has finished. */
  readonly resultBytesMax: () => number;
}

/** An admitted request. Pass it to `finish` exactly once. */
export interface Ticket {
  readonly slot: Slot;
  readonly queue: FairQueue;
  readonly results: ResultSize;
  readonly itemCount: number;
}

interface ResultSize {
  /** Identifies the principal and table. Absent for a body that has not been parsed. */
  readonly flow?: object;
  /** For one item of a request. A moving average, or the largest possible size until `isMeasured`. */
  bytes: number;
  isMeasured: boolean;
}

/** Reads and writes have separate queues, so that a slow disk does not hold up reads from memory. */
interface Principal {
  readonly reads: FairQueue;
  readonly writes: FairQueue;
  readonly large: FairQueue;
  readonly unparsed: FairQueue;
  /** Monotonic time before which it may parse no large body. */
  parsesAtMs: number;
  /** By table, then by operation. */
  readonly results: BoundedMap<string, Map<string, ResultSize>>;
}

export class Admission {
  readonly stats: QueueStats = { waiting: 0, waited: 0, waitedMs: 0, throttled: 0, abandoned: 0 };
  readonly costMax: number;
  readonly #clock: Clock;
  readonly #contention: () => number;
  readonly #idleMs: () => number;
  readonly #principals = new Map<string | undefined, Principal>();
  /** The queues that have waiting requests, or more in flight than `COST_MIN`. */
  readonly #busy = new Set<FairQueue>();
  #bound: number;
  /** Identifies the principal and table of the previous request. */
  #lastFlow: object | undefined;
  #lastMs = -Infinity;
  #sharedUntilMs = -Infinity;
  /** When the last request that is not large arrived. */
  #lastSmallMs = -Infinity;
  #lastOwner: string | undefined;
  /** When a request last followed one of another principal. */
  #ownerChangedMs = -Infinity;
  #isTicking = false;

  constructor({ clock, costMax, idleMs, contention }: AdmissionOptions) {
    this.#clock = clock;
    this.costMax = costMax;
    this.#bound = costMax;
    this.#idleMs = idleMs ?? ((): number => clock.monotonicMs());
    this.#contention = contention ?? ((): number => 1);
  }

  /** The cost that each queue may have in flight now. */
  get bound(): number {
    return this.#bound;
  }

  /**
   * Returns a ticket, or a promise of one if the request must wait. Rejects with ThrottlingException, in which
   * case nothing has been done for the request.
   */
  admit(request: AdmissionRequest): Ticket | Promise<Ticket> {
    const principal = this.#principal(request.owner);
    const results = this.#resultSize(principal, request);
    const { itemCount, requestBytes } = request;
    const costNow = (): number =>
      itemCount + Math.floor((requestBytes + itemCount * results.bytes) / BYTES_PER_COST);
    const cost = costNow();
    const isLarge = cost - itemCount >= LARGE_COST;
    if (!isLarge) this.#lastSmallMs = request.arrivedMs;
    const queue = isLarge ? principal.large : request.isRead ? principal.reads : principal.writes;
    if (queue.hasRoom) {
      const slot = queue.take(cost, request.arrivedMs);
      if (queue.cost > COST_MIN && request.arrivedMs < this.#sharedUntilMs) this.#watch(queue);
      return { queue, results, itemCount, slot };
    }
    const waiting = queue.wait({ ...request, parsedBytes: requestBytes }, costNow);
    this.#watch(queue);
    return waiting.then((slot) => ({ queue, results, itemCount, slot }));
  }

  /**
   * Like `admit`, for a large body that has not been parsed. It then passes `admit` as well, while it holds this ticket.
   * So a backlog of large requests waits as bytes, and those that are throttled are never parsed.
   */
  admitUnparsed(request: UnparsedRequest): Ticket | Promise<Ticket> {
    const queue = this.#principal(request.owner).unparsed;
    const cost = 1 + Math.floor(request.requestBytes / BYTES_PER_COST);
    const ticket = (slot: Slot): Ticket => ({
      queue,
      slot,
      results: { bytes: 0, isMeasured: false },
      itemCount: 1,
    });
    if (queue.hasRoom) return ticket(queue.take(cost, request.arrivedMs));
    const waiting = queue.wait({ ...request, table: "", parsedBytes: 0 }, () => cost);
    this.#watch(queue);
    return waiting.then(ticket);
  }

  /** Returns how long the principal must wait before it parses a large body. */
  parsingWaitMs(owner: string | undefined): number {
    return Math.max(0, this.#principal(owner).parsesAtMs - this.#clock.monotonicMs());
  }

  /** Runs `parse`, and charges the principal for its time. */
  chargeParsing<T>(owner: string | undefined, parse: () => T): T {
    const startedMs = this.#clock.monotonicMs();
    try {
      return parse();
    } finally {
      this.#charge(owner, startedMs);
    }
  }

  #charge(owner: string | undefined, startedMs: number): void {
    const parsingMs = this.#clock.monotonicMs() - startedMs;
    if (parsingMs <= PARSING_ALONE_MS && startedMs - this.#ownerChangedMs >= SHARED_MS) return;
    const principal = this.#principal(owner);
    principal.parsesAtMs =
      Math.max(principal.parsesAtMs, startedMs - PARSING_SAVED_MS) + parsingMs / PARSING_PART;
  }

  /**
   * `resultBytes` is the size of the response, or of the items that were read for it if that is more. It is 0 for a
   * request that failed without reading anything, which says nothing about the next one.
   */
  finish({ queue, slot, results, itemCount }: Ticket, resultBytes: number): void {
    if (resultBytes > 0) {
      results.bytes += (resultBytes / itemCount - results.bytes) * (results.isMeasured ? LEARNING_RATE : 1);
      results.isMeasured = true;
      queue.succeeded(slot);
    }
    const isLarge = slot.cost - itemCount >= LARGE_COST;
    // A large request can take longer than `SHARED_MS`, so its end counts as well as its arrival.
    if (isLarge && results.flow !== undefined) this.#noticeSharing(results.flow, this.#clock.monotonicMs());
    queue.release(slot, isLarge && queue.hasWaiters ? this.#restMs(slot) : 0);
  }

  #restMs({ startedMs }: Slot): number {
    const nowMs = this.#clock.monotonicMs();
    if (nowMs >= this.#sharedUntilMs || nowMs - this.#lastSmallMs >= SHARED_MS) return 0;
    const part = Math.min(1, (this.#contention() - 1) / (CONTENTION_FULL - 1));
    return Math.min((nowMs - startedMs) * REST_FACTOR * part, REST_MS_MAX);
  }

  #principal(owner: string | undefined): Principal {
    let principal = this.#principals.get(owner);
    if (principal === undefined) {
      if (this.#principals.size >= PRINCIPALS_KEPT)
        for (const [other, { reads, writes, large, unparsed }] of this.#principals)
          if (reads.isIdle && writes.isIdle && large.isIdle && unparsed.isIdle)
            this.#principals.delete(other);
      const queue = (): FairQueue => new FairQueue(this.#clock, this, this.stats);
      const results = new BoundedMap<string, Map<string, ResultSize>>(RESULT_SIZES_MAX);
      principal = {
        reads: queue(),
        writes: queue(),
        large: queue(),
        unparsed: queue(),
        results,
        parsesAtMs: -Infinity,
      };
      this.#principals.set(owner, principal);
    }
    return principal;
  }

  /** Also notices whether the node is shared. */
  #resultSize({ results }: Principal, request: AdmissionRequest): ResultSize {
    const { table, operation, arrivedMs } = request;
    let flow = results.get(table);
    if (flow === undefined) results.set(table, (flow = new Map()));
    if (request.owner !== this.#lastOwner && arrivedMs - this.#lastMs < SHARED_MS)
      this.#ownerChangedMs = arrivedMs;
    this.#lastOwner = request.owner;
    this.#noticeSharing(flow, arrivedMs);
    let size = flow.get(operation);
    if (size === undefined)
      flow.set(
        operation,
        (size = { flow, bytes: request.resultBytesMax() / request.itemCount, isMeasured: false }),
      );
    return size;
  }

  #noticeSharing(flow: object, nowMs: number): void {
    if (flow !== this.#lastFlow && nowMs - this.#lastMs < SHARED_MS) this.#sharedUntilMs = nowMs + SHARED_MS;
    this.#lastFlow = flow;
    this.#lastMs = nowMs;
  }

  /** The timer runs only while some queue is busy, so that an idle node does not wake up for it. */
  #watch(queue: FairQueue): void {
    this.#busy.add(queue);
    if (this.#isTicking) return;
    this.#isTicking = true;
    this.#tickLater();
  }

  #tickLater(): void {
    const [sinceMs, idleMs] = [this.#clock.monotonicMs(), this.#idleMs()];
    this.#clock.after(TICK_MS, () =>
      this.#tick(1 - (this.#idleMs() - idleMs) / (this.#clock.monotonicMs() - sinceMs)),
    );
  }

  #tick(busyPart: number): void {
    const nowMs = this.#clock.monotonicMs();
    const isShared = nowMs < this.#sharedUntilMs;
    const factor = busyPart > BUSY_PART ? SHRINK_FACTOR : GROWTH_FACTOR;
    this.#bound = Math.min(this.costMax, isShared ? Math.max(COST_MIN, this.#bound * factor) : Infinity);
    for (const queue of this.#busy) {
      queue.tick(nowMs);
      if (!queue.hasWaiters && (queue.cost <= COST_MIN || !isShared)) this.#busy.delete(queue);
    }
    this.#isTicking = this.#busy.size > 0 || this.#bound < this.costMax;
    if (this.#isTicking) this.#tickLater();
  }
}
