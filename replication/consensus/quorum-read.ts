/**
 * A strong read without the leader (R8). A majority of the voters each report their result, their applied index at the
 * time, and the end of their log.
 *
 * Every majority includes a voter whose log holds each write that was acknowledged before the read began. So if a
 * majority has no entries above index A, nothing above A was acknowledged. If some replica has applied up to A,
 * everything up to A is committed and that replica's result reflects it. An entry above A that is merely accepted may
 * or may not be committed. Only a leader can decide that, so the read must then wait for one.
 *
 * Rejected alternative: checking only the pending entries for the read's own keys. That would let more reads succeed
 * during writes, but replication does not know a read's keys, and during writes there is a leader to ask anyway.
 *
 * Source: docs/protocol.md; Charapko et al., "Linearizable Quorum Reads in Paxos" (HotStorage 2019), section 3. Their
 * reads wait until the pending entries are decided, whereas this one gives up.
 */
import type { LogIndex, NodeId } from "../../core/ids.js";
import { isQuorum, votersOf, type Configuration } from "../../ring/configuration.js";

/** One voter's reply. */
export interface QuorumReadPart {
  /** The result reflects at least all entries up to this index. */
  readonly appliedIndex: LogIndex;
  /** The end of the voter's log at the same moment, including uncommitted entries. */
  readonly lastIndex: LogIndex;
  readonly result: Uint8Array;
}

export type QuorumReadOutcome =
  | { readonly kind: "open" }
  | { readonly kind: "served"; readonly result: Uint8Array }
  /** Every voter has replied, but too many hold entries that no replica has applied. */
  | { readonly kind: "pending" };

const OPEN: QuorumReadOutcome = { kind: "open" };
const PENDING: QuorumReadOutcome = { kind: "pending" };

export class QuorumRead {
  /** Only replies from this configuration's epoch count (R31). */
  readonly configuration: Configuration;
  readonly #parts = new Map<NodeId, QuorumReadPart>();

  constructor(configuration: Configuration) {
    this.configuration = configuration;
  }

  /** Records a reply. Ignores nodes that are not voters, such as learners, stand-ins and replaced stores (R16). */
  add(nodeId: NodeId, part: QuorumReadPart): void {
    if (votersOf(this.configuration).includes(nodeId)) this.#parts.set(nodeId, part);
  }

  get outcome(): QuorumReadOutcome {
    let freshest: QuorumReadPart | undefined;
    for (const part of this.#parts.values())
      if (freshest === undefined || part.appliedIndex > freshest.appliedIndex) freshest = part;
    if (freshest === undefined) return OPEN;
    const { appliedIndex, result } = freshest;
    const hasNothingAbove = (nodeId: NodeId): boolean =>
      (this.#parts.get(nodeId)?.lastIndex ?? Infinity) <= appliedIndex;
    if (isQuorum(this.configuration, hasNothingAbove)) return { kind: "served", result };
    return this.#parts.size === votersOf(this.configuration).length ? PENDING : OPEN;
  }
}
