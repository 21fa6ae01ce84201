/** `covey upgrade status` shows how far an upgrade is, and `covey upgrade finish` makes it permanent (docs/upgrades.md). */
import { groupNodes, nameGroup } from "../../node/admin/api/node-groups.js";
import { describeRange } from "../../core/version.js";
import { upgradeOf } from "../../node/admin/api/summary.js";
import type { FailoverClient } from "../admin/failover-client.js";
import { CommandError, type CommandContext } from "../command-context.js";
import { escapeControls, table } from "../format.js";
import { clientOf, jsonOf, type InspectOptions } from "../inspect/options.js";

export async function showUpgrade(options: InspectOptions, { print }: CommandContext): Promise<void> {
  const { nodes, clusterVersion, upgrade } = await versionsOf(clientOf(options));
  if (options.output === "json") {
    const releases = nodes.map(({ name, details }) => ({
      name,
      release: details?.version,
      clusterVersions: details?.clusterVersions,
    }));
    return print(jsonOf({ clusterVersion, ...upgrade, nodes: releases }));
  }
  const groups = groupNodes(nodes, ({ details }) => details?.version ?? "unreachable", options.by);
  const rows = groups.map((group) => {
    const { details } = group.nodes[0]!;
    const name = nameGroup(group);
    return details
      ? [name, details.version, describeRange(details.clusterVersions)]
      : [name, "unreachable", ""];
  });
  print(`${table([["NODE", "RELEASE", "SUPPORTS"], ...rows])}\n${escapeControls(upgrade.sentence)}\n`);
}

export async function finishUpgrade(
  options: InspectOptions & { readonly yes?: true },
  { confirm, print }: CommandContext,
): Promise<void> {
  const cluster = clientOf(options);
  const { nodes, clusterVersion, upgrade } = await versionsOf(cluster);
  const version = Math.max(clusterVersion, ...nodes.map(({ details }) => details?.clusterVersions.max ?? 0));
  if (version === clusterVersion) return print(`There is nothing to finish. ${upgrade.sentence}\n`);
  // If the nodes support different versions, offer the newest that they share. The cluster checks this again.
  const target = upgrade.nextVersion ?? version;
  print(
    `This raises the cluster version from ${clusterVersion} to ${target}. After that, there is no way back to an older release.\n`,
  );
  print(
    "An older release may not be able to restore this cluster from its backups either, unless you copy the backup bucket first.\n",
  );
  if (options.yes !== true && !(await confirm("Finish the upgrade?"))) throw new CommandError("not finished");
  await cluster.ask((node) => node.call("finishUpgrade", { version: target }));
  print(`The cluster is at version ${target}.\n`);
}

async function versionsOf(cluster: FailoverClient) {
  const [{ nodes }, { clusterVersion }] = await Promise.all([
    cluster.ask((node) => node.call("nodes")),
    cluster.ask((node) => node.call("topology")),
  ]);
  return { nodes, clusterVersion, upgrade: upgradeOf({ nodes }, { clusterVersion }) };
}
