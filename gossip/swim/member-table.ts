/**
 * The table of all known members, including this node. It enforces the admission rules: a single cluster, no fenced
 * stores, one live member per name, and a size limit. It only reports what a claim changed, and `Swim` decides how to
 * react.
 */
import type { ClusterId, NodeId, StoreId } from "../../core/ids.js";
import type { GossipConfig } from "./gossip-config.js";
import { isAuthentic, type Claim } from "../wire/claim.js";
import { isLive, overrides, sameCluster, type Member, type MemberRecord } from "../wire/member.js";

export type Admission =
  | { readonly kind: "admitted"; readonly before: Member | undefined; readonly after: Member }
  /** The claim is no newer than the stored record. */
  | { readonly kind: "known"; readonly member: Member }
  | { readonly kind: "foreignCluster" }
  /** The record was not signed by the member. */
  | { readonly kind: "forged" }
  /** The store is permanently fenced (R16). */
  | { readonly kind: "storeFenced" }
  | { readonly kind: "nameConflict"; readonly holder: Member }
  /** The table is full, or the member has been dead long enough to be forgotten. */
  | { readonly kind: "dropped" };

type MemberLimits = Pick<GossipConfig, "membersMax" | "forgetMs">;

interface Entry {
  readonly member: Member;
  readonly recordBytes: Uint8Array;
}

export class MemberTable {
  readonly #limits: MemberLimits;
  readonly #entries = new Map<NodeId, Entry>();
  /** Invariant: contains exactly the live members, keyed by name. */
  readonly #liveByName = new Map<string, NodeId>();
  #fenced: ReadonlySet<StoreId> = new Set();

  constructor(limits: MemberLimits) {
    this.#limits = limits;
  }

  get liveCount(): number {
    return this.#liveByName.size;
  }

  get(nodeId: NodeId): Member | undefined {
    return this.#entries.get(nodeId)?.member;
  }

  /** Returns the live member with this name. */
  liveMemberNamed(name: string): Member | undefined {
    const nodeId = this.#liveByName.get(name);
    return nodeId === undefined ? undefined : this.get(nodeId);
  }

  isFenced(storeId: StoreId): boolean {
    return this.#fenced.has(storeId);
  }

  /** Sets the stores whose nodes are no longer admitted. Existing entries stay until the caller removes them. */
  setFenced(stores: ReadonlySet<StoreId>): void {
    this.#fenced = stores;
  }

  recordBytes(nodeId: NodeId): Uint8Array | undefined {
    return this.#entries.get(nodeId)?.recordBytes;
  }

  *members(): IterableIterator<Member> {
    for (const entry of this.#entries.values()) yield entry.member;
  }

  /** Checks a claim against the admission rules and stores it if it passes. `clusterId` is this node's cluster. */
  admit(claim: Claim, clusterId: ClusterId, nowMs: number): Admission {
    const { record, state } = claim;
    const before = this.get(record.nodeId);
    if (!sameCluster(record.status.clusterId, clusterId)) return { kind: "foreignCluster" };
    if (this.isFenced(record.storeId)) return { kind: "storeFenced" };
    if (before !== undefined && !overrides({ state, incarnation: record.incarnation }, before)) {
      return { kind: "known", member: before };
    }
    if (before === undefined && this.#entries.size >= this.#limits.membersMax) return { kind: "dropped" };
    if (!isAuthentic(claim)) return { kind: "forged" };
    if (isLive(claim)) {
      // Reject the claim if another live member has this name, regardless of incarnations. The name of a dead member
      // may be reused.
      const holder = this.liveMemberNamed(record.name);
      if (holder !== undefined && holder.nodeId !== record.nodeId) return { kind: "nameConflict", holder };
    }
    if (before === undefined && !isLive(claim) && claim.ageMs >= this.#limits.forgetMs)
      return { kind: "dropped" };
    // Copy the bytes, because the claim points into the whole packet's buffer.
    return { kind: "admitted", before, after: this.#put(claim, Uint8Array.from(claim.recordBytes), nowMs) };
  }

  /** Stores this node's own record, bypassing the admission checks. */
  putSelf(record: MemberRecord, recordBytes: Uint8Array, state: "alive" | "left", nowMs: number): Member {
    return this.#put({ state, record, ageMs: 0 }, recordBytes, nowMs);
  }

  remove(nodeId: NodeId): void {
    const member = this.get(nodeId);
    if (member === undefined) return;
    this.#releaseName(member);
    this.#entries.delete(nodeId);
  }

  /** Returns the members that died or left long enough ago to be forgotten. */
  forgettable(nowMs: number): Member[] {
    return [...this.members()].filter(
      (member) => !isLive(member) && nowMs - member.stateSinceMs >= this.#limits.forgetMs,
    );
  }

  #put(claim: Pick<Claim, "state" | "record" | "ageMs">, recordBytes: Uint8Array, nowMs: number): Member {
    const { record, state } = claim;
    const before = this.get(record.nodeId);
    const stateSinceMs = before?.state === state ? before.stateSinceMs : nowMs - claim.ageMs;
    const member: Member = { ...record, state, stateSinceMs };
    if (before !== undefined) this.#releaseName(before);
    if (isLive(member)) this.#liveByName.set(member.name, member.nodeId);
    this.#entries.set(record.nodeId, { member, recordBytes });
    return member;
  }

  #releaseName(member: Member): void {
    if (this.#liveByName.get(member.name) === member.nodeId) this.#liveByName.delete(member.name);
  }
}
