/**
 * This node's view of the cluster. When the view changes, the roster starts and ends suspicions, queues updates for
 * gossip, adjusts the probe order and reports events.
 */
import type { NodeId, StoreId } from "../../core/ids.js";
import { nextInteger, type Random } from "../../core/random.js";
import { encodeClaim, type Claim } from "../wire/claim.js";
import type { Dissemination } from "./dissemination.js";
import type { GossipConfig } from "./gossip-config.js";
import type { MemberEventKind } from "./gossip-event.js";
import { isLive, sameCluster, type Member, type MemberState } from "../wire/member.js";
import { MemberTable, type Admission } from "./member-table.js";
import type { Identity } from "./identity.js";
import type { Effects } from "./effects.js";
import type { ProbeOrder } from "./probe-order.js";
import type { Peers } from "./prober.js";
import { Suspects } from "./suspects.js";

/** For each confirmation that a suspicion needs, this many members on average probe the suspect early. */
const EARLY_PROBERS_PER_CONFIRMATION = 2;

export class Roster implements Peers {
  readonly suspects: Suspects;
  readonly #config: GossipConfig;
  readonly #random: Random;
  readonly #identity: Identity;
  readonly #order: ProbeOrder;
  readonly #news: Dissemination;
  readonly #effects: Effects;
  readonly #table: MemberTable;
  #snapshot: readonly Member[] | undefined;

  constructor(
    parts: {
      random: Random;
      identity: Identity;
      order: ProbeOrder;
      news: Dissemination;
      effects: Effects;
    },
    config: GossipConfig,
  ) {
    this.#config = config;
    this.#random = parts.random;
    this.#identity = parts.identity;
    this.#order = parts.order;
    this.#news = parts.news;
    this.#effects = parts.effects;
    this.#table = new MemberTable(config);
    this.suspects = new Suspects(config);
  }

  /** Returns all members, including this node and dead ones. The same array is returned until something changes. */
  members(): readonly Member[] {
    this.#snapshot ??= [...this.#table.members()];
    return this.#snapshot;
  }

  get(nodeId: NodeId): Member | undefined {
    return this.#table.get(nodeId);
  }

  /** Returns the live member with this name, which may be this node. */
  bearer(name: string): Member | undefined {
    return this.#table.liveMemberNamed(name);
  }

  pick(count: number, except: NodeId): Member[] {
    return this.pickWhere(count, (member) => member.state === "alive" && member.nodeId !== except);
  }

  /** Returns up to `count` distinct random members that satisfy `qualifies`, excluding this node. */
  pickWhere(count: number, qualifies: (member: Member) => boolean): Member[] {
    const candidates = this.members().filter(
      (member) => member.nodeId !== this.#identity.record.nodeId && qualifies(member),
    );
    const picked: Member[] = [];
    while (picked.length < count && candidates.length > 0) {
      const place = nextInteger(this.#random, candidates.length);
      picked.push(candidates[place]!);
      candidates[place] = candidates.at(-1)!;
      candidates.pop();
    }
    return picked;
  }

  claimToRefute(nodeId: NodeId): Uint8Array | undefined {
    const member = this.#table.get(nodeId);
    if (member === undefined || member.state === "alive" || !this.#config.tellSuspect) return undefined;
    return this.claim(member, 0);
  }

  /** Returns a claim for every member, for a full sync. */
  claims(nowMs: number): Uint8Array[] {
    return this.members().map((member) => this.claim(member, nowMs));
  }

  /** Encodes this node's current view of a member as a claim. */
  claim(member: Member, nowMs: number): Uint8Array {
    return encodeClaim({
      state: member.state,
      recordBytes: this.#table.recordBytes(member.nodeId)!,
      accusers: this.suspects.accusers(member.nodeId),
      ageMs: isLive(member) ? 0 : Math.max(0, nowMs - member.stateSinceMs),
    });
  }

  /** Stores this node's own record after a change, and gossips it. */
  putSelf(state: "alive" | "left", nowMs: number): void {
    const { record, recordBytes } = this.#identity;
    const member = this.#table.putSelf(record, recordBytes, state, nowMs);
    this.#changed(member, nowMs);
  }

  /** Processes a claim about another member. */
  consider(claim: Claim, nowMs: number): Admission {
    const admission = this.#table.admit(claim, this.#identity.record.status.clusterId, nowMs);
    if (admission.kind === "nameConflict" && this.#displaces(claim, admission.holder)) {
      this.#forget(admission.holder);
      return this.consider(claim, nowMs);
    }
    if (admission.kind === "admitted") {
      this.#admitted(admission.before, admission.after, claim.accusers, nowMs);
    } else if (admission.kind === "known") {
      if (claim.state === "suspect" && this.#isSame(claim, admission.member))
        this.#confirm(admission.member, claim.accusers, nowMs);
    }
    return admission;
  }

  /** Suspects the member, or confirms an existing suspicion, after our own probe has failed. */
  accuse(nodeId: NodeId, nowMs: number): void {
    const member = this.#table.get(nodeId);
    const self = this.#identity.record.nodeId;
    if (member?.state === "alive") this.#become(member, "suspect", [self], nowMs);
    else if (member?.state === "suspect") this.#confirm(member, [self], nowMs);
  }

  /** Marks suspects as dead if they did not refute in time. */
  markOverdueDead(nowMs: number): void {
    for (const nodeId of this.suspects.overdue(nowMs))
      this.#become(this.#table.get(nodeId)!, "dead", [], nowMs);
  }

  /** Drops members that died or left long ago. */
  forgetOld(nowMs: number): void {
    for (const member of this.#table.forgettable(nowMs)) {
      if (member.nodeId !== this.#identity.record.nodeId) this.#forget(member);
    }
  }

  /** Drops and returns the members of other clusters. Called once this node has chosen its cluster. */
  forgetForeign(): Member[] {
    const own = this.#identity.record.status.clusterId;
    const foreign = this.members().filter((member) => !sameCluster(member.status.clusterId, own));
    for (const member of foreign) this.#forget(member);
    return foreign;
  }

  isFenced(storeId: StoreId): boolean {
    return this.#table.isFenced(storeId);
  }

  /** Fences these stores, then drops and returns their members. This node itself is never dropped. */
  fence(stores: ReadonlySet<StoreId>): Member[] {
    this.#table.setFenced(stores);
    const self = this.#identity.record.nodeId;
    const fenced = this.members().filter(({ nodeId, storeId }) => nodeId !== self && stores.has(storeId));
    for (const member of fenced) this.#forget(member);
    return fenced;
  }

  /** A node of this cluster takes its name back from one that has no cluster, such as itself without its volume (R35). */
  #displaces({ record }: Claim, holder: Member): boolean {
    const own = this.#identity.record.status.clusterId;
    return own !== "" && record.status.clusterId === own && holder.status.clusterId === "";
  }

  #isSame(claim: Claim, member: Member): boolean {
    return member.state === claim.state && member.incarnation === claim.record.incarnation;
  }

  /** Changes a member's state based on this node's own observations. */
  #become(member: Member, state: "suspect" | "dead", accusers: readonly NodeId[], nowMs: number): void {
    const recordBytes = this.#table.recordBytes(member.nodeId)!;
    this.consider({ state, record: member, recordBytes, accusers, ageMs: 0 }, nowMs);
  }

  #confirm(member: Member, accusers: readonly NodeId[], nowMs: number): void {
    if (this.suspects.confirm(member.nodeId, accusers)) this.#spread(member, nowMs);
  }

