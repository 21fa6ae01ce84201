/** A local cluster that was started with more nodes than its data have: whether the new ones have got their share. */
import { setTimeout as delay } from "node:timers/promises";
import type { NodePlan } from "./plan.js";
import { createAdminPoller } from "./admin-poller.js";

const POLL_MS = 500;

/**
 * Resolves, to one line for the person at the terminal, when every node of `plans` is an active member and nothing is left
 * to move; or to "" when `abort` is given up first.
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
