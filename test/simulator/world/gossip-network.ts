/** The datagrams and connections of gossip. They are cut, delayed and lost like the other messages between two nodes. */
import { nextBetween, type Random } from "../../../core/random.js";
import type { GossipNetwork, SocketHandlers } from "../../../gossip/sockets.js";
import type { Address } from "../../../gossip/wire/member.js";
import type { SimulatedClock } from "./clock.js";
import type { Network } from "./network.js";
import type { World } from "./world.js";

interface Bound {
  readonly name: string;
  readonly address: Address;
  readonly clock: SimulatedClock;
  readonly handlers: SocketHandlers;
}

export class SimulatedGossipNetwork {
  readonly #world: World;
  readonly #network: Network;
  readonly #random: Random;
  /** By host. Includes the sockets of processes that have exited. */
  readonly #bound = new Map<string, Bound>();

  /** The nodes whose gossip is lost in both directions, while their links work. */
  readonly muted = new Set<string>();

  constructor(world: World, network: Network) {
    this.#world = world;
    this.#network = network;
    this.#random = world.stream("gossip network");
  }

  /** Returns the network as one process sees it. All hosts must be IP addresses. */
  seenBy(name: string, clock: SimulatedClock): GossipNetwork {
    return {
      resolve: async (host) => [host],
      advertisedHost: async ({ bind }) => bind,
      createSockets: (_clock, { bind: address, handlers }) => {
        const self = { name, address, clock, handlers };
        return {
          start: async () => {
            if (!clock.stopped) this.#bound.set(address.host, self);
            return address.port;
          },
          stop: async () => undefined,
          send: (to, bytes) => {
            const other = this.#bound.get(to.host);
            if (other !== undefined && this.#random.next() >= this.#network.faults.lossRate)
              this.#carry(self, other, bytes, () => other.handlers.datagram(bytes, address));
          },
          exchange: (to, bytes, timeoutMs) =>
            this.#exchange(self, this.#bound.get(to.host), bytes, timeoutMs),
        };
      },
    };
  }

  #exchange(self: Bound, other: Bound | undefined, bytes: Uint8Array, timeoutMs: number) {
    return new Promise<Uint8Array | undefined>((resolve) => {
      // If no process runs there, the connection is refused.
      const isRefused =
        other === undefined || (other.clock.stopped && !this.#network.isCut(self.name, other.name));
      self.clock.after(isRefused ? 1 : timeoutMs, () => resolve(undefined));
      if (isRefused || this.#network.isCut(self.name, other.name)) return;
      this.#carry(self, other, bytes, () => {
        const reply = other.handlers.request(bytes, self.address);
        this.#carry(other, self, reply, () => resolve(reply));
      });
    });
  }

  #carry(from: Bound, to: Bound, bytes: Uint8Array | undefined, deliver: () => void): void {
    if (from.clock.stopped || this.#network.isCutOneWay(from.name, to.name)) return;
    if (this.muted.has(from.name) || this.muted.has(to.name)) return;
    this.#network.tapOther?.(from.name, "gossip", bytes?.length ?? 0);
    this.#world.after(nextBetween(this.#random, ...this.#network.faults.delayMs), () =>
      to.clock.deliver(deliver),
    );
  }
}
