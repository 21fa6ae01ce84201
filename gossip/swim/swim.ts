/**
 * SWIM with Lifeguard, as a pure state machine. Its methods take a packet, tick or command along with the current time,
 * and return effects. It has no timers, so the driver must call `tick` at `wakeMs`.
 *
 * Members are probed in turn. A failed probe makes a member a suspect, and a suspect that does not refute in time is
 * declared dead. These changes spread as claims piggybacked on regular packets. Membership here means reachability,
 * never data ownership (R36).
 *
 * Sources: Das, Gupta, Motivala, "SWIM", DSN 2002; Dadgar, Phillips, Currey, "Lifeguard", arXiv 1707.00788;
 * hashicorp/memberlist for full-state sync, the TCP probe and gossip to dead members. We differ in these ways:
 * - Claims carry whole records (`member.ts`).
 * - Suspects are probed out of turn, and stalls postpone deadlines (`gossip-config.ts`).
 * - Dead members are retried over TCP until they are forgotten, so a long network partition heals by itself.
 */
import type { ClusterId, NodeId, StoreId } from "../../core/ids.js";
import type { NodeKey } from "../../core/node-key.js";
import { nextBetween, type Random } from "../../core/random.js";
import { isAuthentic, type Claim } from "../wire/claim.js";
import { Dissemination } from "./dissemination.js";
import type { GossipConfig } from "./gossip-config.js";
import { Identity, type SelfChange } from "./identity.js";
import { LocalHealth } from "./local-health.js";
import {
  addressOf,
  isLive,
  sameCluster,
  type Address,
  type Member,
  type MemberRecord,
} from "../wire/member.js";
import { Effects, type RequestTarget, type Requester, type SwimEffect, type Source } from "./effects.js";
import { decodePacket, type Message, type Packet, type Sender } from "../wire/packet.js";
import { Prober } from "./prober.js";
import { ProbeOrder } from "./probe-order.js";
import { Relays } from "./relays.js";
import { ReportLimit } from "./report-limit.js";
import { Roster } from "./roster.js";

const REPORT_INTERVAL_MS = 10_000;
const REPORT_KEYS_MAX = 256;
/** Maximum number of refused packets that are reported per interval. */
const PACKET_REPORTS_MAX = 32;
/**
 * Above this cluster size, full syncs become less frequent, so that their total cost grows less than quadratically.
 * memberlist does the same.
 */
const SYNC_SCALE_FROM = 32;

export class Swim {
  readonly #config: GossipConfig;
  readonly #identity: Identity;
  readonly #news = new Dissemination();
  readonly #effects: Effects;
  readonly #health: LocalHealth;
  readonly #roster: Roster;
  readonly #prober: Prober;
  readonly #relays: Relays;
  readonly #reports = new ReportLimit(REPORT_INTERVAL_MS, REPORT_KEYS_MAX);
  /** Anyone can cause these reports, from any number of addresses. */
  readonly #packetReports = new ReportLimit(REPORT_INTERVAL_MS, PACKET_REPORTS_MAX);
  #nextGossipMs: number;
  #nextSyncMs: number;
  #nextReconnectMs: number;
  #leaving = false;
  /** True once this process has given up its node id to another process that started earlier. */
  #yielded = false;
  #joined = false;
  /** The wake-up time last given to the driver. Waking much later than this indicates a stall. */
  #expectedMs = Infinity;

  /** `self` must start at a higher incarnation than any earlier run used. See `startIncarnation`. */
  constructor(
    random: Random,
    options: { config: GossipConfig; self: MemberRecord; key?: NodeKey | undefined; nowMs: number },
  ) {
    const { config, self, key, nowMs } = options;
    this.#config = config;
    this.#identity = new Identity(self, key);
    this.#effects = new Effects(this.#news, config.retransmitMultiplier);
    this.#health = new LocalHealth(config.localHealthMax);
    const order = new ProbeOrder(random);
    this.#roster = new Roster(
      { random, identity: this.#identity, order, news: this.#news, effects: this.#effects },
      config,
    );
    this.#prober = new Prober(
      { random, order, peers: this.#roster, health: this.#health, effects: this.#effects },
      config,
      nowMs,
    );
    this.#relays = new Relays(this.#effects, config);
    this.#nextGossipMs = nowMs;
    this.#nextSyncMs = nowMs + nextBetween(random, 0, config.syncIntervalMs);
    this.#nextReconnectMs = nowMs + nextBetween(random, 0, config.reconnectIntervalMs);
    this.#selfChanged(nowMs);
  }

