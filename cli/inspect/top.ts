/** `covey top` shows the cluster's load: live on a terminal, and once anywhere else. */
import { AdminError, type AdminClient } from "../admin/admin-client.js";
import type { CommandContext } from "../command-context.js";
import { escapeControls } from "../format.js";
import { healthOf } from "../../node/admin/api/summary.js";
import { FullScreen } from "./full-screen.js";
import { clientOf, jsonOf, type InspectOptions } from "./options.js";
import { topLines, type Snapshot } from "./top-view.js";

const REFRESH_MS = 2_000;
/** After this long, another node is asked. */
const LIVE_TIMEOUT_MS = 4_000;

export async function top(options: InspectOptions, { clock, print }: CommandContext): Promise<void> {
  const cluster = clientOf(options);
  let snapshot = await cluster.ask((node) => snapshotOf(node));
  if (options.output === "json") return print(jsonOf(snapshot));
  if (!process.stdout.isTTY) return print(`${topLines(snapshot, Infinity, options.by).join("\n")}\n`);

  await cluster.discoverMembers();
  let footer = "";
  const screen = new FullScreen((rows) => [
    ...topLines(snapshot, rows - 2, options.by),
    "",
    footer || "Press q to quit.",
  ]);
  try {
    while (await screen.showFor(clock, REFRESH_MS)) {
      try {
        snapshot = await cluster.ask((node) => snapshotOf(node, { timeoutMs: LIVE_TIMEOUT_MS }));
        footer = "";
      } catch (error) {
        if (!(error instanceof AdminError)) throw error;
        footer = `These figures are out of date: ${escapeControls(error.message)}`;
      }
    }
  } finally {
    screen.close();
  }
}

async function snapshotOf(node: AdminClient, options: { timeoutMs?: number } = {}): Promise<Snapshot> {
  const [nodes, topology, hot] = await Promise.all([
    node.call("nodes", undefined, options),
    node.call("topology", undefined, options),
    node.call("hot", undefined, options),
  ]);
  return { health: healthOf(nodes, topology), partitionCount: topology.partitions.length, ...nodes, hot };
}
