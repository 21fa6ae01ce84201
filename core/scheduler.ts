/**
 * Shares a node's event loop between principals, by the time that each has really used (S23). Work runs in steps. In each
 * turn of the event loop, a principal's steps may take one time slice, and a client's start only until other clients have used
 * two. Further steps wait, and those who have used the least lately go first. This affects when work runs, never its result.
 *
 * A step cannot be interrupted. So clients whose steps keep overrunning the slice count as costly. Those of one `Tier` share one slice,
 * and one `DutyCycle` while others send requests. Going last would not be enough: each request waits several times for the
 * disk or a peer, and another long step would start in each of those gaps. See ADRs 0037 and 0058.
 */
import { BoundedMap } from "./bounded-map.js";
import type { Clock } from "./clock.js";
import { DutyCycle } from "./duty-cycle.js";
import type { PartitionId } from "./ids.js";
import { StepTimes, type StepKind } from "./step-times.js";

/** The principal of all clients whose signatures are not verified, and of requests from nodes that name none. */
export const ANONYMOUS = "anonymous";
/** The node's own kinds of work take turns like principals. Their names begin with this. */
const OWN_PREFIX = "covey:";

export const SLICE_MS = 3;
/** The slice of a principal that yields to a lighter one. */
export const YIELDING_SLICE_MS = 1;
/** Recent use of time decays with this time constant. A principal counts as present for as long after its last step. */
const RECENT_MS = 1_000;
/** A principal yields if its recent use is above this, and at least twice that of another one. */
const HEAVY_MS = 50;
/** A client is costly while its debt is above this. No step adds more, so one garbage collection cannot make it so. */
const DEBT_MS = 50;
/** Costly clients whose overruns are shorter than this, as in ordinary batches, do not wait for the others. */
const TIER_MS = 15;
/** Costly clients stop pausing once no other client has been seen for this long. So a rare request costs them little. */
const QUIET_MS = 200;
/** Less work than this does not schedule the end of a turn, which would cost a lone request a few percent. */
const UNNOTICED_MS = 0.25;
const PRINCIPALS_MAX = 10_000;

type TurnClock = Pick<Clock, "monotonicMs" | "after" | "atTurnEnd">;

/** Each principal has two queues, so that its GetItems and PutItems do not wait for its Scans. */
const [SHORT, LONG] = [0, 1] as const;
type Lane = typeof SHORT | typeof LONG;

/** What the scheduler knows about one principal. */
class Group {
  readonly principal: string;
  readonly isClient: boolean;
  /** Shared by all groups of one kind. */
  readonly times: StepTimes;
  /** Since the last `takeTimeByPrincipal`. */
  unreportedMs = 0;
  /** By lane: the time used in this turn, and the steps that wait for time, first come, first served. */
  readonly usedMs: [number, number] = [0, 0];
  readonly waiting: [(() => void)[], (() => void)[]] = [[], []];
  /** As of `updatedMs`. */
  recentMs = 0;
  updatedMs = -Infinity;
  /** When its last step ended. */
  seenMs = -Infinity;
  debtMs: number;
  /** The moving average of its steps that overran the slice. */
  overrunMs = TIER_MS;
  isYielding = false;

  constructor(principal: string, times: StepTimes) {
    this.principal = principal;
    this.isClient = !principal.startsWith(OWN_PREFIX);
    this.times = times;
    // A newcomer has half the credit of a client that is known to be light.
    this.debtMs = this.isClient ? DEBT_MS / 2 : 0;
  }

  /** The lowest goes first. Debt puts a known client before newcomers, but counts half, so that running raises the rank. */
  get rank(): number {
    return this.recentMs + Math.min(this.debtMs, DEBT_MS) / 2;
  }

