/** `covey doctor` checks the cluster, and can write a file for a bug report. */
import { writeFile } from "node:fs/promises";
import { isLarge } from "../../node/admin/api/node-groups.js";
import { VERSION } from "../../core/version.js";
import type { AdminClient } from "../admin/admin-client.js";
import { CommandError, type CommandContext } from "../command-context.js";
import { counted } from "../format.js";
import { findingsOf } from "../health/findings.js";
import { shorten, type Finding } from "../health/trouble.js";
import { describeFindings, readHealth } from "./health.js";
import { clientOf, jsonOf, type InspectOptions } from "./options.js";

/** Rejects with CommandError if there is a problem. Warnings do not count. */
export async function doctor(
  options: InspectOptions & { readonly bundle?: string },
  { print }: CommandContext,
): Promise<void> {
  const node = clientOf(options).at(options.admin);
  const status = await node.call("status");
  const cluster = status.epoch === 0 ? undefined : await readHealth(node);
  const findings: Finding[] = cluster
    ? findingsOf(cluster)
    : [
        {
          check: "nodes",
          level: "problem",
          message: `${status.node.name} does not belong to a cluster: ${status.waitingFor}.`,
          advice:
            "Start the other nodes, and check --seeds and --expect. To form a new cluster, no node may have --join-only.",
        },
      ];
  const shown = cluster && isLarge(cluster.nodes.nodes) ? shorten(findings) : findings;
  print(options.output === "json" ? jsonOf(findings) : describeFindings(shown));

  if (options.bundle !== undefined) {
    const [metrics, past] = await Promise.all([node.call("metrics"), cluster && pastOf(node)]);
    const bundle = { version: VERSION, findings, status, ...cluster, ...past, metrics };
    await writeFile(options.bundle, jsonOf(bundle)).catch((error: unknown) => {
      throw new CommandError(`cannot write the bundle: ${(error as Error).message}`);
    });
    process.stderr.write(
      `Wrote ${options.bundle}. It has the names of nodes, tables, functions and sinks, and the nodes' addresses.\n`,
    );
  }
  const problems = findings.filter(({ level }) => level === "problem").length;
  if (problems > 0) throw new CommandError(`found ${counted(problems, "problem")}`);
}

/** The rest of a bundle. `/cluster/hot` is left out, because it has keys. */
async function pastOf(node: AdminClient) {
  const [{ partitions }, { tables }, { events }, history] = await Promise.all([
    node.call("partitions"),
    node.call("tables"),
    node.call("events", {}),
    node.call("history", { perNode: true }),
  ]);
  return { partitions, tables, events, history };
}
