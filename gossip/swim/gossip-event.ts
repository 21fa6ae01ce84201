/** Events that gossip reports to the layer above, in the order they occurred. */
import type { ClusterId, NodeId, StoreId } from "../../core/ids.js";
import type { Address, Member } from "../wire/member.js";

export type MemberEventKind =
  /** A live member was seen for the first time. */
  | "joined"
  /** The member's status, address or metadata changed. */
  | "updated"
  | "suspected"
  /** A suspicion was refuted. */
  | "recovered"
  | "died"
  /** The member left gracefully. */
  | "left"
  /** A member that had died or left is back. */
  | "returned"
  /** The member was dropped because it died or left long ago, belongs to another cluster, or has a fenced store. */
  | "forgotten";

export interface MemberEvent {
  readonly kind: MemberEventKind;
  readonly member: Member;
}

/**
 * A node from another cluster contacted us, or one of our seeds is in another cluster. Reported at most once per peer
 * every 10 s.
 */
export interface ForeignClusterEvent {
  readonly kind: "foreignCluster";
  readonly clusterId: ClusterId;
  readonly nodeId: NodeId;
  readonly name: string;
  readonly address: Address;
}

/** Two live nodes have the same name (R35). The current holder keeps it, and the other node is refused. */
export interface NameConflictEvent {
  readonly kind: "nameConflict";
  readonly name: string;
  /** True if this node was the one refused, in which case it needs a different name. */
  readonly refusedSelf: boolean;
  /** The other node: the holder of the name if this node was refused, and otherwise the refused node. */
  readonly nodeId: NodeId;
  readonly address: Address;
}

/** A node with a fenced store tried to join (R16). Reported at most once per node every 10 s. */
export interface StoreFencedEvent {
  readonly kind: "storeFenced";
  /** True if this node was the one refused, in which case it should stop. */
  readonly refusedSelf: boolean;
  /** The refused node or, if this node was refused, the node that refused it. */
  readonly nodeId: NodeId;
  /**
   * Whether the refusal came from a seed, which the operator trusts. A refusal from any other node should be acted on
   * only if that node belongs to the cluster.
   */
  readonly bySeed: boolean;
  readonly name: string;
  /** The fenced store. */
  readonly storeId: StoreId;
  readonly address: Address;
}

/**
 * Another process is running with our node id. Either its data directory is a copy of ours, or ours was restored from
 * an older copy (R16).
 */
export interface IdentityConflictEvent {
  readonly kind: "identityConflict";
  /** True if the other process started first or has newer data, in which case this node must stop. */
  readonly refusedSelf: boolean;
  readonly nodeId: NodeId;
  /**
   * Boot count in the conflicting record. It comes from the other process, or from a run of this node that is more
   * recent than our data directory.
   */
  readonly bootCount: number;
  readonly address: Address;
}

/**
 * Packets from an address could not be read, because they use a different keyring or protocol version, or are not
 * gossip packets at all.
 */
export interface PacketRefusedEvent {
  readonly kind: "packetRefused";
  readonly reason: string;
  readonly address: Address;
}

/** A seed's hostname did not resolve. It will be retried, and each failed attempt is reported. */
export interface SeedUnresolvedEvent {
  readonly kind: "seedUnresolved";
  readonly seed: Address;
  readonly cause: unknown;
}

export type GossipEvent =
  | MemberEvent
  | ForeignClusterEvent
  | NameConflictEvent
  | StoreFencedEvent
  | IdentityConflictEvent
  | PacketRefusedEvent
  | SeedUnresolvedEvent;
