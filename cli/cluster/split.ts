/** `covey split` doubles the number of partitions. The nodes do the work, so the command only starts, follows or cancels it. */
import type { RouteOutput } from "../../node/admin/api/routes.js";
import { FailoverClient } from "../admin/failover-client.js";
import { CommandError, type CommandContext } from "../command-context.js";
import { Connection } from "../connection.js";
import { counted, formatBytes, formatDuration } from "../format.js";
import { splitAdvice } from "../health/findings.js";
import { describeWarnings } from "../inspect/status.js";
import { isAtRest, untilEnded, type ChangeOptions } from "./member-change.js";

type Topology = RouteOutput<"topology">;

export interface SplitOptions extends ChangeOptions {
  readonly cancel?: true;
}

/** A split to `count` partitions that the topology had at `epoch`. */
interface Started {
  readonly epoch: number;
  readonly count: number;
}

export async function split(options: SplitOptions, context: CommandContext): Promise<void> {
  const cluster = new FailoverClient([options.admin], Connection.of(options));
  await cluster.discoverMembers();
  const topology = await cluster.ask((node) => node.call("topology"));
  if (options.cancel === true) return await cancel(cluster, topology, options, context);
  const running = topology.split && { epoch: topology.epoch, count: topology.split.count };
  if (running !== undefined) context.print(`a split into ${running.count} partitions is under way\n`);
  await follow(cluster, running ?? (await start(cluster, options, context)), options, context);
}

async function start(
  cluster: FailoverClient,
  { yes }: SplitOptions,
  { confirm, print }: CommandContext,
): Promise<Started> {
  const plan = await cluster.ask((node) => node.call("planSplit", {}));
  print(describePlan(plan));
  if (yes !== true && !(await confirm("Split the partitions?"))) throw new CommandError("not started");
  const { epoch } = await cluster.ask((node) => node.call("startSplit", { basedOn: plan.basedOn }));
  return { epoch, count: plan.to };
}

function describePlan({
  from,
  to,
  bytes,
  diskBytes,
  durationMs,
  warnings,
}: RouteOutput<"planSplit">): string {
  return [
    `${from} -> ${to} partitions; this cannot be undone\n`,
    `  time: about ${formatDuration(durationMs)}, more under load, and then a rebalance\n`,
    `  disk space: ${formatBytes(bytes)} to copy; a node needs up to ${formatBytes(diskBytes)} free\n`,
    describeWarnings(warnings),
  ].join("");
}

/** Waits for the split and the rebalance after it. Throws CommandError if it is canceled. */
async function follow(
  cluster: FailoverClient,
  { epoch, count }: Started,
  { timeout }: SplitOptions,
  context: CommandContext,
): Promise<void> {
  const hasEnded = (topology: Topology): boolean => {
    if (topology.epoch < epoch || topology.split?.count === count) return false;
    const { length } = topology.partitions;
    if (length < count)
      throw new CommandError(
        `the split was canceled at ${length} of ${count} partitions; "covey split" goes on from there`,
      );
    return isAtRest(topology);
  };
  context.print('Ctrl-C does not stop the split; "covey split --cancel" does\n');
  const after = await untilEnded(cluster, hasEnded, timeout, context);
  const joining = after.members.some(({ state }) => state === "joining");
  const rebalance = joining ? ['Nothing has moved, because a node is joining. Run "covey rebalance".'] : [];
  context.print(describeWarnings([...rebalance, ...splitAdvice(after)]));
  context.print(`the cluster has ${counted(after.partitions.length, "partition")}\ndone\n`);
}

async function cancel(
  cluster: FailoverClient,
  before: Topology,
  { timeout }: SplitOptions,
  context: CommandContext,
): Promise<void> {
  // Send it even if this node knows of no split, because its topology may be out of date.
  const { epoch } = await cluster.ask((node) => node.call("cancelSplit", {}));
  if (before.split === undefined && epoch === before.epoch) return context.print("no split is under way\n");
  const hasEnded = (topology: Topology): boolean =>
    topology.epoch >= epoch && topology.split?.isCanceled !== true;
  const after = await untilEnded(cluster, hasEnded, timeout, context);
  context.print(describeWarnings(splitAdvice(after)));
  context.print(
    `the split is canceled, and the cluster has ${counted(after.partitions.length, "partition")}\n`,
  );
}
