/** `covey balancing` shows, pauses and resumes the moves by which leaders and replicas follow the load (docs/balancing.md). */
import type { RouteOutput } from "../../node/admin/api/routes.js";
import type { FailoverClient } from "../admin/failover-client.js";
import type { CommandContext } from "../command-context.js";
import { escapeControls } from "../format.js";
import { describeHotPartition } from "../health/load-findings.js";
import { clientOf, jsonOf, type InspectOptions } from "../inspect/options.js";
import { describeKey } from "../inspect/top-view.js";

type Balancing = RouteOutput<"balancing">;

const RUNNING = "Leaders and replicas follow the load.";
const PAUSED = 'Balancing is paused until you run "covey balancing resume".';

export async function showBalancing(options: InspectOptions, { print }: CommandContext): Promise<void> {
  const cluster = clientOf(options);
  const status = await cluster.ask((node) => node.call("balancing"));
  if (options.output === "json") return print(jsonOf(status));
  const moves = status.moves.map(
    ({ atMs, message }) => `${new Date(atMs).toISOString().slice(0, 19)}Z  ${message}`,
  );
  const lines = [
    stateOf(status),
    ...(await describeHot(cluster, status)),
    ...(moves.length > 0 ? ["", ...moves] : ["Nothing has moved because of the load."]),
  ];
  print(`${lines.map(escapeControls).join("\n")}\n`);
}

export async function pauseBalancing(options: InspectOptions, { print }: CommandContext): Promise<void> {
  await clientOf(options).ask((node) => node.call("pauseBalancing", {}));
  print(`${PAUSED}\n`);
}

export async function resumeBalancing(options: InspectOptions, { print }: CommandContext): Promise<void> {
  const cluster = clientOf(options);
  await cluster.ask((node) => node.call("resumeBalancing", {}));
  print(`${stateOf(await cluster.ask((node) => node.call("balancing")))}\n`);
}

function stateOf({ isPaused, waitingFor }: Balancing): string {
  if (isPaused) return PAUSED;
  return waitingFor === "" ? RUNNING : `Balancing waits, because ${waitingFor}.`;
}

async function describeHot(cluster: FailoverClient, { hot }: Balancing): Promise<string[]> {
  if (hot.length === 0) return [];
  const [{ keys }, { members }] = await Promise.all([
    cluster.ask((node) => node.call("hot")),
    cluster.ask((node) => node.call("topology")),
  ]);
  return hot.map((one) => {
    const what = describeHotPartition(
      one,
      members.find(({ nodeId }) => nodeId === one.nodeId)?.name ?? one.nodeId,
    );
    const key = keys.find(({ partition }) => partition === one.partition);
    return key === undefined ? what : `${what} Its busiest key is ${describeKey(key)} in table ${key.table}.`;
  });
}
