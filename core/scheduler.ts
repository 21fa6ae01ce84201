/**
 * Shares a node's event loop between principals, by the time that each has really used (S23). Work runs in steps. In each
 * turn of the event loop, a principal's steps may take one time slice, and its further steps wait for the next turn.
 * Those who have used the least time lately go first. This affects only when work runs, never its result.
 *
 * A step cannot be interrupted. So a principal whose step has overrun the slice then pauses, while a lighter one sends requests.
 * Going last would not be enough: each request waits several times for the disk or a peer, and another long step would
 * start in each of those gaps.
 *
 * The model is Seastar's scheduling groups, with its task quota as the slice. See ADR 0037.
 */
import { BoundedMap } from "./bounded-map.js";
import type { Clock } from "./clock.js";
import type { PartitionId } from "./ids.js";
import { StepTimes, type StepKind } from "./step-times.js";

/** The principal of all clients whose signatures are not verified, and of requests from nodes that name none. */
export const ANONYMOUS = "anonymous";
/** The node's own kinds of work take turns like principals. Their names begin with this. */
const OWN_PREFIX = "covey:";

export const SLICE_MS = 3;
/** The slice of a principal that yields to a lighter one. */
export const YIELDING_SLICE_MS = 1;
/** Once others have used this much of a turn, a principal waits for the next one. */
export const TURN_MS = 20;
/** Recent use of time decays with this time constant. A principal counts as present for as long after its last step. */
const RECENT_MS = 1_000;
/** A principal yields if its recent use is above this, and at least twice that of another one. */
const HEAVY_MS = 50;
/** A principal that yields pauses for this many times its overrun, so that its long steps get a quarter of the time. */
const PAUSE_FACTOR = 3;
/** That pause ends once no other client has been seen for this long. So a rare request costs the principal little. */
const QUIET_MS = 30;
/** But it lasts this long, because requests that arrived during the long step may not have been read yet. */
const READ_MS = 2;
/** Every principal pauses for as long as its overrun exceeds this, so that the node still answers its peers. */
const OVERRUN_MS_MAX = 50;
const PAUSE_MS_MAX = 2_000;
/** Less work than this does not schedule the end of a turn, which would cost a lone request a few percent. */
const UNNOTICED_MS = 0.25;
const PRINCIPALS_MAX = 10_000;

type TurnClock = Pick<Clock, "monotonicMs" | "after" | "atTurnEnd">;

/** Steps of one principal that wait for time, first come, first served. */
class Queue {
  /** In this turn. */
  usedMs = 0;
  readonly waiting: (() => void)[] = [];
}

/** What the scheduler knows about one principal. */
class Group {
  readonly principal: string;
  readonly isClient: boolean;
  /** Shared by all groups of one kind. */
  readonly times: StepTimes;
  /** Since the last `takeTimeByPrincipal`. */
  unreportedMs = 0;
  /** Separate queues, so that a principal's GetItems and PutItems do not wait for its Scans. */
  readonly short = new Queue();
  readonly long = new Queue();
  /** As of `updatedMs`. */
  recentMs = 0;
  updatedMs = -Infinity;
  /** When it last ran a step or waited for one. */
  seenMs = -Infinity;
  isActive = false;
  isYielding = false;
  isPaused = false;

  constructor(principal: string, times: StepTimes) {
    this.principal = principal;
    this.isClient = !principal.startsWith(OWN_PREFIX);
    this.times = times;
  }

  get sliceMs(): number {
    return this.isYielding ? YIELDING_SLICE_MS : SLICE_MS;
  }

  get turnMs(): number {
    return this.short.usedMs + this.long.usedMs;
  }

  get isWaiting(): boolean {
    return this.short.waiting.length + this.long.waiting.length > 0;
  }

  recentMsAt(nowMs: number): number {
    return this.recentMs * Math.exp((this.updatedMs - nowMs) / RECENT_MS);
  }
}

function kindOf(principal: string): StepKind {
  if (!principal.startsWith(OWN_PREFIX) || principal.endsWith("uploads")) return "request";
  return principal.endsWith("handshakes") ? "handshakes" : "job";
}

/** One for each node. */
export class Scheduler {
  /** For the node's own requests, such as those of its jobs. */
  readonly own: TimeSlice;
  readonly times = { request: new StepTimes(), job: new StepTimes(), handshakes: new StepTimes() };
  readonly #runQueue: RunQueue;
  readonly #groups = new BoundedMap<string, Group>(PRINCIPALS_MAX);

  constructor(clock: TurnClock) {
    this.#runQueue = new RunQueue(clock);
    this.own = this.ownSlice("node");
  }

