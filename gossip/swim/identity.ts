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
   * Decides how to handle an authentic claim about this node. Yielding (giving up the node id) shuts the node down, so
   * it is triggered only by replies to our own requests. An unsolicited claim is first verified by syncing with its
   * sender, and a secondhand claim from a member or seed by syncing with the other process directly. `isKnown` is true
   * once another node in the cluster has replied to us.
   */
  evaluateClaim(
    claim: Claim,
    reporter: Source,
    isKnown: boolean,
  ): "defend" | "askTeller" | "syncWithDuplicate" | "yield" {
    const { record, state } = claim;
    const isReply = reporter.asked !== undefined;
    if (!this.#isBehind(claim, isKnown)) {
      // If a reply shows an earlier run at another address, that run may still be alive and unaware of us. Sync with
      // it: if it is running, its reply will supersede our record.
      const { bootCount, incarnation } = this.#record;
      const isPast = record.bootCount < bootCount && record.incarnation < incarnation;
      return isReply && isPast && this.#isElsewhere(record) && state !== "left"
        ? "syncWithDuplicate"
        : "defend";
    }
    if (!isReply) return "askTeller";
    // If we have not joined yet and the other run's boot count is at least ours, its data is at least as new as ours,
    // so yield regardless of its address.
    const isLater = !isKnown && record.bootCount >= this.#record.bootCount;
    const isThere = reporter.host === record.host && reporter.port === record.port;
    return isLater || isThere ? "yield" : "syncWithDuplicate";
  }

  /**
   * Refutes the claim, if necessary, by raising our incarnation. Call it when `evaluateClaim` has decided not to yield.
   */
  defend(claim: Claim): RefutationResult {
    const { incarnation, bootCount } = claim.record;
    const own = this.#record;
    if (incarnation < own.incarnation) return { kind: "content" };
    if (incarnation === own.incarnation && claim.state === "alive") return { kind: "content" };
    // Detect another process with our id. This run never wrote a higher incarnation than its current one, and earlier
    // runs have a lower boot count.
    const twin = bootCount > own.bootCount || (bootCount === own.bootCount && incarnation > own.incarnation);
    this.#write(own, incarnation + 1);
    return { kind: "refuted", twin };
  }

  /**
   * Whether the claim describes a process that started before this one, with the same or newer data. When two processes
   * share a node id, the one that started first wins. The later process runs on a copy of the data, which lacks any
   * promises made since the copy was taken (R16).
   */
  #isBehind({ record, state }: Claim, isKnown: boolean): boolean {
    const { incarnation, bootCount } = record;
    const own = this.#record;
    // If we see a higher boot count before we have joined, our data directory is an older copy.
    if (bootCount > own.bootCount) return !isKnown;
    if (!this.#isElsewhere(record)) return false;
    // The same boot count at another address means that two copies of the directory were started. Once we have joined,
    // we give way only if the other copy is still live.
    if (bootCount === own.bootCount) return incarnation >= own.incarnation && (!isKnown || isLive({ state }));
    // An earlier run can have a higher incarnation than we started with only if it is still running and has seen our
    // record.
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
