/** Drives the `Swim` state machine. Owns the sockets and a single timer, and contacts the seeds. */
import type { Clock } from "../core/clock.js";
import type { ClusterId, NodeId, StoreId } from "../core/ids.js";
import type { NodeKey } from "../core/node-key.js";
import { pause } from "../core/async/pause.js";
import type { Random } from "../core/random.js";
import { gossipConfig, type GossipConfig } from "./swim/gossip-config.js";
import type { GossipEvent } from "./swim/gossip-event.js";
import type { SelfChange } from "./swim/identity.js";
import { isSealed, type Keyring } from "./wire/keyring.js";
import {
  isLive,
  startIncarnation,
  STATUS_NONE,
  type Address,
  type Member,
  type MemberRecord,
  type MemberStatus,
} from "./wire/member.js";
import type { SwimEffect, Source } from "./swim/effects.js";
import { parseSeeds, SeedSchedule } from "./swim/seed-schedule.js";
import type { GossipNetwork, GossipSockets } from "./sockets.js";
import { Swim } from "./swim/swim.js";

/** The node's own record at startup. Gossip adds the address and incarnation. */
export type LocalMember = Omit<MemberRecord, "host" | "port" | "incarnation" | "status"> & {
  readonly status?: Partial<MemberStatus>;
};

export interface GossipOptions {
  readonly clock: Clock;
  readonly random: Random;
  /** Port 0 picks any port that is free for both UDP and TCP. */
  readonly bind: Address;
  /**
   * The host that other nodes should use, if it differs from the bind host. A hostname is resolved once, at startup.
   */
  readonly advertiseHost?: string | undefined;
  /** Each seed is `host:port`. A hostname may resolve to several addresses, including this node's own. */
  readonly seeds: readonly string[];
  /** Without a keyring, packets are neither encrypted nor authenticated. */
  readonly keyring?: Keyring | undefined;
  readonly config?: Partial<GossipConfig>;
  /** This node's own record. Its `bootCount` must have been incremented and persisted since the previous run. */
  readonly self: LocalMember;
  /** The key that this node's id was derived from, if any. */
  readonly key?: NodeKey | undefined;
  readonly network: GossipNetwork;
}

/** Caps the timer delay, because `setTimeout` cannot wait forever. */
const SLEEP_MS_MAX = 60_000;
/** Maximum number of gossip rounds that `leave` waits for its announcement to spread. */
const LEAVE_ROUNDS_MAX = 10;

export class GossipDriver {
  readonly #options: GossipOptions;
  readonly #config: GossipConfig;
  readonly #seeds: readonly Address[];
  /** The IP addresses that each seed last resolved to. */
  readonly #resolved = new Map<Address, readonly string[]>();
  readonly #schedule: SeedSchedule;
  readonly #sockets: GossipSockets;
  readonly #listeners = new Set<(event: GossipEvent) => void>();
  /** Exchanges in flight. `stop` waits for them. */
  readonly #exchanges = new Set<Promise<void>>();
  #resolveSeedsTried: () => void = () => undefined;
  /**
   * Resolves once the first attempt at every seed has ended in a reply, a refusal or a timeout. Also resolves when
   * gossip stops.
   */
  readonly seedsTried = new Promise<void>((resolve) => (this.#resolveSeedsTried = resolve));
  #swim: Swim | undefined;
  #running = false;
  #timer: { readonly atMs: number; readonly cancel: () => void } | undefined;
  #cancelSeeds: (() => void) | undefined;

  /** Throws a RangeError for an invalid seed or configuration. Nothing runs until `start`. */
  constructor(options: GossipOptions) {
    this.#options = options;
    this.#config = gossipConfig(options.config);
    this.#seeds = parseSeeds(options.seeds);
    this.#schedule = new SeedSchedule(options.random);
    this.#sockets = options.network.createSockets(options.clock, {
      bind: options.bind,
      requestTimeoutMs: this.#config.streamTimeoutMs,
      handlers: {
        datagram: (bytes, from) => this.#receive(bytes, { ...from, transport: "datagram" }),
        request: (bytes, from) => this.#receive(bytes, { ...from, transport: "stream" }),
      },
    });
  }

