/**
 * Schedules a node's group commits. Work from all partitions accumulates until the end of the event-loop turn and is
 * then written as one batch with one sync. Messages and replies that depend on the batch are sent only after that
 * (R14).
 */
import type { NodeContext } from "./node-context.js";
import { Turn, type Wakeable } from "./turn.js";

type Options = Pick<NodeContext, "store" | "clock" | "settings" | "fail">;

export class PartitionGroupCommit {
  readonly #options: Options;
  #awake = new Set<Wakeable>();
  #isScheduled = false;
  /** Number of durable writes in flight. */
  #writing = 0;
  /** Starts the turn that is waiting for the disk. Undefined if no turn is waiting. */
  #openGate: (() => void) | undefined;
  #failed = false;
  #stopped = false;

  constructor(options: Options) {
    this.#options = options;
  }

  /** Schedules the partition's `flush` for the end of this turn. */
  wake(partition: Wakeable): void {
    this.#awake.add(partition);
    if (this.#isScheduled || this.#stopped) return;
    this.#isScheduled = true;
    const atTurnEnd = (): void => this.#options.clock.atTurnEnd(() => this.#end());
    if (this.#writing === 0 || this.#options.settings.gatherMsMax === 0) return atTurnEnd();
    // Delay the next turn while the disk is busy. Its entries could not become durable any sooner, and larger batches
    // and frames cost far less per entry. The delay is bounded because it holds up reads too.
    const open = (): void => {
      if (this.#openGate !== open) return;
      this.#openGate = undefined;
      cancel();
      atTurnEnd();
    };
    const cancel = this.#options.clock.after(this.#options.settings.gatherMsMax, open);
    this.#openGate = open;
  }

  /** Stops all further writes and completion callbacks, because the node has failed. */
  halt(): void {
    this.#failed = true;
  }

  /** Starts no more turns, but lets those in progress finish. */
  stop(): void {
    this.#stopped = true;
  }

  /** Writes everything from this turn as one batch. The scheduler limits the evaluations in it (S23). */
  #end(): void {
    this.#isScheduled = false;
    if (this.#failed || this.#stopped) return;
    const turn = new Turn();
    const awake = this.#awake;
    this.#awake = new Set();
    try {
      for (const partition of awake) partition.flush(turn);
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

  #written(turn: Turn): void {
    this.#writing--;
    // Schedule the waiting turn first. It then runs before the transport flushes the acknowledgments that are sent below,
    // so that its messages share their frames.
    if (this.#writing === 0) this.#openGate?.();
    callEach(turn.afterDurable);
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
