/** Checks that all hints have drained and all replicas match once the cluster has healed. */
import { setTimeout as delay } from "node:timers/promises";
import { checkHintsDrained } from "../checkers/hints.js";
import { InvariantViolation } from "../checkers/violation.js";
import { metricOf } from "../end-to-end/support/metrics.js";
import { until } from "../end-to-end/support/waiting.js";
import type { Cluster } from "./cluster/cluster.js";

/** A page of metrics is dear, and the scrubs take a whole interval. */
const SCRUB_POLL_MS = 1_000;

/** Runs the checks and resolves to a summary. Rejects with the first violation. */
export async function checkAtRest(
  cluster: Cluster,
  members: readonly string[],
  partitions: number,
): Promise<string[]> {
  const total = async (name: string): Promise<number> => {
    const stats = await Promise.all(members.map((member) => metricOf(cluster.admin(member), name)));
    return stats.reduce((sum, stat) => sum + stat, 0);
  };
  const untilNone = async (name: string): Promise<void> => {
    let left = 0;
    await until(`${name} is 0`, async () => (left = await total(name)) === 0).catch(() => {
      if (name.includes("hints")) checkHintsDrained([{ holder: "a node", target: "another", entries: left }]);
      throw new InvariantViolation("I6", `${name} is still ${left}`);
    });
  };
  for (const name of ["covey_partitions_incomplete", "covey_hints_entries", "covey_stand_in_hints_entries"])
    await untilNone(name);

  const scrubs = await total("covey_scrubs_total");
  await until("all partitions are compared anew", async () => {
    await delay(SCRUB_POLL_MS);
    return (await total("covey_scrubs_total")) >= scrubs + partitions;
  });
  for (const name of ["covey_scrub_rows_different_total", "covey_index_rows_wrong_total"]) {
    const rows = await total(name);
    if (rows > 0) throw new InvariantViolation("I6", `${name} is ${rows}`);
  }
  return ["all hints were handed over", `${partitions} comparisons of replicas found no difference`];
}