  #admitted(before: Member | undefined, after: Member, accusers: readonly NodeId[], nowMs: number): void {
    const { nodeId } = after;
    if (isLive(after)) this.#order.add(nodeId);
    else this.#order.remove(nodeId);
    if (after.state === "suspect") {
      this.suspects.begin(nodeId, accusers, this.#table.liveCount, nowMs);
      this.#maybeHasten(nodeId, accusers);
    } else {
      this.suspects.end(nodeId);
    }
    this.#changed(after, nowMs);
    for (const kind of eventsBetween(before, after)) {
      this.#effects.report({ kind, member: after });
    }
  }

  /** Randomly decides whether to probe the suspect early, so that only a few members of a large cluster do. */
  #maybeHasten(nodeId: NodeId, accusers: readonly NodeId[]): void {
    if (!this.#config.confirmEarly || accusers.includes(this.#identity.record.nodeId)) return;
    const others = Math.max(1, this.#table.liveCount - 2);
    const drawn = (EARLY_PROBERS_PER_CONFIRMATION * this.#config.suspicionConfirmations) / others;
    if (this.#random.next() < drawn) this.#order.prioritize(nodeId);
  }

  #changed(member: Member, nowMs: number): void {
    this.#snapshot = undefined;
    this.#effects.setMemberCount(this.#table.liveCount);
    this.#spread(member, nowMs);
  }

  #spread(member: Member, nowMs: number): void {
    this.#news.put(member.nodeId, this.claim(member, nowMs));
  }

  #forget(member: Member): void {
    this.#table.remove(member.nodeId);
    this.#order.remove(member.nodeId);
    this.suspects.end(member.nodeId);
    this.#news.drop(member.nodeId);
    this.#snapshot = undefined;
    this.#effects.setMemberCount(this.#table.liveCount);
    this.#effects.report({ kind: "forgotten", member });
  }
}

const ENDS: Record<MemberState, MemberEventKind | undefined> = {
  alive: undefined,
  suspect: "suspected",
  dead: "died",
  left: "left",
};

/** Returns the events to report for a change in a member. */
function eventsBetween(before: Member | undefined, after: Member): MemberEventKind[] {
  const events: MemberEventKind[] = [];
  if (isLive(after)) {
    if (before === undefined) events.push("joined");
    else if (!isLive(before)) events.push("returned");
    else if (before.state === "suspect" && after.state === "alive") events.push("recovered");
    else if (before.incarnation !== after.incarnation) events.push("updated");
  }
  const end = ENDS[after.state];
  if (end !== undefined && before?.state !== after.state) events.push(end);
  return events;
}
