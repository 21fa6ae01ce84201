/**
 * Repeatedly decommissions and re-adds one of four nodes under load. During each change, one node is killed (-9) at a
 * chosen step of a move. The change is then either resumed, or canceled and requested again. All nodes must settle on
 * the same epoch with nothing left to move or delete.
 */
import { rmSync } from "node:fs";
import { setTimeout as delay } from "node:timers/promises";
import { adminPage } from "../../support/admin-page.js";
import type { LocalNodes } from "../../support/local-nodes.js";
import { isStillAt, momentsOf, type Moment, type Role, type Step } from "./move-moment.js";
import { until, WAIT_MS } from "../support/waiting.js";
import { cancelMoves, carryOut } from "../support/topology-admin.js";
import { TopologyWatch, type Sweep } from "../support/topology-watch.js";

/** Number of extra topology polls after a change ends. Some steps, such as a voter change, only happen afterward. */
const QUIET_SWEEPS = 10;

export interface Strike {
  readonly step: Step;
  readonly role: Role;
  /** Whether to cancel the change while the victim is down and request it again once it is back. */
  readonly cancel: boolean;
}

export class MoveStrikes {
  /** Node indexes of the current members. */
  members: readonly number[];
  readonly #nodes: LocalNodes;
  readonly #watch: TopologyWatch;
  readonly #random: () => number;
  /** The node that is currently decommissioned. */
  #outside: number | undefined;

  /** `watch` may be slow. A second one, which is quick enough to catch the briefest step, runs until each kill. */
  constructor(nodes: LocalNodes, watch: TopologyWatch, random: () => number) {
    this.#nodes = nodes;
    this.#watch = watch;
    this.#random = random;
    this.members = Array.from({ length: nodes.count }, (_, i) => i);
  }

