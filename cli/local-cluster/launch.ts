/**
 * Implements `npm start`: checks the flags, directory and ports, starts the nodes, prints their addresses, and stops
 * them on a signal.
 */
import { variableOf } from "../../node/config/names.js";
import { EXIT_CANNOT_START, EXIT_FORCED, EXIT_STOPPED } from "../../node/node-process.js";
import { VERSION } from "../../core/version.js";
import type { NodeCommand } from "./child.js";
import { claimDirectory, createBucketsFolder, sizeOfDirectory } from "./directory.js";
import { requireFreePorts } from "./free-ports.js";
import { untilGrown } from "./growth.js";
import { LocalCluster, type LauncherOutput } from "./local-cluster.js";
import type { LocalClusterOptions } from "./options.js";
import { LOCAL_HOST, planNodes, type NodePlan } from "./plan.js";
import { prepareSecurity } from "./security.js";

/** Signals within this interval count as one, because a single Ctrl-C may arrive from both the terminal and `npm`. */
const SAME_SIGNAL_MS = 500;

export interface LauncherHost extends LauncherOutput {
  /** Registers a callback for each signal that asks the launcher to stop. */
  onStopSignal(callback: () => void): void;
}

/**
 * Runs the cluster and resolves to the exit code: 0 after a clean stop, 1 if all nodes exited on their own, or 130
 * after a second signal. Rejects with StartError if the cluster cannot start, leaving no node running.
 */
export async function launch(
  options: LocalClusterOptions,
  command: NodeCommand,
  host: LauncherHost,
): Promise<number> {
  // Run all checks before writing anything.
  const size = sizeOfDirectory(options.data, options.nodes);
  const placed = planNodes(options, size.nodes, size.initialMembers);
  await requireFreePorts(placed);
  claimDirectory(options.data, size);
  const { secretFile, lines } = await prepareSecurity(options);
  const objectStore = process.env[variableOf("objectStore")] ? undefined : createBucketsFolder(options.data);
  const plans = placed.map((plan) => ({ ...plan, secretFile, objectStore, isSecure: options.secure }));
  const origin = `${options.secure === true ? "https" : "http"}://${LOCAL_HOST}`;
  const isNew = (_plan: NodePlan, i: number): boolean => size.nodesBefore > 0 && i >= size.nodesBefore;
  const newcomers = plans.filter(isNew).map(({ name }) => name);
  if (newcomers.length > 0)
    host.line(`growing from ${size.nodesBefore} to ${size.nodes} nodes: ${newcomers.join(", ")} will join`);

  const cluster = new LocalCluster(command, plans, host);
  /** Resolves to the exit code once the nodes have stopped. Set when the first stop signal arrives. */
  let exitCode: Promise<number> | undefined;
  let askedAtMs = 0;
  host.onStopSignal(() => {
    const nowMs = performance.now();
    if (!exitCode) {
      askedAtMs = nowMs;
      host.line("stopping all nodes");
      exitCode = cluster.stop().then(() => EXIT_STOPPED);
    } else if (nowMs - askedAtMs > SAME_SIGNAL_MS) {
      cluster.kill();
      exitCode = exitCode.then(() => EXIT_FORCED);
    }
  });

  try {
    await cluster.start(options);
  } catch (error) {
    if (exitCode) return exitCode;
    throw error;
  }
  if (options.sample === true) {
    const { sampleNewNode } = await import("../data/sample.js");
    host.line(
      await sampleNewNode(
        `${origin}:${plans[0]!.httpPort}`,
        options.secure === true ? secretFile : undefined,
      ),
    );
  }
  for (const line of [...addressTable(plans, origin), ...lines]) host.line(line);
  const signIn =
    options.secure === true
      ? "; for a link that signs you in, export the variables above and run `covey console`"
      : "";
  host.line(`the console is at ${origin}:${plans[0]!.adminPort}/${signIn}`);
  host.line(`to get the \`covey\` command, run here: npm pack && npm install -g ./covey-${VERSION}.tgz`);
  const credentials = options.secure === true ? "the credentials above" : "any credentials";
  host.line(
    `covey ready: point an AWS SDK at ${origin}:${plans[0]!.httpPort} (any region, ${credentials}); Ctrl-C stops all nodes`,
  );

  const watch = new AbortController();
  if (newcomers.length > 0) {
    host.line(
      `${newcomers.join(", ")} joined; partitions are moving to them, see ${origin}:${plans[0]!.adminPort}/topology for progress`,
    );
    void untilGrown(plans, watch.signal).then((line) => line !== "" && host.line(line));
  }
  await cluster.ended();
  watch.abort();
  await cluster.stop();
  return exitCode ?? EXIT_CANNOT_START;
}

function addressTable(plans: readonly NodePlan[], origin: string): string[] {
  const rows = [
    ["node", "DynamoDB", "gRPC", "admin", "gossip", "log"],
    ...plans.map((plan) => [
      plan.name,
      `${origin}:${plan.httpPort}`,
      `${LOCAL_HOST}:${plan.grpcPort}`,
      `${origin}:${plan.adminPort}`,
      `${LOCAL_HOST}:${plan.gossipPort}`,
      plan.logFile,
    ]),
  ];
  const widths = rows[0]!.map((_, column) => Math.max(...rows.map((row) => row[column]!.length)));
  return rows.map((row) =>
    row
      .map((cell, column) => cell.padEnd(widths[column]!))
      .join("  ")
      .trimEnd(),
  );
}
