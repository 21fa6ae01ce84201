/**
 * Implements `npm start`: checks the flags, directory and ports, starts the nodes, prints their addresses, and stops
 * them on a signal.
 */
import { EXIT_CANNOT_START, EXIT_FORCED, EXIT_STOPPED } from "../../node/node-process.js";
import { VERSION } from "../../core/version.js";
import type { NodeCommand } from "./child.js";
import { untilGrown } from "./growth.js";
import { LocalCluster, type LauncherOutput } from "./local-cluster.js";
import type { LocalClusterOptions } from "./options.js";
import { LOCAL_HOST, urlOf, type NodePlan } from "./plan.js";
import { linkAll, prepareRegions, type LocalRegion } from "./regions.js";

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
  const regions = await prepareRegions(options, host);
  const clusters = regions.map(({ plans, output }) => new LocalCluster(command, plans, output));
  const stop = () => Promise.all(clusters.map((cluster) => cluster.stop()));
  /** Resolves to the exit code once the nodes have stopped. Set when the first stop signal arrives. */
  let exitCode: Promise<number> | undefined;
  let askedAtMs = 0;
  host.onStopSignal(() => {
    const nowMs = performance.now();
    if (!exitCode) {
      askedAtMs = nowMs;
      host.line("stopping all nodes");
      exitCode = stop().then(() => EXIT_STOPPED);
    } else if (nowMs - askedAtMs > SAME_SIGNAL_MS) {
      for (const cluster of clusters) cluster.kill();
      exitCode = exitCode.then(() => EXIT_FORCED);
    }
  });

  try {
    await Promise.all(clusters.map((cluster) => cluster.start(options)));
    await linkAll(regions, host);
    if (options.sample === true) host.line(await loadSamples(regions));
  } catch (error) {
    await stop();
    if (!exitCode) throw error;
  }
  if (exitCode) return exitCode;
  printAddresses(regions, host);

  const watch = new AbortController();
  for (const { newcomers, plans, output } of regions.filter((region) => region.newcomers !== "")) {
    output.line(
      `${newcomers} joined; partitions are moving to them, see ${urlOf(plans[0]!, "adminPort")}/topology for progress`,
    );
    void untilGrown(plans, watch.signal).then((line) => line !== "" && output.line(line));
  }
  await Promise.all(clusters.map((cluster) => cluster.ended()));
  watch.abort();
  await stop();
  return exitCode ?? EXIT_CANNOT_START;
}

async function loadSamples(regions: readonly LocalRegion[]): Promise<string> {
  const { sampleNewNode } = await import("../data/sample.js");
  const first = regions[0]!.plans[0]!;
  const others = regions.slice(1).map(({ plans }) => plans[0]!.region!);
  return await sampleNewNode(urlOf(first, "httpPort"), first.isSecure ? first.secretFile : undefined, others);
}

function printAddresses(regions: readonly LocalRegion[], host: LauncherOutput): void {
  const firsts = regions.map(({ plans }) => plans[0]!);
  const { isSecure, region } = firsts[0]!;
  for (const { plans, lines } of regions) {
    if (region !== undefined) host.line(`region ${plans[0]!.region}:`);
    for (const line of [...addressTable(plans), ...lines]) host.line(line);
    const admin = urlOf(plans[0]!, "adminPort");
    const signIn = isSecure
      ? `; for a link that signs you in, export the variables above and run \`covey console --admin ${admin}\``
      : "";
    host.line(`the console is at ${admin}/${signIn}`);
  }
  host.line(`to get the \`covey\` command, run here: npm pack && npm install -g ./covey-${VERSION}.tgz`);
  const credentials = isSecure ? "the credentials above" : "any credentials";
  const endpoints = firsts.map(
    (plan) => `${urlOf(plan, "httpPort")} (${plan.region ?? "any region"}, ${credentials})`,
  );
  host.line(`covey ready: point an AWS SDK at ${endpoints.join(" or ")}; Ctrl-C stops all nodes`);
}

function addressTable(plans: readonly NodePlan[]): string[] {
  const rows = [
    ["node", "DynamoDB", "gRPC", "admin", "gossip", "log"],
    ...plans.map((plan) => [
      plan.name,
      urlOf(plan, "httpPort"),
      `${LOCAL_HOST}:${plan.grpcPort}`,
      urlOf(plan, "adminPort"),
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
