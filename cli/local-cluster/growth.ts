/** A local cluster that was started with more nodes than its data have: whether the new ones have got their share. */
import { setTimeout as delay } from "node:timers/promises";
import type { NodePlan } from "./plan.js";
import { adminPageReader } from "./admin-page.js";

const POLL_MS = 500;

/** What is read of `GET /topology`; absent on the page of a node that has none. */
interface TopologyPage {
  readonly members?: readonly {
    readonly name: string;
    readonly state: string;
    readonly partitions: number;
  }[];
  readonly progress?: { readonly partitionsLeft: number };
}

/**
 * Resolves, to one line for the person at the terminal, when every node of `plans` is an active member and nothing is left
 * to move; or to "" when `abort` is given up first.
 */
export async function untilGrown(plans: readonly NodePlan[], abort: AbortSignal): Promise<string> {
  const read = adminPageReader(plans[0]!, "/topology");
  while (!abort.aborted) {
    const topology = await fetchPage(read);
    const members = plans.map(({ name }) => topology?.members?.find((member) => member.name === name));
    if (topology?.progress?.partitionsLeft === 0 && members.every((member) => member?.state === "active")) {
      const shares = members.map((member) => `${member!.name} ${member!.partitions}`).join(", ");
      return `all partitions have moved; replicas per node: ${shares}`;
    }
    await delay(POLL_MS, undefined, { ref: false });
  }
  return "";
}

/** Undefined when the node does not answer; it will be asked again. */
async function fetchPage(read: ReturnType<typeof adminPageReader>): Promise<TopologyPage | undefined> {
  try {
    const { ok, page } = await read();
    return ok ? (page as TopologyPage) : undefined;
  } catch {
    return undefined;
  }
}