  /**
   * Resolves once the sockets are bound, while joining continues in the background. Rejects if the port is taken, the
   * advertised host cannot be resolved, or this node's record cannot be encoded (RangeError). Call it only once.
   */
  async start(): Promise<void> {
    const { bind, advertiseHost, self, key, random, clock, network } = this.#options;
    const host = await network.advertisedHost({ bind: bind.host, advertise: advertiseHost });
    const port = await this.#sockets.start();
    try {
      this.#swim = new Swim(random, {
        config: this.#config,
        nowMs: clock.monotonicMs(),
        key,
        self: {
          ...self,
          host,
          port,
          incarnation: startIncarnation(self.bootCount),
          status: { ...STATUS_NONE, ...self.status },
        },
      });
    } catch (error) {
      await this.#sockets.stop();
      throw error;
    }
    this.#running = true;
    this.#arm();
    void this.#trySeeds();
  }

  /** Stops immediately, which looks like a crash to the other nodes. Call `leave` first for a graceful shutdown. */
  async stop(): Promise<void> {
    this.#running = false;
    this.#timer?.cancel();
    this.#cancelSeeds?.();
    await this.#sockets.stop();
    await Promise.all(this.#exchanges);
    this.#resolveSeedsTried();
  }

  /**
   * Announces that this node is leaving, and resolves once the announcement has been sent often enough. Call `stop`
   * afterwards.
   */
  async leave(): Promise<void> {
    const swim = this.#started();
    this.#carryOut(swim.leave(this.#nowMs()));
    const { nodeId } = swim.self;
    for (let round = 0; round < LEAVE_ROUNDS_MAX && this.#running; round++) {
      const isHeard = !swim.isSpreading(nodeId);
      const isAlone = !swim.members().some((member) => isLive(member) && member.nodeId !== nodeId);
      if (isHeard || isAlone) return;
      await pause(this.#options.clock, this.#config.gossipIntervalMs);
    }
  }

  /**
   * Returns all members, including this node and dead ones, or an empty array before `start`. The same array is
   * returned until something changes.
   */
  members(): readonly Member[] {
    return this.#swim?.members() ?? [];
  }

  /** Returns one of `members`. */
  member(nodeId: NodeId): Member | undefined {
    return this.#swim?.get(nodeId);
  }

  /** This node as other members see it, with the port that was actually bound. Throws before `start`. */
  get self(): Member {
    return this.#started().self;
  }

  /** Whether another node has replied to a full state sync. */
  get hasJoined(): boolean {
    return this.#swim?.hasJoined ?? false;
  }

  /** Updates this node's record and gossips it. Throws a RangeError if the record cannot be encoded. */
  updateSelf(change: SelfChange): void {
    this.#carryOut(this.#started().updateSelf(change, this.#nowMs()));
  }

  /** Sets this node's cluster. Members of other clusters are dropped and refused from now on. */
  setClusterId(clusterId: ClusterId): void {
    this.#carryOut(this.#started().setClusterId(clusterId, this.#nowMs()));
  }

  /** Replaces the set of permanently fenced stores (R16). Their nodes are dropped and refused from now on. */
  setFencedStores(stores: ReadonlySet<StoreId>): void {
    this.#carryOut(this.#started().setFencedStores(stores, this.#nowMs()));
  }

  /** Calls `listener` with every event, in order. Returns a function that unsubscribes it. */
  onMember(listener: (event: GossipEvent) => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  #started(): Swim {
    if (this.#swim === undefined) throw new Error("gossip is not started");
    return this.#swim;
  }

  #nowMs(): number {
    return this.#options.clock.monotonicMs();
  }

  /** Handles an incoming packet and returns the reply, if any. */
  #receive(bytes: Uint8Array, source: Source): Uint8Array | undefined {
    const { keyring } = this.#options;
    const swim = this.#swim;
    if (!this.#running || swim === undefined) return undefined;
    const opened = keyring?.open(bytes) ?? plain(bytes);
    return this.#carryOut(
      opened.kind === "opened"
        ? swim.receive(opened.bytes, source, this.#nowMs())
        : swim.refusePacket(opened.reason, source, this.#nowMs()),
    );
  }

  #carryOut(effects: readonly SwimEffect[]): Uint8Array | undefined {
    let reply: Uint8Array | undefined;
    for (const effect of effects) {
      switch (effect.kind) {
        case "datagram":
          this.#sockets.send(effect.to, this.#seal(effect.bytes));
          break;
        case "exchange":
          this.#exchange(effect);
          break;
        case "reply":
          reply = this.#seal(effect.bytes);
          break;
        case "event":
          this.#report(effect.event);
      }
    }
    this.#arm();
    return reply;
  }

  #report(event: GossipEvent): void {
    for (const listener of this.#listeners) listener(event);
  }

  #seal(bytes: Uint8Array): Uint8Array {
    return this.#options.keyring?.seal(bytes) ?? bytes;
  }

  #exchange(effect: Extract<SwimEffect, { kind: "exchange" }>): void {
    const { to, bytes, timeoutMs } = effect;
    const exchange = this.#sockets.exchange(to, this.#seal(bytes), timeoutMs).then((reply) => {
      this.#exchanges.delete(exchange);
      // Replies never get a reply themselves, so the return value is ignored.
      if (reply !== undefined)
        this.#receive(reply, {
          host: to.host,
          port: to.port,
          transport: "stream",
          asked: to,
          isSeed: this.#isSeed(to),
        });
    });
    this.#exchanges.add(exchange);
  }

  #arm(): void {
    if (!this.#running) return;
    const nowMs = this.#nowMs();
    const atMs = Math.min(this.#started().wakeMs, nowMs + SLEEP_MS_MAX);
    // If the existing timer fires earlier, keep it. It will just check and re-arm, which is cheaper than rescheduling
    // every time.
    if (this.#timer !== undefined && this.#timer.atMs <= atMs) return;
    this.#timer?.cancel();
    const cancel = this.#options.clock.after(Math.max(0, Math.ceil(atMs - nowMs)), () => {
      this.#timer = undefined;
      this.#carryOut(this.#started().tick(this.#nowMs()));
    });
    this.#timer = { atMs, cancel };
  }

  async #trySeeds(): Promise<void> {
    await Promise.all(this.#seeds.map((seed) => this.#trySeed(seed)));
    void this.#exchanged().then(() => this.#resolveSeedsTried());
    // `stop` does not wait for DNS lookups, so gossip may have stopped in the meantime.
    if (!this.#running) return;
    const delayMs = this.#schedule.nextDelayMs(this.hasJoined);
    this.#cancelSeeds = this.#options.clock.after(delayMs, () => void this.#trySeeds());
  }

  /** Resolves when no exchange is in flight, including follow-up exchanges triggered by replies. */
  async #exchanged(): Promise<void> {
    while (this.#exchanges.size > 0) await Promise.all(this.#exchanges);
  }

  #isSeed({ host, port }: Address): boolean {
    return [...this.#resolved].some(([seed, hosts]) => seed.port === port && hosts.includes(host));
  }

  async #trySeed(seed: Address): Promise<void> {
    const { host, port } = seed;
    let addresses: readonly string[];
    try {
      addresses = await this.#options.network.resolve(host);
    } catch (cause) {
      if (this.#running) this.#report({ kind: "seedUnresolved", seed: { host, port }, cause });
      return;
    }
    if (!this.#running) return;
    this.#resolved.set(seed, addresses);
    for (const address of addresses) {
      const isMember = this.members().some(
        (member) => isLive(member) && member.host === address && member.port === port,
      );
      if (!isMember) this.#carryOut(this.#started().sync({ host: address, port }, this.#nowMs()));
    }
  }
}

function plain(bytes: Uint8Array): ReturnType<Keyring["open"]> {
  return isSealed(bytes) ? { kind: "refused", reason: "sealed" } : { kind: "opened", bytes };
}
