/** A replica's standing as a voter, and every way in which it changes (R16, R39, R42). It is not stored. */
import { FailedAssertion } from "./assertion.js";
import { compareLogs, type LogEnd } from "./messages.js";

/**
 * - `voting`: it has all that it has promised and accepted.
 * - `noData`: it lacks its data, and has no vote until a transfer is complete.
 * - `forgotten`: it does not even know what it has promised and accepted, and must ask all other voters first.
 * - `damaged`: it has its data, but may have lost its latest promise and entries. It has no vote until it has asked.
 * - `short`: it has asked, and its log must still reach `requiredEnd`. It votes only for logs that do.
 * - `noDataDamaged` and `noDataShort`: both at once.
 *
 * `mustFollow` is true if an operator has accepted the loss of its whole log. It then does not campaign, or two empty
 * replicas could outvote an intact one.
 */
export type Standing = { readonly mustFollow: boolean } & Readonly<
  | { kind: "voting" | "noData" | "forgotten" | "damaged" | "noDataDamaged"; requiredEnd?: never }
  | { kind: "short" | "noDataShort"; requiredEnd: LogEnd }
>;

/** All other voters have `replied`. The data is `discarded`, and a snapshot `installed`. `followed` ends `mustFollow`. */
export type StandingEvent =
  | [event: "replied", end: LogEnd]
  | [event: "reachedEnd" | "discarded" | "installed" | "followed"];

/** The standing that follows each event. "-" means that the event cannot happen in that standing. */
// prettier-ignore
const NEXT = {
  from:       ["voting", "noData", "forgotten", "damaged",       "short",       "noDataDamaged", "noDataShort"],

  replied:    ["-",      "-",      "noData",    "short",         "short",       "noDataShort",   "noDataShort"],
  reachedEnd: ["-",      "-",      "-",         "-",             "voting",      "-",             "noData"],
  discarded:  ["noData", "noData", "forgotten", "noDataDamaged", "noDataShort", "noDataDamaged", "noDataShort"],
  installed:  ["-",      "voting", "-",         "-",             "-",           "damaged",       "short"],
} as const;

/** The standing of a replica that is opened, from what was found on disk. */
export function firstStanding(
  found: { readonly complete: boolean; readonly forgotten: boolean },
  { hasDamagedTail = false, mustFollow = false } = {},
): Standing {
  if (found.forgotten) return { kind: "forgotten", mustFollow };
  if (hasDamagedTail) return { kind: found.complete ? "damaged" : "noDataDamaged", mustFollow };
  return { kind: found.complete ? "voting" : "noData", mustFollow };
}

/** Throws if the event is impossible. */
export function nextStanding(standing: Standing, ...[event, end]: StandingEvent): Standing {
  if (event === "followed") return { ...standing, mustFollow: false };
  const kind = NEXT[event][NEXT.from.indexOf(standing.kind)]!;
  if (kind === "-") throw new FailedAssertion("R16", `${event} in a replica that is ${standing.kind}`);
  const { mustFollow } = standing;
  if (kind !== "short" && kind !== "noDataShort") return { kind, mustFollow };
  return { kind, mustFollow, requiredEnd: end ?? standing.requiredEnd! };
}

export function canVote({ kind }: Standing): boolean {
  return kind === "voting" || kind === "short";
}

export function hasData({ kind }: Standing): boolean {
  return kind === "voting" || kind === "short" || kind === "damaged";
}

export function mayCampaign({ kind, mustFollow }: Standing): boolean {
  return kind === "voting" && !mustFollow;
}

export function isRecoveringTail({ kind }: Standing): boolean {
  return kind !== "voting" && kind !== "noData" && kind !== "forgotten";
}

/** Whether `log` lacks entries that the replica may have lost with a damaged record. */
export function endsTooEarly({ requiredEnd }: Standing, log: LogEnd): boolean {
  return requiredEnd !== undefined && compareLogs(log, requiredEnd) < 0;
}
