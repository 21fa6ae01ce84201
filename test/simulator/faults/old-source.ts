/**
 * Makes a lagging replica promise a new leader's ballot and then catch up from the old leader. The old leader is
 * unaware of the promise, and its log has entries that will never be committed (R9).
 *
 * 1. `late` is down while the log grows.
 * 2. The leader `old` is cut off from `successor`, so nothing more can be committed.
 * 3. `late` returns but cannot reach `old`, so it sends its promise to `successor`.
 * 4. `old` becomes reachable and replies to `successor` are dropped, so `late` catches up from `old`.
 * 5. Once it has caught up, `late` is cut off from `old` and reconnected to `successor`.
 */
import { nextBetween, nextInteger, type Random } from "../../../core/random.js";
import type { FaultActions } from "./ambushes.js";
import type { ProcessGroup } from "../process-group.js";
import { both } from "./links.js";
import type { Network } from "../world/network.js";
import type { SimulatedProcess } from "../process.js";

const MISSES_MS = [20, 250] as const;
const APART_MS = [100, 400] as const;
/** Time for an in-flight reply to arrive, unless the network is slow. */
const REPLY_MS = 2;
/** All links heal after this long, even if the scenario has not finished. */
const WAIT_MS = 4_000;
/** How long `late` can reach only `successor` in the last step. */
const AFTERWARDS_MS = 1_500;
const WITHIN_MS = 2;
/** The scenario needs one replica per role. */
const REPLICAS = 3;

interface Roles {
  readonly old: SimulatedProcess;
  readonly successor: SimulatedProcess;
  readonly late: SimulatedProcess;
}

export class OldSource {
  readonly #cluster: ProcessGroup;
  readonly #random: Random;
  readonly #blows: FaultActions;

  constructor(cluster: ProcessGroup, random: Random, blows: FaultActions) {
    this.#cluster = cluster;
    this.#random = random;
    this.#blows = blows;
  }

  /** Starts the scenario. Returns false if no partition has a suitable leader. */
  begin(): boolean {
    const roles = this.#anyRoles();
    if (roles === undefined) return false;
    const { old, successor, late } = roles;
    const { world, network } = this.#cluster;
    const missesMs = nextBetween(this.#random, ...MISSES_MS);
    const awayMs = missesMs + nextBetween(this.#random, ...APART_MS);
    const apart = (a: SimulatedProcess, b: SimulatedProcess): (() => void) =>
      this.#blows.cut(both(a, b), WAIT_MS);
    this.#blows.crash(late, { powerCut: false, awayMs });
    const oldIsBack = apart(late, old);
    world.after(missesMs, () => {
      // Cut the link right after `successor` accepts an entry. `old` still gets the reply and commits the entry, but
      // `successor` never learns of the commit.
      this.#onSending(successor, { kind: "accepted", withinMs: 0 }, () => {
        this.#blows.cut([[old, successor]], WAIT_MS);
        world.after(REPLY_MS, () => {
          apart(old, successor);
          network.breakLink(old.name, successor.name);
        });
      });
    });
    this.#onSending(late, { kind: "promised", withinMs: WITHIN_MS }, (to) => {
      if (to !== successor.name) return;
      // Drop only the replies. `late` still receives messages from `successor`, so it will not promise a new ballot to
      // `old`.
      const heirIsBack = this.#blows.cut([[late, successor]], WAIT_MS);
      oldIsBack();
      this.#onSending(old, { kind: "caughtUp", withinMs: WITHIN_MS }, () => {
        this.#blows.cut(both(late, old), AFTERWARDS_MS);
        heirIsBack();
      });
    });
    return true;
  }

  #onSending(
    node: SimulatedProcess,
    on: Parameters<Network["ambush"]>[1],
    strike: Parameters<Network["ambush"]>[2],
  ): void {
    const { network, world } = this.#cluster;
    world.after(WAIT_MS, network.ambush(node.name, on, strike));
  }

  #anyRoles(): Roles | undefined {
    const found = this.#cluster.partitions.flatMap(({ replicas }): Roles[] => {
      const old = replicas.find(({ replica }) => replica.consensus.isOpen)?.node;
      const followers = replicas.map(({ node }) => node).filter((node) => node !== old);
      if (old === undefined || replicas.length !== REPLICAS) return [];
      const [one, other] = followers as [SimulatedProcess, SimulatedProcess];
      return [
        { old, successor: one, late: other },
        { old, successor: other, late: one },
      ];
    });
    return found[nextInteger(this.#random, Math.max(1, found.length))];
  }
}