  get self(): Member {
    return this.#roster.get(this.#identity.record.nodeId)!;
  }

  /** Returns all members, including this node and dead ones. The same array is returned until something changes. */
  members(): readonly Member[] {
    return this.#roster.members();
  }

  get(nodeId: NodeId): Member | undefined {
    return this.#roster.get(nodeId);
  }

  /** Whether another node of this cluster has replied to a full sync. */
  get hasJoined(): boolean {
    return this.#joined;
  }

  /** Whether an update about `nodeId` is still being gossiped. */
  isSpreading(nodeId: NodeId): boolean {
    return this.#news.has(nodeId);
  }

  /** When `tick` must be called next. Any other method call may change it. */
  get wakeMs(): number {
    const gossipMs = this.#news.size > 0 ? this.#nextGossipMs : Infinity;
    if (this.#leaving) return Math.min(gossipMs, this.#relays.wakeMs);
    return Math.min(
      gossipMs,
      this.#prober.wakeMs,
      this.#relays.wakeMs,
      this.#roster.suspects.wakeMs,
      this.#nextSyncMs,
      this.#nextReconnectMs,
    );
  }

  /** Runs the probes, timeouts, syncs and gossip rounds that are due. */
  tick(nowMs: number): SwimEffect[] {
    this.#noticeStall(nowMs);
    this.#relays.tick(nowMs);
    if (!this.#leaving) {
      const failed = this.#prober.tick(nowMs);
      if (failed !== undefined) this.#roster.accuse(failed, nowMs);
      this.#roster.markOverdueDead(nowMs);
      if (nowMs >= this.#nextSyncMs) this.#syncWithOne(nowMs);
      if (nowMs >= this.#nextReconnectMs) this.#reconnect(nowMs);
    }
    if (nowMs >= this.#nextGossipMs && this.#news.size > 0) this.#gossip(nowMs);
    return this.#finish(nowMs);
  }

  /** Handles an incoming packet that has been decrypted but not yet decoded. */
  receive(bytes: Uint8Array, source: Source, nowMs: number): SwimEffect[] {
    this.#noticeStall(nowMs);
    const decoded = decodePacket(bytes);
    if (decoded.kind === "refused") this.#refusePacket(decoded.reason, source, nowMs);
    else if (decoded.packet.sender.nodeId === this.self.nodeId)
      this.#handleOwnIdPacket(decoded.packet, source, nowMs);
    else this.#accept(decoded.packet, source, nowMs);
    return this.#finish(nowMs);
  }

  /** Reports an unreadable packet, such as one that the driver could not decrypt. */
  refusePacket(reason: string, from: Address, nowMs: number): SwimEffect[] {
    this.#refusePacket(reason, from, nowMs);
    return this.#finish(nowMs);
  }

  /** Starts a full state sync with the node at a seed address. This is how a node joins. */
  sync(seed: Address, nowMs: number): SwimEffect[] {
    this.#sync(addressOf(seed), nowMs);
    return this.#finish(nowMs);
  }

  /** Updates this node's record. Throws a RangeError and changes nothing if the record cannot be encoded. */
  updateSelf(change: SelfChange, nowMs: number): SwimEffect[] {
    this.#identity.change(change);
    this.#selfChanged(nowMs);
    return this.#finish(nowMs);
  }

  /** Sets this node's cluster. Members of other clusters are dropped and refused from now on. */
  setClusterId(clusterId: ClusterId, nowMs: number): SwimEffect[] {
    this.#identity.change({ status: { clusterId } });
    this.#selfChanged(nowMs);
    for (const member of this.#roster.forgetForeign()) {
      this.#reportForeign({ ...member, clusterId: member.status.clusterId }, member, nowMs);
    }
    return this.#finish(nowMs);
  }

  /** Replaces the set of permanently fenced stores (R16). Their members are dropped and refused from now on. */
  setFencedStores(stores: ReadonlySet<StoreId>, nowMs: number): SwimEffect[] {
    for (const member of this.#roster.fence(stores)) if (isLive(member)) this.#refuseFenced(member, nowMs);
    return this.#finish(nowMs);
  }

  /** Announces that this node is leaving. It stops probing but still replies to packets. */
  leave(nowMs: number): SwimEffect[] {
    this.#leaving = true;
    // If we have yielded our node id, leave silently, because the other process is still using that id.
    if (this.#yielded) return this.#finish(nowMs);
    this.#roster.putSelf("left", nowMs);
    this.#gossip(nowMs);
    return this.#finish(nowMs);
  }

  /** Counts of started and failed probes. */
  get probeCounts(): Prober["counts"] {
    return this.#prober.counts;
  }

  #finish(nowMs: number): SwimEffect[] {
    // Clamp to now, so that work that is already overdue, such as a gossip round skipped for lack of updates, does not
    // look like a stall.
    this.#expectedMs = Math.max(nowMs, this.wakeMs);
    return this.#effects.drain();
  }

  /**
   * Detects a process pause. Missing replies prove nothing after a pause, because they may be waiting unread in the
   * socket. All deadlines are extended by the length of the pause, so that those packets are handled first.
   */
  #noticeStall(nowMs: number): void {
    const lateMs = nowMs - this.#expectedMs;
    if (lateMs < this.#config.stallMs) return;
    this.#health.stalled();
    this.#prober.postpone(lateMs);
    this.#relays.postpone(lateMs);
    this.#roster.suspects.postpone(lateMs);
  }

  #selfChanged(nowMs: number): void {
    const { nodeId, name, status } = this.#identity.record;
    this.#effects.setSender({ nodeId, name, clusterId: status.clusterId });
    this.#roster.putSelf(this.#leaving ? "left" : "alive", nowMs);
  }

  #accept(packet: Packet, source: Source, nowMs: number): void {
    const { sender, message } = packet;
    if (!sameCluster(sender.clusterId, this.#identity.record.status.clusterId)) {
      return this.#refuseForeign(sender, message, source, nowMs);
    }
    const formerly = message.kind === "syncRequest" ? this.#roster.get(sender.nodeId) : undefined;
    const formerClaim = formerly && this.#roster.claim(formerly, nowMs);
    const asker = { ...source, nodeId: sender.nodeId };
    // Process the claims first, so that a refutation can go out with the ack.
    let isAccused = false;
    for (const claim of packet.claims) {
      const verdict = this.#consider(claim, asker, nowMs);
      // Members never forward forged records, so drop the whole packet. That way a forged packet costs us at most one
      // failed signature check.
      if (verdict === "forged") return this.#refusePacket("forged", source, nowMs);
      isAccused ||= verdict === "accused";
    }
    switch (message.kind) {
      case "ping":
        if (message.target !== this.self.nodeId) return;
        return this.#effects.replyTo(
          asker,
          { kind: "ack", sequence: message.sequence },
          isAccused ? this.#roster.claim(this.self, nowMs) : this.#roster.claimToRefute(sender.nodeId),
        );
      case "pingRequest":
        return this.#relay(message.target, message.sequence, asker, nowMs);
      case "ack":
        if (!this.#prober.ack(message.sequence, sender.nodeId)) this.#relays.ack(message.sequence);
        return;
      case "nack":
        return this.#prober.nack(message.sequence, sender.nodeId);
      case "syncRequest":
        return this.#replyToSync(packet, source, nowMs, formerClaim);
      case "syncReply":
        this.#joined ||= source.asked !== undefined;
        return;
      case "refusal":
        return this.#refusedSelf(message, asker, nowMs);
      case "gossip":
        if (isAccused) this.#effects.gossip(asker, this.#roster.claim(this.self, nowMs));
    }
  }

  /**
   * Processes one claim. Returns `accused` if it says that this node is not alive, in which case the sender needs our
   * refutation.
   */
  #consider(claim: Claim, reporter: Requester, nowMs: number): "heard" | "accused" | "forged" {
    const { record } = claim;
    if (record.nodeId === this.self.nodeId) {
      if (!isAuthentic(claim)) return "forged";
      this.#handleClaimAboutSelf(claim, reporter, nowMs);
      return claim.state === "alive" ? "heard" : "accused";
    }
    const admission = this.#roster.consider(claim, nowMs);
    if (admission.kind === "forged") return "forged";
    if (admission.kind === "foreignCluster") {
      this.#reportForeign({ ...record, clusterId: record.status.clusterId }, record, nowMs);
    } else if (admission.kind === "storeFenced") {
      // Other nodes may still gossip about a removed member, so send a refusal only if the claim says that it is live.
      if (isLive(claim)) this.#refuseFenced(record, nowMs);
    } else if (admission.kind === "nameConflict" && this.#reports.allows(`name ${record.nodeId}`, nowMs)) {
      const { nodeId, name } = record;
      const address = addressOf(record);
      this.#effects.report({ kind: "nameConflict", name, refusedSelf: false, nodeId, address });
      this.#effects.bare(record, { kind: "refusal", reason: "nameConflict", holder: admission.holder });
    }
    return "heard";
  }

  /** Handles a claim about this node's own id. */
  #handleClaimAboutSelf(claim: Claim, reporter: Requester, nowMs: number): void {
    if (this.#leaving || this.#yielded) return;
    switch (this.#identity.evaluateClaim(claim, reporter, this.#joined)) {
      case "defend":
        return this.#defend(claim, nowMs);
      case "askTeller":
        if (!this.#askAgain(reporter.nodeId, nowMs)) this.#defend(claim, nowMs);
        return;
      case "syncWithDuplicate":
        return this.#syncWithDuplicate(claim.record, nowMs);
      case "yield":
        return this.#yield(claim);
    }
  }

  #yield({ record }: Claim): void {
    const { nodeId, bootCount } = record;
    this.#yielded = true;
    const address = addressOf(record);
    this.#effects.report({ kind: "identityConflict", refusedSelf: true, nodeId, bootCount, address });
  }

  #defend(claim: Claim, nowMs: number): void {
    const { nodeId, bootCount, host, port } = claim.record;
    const defence = this.#identity.defend(claim);
    if (defence.kind === "content") return;
    if (claim.state !== "alive") this.#health.refuted();
    this.#selfChanged(nowMs);
    if (defence.twin && this.#reports.allows(`twin ${host}:${port}`, nowMs)) {
      const address = { host, port };
      this.#effects.report({ kind: "identityConflict", refusedSelf: false, nodeId, bootCount, address });
    }
  }

  #syncWithDuplicate({ nodeId, host, port }: MemberRecord, nowMs: number): void {
    if (this.#reports.allows(`other start ${host}:${port}`, nowMs)) this.#sync({ nodeId, host, port }, nowMs);
  }

  /**
   * Double-checks an unsolicited message, which anyone could have sent, by syncing with the member at its known
   * address. Returns false if `nodeId` is not a live member.
   */
  #askAgain(nodeId: NodeId, nowMs: number): boolean {
    const member = this.#roster.get(nodeId);
    if (member === undefined || !isLive(member)) return false;
    if (this.#reports.allows(`ask again ${nodeId}`, nowMs)) this.#sync(member, nowMs);
    return true;
  }

  /**
   * Handles a packet that carries our own node id as its sender. Either this node is listed among its own seeds, or
   * another process has the same id.
   */
  #handleOwnIdPacket({ claims, message, sender }: Packet, source: Source, nowMs: number): void {
    const own = claims.find(({ record }) => record.nodeId === sender.nodeId);
    if (own === undefined || source.transport !== "stream" || !isAuthentic(own)) return;
    if (source.asked !== undefined)
      return this.#handleClaimAboutSelf(own, { ...source, nodeId: sender.nodeId }, nowMs);
    const { host, port } = this.self;
    const isElsewhere = own.record.host !== host || own.record.port !== port;
    if (message.kind !== "syncRequest" || !isElsewhere || this.#leaving || this.#yielded) return;
    // The requester is a duplicate that started after us. Reply with our record, which makes it give up the node id.
    this.#defend(own, nowMs);
    this.#effects.reply({ kind: "syncReply" }, [this.#roster.claim(this.self, nowMs)]);
  }

  #relay(target: NodeId, askerSequence: number, asker: Requester, nowMs: number): void {
    const member = this.#roster.get(target);
    // Ping only live members, at their known address, so that an outsider cannot direct our traffic at a third party.
    if (member === undefined || !isLive(member)) {
      return this.#effects.replyTo(asker, { kind: "nack", sequence: askerSequence });
    }
    const sequence = this.#prober.nextSequence();
    if (!this.#relays.begin(sequence, asker, askerSequence, nowMs)) return;
    this.#effects.datagram(member, { kind: "ping", sequence, target }, this.#roster.claimToRefute(target));
  }

  /**
   * Replies to a sync request. `former` is our claim about the sender from before this request. If another process is
   * using the sender's id, that claim gives the sender the other process's address.
   */
  #replyToSync({ sender, claims }: Packet, source: Source, nowMs: number, former?: Uint8Array): void {
    if (source.transport !== "stream") return;
    const own = claims.find(({ record }) => record.nodeId === sender.nodeId);
    if (own !== undefined && this.#roster.isFenced(own.record.storeId))
      return this.#effects.reply({ kind: "refusal", reason: "storeFenced", holder: this.self }, []);
    const bearer = this.#roster.bearer(sender.name);
    if (bearer !== undefined && bearer.nodeId !== sender.nodeId) {
      return this.#effects.reply({ kind: "refusal", reason: "nameConflict", holder: bearer }, []);
    }
    this.#effects.reply({ kind: "syncReply" }, [
      ...(former === undefined ? [] : [former]),
      ...this.#roster.claims(nowMs),
    ]);
  }