  /** Returns a new handle, for one request of a user or role. */
  sliceOf(principal: string = ANONYMOUS): TimeSlice {
    let group = this.#groups.get(principal);
    if (group === undefined)
      this.#groups.set(principal, (group = new Group(principal, this.times[kindOf(principal)])));
    return new TimeSlice(this.#runQueue, group);
  }

  /** Returns a handle for one kind of the node's own work. Clients never yield to it. */
  ownSlice(kind: string): TimeSlice {
    return this.sliceOf(OWN_PREFIX + kind);
  }

  /** Returns the milliseconds of the steps since the last call. */
  takeTimeByPrincipal(): Map<string, number> {
    const times = new Map<string, number>();
    for (const group of this.#groups.values()) {
      if (group.unreportedMs > 0) times.set(group.principal, group.unreportedMs);
      group.unreportedMs = 0;
    }
    return times;
  }
}

/**
 * One request's handle on the time of its principal. The steps that every request has use `canBegin`, `whenCanBegin` and
 * `begin`: its start, the evaluation of a write, and its response. The other methods are for work on many rows or values.
 */
export class TimeSlice {
  /** The time that the request's steps have taken so far, in milliseconds. Add the time on other nodes to it. */
  usedMs = 0;
  /** These two only name the request if it holds the event loop. See `StepOwner`. */
  operation: string | undefined;
  partition: PartitionId | undefined;
  readonly #runQueue: RunQueue;
  readonly #group: Group;

  /** Use `Scheduler.sliceOf`. */
  constructor(runQueue: RunQueue, group: Group) {
    this.#runQueue = runQueue;
    this.#group = group;
  }

  get principal(): string {
    return this.#group.principal;
  }

