/**
 * Reasons why a change cannot be applied to the topology. A refusal is returned rather than thrown, because it is a
 * normal result.
 */

export type RefusalCode =
  | "unknownMember"
  | "unknownPartition"
  | "alreadyMember"
  | "nameTaken"
  | "storeFenced"
  | "invalidMember"
  | "invalidReplicas"
  /** The member or partition is in the wrong state for this change. */
  | "wrongState"
  /** The member still has partitions or a vote, or is waiting for partitions. */
  | "stillNeeded"
  /** The change was based on an older topology or partition configuration. */
  | "stale"
  | "tooFewMembers"
  /** Too few of a partition's replicas are reachable to guarantee that they have all its data (R33). */
  | "lostMajority"
  /** A member is unreachable but has not been declared lost (R33). */
  | "unreachableMember"
  /** The confirmation does not match the required text. */
  | "notConfirmed"
  /** A node's build does not support the cluster version (S27). */
  | "unsupportedVersion"
  | "limitReached";

export interface Refused {
  readonly kind: "refused";
  readonly code: RefusalCode;
  readonly reason: string;
}

export function refused(code: RefusalCode, reason: string): Refused {
  return { kind: "refused", code, reason };
}