  /**
   * Long steps add to the debt. Short ones repay it, and so does the time between steps, at the rate of a principal that is
   * not heavy. A long gap repays little, or clients could stop being costly just by waiting behind each other.
   */
  addToDebt(stepMs: number, nowMs: number): void {
    const repaidMs = Math.min(((nowMs - this.seenMs) * HEAVY_MS) / RECENT_MS, SLICE_MS / 2);
    const addedMs = stepMs > SLICE_MS ? Math.min(stepMs, DEBT_MS) : -stepMs;
    if (addedMs > 0) this.overrunMs += (addedMs - this.overrunMs) / 8;
    this.debtMs = Math.max(0, Math.min(this.debtMs + addedMs - repaidMs, 2 * DEBT_MS));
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

  /** Returns a handle for one kind of the node's own work. It has a slice in every turn, but clients never yield to it. */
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
    return this.#runQueue.hasTime(this.#group, SHORT);
  }

  /** Calls `resume` once, in a later turn, at a moment when `canBegin` is true. It must not throw. */
  whenCanBegin(resume: () => void): void {
    this.#runQueue.wait(this.#group, SHORT, resume);
  }

  /** Runs `work` now and counts its time, even if `canBegin` is false. */
  begin<T>(work: () => T): T {
    return this.#runQueue.measure(this, this.#group, SHORT, work);
  }

  get isUsedUp(): boolean {
    return !this.#runQueue.hasTime(this.#group, LONG);
  }

  /** Resolves in a later turn that has time left. Others may use that up before the caller runs. */
  nextTurn(): Promise<void> {
    return new Promise((resolve) => this.#runQueue.wait(this.#group, LONG, resolve));
  }

  /** Runs `work` now and counts its time, even if the slice is used up. */
  measure<T>(work: () => T): T {
    return this.#runQueue.measure(this, this.#group, LONG, work);
  }

  /** Runs `work` in the first turn that has time left. */
  async run<T>(work: () => T): Promise<T> {
    while (this.isUsedUp) await this.nextTurn();
    return this.measure(work);
  }

  /** Counts an estimate, for work that Node.js does outside of any call that we could measure. */
  spend(ms: number): void {
    this.#runQueue.spend(this, this.#group, LONG, ms);
  }
}

/** Costly clients with steps of similar length: their time in this turn by lane, and their pauses that have not ended. */
type Tier = { readonly dutyCycle: DutyCycle; readonly usedMs: [number, number]; pauses: number };

/** Counts the time of the current turn, and decides at its end who runs next. */
class RunQueue {
  readonly #clock: TurnClock;
  readonly #tiers: readonly [shorter: Tier, longer: Tier];
  /** The time of all steps so far. */
  #totalMs = 0;
  /** The groups that have used time in this turn, or have steps waiting. */
  readonly #active = new Set<Group>();
  /** The time of this turn of clients that are not costly, with and without debt. */
  #debtorsMs = 0;
  #debtFreeMs = 0;
  #isEndScheduled = false;
  /** Of the clients that are present, the one that has used the least time. */
  #lightest: Group | undefined;

  constructor(clock: TurnClock) {
    this.#clock = clock;
    const tier = (): Tier => ({ dutyCycle: new DutyCycle(clock), usedMs: [0, 0], pauses: 0 });
    this.#tiers = [tier(), tier()];
  }

  /** Returns undefined unless the group is costly. */
  #tierOf({ debtMs, overrunMs }: Group): Tier | undefined {
    return debtMs > DEBT_MS ? this.#tiers[overrunMs > TIER_MS ? 1 : 0] : undefined;
  }

  hasTime(group: Group, lane: Lane): boolean {
    const { usedMs, isClient, isYielding, debtMs } = group;
    if (usedMs[lane] >= (isYielding ? YIELDING_SLICE_MS : SLICE_MS)) return false;
    const tier = this.#tierOf(group);
    if (tier !== undefined) return tier.pauses === 0 && tier.usedMs[lane] < SLICE_MS;
    const classMs = debtMs > 0 ? this.#debtorsMs : this.#debtFreeMs;
    return !isClient || classMs - usedMs[SHORT] - usedMs[LONG] < 2 * SLICE_MS;
  }

