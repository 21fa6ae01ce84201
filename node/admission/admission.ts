/**
 * Decides when a client's request may start (S23). Peer messages never pass through here.
 *
 * A request starts when its principal has time in the scheduler, and room for its cost. That bound on the cost in flight
 * keeps anyone from filling the disk, the peer links or the replicas' queues with a backlog. The other requests wait, and
 * are throttled once the wait grows too long (`fair-queue.ts`).
 */
import { BoundedMap } from "../../core/bounded-map.js";
import type { Clock } from "../../core/clock.js";
import { DutyCycle } from "../../core/duty-cycle.js";
import { FairQueue, type Slot, type Waiter, type QueueStats, type Rest } from "./fair-queue.js";
import type { Overloaded } from "./refusals.js";

/** A request costs 1 per item, plus the bytes that it sends or reads divided by this. A full page costs about 256. */
const BYTES_PER_COST = 4 * 1024;
/** If the time that it takes on all nodes, divided by this, is more than the cost of its bytes, that counts instead. */
const MS_PER_COST = 0.25;
/** Requests whose bytes or time cost this much or more have a queue of their own, so that small ones never wait for them. */
const LARGE_COST = 15;
/** Only those of 256 KB or more pause. A Query of fifty items is ordinary work. */
const REST_COST = 64;
/** How far an estimate moves toward each new result. */
const LEARNING_RATE = 1 / 16;
/** One item counts for no more time than this. Otherwise a pause of the process would make cheap requests look large. */
const ITEM_MS_MAX = 50;
/** For how many tables a principal's estimates are remembered. */
const ESTIMATES_MAX = 4_096;
/** Principals without requests in flight are forgotten once there are this many. */
const PRINCIPALS_KEPT = 10_000;
/** Large requests count in full toward their duty cycle once waiting for a core makes work take this many times longer. */
const CONTENTION_FULL = 1.2;
/** The node counts as serving small requests for this long after one. */
const SMALL_MS = 1_000;

export interface AdmissionOptions {
  readonly clock: Clock;
  /** The bound on the cost in flight, for each queue of a principal that does not yield. */
  readonly costMax: number;
  /** Returns how many times longer work takes because the thread waits for a core. Defaults to 1. */
  readonly contention?: () => number;
}

/** What is known about a request before it is parsed. */
export interface UnparsedRequest extends Pick<Waiter, "slice" | "startByMs" | "isClientGone"> {
  readonly requestBytes: number;
  /** Monotonic time. */
  readonly arrivedMs: number;
}

export interface AdmissionRequest extends UnparsedRequest, Pick<Waiter, "table"> {
  readonly operation: string;
  readonly isRead: boolean;
  /**
   * Whether it changes a table's definition. Such a request mostly waits for the system group and for jobs (F7). If its time
   * made it large, only two would run at once.
   */
  readonly isDefinition?: boolean;
  /** The size of a batch or transaction, and 1 for other requests. */
  readonly itemCount: number;
  /** The largest result that the request can have. Assumed until a request of its kind has finished. */
  readonly resultBytesMax: () => number;
}

/** Moving averages for one item of a request, for one principal, table and operation. */
interface Estimate {
  /** The largest possible size until `isMeasured`. */
  bytes: number;
  isMeasured: boolean;
  ms: number;
}

/** Reads and writes have separate queues, so that a slow disk does not hold up reads from memory. */
interface Principal {
  readonly reads: FairQueue;
  readonly writes: FairQueue;
  readonly large: FairQueue;
  readonly unparsed: FairQueue;
  /** By table, then by operation. */
  readonly estimates: BoundedMap<string, Map<string, Estimate>>;
}

export class Admission {
  readonly stats: QueueStats = { waiting: 0, waited: 0, waitedMs: 0, throttled: 0, abandoned: 0 };
  readonly #options: AdmissionOptions;
  readonly #principals = new Map<string, Principal>();
  readonly #dutyCycle: DutyCycle;

  constructor(options: AdmissionOptions) {
    this.#options = options;
    this.#dutyCycle = new DutyCycle(options.clock);
  }

  ticketFor(request: AdmissionRequest): Ticket {
    const { reads, writes, large, estimates } = this.#principal(request.slice.principal);
    const { table, operation, itemCount } = request;
    let ofTable = estimates.get(table);
    if (ofTable === undefined) estimates.set(table, (ofTable = new Map()));
    let estimate = ofTable.get(operation);
    if (estimate === undefined)
      ofTable.set(
        operation,
        (estimate = { bytes: request.resultBytesMax() / itemCount, isMeasured: false, ms: 0 }),
      );
    const isLarge = costOf(request, estimate) - request.itemCount >= LARGE_COST;
    if (!isLarge) this.#dutyCycle.protectsUntilMs = request.arrivedMs + SMALL_MS;
    const small = request.isRead ? reads : writes;
    return new Ticket(isLarge ? large : small, request, estimate, request.requestBytes);
  }