  #refuseForeign(sender: Sender, message: Message, source: Source, nowMs: number): void {
    this.#reportForeign(sender, source, nowMs);
    // Never reply to a refusal, or two clusters would refuse each other forever.
    if (message.kind === "refusal") return;
    const refusal = { kind: "refusal", reason: "foreignCluster", holder: this.self } as const;
    if (source.transport === "stream") this.#effects.reply(refusal, []);
    else if (this.#reports.allows(`refuse ${sender.nodeId}`, nowMs)) this.#effects.bare(source, refusal);
  }

  #reportForeign(
    outsider: { nodeId: NodeId; name: string; clusterId: ClusterId },
    address: Address,
    nowMs: number,
  ): void {
    const { nodeId, name, clusterId } = outsider;
    if (!this.#reports.allows(`foreign ${nodeId}`, nowMs)) return;
    this.#effects.report({ kind: "foreignCluster", clusterId, nodeId, name, address: addressOf(address) });
  }

  #refuseFenced(member: MemberRecord, nowMs: number): void {
    const { nodeId, name, storeId } = member;
    if (!this.#reports.allows(`fenced ${nodeId}`, nowMs)) return;
    const refused = { nodeId, name, storeId, address: addressOf(member) };
    this.#effects.report({ kind: "storeFenced", refusedSelf: false, bySeed: false, ...refused });
    this.#effects.bare(member, { kind: "refusal", reason: "storeFenced", holder: this.self });
  }

  /**
   * Handles a refusal sent by a node in our own cluster (`#refuseForeign` handles other clusters). A refusal can shut
   * this node down, so we act on it only if it is a reply to our own request.
   */
  #refusedSelf(
    { reason, holder }: Extract<Message, { kind: "refusal" }>,
    reporter: Requester,
    nowMs: number,
  ): void {
    if (reporter.asked === undefined) {
      this.#askAgain(reporter.nodeId, nowMs);
      return;
    }
    if ((reporter.asked.nodeId ?? reporter.nodeId) !== reporter.nodeId) return;
    const bySeed = reporter.asked.nodeId === undefined || reporter.isSeed === true;
    if (!this.#reports.allows(`refused self ${reason} ${reporter.nodeId}`, nowMs)) return;
    const { nodeId, name } = holder;
    const address = addressOf(holder);
    if (reason === "nameConflict") {
      this.#effects.report({ kind: "nameConflict", name, refusedSelf: true, nodeId, address });
    } else if (reason === "storeFenced") {
      const { storeId } = this.self;
      const refuser = { nodeId: reporter.nodeId, bySeed, name, address };
      this.#effects.report({ kind: "storeFenced", refusedSelf: true, storeId, ...refuser });
    }
  }

  #refusePacket(reason: string, from: Address, nowMs: number): void {
    const reports = this.#packetReports;
    if (reports.isFull(nowMs) || !reports.allows(`${reason} ${from.host}`, nowMs)) return;
    this.#effects.report({ kind: "packetRefused", reason, address: addressOf(from) });
  }

  #gossip(nowMs: number): void {
    this.#nextGossipMs = nowMs + this.#config.gossipIntervalMs;
    const recentlyMs = nowMs - this.#config.gossipToDeadMs;
    const targets = this.#roster.pickWhere(
      this.#config.gossipFanout,
      (member) => isLive(member) || (member.state === "dead" && member.stateSinceMs >= recentlyMs),
    );
    for (const target of targets) this.#effects.gossip(target, this.#roster.claimToRefute(target.nodeId));
  }

  #syncWithOne(nowMs: number): void {
    const scale = Math.ceil(Math.max(0, Math.log2(this.members().length / SYNC_SCALE_FROM))) + 1;
    this.#nextSyncMs = nowMs + this.#config.syncIntervalMs * scale;
    const [member] = this.#roster.pick(1, this.self.nodeId);
    if (member !== undefined) this.#sync(member, nowMs);
  }

  #reconnect(nowMs: number): void {
    this.#nextReconnectMs = nowMs + this.#config.reconnectIntervalMs;
    this.#roster.forgetOld(nowMs);
    const [member] = this.#roster.pickWhere(1, ({ state }) => state === "dead");
    if (member !== undefined) this.#sync(member, nowMs);
  }

  #sync(to: RequestTarget, nowMs: number): void {
    const claims = this.#roster.claims(nowMs);
    this.#effects.exchange(to, { kind: "syncRequest" }, claims, this.#config.streamTimeoutMs);
  }
}
