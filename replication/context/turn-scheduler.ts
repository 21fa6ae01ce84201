/**
 * The turns of one node: what its partitions have to do gathers until the event loop has come round, is written as one
 * batch, is synced once, and only then leaves or is answered (group commit, R14).
 */
import { TIME_SLICE_MS } from "../time-slice.js";
import type { NodeContext } from "./node-context.js";
import { Turn, type Wakeable } from "./turn.js";

export class TurnScheduler {
  readonly #options: Pick<NodeContext, "store" | "clock" | "settings" | "fail">;
  #awake = new Set<Wakeable>();
  #isScheduled = false;
  /** Durable writes on their way to the disk. */
  #writing = 0;
  /** Ends the wait of a turn that gathers while the disk works; undefined when none does. */
  #openGate: (() => void) | undefined;
  #failed = false;
  #stopped = false;

  constructor(options: Pick<NodeContext, "store" | "clock" | "settings" | "fail">) {
    this.#options = options;
  }

  /** Has `flush` called at the end of this turn. */
  wake(partition: Wakeable): void {
    this.#awake.add(partition);
    if (this.#isScheduled || this.#stopped) return;
    this.#isScheduled = true;
    const atTurnEnd = (): void => this.#options.clock.atTurnEnd(() => this.#end());
    if (this.#writing === 0 || this.#options.settings.gatherMsMax === 0) return atTurnEnd();
    // While the disk is busy the next turn gathers: its entries could not be durable any sooner, and larger batches and
    // frames cost far less per entry. Bounded, because reads gather with it.
    const open = (): void => {
      if (this.#openGate !== open) return;
      this.#openGate = undefined;
      cancel();
      atTurnEnd();
    };
    const cancel = this.#options.clock.after(this.#options.settings.gatherMsMax, open);
    this.#openGate = open;
  }

  /** The node has failed: nothing is written any more, and nobody is told of what was. */
  halt(): void {
    this.#failed = true;
  }

  /** No turn begins any more; those under way end. */
  stop(): void {
    this.#stopped = true;
  }

  /** One write batch for everything that happened in this turn. */
  #end(): void {
    this.#isScheduled = false;
    if (this.#failed || this.#stopped) return;
    const turn = new Turn();
    try {
      this.#flush(turn);
    } catch (error) {
      return this.#options.fail(error);
    }
    if (turn.mutations.length > 0) {
      const sync = turn.promise ? "always" : turn.durable ? "group" : "none";
      this.#writing++;
      this.#options.store
        .write(turn.mutations, { sync })
        .then(() => this.#unlessFailed(() => this.#written(turn)), this.#options.fail);
    }
    if (turn.applied.length > 0) {
      this.#options.store
        .write(turn.applied, { sync: "none" })
        .then(() => this.#unlessFailed(() => callEach(turn.afterVisible)), this.#options.fail);
    }
  }

  /** Partitions that the time slice does not reach come first in the next turn. */
  #flush(turn: Turn): void {
    const { clock } = this.#options;
    const awake = this.#awake;
    this.#awake = new Set();
    const endMs = clock.monotonicMs() + TIME_SLICE_MS;
    let count = 0;
    for (const partition of awake) {
      if (count > 0 && clock.monotonicMs() >= endMs) {
        this.#awake = new Set([...[...awake].slice(count), ...this.#awake]);
        return this.wake(partition);
      }
      partition.flush(turn);
      count++;
    }
  }

  #written(turn: Turn): void {
    this.#writing--;
    callEach(turn.afterDurable);
    if (this.#writing === 0) this.#openGate?.();
  }

  #unlessFailed(callback: () => void): void {
    if (this.#failed) return;
    try {
      callback();
    } catch (error) {
      this.#options.fail(error);
    }
  }
}

function callEach(callbacks: readonly (() => void)[]): void {
  for (const callback of callbacks) callback();
}
