/**
 * The requests of one kind that one principal has in flight, and those that wait for room (S23). Each table has its own
 * queue, and the queues take turns, so a busy table delays the principal's other tables by one request at most.
 */
import type { Clock } from "../../core/clock.js";
import type { TimeSlice } from "../../core/scheduler.js";
import { Overloaded, Refusals } from "./refusals.js";

/** A request is throttled on arrival if it would wait longer than this, at the rate at which its queue has been moving. */
const WAIT_MS_MAX = 500;
/** That rate is measured over at least this long. */
const RATE_MS = 400;
/** This many requests may wait however slowly they move, so that all 50 connections of an AWS SDK are served. */
const WAITING_MIN = 64;
const WAITING_MAX = 4_096;
/** Limits the memory of waiting requests, which can take twenty times their size once they are parsed. */
const PARSED_BYTES_MAX = 8 * 1024 * 1024;
/**
 * If no request has started or finished for this long, plus 2 ms for each unit of the last one's cost, those in flight
 * are waiting for something else, such as a frozen node. They no longer count, so that other partitions are served.
 */
const STALL_MS = 250;
/** Finished requests are subtracted once they add up to this cost, or as soon as others wait. */
const FINISHED_COST_MAX = 8;
/** The bound on the cost in flight while the principal yields to a lighter one, who would wait behind its backlog. */
const YIELDING_COST_MAX = 64;
const TICK_MS = 25;
/** About what it takes to send a refusal, which happens outside of any step. Hundreds can be due at once. */
const REFUSAL_MS = 0.05;

export interface Waiter {
  /** The request's first table, or "" if it has none. */
  readonly table: string;
  /** The size of the request if it has been parsed, and 0 otherwise. */
  readonly parsedBytes: number;
  /** Monotonic time after which the request is throttled instead of started. */
  readonly startByMs: number;
  /** Returns true if the client has disconnected or canceled the request. */
  readonly isClientGone: () => boolean;
  readonly slice: TimeSlice;
  /** Should call `take`. During this call, `hasRoomFor` ignores the other waiting requests. */
  readonly start: () => void;
  readonly refuse: (error: Overloaded) => void;
}

/** The part of a queue that one request occupies. */
export interface Slot {
  readonly cost: number;
  readonly generation: number;
  readonly startedMs: number;
}

/** Calls `resume` when a request that took `durationMs` may give its slot to those that wait for it. */
export type Rest = (durationMs: number, resume: () => void) => void;

/** Totals over all queues of a node. */
export interface QueueStats {
  /** Requests that are waiting now. */
  waiting: number;
  /** Requests that started after a wait, and the sum of their waits. */
  waited: number;
  waitedMs: number;
  throttled: number;
  /** Requests that were dropped because their client had disconnected. */
  abandoned: number;
}

interface Waiting {
  readonly waiter: Waiter;
  readonly sinceMs: number;
}

interface Queue {
  readonly table: string;
  /** Created when the queue first refuses a request. */
  error?: Overloaded;
  requests: Waiting[];
  /** `started` requests have left the queue since `sinceMs`. */
  sinceMs: number;
  started: number;
}

export class FairQueue {
  readonly #clock: Clock;
  readonly #costMax: number;
  readonly #stats: QueueStats;
  readonly #rest: Rest | undefined;
  /** By table. The first has the next turn. Invariant: no queue is empty. */
  readonly #queues = new Map<string, Queue>();
  readonly #refusals = new Refusals();
  #waiting = 0;
  #parsedBytes = 0;
  /** Includes `#finishedCost`. */
  #cost = 0;
  #finishedCost = 0;
  #isSettling = false;
  #isTicking = false;
  #awaitsTime = false;
  /** The time, while a waiting request is being started. */
  #startingMs: number | undefined;
  /** Increases after a stall. Slots of earlier generations no longer count. */
  #generation = 0;
  #progressMs = 0;
  #lastCost = 0;

