/** Checks a node's own data by reading from it while all other nodes are frozen. */
import { setTimeout as delay } from "node:timers/promises";
import type { LocalNodes } from "../../support/local-nodes.js";
import { missing, sdkClient } from "./message-table.js";
import { metricOf } from "./metrics.js";
import { WAIT_MS } from "./waiting.js";

const POLL_MS = 100;

/**
 * Resolves once node `i` finds all these messages in its own replicas. On timeout, rejects with the last result. The
 * other nodes are frozen only after the node has no pending copies and has returned every message, because it needs
 * them to catch up. `beforePoll` runs before each check and may restart the node.
 */
export async function untilFoundAlone(
  nodes: LocalNodes,
  i: number,
  table: string,
  ids: readonly string[],
  beforePoll: () => Promise<void> = () => Promise.resolve(),
): Promise<void> {
  const others = Array.from({ length: nodes.count }, (_, other) => other).filter(
    (other) => other !== i && nodes.isRunning(other),
  );
  const client = sdkClient(nodes.http[i]!, { maxAttempts: 1 });
  const find = async (): Promise<string> => {
    const absent = await missing(client, table, ids, { consistent: false });
    return absent.length === 0 ? "" : `${absent.length} of ${ids.length} are missing, such as ${absent[0]!}`;
  };
  const poll = async (): Promise<string> => {
    await beforePoll();
    const incomplete = await metricOf(nodes.admin[i]!, "covey_partitions_incomplete");
    if (incomplete > 0) return `${incomplete} partitions wait for a copy`;
    const withOthers = await find();
    if (withOthers !== "") return withOthers;
    const thaw = nodes.freeze(others);
    try {
      return await find();
    } finally {
      thaw();
    }
  };
  try {
    const deadlineMs = performance.now() + WAIT_MS;
    for (;;) {
      // Treat errors as "not yet" and retry. A read can fail while waiting on a frozen peer if the node has only just
      // found that it needs a copy, and the node may also exit.
      const seen = await poll().catch(String);
      if (seen === "") return;
      if (performance.now() > deadlineMs) throw new Error(`node ${i} by itself: ${seen}`);
      await delay(POLL_MS);
    }
  } finally {
    client.destroy();
  }
}