  wait(group: Group, lane: Lane, resume: () => void): void {
    group.waiting[lane].push(resume);
    this.#active.add(group);
    if (!this.#tierOf(group)?.pauses) this.#scheduleEnd();
  }

  /** A step within another one counts only once. */
  measure<T>(slice: TimeSlice, group: Group, lane: Lane, work: () => T): T {
    const beforeMs = this.#totalMs;
    const startMs = this.#clock.monotonicMs();
    try {
      return work();
    } finally {
      const endMs = this.#clock.monotonicMs();
      this.spend(slice, group, lane, Math.max(0, endMs - startMs - (this.#totalMs - beforeMs)), endMs);
    }
  }

  spend(slice: TimeSlice, group: Group, lane: Lane, ms: number, nowMs = this.#clock.monotonicMs()): void {
    slice.usedMs += ms;
    group.times.add(slice, ms);
    group.unreportedMs += ms;
    group.usedMs[lane] += ms;
    this.#totalMs += ms;
    const former = this.#tierOf(group);
    if (group.debtMs > 0) this.#debtorsMs += former ? 0 : ms;
    else if (group.isClient) this.#debtFreeMs += ms;
    if (group.isClient && (ms > SLICE_MS || group.debtMs > 0)) group.addToDebt(ms, nowMs);
    group.seenMs = nowMs;
    this.#active.add(group);
    const tier = this.#tierOf(group);
    if (tier !== undefined) {
      tier.usedMs[lane] += ms;
      // A client needs no protection from itself. And a step is not quiet time, because no request can be read during it.
      const forClientsMs = former === tier ? tier.dutyCycle.protectsUntilMs + ms : -Infinity;
      // After a very long step, peers need their replies too.
      tier.dutyCycle.protectsUntilMs = Math.max(forClientsMs, nowMs + ms - DEBT_MS);
    } else if (group.isClient) this.#tiers[0].dutyCycle.protectsUntilMs = nowMs + QUIET_MS;
    if (group.isClient && tier !== this.#tiers[1])
      this.#tiers[1].dutyCycle.protectsUntilMs = nowMs + QUIET_MS;
    if (Math.max(this.#debtFreeMs, group.usedMs[lane]) >= UNNOTICED_MS) this.#scheduleEnd();
  }

  #scheduleEnd(): void {
    if (this.#isEndScheduled) return;
    this.#isEndScheduled = true;
    this.#clock.atTurnEnd(this.#endTurn);
  }

  readonly #endTurn = (): void => {
    this.#isEndScheduled = false;
    this.#debtorsMs = this.#debtFreeMs = 0;
    for (const tier of this.#tiers) {
      const overrunMs = Math.max(tier.usedMs[SHORT], tier.usedMs[LONG]) - SLICE_MS;
      tier.usedMs[SHORT] = tier.usedMs[LONG] = 0;
      if (overrunMs <= 0) continue;
      tier.pauses++;
      tier.dutyCycle.charge(overrunMs, () => --tier.pauses === 0 && this.#scheduleEnd());
    }
    const nowMs = this.#clock.monotonicMs();
    const waiting: Group[] = [];
    for (const group of this.#active) {
      group.recentMs = group.recentMsAt(nowMs) + group.usedMs[SHORT] + group.usedMs[LONG];
      group.updatedMs = nowMs;
      group.usedMs[SHORT] = group.usedMs[LONG] = 0;
      const lightest = this.#lightest;
      const lightestMs =
        lightest && nowMs - lightest.seenMs < RECENT_MS ? lightest.recentMsAt(nowMs) : Infinity;
      if (group.isClient && group.recentMs < lightestMs && nowMs - group.seenMs < RECENT_MS)
        this.#lightest = group;
      group.isYielding = group.recentMs > Math.max(HEAVY_MS, 2 * lightestMs);
      if (group.waiting[SHORT].length + group.waiting[LONG].length > 0) waiting.push(group);
      else this.#active.delete(group);
    }
    if (waiting.length > 0) void this.#resume(waiting.sort((a, b) => a.rank - b.rank));
  };

  /** Wakes one step at a time, so that a long queue costs nothing in the turns that it waits through. */
  async #resume(groups: readonly Group[]): Promise<void> {
    for (const group of groups)
      for (const lane of [SHORT, LONG])
        for (let left = group.waiting[lane].length; left > 0 && this.hasTime(group, lane); left--) {
          group.waiting[lane].shift()!();
          // Let a step that awaited `nextTurn` run.
          await Promise.resolve();
        }
  }
}