  constructor(clock: Clock, costMax: number, stats: QueueStats, rest?: Rest) {
    this.#clock = clock;
    this.#costMax = costMax;
    this.#stats = stats;
    this.#rest = rest;
  }

  get isIdle(): boolean {
    return !this.#isTicking && this.#cost === this.#finishedCost;
  }

  /** While there is any room, a request of any cost may start. */
  hasRoomFor(slice: TimeSlice): boolean {
    return (
      (this.#waiting === 0 || this.#startingMs !== undefined) &&
      this.#cost < this.#boundOf(slice) &&
      slice.canBegin
    );
  }

  /** Whether more requests wait for the table than the connections of one SDK can send. */
  isLong(table: string): boolean {
    return (this.#queues.get(table)?.requests.length ?? 0) >= WAITING_MIN;
  }

  take(cost: number, arrivedMs: number): Slot {
    const nowMs = this.#startingMs ?? arrivedMs;
    this.#cost += cost;
    this.#lastCost = cost;
    this.#progressMs = nowMs;
    return { cost, generation: this.#generation, startedMs: nowMs };
  }

  /**
   * Frees a slot, but not before the end of the turn. Otherwise requests that are served from memory would never count, and
   * their responses could fill one turn. Without `needsRest`, the queue does not pause after the request.
   */
  release(slot: Slot, needsRest: boolean): void {
    if (!needsRest || this.#rest === undefined || this.#waiting === 0) return this.#free(slot);
    // A pause is not a stall. Freeing the slot ends this.
    if (slot.generation === this.#generation) this.#progressMs = Infinity;
    this.#rest(this.#clock.monotonicMs() - slot.startedMs, () => this.#free(slot));
  }

  #free(slot: Slot): void {
    if (slot.generation !== this.#generation) return;
    this.#finishedCost += slot.cost;
    if (this.#waiting > 0 || this.#finishedCost >= FINISHED_COST_MAX) this.#settleSoon();
  }

  /**
   * Call this when a request has succeeded. If it no longer counted, it was only slow, and so are those behind it. Taking
   * them for stuck too would let the backlog grow without end.
   */
  succeeded(slot: Slot): void {
    if (slot.generation !== this.#generation)
      this.#progressMs = Math.max(this.#progressMs, this.#clock.monotonicMs());
  }

  /** Queues a request, or refuses it. */
  wait(waiter: Waiter): void {
    const nowMs = this.#clock.monotonicMs();
    const { table } = waiter;
    const queue = this.#queues.get(table) ?? { table, requests: [], sinceMs: nowMs, started: 0 };
    if (this.#isFull(queue, nowMs)) {
      this.#stats.throttled++;
      const { slice, refuse } = waiter;
      const send = (): void => {
        slice.spend(REFUSAL_MS);
        refuse(errorOf(queue));
      };
      this.#refusals.add(() => void slice.run(send), nowMs);
    } else {
      this.#queues.set(table, queue);
      this.#count(waiter, 1);
      queue.requests.push({ waiter, sinceMs: nowMs });
      if (this.#finishedCost > 0) this.#settleSoon();
      else if (!waiter.slice.canBegin) this.#startWithTime(waiter.slice);
    }
    this.#tickLater();
  }

  #boundOf({ isYielding }: TimeSlice): number {
    return isYielding ? Math.min(YIELDING_COST_MAX, this.#costMax) : this.#costMax;
  }

  /** The timer runs only while something waits, so that an idle node does not wake up for it. */
  #tickLater(): void {
    if (this.#isTicking || (this.#waiting === 0 && !this.#refusals.areDelayed)) return;
    this.#isTicking = true;
    this.#clock.after(TICK_MS, () => {
      this.#isTicking = false;
      this.#tick(this.#clock.monotonicMs());
      this.#tickLater();
    });
  }

  /** Notices stalls and expired requests. */
  #tick(nowMs: number): void {
    this.#refusals.send(nowMs);
    if (this.#waiting === 0) return;
    if (this.#finishedCost === 0 && nowMs - this.#progressMs > STALL_MS + 2 * this.#lastCost) {
      this.#generation++;
      this.#cost = 0;
    }
    // Look at all requests, because a canceled gRPC call is no longer charged to memory, and deadlines differ.
    for (const [table, queue] of this.#queues) {
      queue.requests = queue.requests.filter((request) => !this.#dropIfUseless(request, queue, nowMs));
      if (queue.requests.length === 0) this.#queues.delete(table);
    }
    this.#startWaiting(nowMs);
  }

  #isFull(queue: Queue, nowMs: number): boolean {
    return (
      this.#waiting >= WAITING_MAX ||
      this.#parsedBytes >= PARSED_BYTES_MAX ||
      (this.#waiting >= WAITING_MIN && isTooLong(queue, nowMs))
    );
  }

  #settleSoon(): void {
    if (this.#isSettling) return;
    this.#isSettling = true;
    this.#clock.atTurnEnd(this.#settle);
  }

  readonly #settle = (): void => {
    this.#isSettling = false;
    this.#cost -= this.#finishedCost;
    this.#finishedCost = 0;
    const nowMs = (this.#progressMs = this.#clock.monotonicMs());
    this.#startWaiting(nowMs);
    this.#refusals.send(nowMs);
  };

  #startWaiting(nowMs: number): void {
    // A queue that is put back goes to the end of the map, where this loop reaches it again.
    for (const [table, queue] of this.#queues) {
      const { slice } = queue.requests[0]!.waiter;
      if (this.#cost >= this.#boundOf(slice)) return;
      if (!slice.canBegin) return this.#startWithTime(slice);
      this.#queues.delete(table);
      const request = this.#next(queue, nowMs);
      if (request === undefined) continue;
      queue.requests.shift();
      queue.started++;
      if (queue.requests.length > 0) this.#queues.set(table, queue);
      this.#count(request.waiter, -1);
      this.#stats.waited++;
      this.#stats.waitedMs += nowMs - request.sinceMs;
      this.#startingMs = nowMs;
      request.waiter.start();
      this.#startingMs = undefined;
    }
  }

  #startWithTime(slice: TimeSlice): void {
    if (this.#awaitsTime) return;
    this.#awaitsTime = true;
    slice.whenCanBegin(() => {
      this.#awaitsTime = false;
      this.#startWaiting(this.#clock.monotonicMs());
    });
  }

  /** Returns the first request that is still worth starting, and rejects those before it. */
  #next(queue: Queue, nowMs: number): Waiting | undefined {
    const { requests } = queue;
    while (requests[0] !== undefined && this.#dropIfUseless(requests[0], queue, nowMs)) requests.shift();
    return requests[0];
  }

  /** Rejects a request that is no longer worth starting, and returns true. The caller removes it from `queue`. */
  #dropIfUseless({ waiter }: Waiting, queue: Queue, nowMs: number): boolean {
    const isGone = waiter.isClientGone();
    if (!isGone && nowMs <= waiter.startByMs) return false;
    this.#count(waiter, -1);
    this.#stats[isGone ? "abandoned" : "throttled"]++;
    waiter.refuse(errorOf(queue));
    return true;
  }

  #count({ parsedBytes }: Waiter, change: 1 | -1): void {
    this.#parsedBytes += change * parsedBytes;
    this.#waiting += change;
    this.#stats.waiting += change;
  }
}

function errorOf(queue: Queue): Overloaded {
  return (queue.error ??= new Overloaded(queue.table));
}

/** A new queue has no rate yet and takes every request, which lets a burst through. */
function isTooLong(queue: Queue, nowMs: number): boolean {
  const elapsedMs = nowMs - queue.sinceMs;
  if (elapsedMs < RATE_MS) return false;
  const perMs = queue.started / elapsedMs;
  // Shorten the history, so that the rate follows recent changes.
  if (elapsedMs > 2 * RATE_MS) {
    queue.sinceMs = nowMs - RATE_MS;
    queue.started = perMs * RATE_MS;
  }
  return queue.requests.length > perMs * WAIT_MS_MAX;
}
