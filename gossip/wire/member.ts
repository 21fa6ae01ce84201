/**
 * Defines members and the precedence of claims about them.
 *
 * A claim always carries the member's whole record, so the incarnation and the record stay in sync and claims are
 * totally ordered. The higher incarnation wins, and within one incarnation left > dead > suspect > alive. The total
 * order makes merging two views commutative, associative and idempotent, even if messages are reordered or duplicated.
 * This costs about a hundred bytes per claim. SWIM §4.2 instead sends suspicions without the record, so a node that
 * sees the suspicion first would keep old metadata under a new incarnation.
 *
 * Source: Das, Gupta, Motivala, "SWIM", DSN 2002, §4.2.
 */
import type { ClusterId, Epoch, NodeId, StoreId } from "../../core/ids.js";

export type MemberState = "alive" | "suspect" | "dead" | "left";

/** A member's gossip address: an IP address or hostname, and one port for both UDP and TCP. */
export interface Address {
  readonly host: string;
  readonly port: number;
}

/** Returns just the host and port of a larger object. */
export function addressOf({ host, port }: Address): Address {
  return { host, port };
}

/** The part of a record that changes while a node runs. */
export interface MemberStatus {
  /** Empty until the node belongs to a cluster or has chosen one to join. */
  readonly clusterId: ClusterId;
  /** Whether the data directory already belongs to that cluster. */
  readonly formatted: boolean;
  /** The latest topology version that the node has persisted, or 0 if none. */
  readonly epoch: Epoch;
  /** The latest table catalog version that the node has, or 0 if none. */
  readonly systemVersion: number;
  /** Expected size of the cluster being bootstrapped (`--expect`), or 0 if this is not a bootstrap node. */
  readonly expect: number;
  /** The node is shutting down or leaving and should not be given new work. */
  readonly draining: boolean;
  /** The node's disk is almost full, so its partitions take no more data (S31). Release 0.2 passes it on, and ignores it. */
  readonly diskFull: boolean;
  /** Most of the reserve is gone too, so not even a delete may leave a record. */
  readonly diskCritical: boolean;
}

/**
 * The record that a node publishes about itself. Strings are printable ASCII. Addresses are `host:port`, or empty if
 * the node does not serve that port.
 */
export interface MemberRecord extends Address {
  readonly nodeId: NodeId;
  readonly storeId: StoreId;
  /** Unique among live members; at most 63 bytes. */
  readonly name: string;
  readonly zone: string;
  /** The name of the machine that the node runs on (S17). */
  readonly machine: string;
  readonly grpcAddress: string;
  readonly httpAddress: string;
  readonly adminAddress: string;
  /** Increases with every record change, refutation and restart. At most `INCARNATION_MAX`. */
  readonly incarnation: number;
  /** How many times a process has started on this data directory. */
  readonly bootCount: number;
  readonly status: MemberStatus;
}

/** A member as this node sees it. Immutable, so every change creates a new object. */
export interface Member extends MemberRecord {
  readonly state: MemberState;
  /** Monotonic time at which the member entered this state, as far as this node knows. */
  readonly stateSinceMs: number;
}

/**
 * The highest allowed incarnation. It is low enough that incrementing it to refute a suspicion still gives a safe integer.
 */
export const INCARNATION_MAX = 2 ** 52;

/**
 * Range of incarnations reserved for each run. If a run uses more, the next run starts too low and catches up by
 * refuting its old record.
 */
const INCARNATIONS_PER_BOOT = 2 ** 24;

/**
 * Returns the first incarnation of a run. `bootCount` must be incremented and persisted before the node starts
 * gossiping (R35).
 */
export function startIncarnation(bootCount: number): number {
  return bootCount * INCARNATIONS_PER_BOOT;
}

export const STATUS_NONE: MemberStatus = Object.freeze({
  clusterId: "",
  formatted: false,
  epoch: 0,
  systemVersion: 0,
  expect: 0,
  draining: false,
  diskFull: false,
  diskCritical: false,
});

/** In ascending order of precedence within one incarnation. */
export const MEMBER_STATES: readonly MemberState[] = ["alive", "suspect", "dead", "left"];

interface Standing {
  readonly state: MemberState;
  readonly incarnation: number;
}

/** Whether `claim` takes precedence over `known`. */
export function overrides(claim: Standing, known: Standing): boolean {
  if (claim.incarnation !== known.incarnation) return claim.incarnation > known.incarnation;
  return MEMBER_STATES.indexOf(claim.state) > MEMBER_STATES.indexOf(known.state);
}

/** Whether the member is alive or suspect. Live members are probed, receive gossip and keep their names. */
export function isLive(member: { readonly state: MemberState }): boolean {
  return member.state === "alive" || member.state === "suspect";
}

/** Whether nodes with these cluster ids may communicate. A node without a cluster may talk to any node (R34). */
export function sameCluster(a: ClusterId, b: ClusterId): boolean {
  return a === "" || b === "" || a === b;
}
