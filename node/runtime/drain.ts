/**
 * Drains a node before shutdown: other nodes take over its partitions, and load balancers stop sending it clients. The
 * node keeps serving requests by forwarding them. A drain lasts until it is cancelled or the node restarts.
 */
import { singleFlight } from "../../core/async/single-flight.js";
import { within } from "../../core/async/within.js";
import type { Clock } from "../../core/clock.js";
import type { RouteOutput } from "../admin/api/routes.js";
import type { ClusterServices } from "./cluster-services.js";

/**
 * Time limit for one handover round. It is long enough to ask each of a partition's voters to take over at least once.
 */
const ROUND_MS = 3_000;

/** Not-ready reason of a draining node. */
export const DRAINING = "draining";
/** Not-ready reason of a node that has left its cluster, with `whenRemoved: wait`. */
export const DECOMMISSIONED = "decommissioned, waiting to be stopped";

type DrainState = RouteOutput<"drain">;

export class Drain {
  readonly #clock: Clock;
  /** Returns undefined until the node belongs to a cluster. */
  readonly #services: () => ClusterServices | undefined;
  #isDraining = false;
  #isStopping = false;
  /** The handover round in progress, shared by concurrent callers. */
  readonly #round = singleFlight(() => this.#handOver());

  constructor(clock: Clock, services: () => ClusterServices | undefined) {
    this.#clock = clock;
    this.#services = services;
  }

  get isDraining(): boolean {
    return this.#isDraining;
  }

  /**
   * Starts draining. Resolves when this node leads no partition that another node could take over, or after
   * `timeoutMs`. Idempotent.
   */
  async begin(timeoutMs: number): Promise<DrainState> {
    this.#isDraining = true;
    let isWaiting = true;
    const handedOver = await within(this.#clock, timeoutMs, async () => {
      while (isWaiting && this.#isDraining && !this.#isStopping) if (await this.#round()) return true;
      return false;
    });
    isWaiting = false;
    return this.#state(handedOver === true);
  }

  /** Cancels the drain, so that the node can lead again. */
  end(): DrainState {
    this.#isDraining = false;
    this.#services()?.resume();
    return this.#state(false);
  }

  /** Finishes the current handover round and runs one more. Called at shutdown. */
  async stop(): Promise<void> {
    this.#isStopping = true;
    await this.#round.running;
    await this.#handOver();
  }

  async #handOver(): Promise<boolean> {
    return (await this.#services()?.resign(ROUND_MS)) ?? true;
  }

  #state(handedOver: boolean): DrainState {
    let leading = 0;
    for (const { consensus } of this.#services()?.replication.replicas() ?? [])
      if (consensus.isLeading) leading++;
    return { draining: this.#isDraining, handedOver: this.#isDraining && handedOver, leading };
  }
}
