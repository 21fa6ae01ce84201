/**
 * Draining: the node is about to be stopped, so others lead what it leads, and load balancers stop sending clients to it. It
 * keeps answering until it is stopped, by passing requests on. A drain lasts until it is ended or the node restarts.
 */
import type { Clock } from "../../core/clock.js";
import type { RouteOutput } from "../admin/api/routes.js";
import type { Participant } from "./participant.js";

/** Within this time each voter of a partition has been asked to take over at least once. */
const ROUND_MS = 3_000;

/** Why a draining node is not ready. */
export const DRAINING = "draining";

type DrainState = RouteOutput<"drain">;

export class Drain {
  readonly #clock: Clock;
  /** Absent until the node belongs to a cluster. */
  readonly #participant: () => Participant | undefined;
  #isDraining = false;
  #isStopping = false;
  /** Shared by all who wait for it. */
  #round: Promise<boolean> | undefined;

  constructor(clock: Clock, participant: () => Participant | undefined) {
    this.#clock = clock;
    this.#participant = participant;
  }

  get isDraining(): boolean {
    return this.#isDraining;
  }

  /** Resolves when this node leads nothing that another one could lead, or after `timeoutMs`. May be repeated. */
  async begin(timeoutMs: number): Promise<DrainState> {
    this.#isDraining = true;
    let cancel = (): void => undefined;
    const timeout = new Promise<"timeout">((resolve) => {
      cancel = this.#clock.after(timeoutMs, () => resolve("timeout"));
    });
    let handedOver: boolean | "timeout" = false;
    while (this.#isDraining && !this.#isStopping && handedOver === false) {
      this.#round ??= this.#handOver().finally(() => (this.#round = undefined));
      handedOver = await Promise.race([this.#round, timeout]);
    }
    cancel();
    return this.#state(handedOver === true);
  }

  /** The node may lead again. */
  end(): DrainState {
    this.#isDraining = false;
    this.#participant()?.resume();
    return this.#state(false);
  }

  /** The node stops: one more round, or what is left of it. */
  async stop(): Promise<void> {
    this.#isStopping = true;
    await this.#round;
    await this.#handOver();
  }

  async #handOver(): Promise<boolean> {
    return (await this.#participant()?.resign(ROUND_MS)) ?? true;
  }

  #state(handedOver: boolean): DrainState {
    let leading = 0;
    for (const { consensus } of this.#participant()?.replication.replicas() ?? [])
      if (consensus.isLeading) leading++;
    return { draining: this.#isDraining, handedOver: this.#isDraining && handedOver, leading };
  }
}