  /**
   * For a large body that has not been parsed. It needs a ticket from `ticketFor` as well, while it holds this one. So a
   * backlog of large requests waits as bytes, and those that are throttled are never parsed.
   */
  ticketForUnparsed(request: UnparsedRequest): Ticket {
    const { unparsed } = this.#principal(request.slice.principal);
    const estimate = { bytes: 0, isMeasured: false, ms: 0 };
    return new Ticket(unparsed, { ...request, table: "", itemCount: 1 }, estimate, 0);
  }

  /** Most work on many bytes is outside of steps, in the store's threads and the garbage collector. It needs spare cores. */
  readonly #rest: Rest = (durationMs, resume) => {
    const shortage = ((this.#options.contention?.() ?? 1) - 1) / (CONTENTION_FULL - 1);
    this.#dutyCycle.charge(durationMs * Math.min(1, shortage), resume);
  };

  #principal(name: string): Principal {
    let principal = this.#principals.get(name);
    if (principal === undefined) {
      if (this.#principals.size >= PRINCIPALS_KEPT)
        for (const [other, { reads, writes, large, unparsed }] of this.#principals)
          if (reads.isIdle && writes.isIdle && large.isIdle && unparsed.isIdle)
            this.#principals.delete(other);
      const { clock, costMax } = this.#options;
      const queue = (rest?: Rest): FairQueue => new FairQueue(clock, costMax, this.stats, rest);
      const estimates = new BoundedMap<string, Map<string, Estimate>>(ESTIMATES_MAX);
      const [large, unparsed] = [queue(this.#rest), queue(this.#rest)];
      principal = { reads: queue(), writes: queue(), large, unparsed, estimates };
      this.#principals.set(name, principal);
    }
    return principal;
  }
}

type Sized = UnparsedRequest & Pick<AdmissionRequest, "table" | "itemCount" | "isDefinition">;

function costOf({ itemCount, requestBytes }: Sized, { bytes, ms }: Pick<Estimate, "bytes" | "ms">): number {
  const ofBytes = (requestBytes + itemCount * bytes) / BYTES_PER_COST;
  return itemCount + Math.floor(Math.max(ofBytes, (itemCount * ms) / MS_PER_COST));
}

/** Where a request has had to wait. A later request that looks the same can wait there without being parsed. */
export interface Backlog extends Pick<Waiter, "table" | "slice"> {
  readonly queue: Pick<FairQueue, "isLong" | "wait">;
}

/** One request's way through a queue. Once it has started, call `finish` exactly once. */
export class Ticket {
  readonly #queue: FairQueue;
  readonly #request: Sized;
  readonly #estimate: Estimate;
  readonly #parsedBytes: number;
  #slot: Slot | undefined;

  constructor(queue: FairQueue, request: Sized, estimate: Estimate, parsedBytes: number) {
    this.#queue = queue;
    this.#request = request;
    this.#estimate = estimate;
    this.#parsedBytes = parsedBytes;
  }

  get backlog(): Backlog {
    return { queue: this.#queue, table: this.#request.table, slice: this.#request.slice };
  }

  /** Returns true if the request has started. Otherwise call `wait`. */
  tryToStart(): boolean {
    const request = this.#request;
    if (!this.#queue.hasRoomFor(request.slice)) return false;
    this.#slot = this.#queue.take(costOf(request, this.#estimate), request.arrivedMs);
    return true;
  }

  /**
   * Calls one of the two functions, which must not throw. `start` should run the request's first step at once. After
   * `refuse`, nothing has been done for the request.
   */
  wait(start: () => void, refuse: (error: Overloaded) => void): void {
    const { table, slice, arrivedMs, startByMs, isClientGone } = this.#request;
    this.#queue.wait({
      table,
      slice,
      startByMs,
      isClientGone,
      parsedBytes: this.#parsedBytes,
      refuse,
      start: () => {
        this.#slot = this.#queue.take(costOf(this.#request, this.#estimate), arrivedMs);
        start();
      },
    });
  }

  /**
   * `resultBytes` is the size of the response, or of the items that were read for it if that is more. It is 0 for a
   * request that failed without reading anything, which says nothing about the next one's result.
   */
  finish(resultBytes: number): void {
    const { itemCount, slice, isDefinition } = this.#request;
    const estimate = this.#estimate;
    if (!isDefinition)
      estimate.ms += (Math.min(slice.usedMs / itemCount, ITEM_MS_MAX) - estimate.ms) * LEARNING_RATE;
    if (resultBytes > 0) {
      estimate.bytes +=
        (resultBytes / itemCount - estimate.bytes) * (estimate.isMeasured ? LEARNING_RATE : 1);
      estimate.isMeasured = true;
      this.#queue.succeeded(this.#slot!);
    }
    // Only bytes count here, because the scheduler limits the time in steps. The first Scan of a table may turn out small.
    const bytesCost = costOf(this.#request, { bytes: estimate.bytes, ms: 0 }) - itemCount;
    this.#queue.release(this.#slot!, bytesCost >= REST_COST);
  }
}