  /** Returns a handle whose `usedMs` counts only the request's work in one partition. Add that to this one's afterwards. */
  partFor(partition: PartitionId): TimeSlice {
    const part = new TimeSlice(this.#runQueue, this.#group);
    part.operation = this.operation;
    part.partition = partition;
    return part;
  }

  /** Whether the principal uses much of the node's time, while another one uses far less. */
  get isYielding(): boolean {
    return this.#group.isYielding;
  }

  get canBegin(): boolean {
    return this.#runQueue.hasTime(this.#group, this.#group.short);
  }

  /** Calls `resume` once, in a later turn, at a moment when `canBegin` is true. It must not throw. */
  whenCanBegin(resume: () => void): void {
    this.#runQueue.wait(this.#group, this.#group.short, resume);
  }

  /** Runs `work` now and counts its time, even if `canBegin` is false. */
  begin<T>(work: () => T): T {
    return this.#runQueue.measure(this, this.#group, this.#group.short, work);
  }

  get isUsedUp(): boolean {
    return !this.#runQueue.hasTime(this.#group, this.#group.long);
  }

  /** Resolves in a later turn that has time left. Others may use that up before the caller runs. */
  nextTurn(): Promise<void> {
    return new Promise((resolve) => this.#runQueue.wait(this.#group, this.#group.long, resolve));
  }

  /** Runs `work` now and counts its time, even if the slice is used up. */
  measure<T>(work: () => T): T {
    return this.#runQueue.measure(this, this.#group, this.#group.long, work);
  }

  /** Runs `work` in the first turn that has time left. */
  async run<T>(work: () => T): Promise<T> {
    while (this.isUsedUp) await this.nextTurn();
    return this.measure(work);
  }

  /** Counts an estimate, for work that Node.js does outside of any call that we could measure. */
  spend(ms: number): void {
    this.#runQueue.spend(this, this.#group, this.#group.long, ms);
  }
}

/** Counts the time of the current turn, and decides at its end who runs next. */
class RunQueue {
  readonly #clock: TurnClock;
  /** The groups that have used time in this turn, or have steps waiting. */
  #active: Group[] = [];
  #turnMs = 0;
  /** The time of all steps so far. */
  #totalMs = 0;
  #isEndScheduled = false;
  /** Of the clients that are present, the one that has used the least time. */
  #lightest: Group | undefined;
  /** The two clients that were seen last. */
  #last: Group | undefined;
  #lastButOne: Group | undefined;

  constructor(clock: TurnClock) {
    this.#clock = clock;
  }

  hasTime(group: Group, queue: Queue): boolean {
    return queue.usedMs < group.sliceMs && !group.isPaused && this.#turnMs - group.turnMs < TURN_MS;
  }

  wait(group: Group, queue: Queue, resume: () => void): void {
    queue.waiting.push(resume);
    this.#activate(group, this.#clock.monotonicMs());
    if (!group.isPaused) this.#scheduleEnd();
  }

  /** A step within another one counts only once. */
  measure<T>(slice: TimeSlice, group: Group, queue: Queue, work: () => T): T {
    const beforeMs = this.#totalMs;
    const startMs = this.#clock.monotonicMs();
    try {
      return work();
    } finally {
      const endMs = this.#clock.monotonicMs();
      const ms = Math.max(0, endMs - startMs - (this.#totalMs - beforeMs));
      this.spend(slice, group, queue, ms, endMs);
    }
  }

  spend(slice: TimeSlice, group: Group, queue: Queue, ms: number, nowMs = this.#clock.monotonicMs()): void {
    slice.usedMs += ms;
    group.times.add(slice, ms);
    group.unreportedMs += ms;
    queue.usedMs += ms;
    this.#turnMs += ms;
    this.#totalMs += ms;
    this.#activate(group, nowMs);
    if (this.#turnMs >= UNNOTICED_MS) this.#scheduleEnd();
  }

  #activate(group: Group, nowMs: number): void {
    group.seenMs = nowMs;
    if (group !== this.#last && group.isClient) {
      this.#lastButOne = this.#last;
      this.#last = group;
    }
    if (group.isActive) return;
    group.isActive = true;
    this.#active.push(group);
  }

  #scheduleEnd(): void {
    if (this.#isEndScheduled) return;
    this.#isEndScheduled = true;
    this.#clock.atTurnEnd(this.#endTurn);
  }

  readonly #endTurn = (): void => {
    this.#isEndScheduled = false;
    this.#turnMs = 0;
    const nowMs = this.#clock.monotonicMs();
    const groups = this.#active;
    for (const group of groups) this.#addToRecent(group, nowMs);
    for (const group of groups) this.#renew(group, nowMs);
    this.#active = groups.filter(({ isActive }) => isActive).sort((a, b) => a.recentMs - b.recentMs);
    if (this.#active.length > 0) void this.#resume([...this.#active]);
  };

  #addToRecent(group: Group, nowMs: number): void {
    group.recentMs = group.recentMsAt(nowMs) + group.turnMs;
    group.updatedMs = nowMs;
    if (group.isWaiting && !group.isPaused) this.#activate(group, nowMs);
    if (!group.isClient || nowMs - group.seenMs >= RECENT_MS) return;
    if (group.recentMs < this.#lightestMs(nowMs)) this.#lightest = group;
  }

  #lightestMs(nowMs: number): number {
    const lightest = this.#lightest;
    return lightest === undefined || nowMs - lightest.seenMs >= RECENT_MS
      ? Infinity
      : lightest.recentMsAt(nowMs);
  }

  #renew(group: Group, nowMs: number): void {
    const { short, long } = group;
    group.isYielding = group.recentMs > Math.max(HEAVY_MS, 2 * this.#lightestMs(nowMs));
    const overrunMs = Math.max(0, short.usedMs - SLICE_MS) + Math.max(0, long.usedMs - SLICE_MS);
    short.usedMs = long.usedMs = 0;
    group.isActive = group.isWaiting;
    if (overrunMs === 0 || group.isPaused) return;
    const longestMs = group.isYielding ? PAUSE_FACTOR * overrunMs : 0;
    const shortestMs = Math.max(overrunMs - OVERRUN_MS_MAX, Math.min(longestMs, READ_MS));
    this.#pause(group, nowMs + Math.min(shortestMs, PAUSE_MS_MAX), nowMs + Math.min(longestMs, PAUSE_MS_MAX));
  }

  /** Pauses the group until `earliestMs`, and then until `latestMs` as long as other clients are seen. */
  #pause(group: Group, earliestMs: number, latestMs: number): void {
    const other = group === this.#last ? this.#lastButOne : this.#last;
    const untilMs = Math.max(earliestMs, Math.min(latestMs, (other?.seenMs ?? -Infinity) + QUIET_MS));
    const pauseMs = untilMs - this.#clock.monotonicMs();
    group.isPaused = pauseMs >= 1;
    if (!group.isPaused) return;
    this.#clock.after(pauseMs, () => {
      this.#pause(group, earliestMs, latestMs);
      if (!group.isPaused) this.#scheduleEnd();
    });
  }

  /** Wakes one step at a time, so that a long queue costs nothing in the turns that it waits through. */
  async #resume(groups: readonly Group[]): Promise<void> {
    for (const group of groups)
      for (const queue of [group.short, group.long]) {
        for (let left = queue.waiting.length; left > 0 && this.hasTime(group, queue); left--) {
          queue.waiting.shift()!();
          // Let a step that awaited `nextTurn` run.
          await Promise.resolve();
        }
      }
  }
}
