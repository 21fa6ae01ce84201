/** Whether a node's store can be trusted, and every way in which that changes (R16, R39, R42). */
import { z } from "zod";

/**
 * - `trusted`: no loss is known.
 * - `damaged`: the journal's last record was damaged, and some replicas are still comparing logs with their peers.
 * - `distrusted`: it may have lost acknowledged writes. Its replicas open without a vote.
 * - `rebuilt`: it was distrusted earlier in this start.
 * - `accepted`: an operator has accepted any loss that the next start finds. During that start, it is `usedAsIs`.
 * - `failed`: a loss was found while its replicas could vote. The node exits, and starts again `distrusted`.
 *
 * `isLossUnrecorded` is true from an accepted loss until the system group has recorded it, which can take several starts.
 */
export type StoreState =
  | { readonly kind: "trusted" | "damaged" | "rebuilt" | "usedAsIs"; readonly isLossUnrecorded: boolean }
  | { readonly kind: "distrusted" | "failed"; readonly isLossUnrecorded: boolean; readonly reason: string }
  | { readonly kind: "accepted"; readonly isLossUnrecorded: true };

/**
 * `lacksWrites` and `unusable` are found before the replicas open, and `olderCopy` and `failure` afterwards. An accepted
 * loss covers only the first of each pair.
 */
export type StoreEvent =
  | [event: "lacksWrites" | "unusable" | "olderCopy" | "failure", reason: string]
  | [event: "damagedTail" | "opened" | "logsCompared" | "allRebuilt" | "acceptLoss" | "lossRecorded"];

/** The state that follows each event. "-" means that the event cannot happen in that state. */
// prettier-ignore
const NEXT = {
  from:         ["trusted",    "damaged",    "distrusted", "rebuilt",    "accepted",   "usedAsIs", "failed"],

  lacksWrites:  ["distrusted", "distrusted", "distrusted", "distrusted", "accepted",   "usedAsIs", "failed"],
  unusable:     ["distrusted", "distrusted", "distrusted", "-",          "distrusted", "-",        "-"],
  damagedTail:  ["damaged",    "damaged",    "distrusted", "-",          "accepted",   "-",        "-"],
  opened:       ["trusted",    "damaged",    "distrusted", "rebuilt",    "usedAsIs",   "usedAsIs", "failed"],
  olderCopy:    ["failed",     "failed",     "distrusted", "rebuilt",    "-",          "usedAsIs", "failed"],
  failure:      ["failed",     "failed",     "failed",     "failed",     "-",          "failed",   "failed"],
  logsCompared: ["-",          "trusted",    "-",          "-",          "-",          "-",        "failed"],
  allRebuilt:   ["-",          "-",          "rebuilt",    "-",          "-",          "-",        "failed"],
  acceptLoss:   ["accepted",   "accepted",   "accepted",   "-",          "accepted",   "-",        "-"],
  lossRecorded: ["trusted",    "damaged",    "distrusted", "rebuilt",    "-",          "usedAsIs", "failed"],
} as const;

/** Returns `state` itself if nothing changes. The first reason is kept. Throws if the event is impossible. */
export function nextStoreState(state: StoreState, ...[event, reason]: StoreEvent): StoreState {
  const kind = NEXT[event][NEXT.from.indexOf(state.kind)]!;
  if (kind === "-") throw new Error(`rule R16 is broken: ${event} in a store that is ${state.kind}`);
  if (kind === state.kind && event !== "lossRecorded") return state;
  if (kind === "accepted") return { kind, isLossUnrecorded: true };
  const isLossUnrecorded = state.isLossUnrecorded && event !== "lossRecorded";
  if (kind !== "distrusted" && kind !== "failed") return { kind, isLossUnrecorded };
  return { kind, isLossUnrecorded, reason: isDistrusted(state) ? state.reason : reason! };
}

export function isDistrusted(state: StoreState): state is Extract<StoreState, { reason: string }> {
  return state.kind === "distrusted" || state.kind === "failed";
}

/** The state as covey.json has it. */
export const storedStateSchema = z.object({
  distrusted: z.string().optional(),
  damagedTail: z.literal(true).optional(),
  lossAccepted: z.literal(true).optional(),
  lossUnrecorded: z.literal(true).optional(),
});

export type StoredState = z.infer<typeof storedStateSchema>;

export function toStored(state: StoreState): StoredState {
  return {
    distrusted: isDistrusted(state) ? state.reason : undefined,
    damagedTail: state.kind === "damaged" || undefined,
    lossAccepted: state.kind === "accepted" || undefined,
    lossUnrecorded: state.isLossUnrecorded || undefined,
  };
}

/** Release 0.2.0 may have set other fields beside `distrusted`. They do not matter, since every replica is rebuilt. */
export function fromStored(stored: StoredState): StoreState {
  const isLossUnrecorded = stored.lossUnrecorded === true;
  if (stored.distrusted !== undefined)
    return { kind: "distrusted", isLossUnrecorded, reason: stored.distrusted };
  if (stored.lossAccepted) return { kind: "accepted", isLossUnrecorded: true };
  return { kind: stored.damagedTail ? "damaged" : "trusted", isLossUnrecorded };
}
