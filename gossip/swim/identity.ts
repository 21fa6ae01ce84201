/**
 * This node's own record, which no other node may write. The incarnation increases with every change. It also increases
 * to refute a claim that this node is not alive, or a claim newer than any that this process made (from an earlier run,
 * or from another process with the same id).
 *
 * Source: SWIM §4.2 (refutation by incarnation).
 */
import type { NodeKey } from "../../core/node-key.js";
import { encodeRecord, type Claim } from "../wire/claim.js";
import { INCARNATION_MAX, isLive, type MemberRecord } from "../wire/member.js";
import type { Source } from "./effects.js";

/** The fields of its own record that a node may change while running. */
export type SelfChange = Partial<Omit<MemberRecord, "nodeId" | "incarnation" | "bootCount" | "status">> & {
  readonly status?: Partial<MemberRecord["status"]>;
};

export type RefutationResult =
  /** The claim needs no refutation. */
  | { readonly kind: "content" }
  /**
   * Our record has a new incarnation, which must be gossiped. `twin` is true if another process is writing records with
   * our node id.
   */
  | { readonly kind: "refuted"; readonly twin: boolean };

export class Identity {
  readonly #key: NodeKey | undefined;
  readonly #firstIncarnation: number;
  #record: MemberRecord;
  #recordBytes: Uint8Array;

  /**
   * `key` is the key that the record's node id was derived from. Throws a RangeError if the record cannot be encoded.
   */
  constructor(record: MemberRecord, key?: NodeKey) {
    this.#key = key;
    this.#record = record;
    this.#recordBytes = encodeRecord(record, key);
    this.#firstIncarnation = record.incarnation;
  }

  get record(): MemberRecord {
    return this.#record;
  }

  get recordBytes(): Uint8Array {
    return this.#recordBytes;
  }

  /**
   * Applies the change with a new incarnation. Throws a RangeError and changes nothing if the new record cannot be
   * encoded.
   */
  change(change: SelfChange): void {
    const status = { ...this.#record.status, ...change.status };
    this.#write({ ...this.#record, ...change, status }, this.#record.incarnation + 1);
  }

  /**
   * Decides how to handle a verified claim about this node. Yielding shuts the node down, so it yields only to replies
   * to its own requests. It checks an unsolicited claim by asking the sender, and a reply from a member or seed by
   * asking the other process directly. `isKnown` is true once another node of the cluster has replied to this one.
   */
  evaluateClaim(
    claim: Claim,
    reporter: Source,
    isKnown: boolean,
  ): "defend" | "askTeller" | "syncWithDuplicate" | "yield" {
    const { record, state } = claim;
    const isReply = reporter.asked !== undefined;
    if (!this.#isBehind(claim, isKnown)) {
      // An earlier run that is still alive has not learned of this one yet. If we contact it, its reply will supersede
      // our record.
      const { bootCount, incarnation } = this.#record;
      const isPast = record.bootCount < bootCount && record.incarnation < incarnation;
      return isReply && isPast && this.#isElsewhere(record) && state !== "left"
        ? "syncWithDuplicate"
        : "defend";
    }
    if (!isReply) return "askTeller";
    // That run continued from our data or from newer data, so we yield regardless of its address.
    const isLater = !isKnown && record.bootCount >= this.#record.bootCount;
    const isThere = reporter.host === record.host && reporter.port === record.port;
    return isLater || isThere ? "yield" : "syncWithDuplicate";
  }

  /** Refutes the claim if necessary. Called for claims that this node does not yield to. */
  defend(claim: Claim): RefutationResult {
    const { incarnation, bootCount } = claim.record;
    const own = this.#record;
    if (incarnation < own.incarnation) return { kind: "content" };
    if (incarnation === own.incarnation && claim.state === "alive") return { kind: "content" };
    // Records from this run are never ahead of our incarnation, and records from earlier runs have a lower boot count.
    const twin = bootCount > own.bootCount || (bootCount === own.bootCount && incarnation > own.incarnation);
    this.#write(own, incarnation + 1);
    return { kind: "refuted", twin };
  }

  /**
   * Whether the claim describes a process that started before this one, with the same or newer data. When two processes
   * share an identity, the first one wins. The second runs on a copy, which lacks any promises that the first has made
   * since the copy was taken (R16).
   */
  #isBehind({ record, state }: Claim, isKnown: boolean): boolean {
    const { incarnation, bootCount } = record;
    const own = this.#record;
    // A later run exists although we have only just started, so our data is an older copy.
    if (bootCount > own.bootCount) return !isKnown;
    if (!this.#isElsewhere(record)) return false;
    // The same boot count at another address means that two copies were started. Once the cluster knows us, only a live
    // copy matters.
    if (bootCount === own.bootCount) return incarnation >= own.incarnation && (!isKnown || isLive({ state }));
    // An earlier run can exceed our first incarnation only if it is still running and has learned of us.
    return incarnation > this.#firstIncarnation && isLive({ state });
  }

  #isElsewhere({ host, port }: MemberRecord): boolean {
    return host !== this.#record.host || port !== this.#record.port;
  }

  #write(record: MemberRecord, incarnation: number): void {
    const next = { ...record, incarnation: Math.min(INCARNATION_MAX, incarnation) };
    this.#recordBytes = encodeRecord(next, this.#key);
    this.#record = next;
  }
}
