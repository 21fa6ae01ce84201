/**
 * Runs one probe at a time. It pings the target, and after a timeout also asks k other members to ping it and tries
 * TCP. If no reply has arrived by the end of the interval, it reports the target as failed.
 *
 * Source: SWIM §4.1 and §4.3. Nacks and the scaled interval are from Lifeguard §IV-A.
 */
import type { NodeId } from "../../core/ids.js";
import { nextBetween, nextInteger, type Random } from "../../core/random.js";
import type { GossipConfig } from "./gossip-config.js";
import type { LocalHealth } from "./local-health.js";
import type { Member } from "../wire/member.js";
import type { Effects } from "./effects.js";
import type { ProbeOrder } from "./probe-order.js";

/** The prober's view of the other members. */
export interface Peers {
  get(nodeId: NodeId): Member | undefined;
  /** Returns up to `count` random members in the `alive` state, excluding this node and `except`. */
  pick(count: number, except: NodeId): Member[];
  /**
   * Returns our claim that a member is not alive, or undefined if we consider it alive. The claim goes first in packets
   * to that member, so that the member can refute it.
   */
  claimToRefute(nodeId: NodeId): Uint8Array | undefined;
}

interface Probe {
  readonly sequence: number;
  readonly target: NodeId;
  directDeadlineMs: number;
  deadlineMs: number;
  /** The members asked to probe indirectly. Undefined until the direct probe times out. */
  relays: Set<NodeId> | undefined;
  /** Relays that have sent a nack. */
  readonly nacked: Set<NodeId>;
}

export class Prober {
  /** Counts of started and failed probes. */
  readonly counts = { probes: 0, probeFailures: 0 };
  readonly #config: GossipConfig;
  readonly #order: ProbeOrder;
  readonly #peers: Peers;
  readonly #health: LocalHealth;
  readonly #effects: Effects;
  #nextProbeMs: number;
  #probe: Probe | undefined;
  #sequence: number;

  constructor(
    parts: { random: Random; order: ProbeOrder; peers: Peers; health: LocalHealth; effects: Effects },
    config: GossipConfig,
    nowMs: number,
  ) {
    this.#config = config;
    this.#order = parts.order;
    this.#peers = parts.peers;
    this.#health = parts.health;
    this.#effects = parts.effects;
    // Add jitter, so that nodes that start together do not probe in lockstep.
    this.#nextProbeMs = nowMs + nextBetween(parts.random, 0, config.probeIntervalMs);
    this.#sequence = nextInteger(parts.random, 2 ** 32);
  }

  get wakeMs(): number {
    if (this.#probe === undefined) return this.#nextProbeMs;
    return this.#probe.relays === undefined ? this.#probe.directDeadlineMs : this.#probe.deadlineMs;
  }

  /** Returns a request sequence number that has not been used recently. */
  nextSequence(): number {
    this.#sequence = (this.#sequence + 1) >>> 0;
    return this.#sequence;
  }

  /** Advances the current probe or starts the next. Returns the target's id if a probe has just failed. */
  tick(nowMs: number): NodeId | undefined {
    const probe = this.#probe;
    let failed: NodeId | undefined;
    if (probe !== undefined) {
      if (probe.relays === undefined && nowMs >= probe.directDeadlineMs) this.#askOthers(probe);
      if (nowMs >= probe.deadlineMs) failed = this.#fail(probe);
    }
    if (this.#probe === undefined && nowMs >= this.#nextProbeMs) this.#begin(nowMs);
    return failed;
  }

  /** Handles an ack. Returns false if it does not match the current probe. */
  ack(sequence: number, from: NodeId): boolean {
    const probe = this.#probe;
    if (probe?.sequence !== sequence) return false;
    if (from !== probe.target && !probe.relays?.has(from)) return false;
    this.#probe = undefined;
    this.#health.probeSucceeded();
    return true;
  }

  nack(sequence: number, from: NodeId): void {
    const probe = this.#probe;
    if (probe?.sequence === sequence && probe.relays?.has(from)) probe.nacked.add(from);
  }

  /** Extends the deadlines of the probe in flight after a process pause of `ms`. */
  postpone(ms: number): void {
    if (this.#probe === undefined) return;
    this.#probe.directDeadlineMs += ms;
    this.#probe.deadlineMs += ms;
    this.#nextProbeMs += ms;
  }

  #begin(nowMs: number): void {
    const intervalMs = this.#health.scale(this.#config.probeIntervalMs);
    this.#nextProbeMs = nowMs + intervalMs;
    const nodeId = this.#order.next();
    const target = nodeId === undefined ? undefined : this.#peers.get(nodeId);
    if (target === undefined) return;
    const sequence = this.nextSequence();
    this.counts.probes++;
    this.#probe = {
      sequence,
      target: target.nodeId,
      directDeadlineMs: nowMs + this.#health.scale(this.#config.probeTimeoutMs),
      deadlineMs: nowMs + intervalMs,
      relays: undefined,
      nacked: new Set(),
    };
    const ping = { kind: "ping", sequence, target: target.nodeId } as const;
    this.#effects.datagram(target, ping, this.#peers.claimToRefute(target.nodeId));
  }

  #askOthers(probe: Probe): void {
    const { sequence, target } = probe;
    const relays = this.#peers.pick(this.#config.indirectProbes, target);
    probe.relays = new Set(relays.map((relay) => relay.nodeId));
    for (const relay of relays) this.#effects.datagram(relay, { kind: "pingRequest", sequence, target });
    const member = this.#peers.get(target);
    if (this.#config.streamProbe && member !== undefined) {
      const claimToRefute = this.#peers.claimToRefute(target);
      const timeoutMs = this.#health.scale(this.#config.probeIntervalMs - this.#config.probeTimeoutMs);
      const ping = { kind: "ping", sequence, target } as const;
      this.#effects.exchange(member, ping, claimToRefute === undefined ? [] : [claimToRefute], timeoutMs);
    }
  }

  #fail(probe: Probe): NodeId {
    this.#probe = undefined;
    this.counts.probeFailures++;
    this.#health.probeFailed(probe.relays?.size ?? 0, probe.nacked.size);
    return probe.target;
  }
}
