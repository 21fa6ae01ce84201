/** When a zone fails, hundreds of nodes have the same event, which would hide all others. */
import { divide } from "../../../node/admin/api/node-groups.js";
import type { RouteOutput } from "../../../node/admin/api/routes.js";

type ClusterEvent = RouteOutput<"events">["events"][number];

const BURST_MS = 60_000;

/** Merges events within one minute that differ only in their node. Input and output are sorted newest first. */
export function burstsOf(events: readonly ClusterEvent[]): ClusterEvent[][] {
  const bursts = new Map<string, number>();
  const lastBurstOf = new Map<string, number>();
  return divide(events, ({ atMs, subject, message }) => {
    const what = message.startsWith(`${subject} `) ? message.slice(subject.length) : String(atMs);
    const newestMs = bursts.get(what) ?? Infinity;
    // A node's event must stay below its newer ones, or a node that is back would seem dead.
    const fits = newestMs - atMs <= BURST_MS && newestMs < (lastBurstOf.get(subject) ?? Infinity);
    const burstMs = fits ? newestMs : atMs;
    bursts.set(what, burstMs);
    lastBurstOf.set(subject, burstMs);
    return String(burstMs);
  });
}