  /**
   * Runs one topology change and kills one node during it, as `strike` specifies. Resolves to a description, or
   * undefined if the step was never observed.
   */
  async run(strike: Strike): Promise<string | undefined> {
    const startedMs = performance.now();
    const comesIn = this.#outside !== undefined;
    const subject = this.#outside ?? this.#pick(this.members);
    const all = [...new Set([...this.members, subject])].toSorted();
    const after = comesIn ? all : this.members.filter((i) => i !== subject);
    const change = comesIn
      ? { change: "rebalance" }
      : { change: "decommission", node: `node-${subject + 1}` };
    if (comesIn) {
      rmSync(this.#nodes.dataDirectory(subject), { recursive: true, force: true });
      this.#nodes.launch(subject);
      this.members = all;
      await until(`node-${subject + 1} listens`, () => this.#listens(subject));
    }
    const quickWatch = new TopologyWatch(() => this.#nodes);
    let moment: Moment | undefined;
    try {
      if (!comesIn) await carryOut(this.#adminOf(after[0]!), change);
      moment = await this.#strike(quickWatch, strike, after);
    } finally {
      await quickWatch.stop();
    }
    if (moment !== undefined) {
      await delay(500 + 1_500 * this.#random());
      const survivor = this.members.find((i) => i !== moment.victim)!;
      if (strike.cancel) await cancelMoves(this.#adminOf(survivor));
      this.#nodes.launch(moment.victim);
      if (strike.cancel) {
        await this.#untilRest(all.filter((i) => i !== subject));
        await this.#repeat(change, after, subject);
      }
    }
    await this.#untilRest(after, after);
    this.members = after;
    this.#outside = comesIn ? undefined : subject;
    if (!comesIn) {
      // A removed node exits by itself. If it was down during its removal, it is rejected on restart and exits then.
      const how = await this.#nodes.ended(subject);
      if (how !== "exit code 0" && how !== "exit code 1")
        throw new Error(`node-${subject + 1} was removed and ended with ${how}`);
    }
    if (moment === undefined) return undefined;
    const seconds = ((performance.now() - startedMs) / 1_000).toFixed(1);
    const what = `${comesIn ? "join" : "decommission"} of node-${subject + 1}`;
    const where = moment.partition === undefined ? "the system group" : `partition ${moment.partition}`;
    return `${strike.step}, ${strike.role}: node-${moment.victim + 1} killed in the ${what} (${where}, epoch ${moment.epoch}), ${strike.cancel ? "cancelled and asked for again" : "resumed"}, at rest after ${seconds} s`;
  }

  /** Requests a canceled change again, unless it had already completed. */
  async #repeat(change: object, after: readonly number[], subject: number): Promise<void> {
    const sweep = await this.#watch.next();
    const isMember = sweep[after[0]!]?.members.some(({ name }) => name === `node-${subject + 1}`);
    if (isMember !== true) return;
    await this.#nodes.untilReady(subject);
    await carryOut(this.#adminOf(after[0]!), change);
  }

  /** Waits for the strike's step and kills the victim. Returns undefined if the change ends first. */
  async #strike(
    watch: TopologyWatch,
    { step, role }: Strike,
    after: readonly number[],
  ): Promise<Moment | undefined> {
    const deadlineMs = performance.now() + WAIT_MS;
    for (let quiet = 0; quiet < QUIET_SWEEPS;) {
      const sweep = await watch.next();
      const moments = momentsOf(watch, sweep, step, role);
      const moment = moments[Math.floor(this.#random() * moments.length)];
      if (moment !== undefined && (await this.#killIfStillAt(watch, moment))) return moment;
      quiet = this.#isAtRest(sweep, after, after) ? quiet + 1 : 0;
      if (performance.now() > deadlineMs) throw notAtRest(sweep);
    }
    return undefined;
  }

  /**
   * Freezes the victim, and kills it if the move is still at the same step. Otherwise thaws it and returns false.
   * Freezing stalls everything that depends on the victim, so the other nodes show whether the step has already passed.
   */
  async #killIfStillAt(watch: TopologyWatch, moment: Moment): Promise<boolean> {
    if (!this.#nodes.isRunning(moment.victim)) return false;
    const thaw = this.#nodes.freeze([moment.victim]);
    watch.ignore(moment.victim);
    try {
      if (!isStillAt(moment, await watch.next())) {
        thaw();
        return false;
      }
      await this.#nodes.kill(moment.victim);
      return true;
    } finally {
      watch.ignore(undefined);
    }
  }

  /**
   * Waits until the `running` nodes agree on the epoch and have nothing left to move or delete. `names` lists the
   * expected members, if known.
   */
  async #untilRest(running: readonly number[], names?: readonly number[]): Promise<void> {
    const deadlineMs = performance.now() + WAIT_MS;
    for (;;) {
      const sweep = await this.#watch.next();
      if (this.#isAtRest(sweep, running, names)) return;
      if (performance.now() > deadlineMs) throw notAtRest(sweep);
    }
  }

  #isAtRest(sweep: Sweep, running: readonly number[], names: readonly number[] = []): boolean {
    const views = running.map((i) => sweep[i]);
    const wanted = JSON.stringify(names.map((i) => `node-${i + 1}`).toSorted());
    return views.every(
      (view) =>
        view !== undefined &&
        view.epoch === views[0]!.epoch &&
        view.leftovers.length === 0 &&
        view.partitions.every(({ phase, target }) => phase === "stable" && target === undefined) &&
        (names.length === 0 ||
          (view.members.every(({ state }) => state === "active") &&
            JSON.stringify(view.members.map(({ name }) => name).toSorted()) === wanted)),
    );
  }

  /** A node opens its admin port before it asks to join. */
  #listens(i: number): Promise<boolean> {
    return adminPage(`${this.#adminOf(i)}/livez`).then(
      () => true,
      () => false,
    );
  }

  #adminOf(i: number): string {
    return this.#nodes.admin[i]!;
  }

  #pick<T>(from: readonly T[]): T {
    return from[Math.floor(this.#random() * from.length)]!;
  }
}

function notAtRest(sweep: Sweep): Error {
  return new Error(`not at rest after ${WAIT_MS} ms: ${JSON.stringify(sweep.map(summary))}`);
}

function summary(view: Sweep[number]): object | undefined {
  if (view === undefined) return undefined;
  const { epoch, onDuty, members, leftovers, waiting, partitions } = view;
  const moving = partitions.filter(({ phase, target }) => phase !== "stable" || target !== undefined);
  const states = members.map(({ name, state, votes }) => `${name} ${state}${votes ? " votes" : ""}`);
  return { epoch, onDuty, states, leftovers, waiting, moving };
}
