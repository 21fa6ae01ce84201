/** Waits for nodes added to an existing local cluster to receive their partitions. */
import { setTimeout as delay } from "node:timers/promises";
import type { NodePlan } from "./plan.js";
import { createAdminPoller } from "./admin-poller.js";

const POLL_MS = 500;

/**
 * Resolves to a summary line once every node in `plans` is an active member and all partitions have moved, or to "" if
 * `abort` fires first.
 */
export async function untilGrown(plans: readonly NodePlan[], abort: AbortSignal): Promise<string> {
  const poll = createAdminPoller(plans[0]!);
  while (!abort.aborted) {
    const topology = await poll("topology");
    const members = plans.map(({ name }) => topology?.members.find((member) => member.name === name));
    if (topology?.progress.partitionsLeft === 0 && members.every((member) => member?.state === "active")) {
      const shares = members.map((member) => `${member!.name} ${member!.partitions}`).join(", ");
      return `all partitions have moved; replicas per node: ${shares}`;
    }
    await delay(POLL_MS, undefined, { ref: false });
  }
  return "";
}
