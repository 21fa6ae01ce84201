/** Prepares the clusters that `npm start` runs, and links them. Without `--regions` there is only one. */
import { join } from "node:path";
import { DEFAULT_ARN_SCOPE } from "../../core/ids.js";
import { StartError } from "../../core/start-error.js";
import { variableOf } from "../../node/config/names.js";
import { CommandError } from "../command-context.js";
import { linkClusters } from "../global/link.js";
import type { ClusterOptions } from "../global/options.js";
import { claimDirectory, createBucketsFolder, sizeOfDirectory, type ClusterGrowth } from "./directory.js";
import { requireFreePorts } from "./free-ports.js";
import type { LauncherOutput } from "./local-cluster.js";
import type { LocalClusterOptions } from "./options.js";
import { planNodes, PORTS, requireDistinctPorts, urlOf, type NodePlan } from "./plan.js";
import { prepareSecurity } from "./security.js";

const PORTS_PER_REGION = 10;

export interface LocalRegion {
  readonly plans: readonly NodePlan[];
  /** The names of the nodes that join an existing cluster, as one text. */
  readonly newcomers: string;
  /** What to print about its secret. */
  readonly lines: readonly string[];
  /** Puts the region's name before each line. */
  readonly output: LauncherOutput;
}

/** Runs all checks before it writes anything. Rejects with StartError. */
export async function prepareRegions(
  options: LocalClusterOptions,
  host: LauncherOutput,
): Promise<LocalRegion[]> {
  const recorded = sizeOfDirectory(options.data, undefined);
  const regions = allRegions(options, recorded);
  const placed = (options.regions ?? regions ?? [undefined]).map((region) =>
    place(options, region, regions?.indexOf(region!) ?? 0, recorded.nodes),
  );
  const plans = placed.flatMap((one) => one.plans);
  requireDistinctPorts(plans);
  await requireFreePorts(plans);
  claimDirectory(options.data, { ...(placed.find(({ isFirst }) => isFirst)?.size ?? recorded), regions });
  return await Promise.all(placed.map((one) => prepare(one, host)));
}

/** Links each pair again, because ports and `--secure` may have changed. After a failure the clusters keep running, to be repaired. */
export async function linkAll(regions: readonly LocalRegion[], host: LauncherOutput): Promise<void> {
  for (const [i, one] of regions.entries())
    for (const other of regions.slice(i + 1)) {
      const pair = `${one.plans[0]!.region} and ${other.plans[0]!.region}`;
      try {
        await linkClusters(accessTo(one), accessTo(other), { tables: ["*"], manage: true });
        host.line(`linked ${pair}`);
      } catch (error) {
        if (!(error instanceof CommandError)) throw error;
        host.line(`warning: cannot link ${pair}: ${error.message}`);
      }
    }
}

/** Returns the recorded regions, followed by the new ones. */
function allRegions(
  { regions, data }: LocalClusterOptions,
  recorded: ClusterGrowth,
): readonly string[] | undefined {
  if (regions === undefined) return recorded.regions;
  const own = process.env[variableOf("region")] || DEFAULT_ARN_SCOPE.region;
  if (recorded.regions === undefined && recorded.nodesBefore > 0 && regions[0] !== own)
    throw new StartError(
      "directory-foreign",
      `${data} contains a cluster already: name its region, ${own}, first, or choose another directory with --data`,
    );
  return [...new Set([...(recorded.regions ?? []), ...regions])];
}

function place(given: LocalClusterOptions, region: string | undefined, index: number, nodesIfNew: number) {
  const options = { ...given, data: index === 0 ? given.data : join(given.data, `region-${region}`) };
  for (const { key } of PORTS) options[key] += index * PORTS_PER_REGION;
  const size = sizeOfDirectory(options.data, options.nodes, nodesIfNew);
  if (region !== undefined && size.nodes > PORTS_PER_REGION)
    throw new StartError(
      "configuration",
      `with --regions, each cluster can have at most ${PORTS_PER_REGION} nodes`,
    );
  const plans = planNodes(options, size.nodes, size.initialMembers).map((plan) => ({ ...plan, region }));
  return { options, region, size, plans, isFirst: index === 0 };
}

async function prepare(
  { options, region, size, plans, isFirst }: ReturnType<typeof place>,
  host: LauncherOutput,
): Promise<LocalRegion> {
  if (!isFirst) claimDirectory(options.data, size);
  // Regions share no secret, so one in the environment is the first region's.
  const { secretFile, lines } = await prepareSecurity(options, isFirst ? process.env : {});
  const objectStore = process.env[variableOf("objectStore")] ? undefined : createBucketsFolder(options.data);
  const output = region === undefined ? host : { line: (text: string) => host.line(`${region}: ${text}`) };
  const newcomers = plans
    .slice(size.nodesBefore || size.nodes)
    .map(({ name }) => name)
    .join(", ");
  if (newcomers !== "")
    output.line(`growing from ${size.nodesBefore} to ${size.nodes} nodes: ${newcomers} will join`);
  return {
    plans: plans.map((plan) => ({ ...plan, secretFile, objectStore, isSecure: options.secure })),
    newcomers,
    lines,
    output,
  };
}

function accessTo({ plans }: LocalRegion): ClusterOptions {
  const first = plans[0]!;
  return {
    admin: urlOf(first, "adminPort"),
    endpoint: urlOf(first, "httpPort"),
    url: plans.map((plan) => urlOf(plan, "httpPort")),
    clusterSecretFile: first.secretFile,
    environment: first.secretFile === undefined ? process.env : {},
  };
}
