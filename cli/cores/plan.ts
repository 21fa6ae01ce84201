/** Decides how many nodes a machine runs, and derives each node's settings from those of `covey start` (S16). */
import { StartError } from "../../core/start-error.js";
import { isWildcard, localAddressOf } from "../../node/config/exposure.js";
import { flagOf } from "../../node/config/names.js";
import { resolveConfig, type ConfigSources } from "../../node/config/resolve.js";
import { brokenRules } from "../../node/config/rules.js";
import { CORES_MAX, NAME, settings, type NodeConfig } from "../../node/config/settings.js";
import { coresAllowed, memoryBytesAllowed } from "../../node/machine-size.js";
import { storageProblem } from "../../node/storage-problem.js";
import {
  findCoreDirectories,
  newCoreDirectory,
  type CoreDirectory,
} from "../../storage/directory/core-directories.js";

/** The memory that a node needs besides that for requests and the cache; see the setting `memoryBytesMax`. */
const NODE_BYTES = 500 * 2 ** 20;
const REQUEST_MEMORY_FACTOR = 3;
const OWN_PORTS = ["gossipPort", "grpcPort", "adminPort"] as const;

export interface CorePlan extends CoreDirectory {
  readonly config: NodeConfig;
  /** The machine now has fewer nodes. This one runs only to hand over its data. */
  readonly isSurplus: boolean;
}

interface MachineSize {
  readonly cores: number;
  readonly memoryBytes: number;
}

/** Returns the directories of the nodes that the machine has so far. Rejects with StartError. */
export function findCores(dataDirectory: string): Promise<CoreDirectory[]> {
  return findCoreDirectories(dataDirectory).catch((error: unknown) => {
    throw storageProblem(error) ?? error;
  });
}

/** Returns the settings of the whole machine, in which `cores` is a number. Throws StartError. */
export function machineConfig(
  sources: ConfigSources,
  wanted: number | "auto",
  size?: MachineSize,
): NodeConfig {
  if (wanted !== "auto") return configFor(sources, wanted);
  const { cores, memoryBytes } = size ?? { cores: coresAllowed(), memoryBytes: memoryBytesAllowed() };
  for (let count = Math.min(Math.floor(cores), CORES_MAX); count > 1; count--) {
    const config = configFor(sources, count);
    const needed = REQUEST_MEMORY_FACTOR * config.memoryBytesMax + config.cacheBytes + count * NODE_BYTES;
    if (needed <= memoryBytes && brokenRules(shareOf(config)).length === 0) return config;
  }
  return configFor(sources, 1);
}

/** Raises the default memory limits, so that each node gets at least half of what a single node would. */
function configFor(sources: ConfigSources, cores: number): NodeConfig {
  const raised = (name: "memoryBytesMax" | "cacheBytes"): string =>
    String(settings.shape[name].parse(undefined) * Math.max(1, cores / 2));
  return resolveConfig({
    ...sources,
    flags: { ...sources.flags, cores: String(cores) },
    defaults: { memoryBytesMax: raised("memoryBytesMax"), cacheBytes: raised("cacheBytes") },
  }).config;
}

/** Divides the limits that are a part of the machine's memory or disk. */
function shareOf(config: NodeConfig): NodeConfig {
  const { memoryBytesMax, cacheBytes, vectorMemoryBytes, backupBacklogPercent, globalBacklogPercent, cores } =
    config;
  return {
    ...config,
    memoryBytesMax: Math.floor(memoryBytesMax / cores),
    cacheBytes: Math.floor(cacheBytes / cores),
    vectorMemoryBytes: Math.floor(vectorMemoryBytes / cores),
    backupBacklogPercent: backupBacklogPercent / cores,
    globalBacklogPercent: globalBacklogPercent / cores,
  };
}

/** Returns a plan for each node that should run, in order, followed by the surplus ones. Throws StartError. */
export function planCores(machine: NodeConfig, found: readonly CoreDirectory[]): CorePlan[] {
  const { cores, dataDirectory } = machine;
  const share = shareOf(machine);
  const [broken] = brokenRules(share);
  if (broken !== undefined) throw problem(`with cores = ${cores}, each node's ${broken}`);
  const directories = [
    ...Array.from(
      { length: cores },
      (_, i) => found.find(({ core }) => core === i + 1) ?? newCoreDirectory(dataDirectory, i + 1),
    ),
    ...found.filter(({ core }) => core > cores),
  ];
  const plans = directories.map((directory) => ({
    ...directory,
    config: { ...share, ...identityOf(machine, directory), ...entryOf(machine, directory, directories) },
    isSurplus: directory.core > cores,
  }));
  checkPlans(machine, plans);
  return plans;
}

/** The first node has the machine's own name and ports. */
function identityOf(machine: NodeConfig, { core, path }: CoreDirectory): Partial<NodeConfig> {
  if (core === 1) return { dataDirectory: path };
  return {
    dataDirectory: path,
    name: `${machine.name}-core${core}`,
    ...Object.fromEntries(OWN_PORTS.map((port) => [port, machine[port] && machine[port] + core - 1])),
    firstNodeName: machine.name,
    // The supervisor stops a node that has left, and deletes its directory.
    whenRemoved: "wait",
  };
}

/**
 * Only the first node can form a cluster, and the others join through it. If it has lost its directory while others
 * still have theirs, it must join them instead.
 */
function entryOf(
  { seeds, expect, gossipHost, advertiseHost, gossipPort }: NodeConfig,
  own: CoreDirectory,
  all: readonly CoreDirectory[],
): Pick<NodeConfig, "seeds" | "expect"> {
  const host = isWildcard(gossipHost) ? advertiseHost : gossipHost;
  const seedsOf = (nodes: readonly CoreDirectory[]): string[] =>
    nodes.map(({ core }) => localAddressOf(host, gossipPort + core - 1));
  const guide = own.core > 1 ? all[0] : all.find(({ hasCluster }) => hasCluster);
  if (guide !== undefined && guide !== own)
    return { seeds: [...new Set([...seedsOf([guide]), ...seeds])], expect: 0 };
  // Without any seed, a first node that is restarted would have to wait until another node looks for it.
  return { seeds: seeds.length === 0 ? seedsOf(all.slice(0, 2)) : seeds, expect };
}

function checkPlans(machine: NodeConfig, plans: readonly CorePlan[]): void {
  if (machine.gossipPort === 0) throw problem("several nodes on one machine need a gossipPort other than 0");
  const users = new Map([[machine.httpPort, "the httpPort"]]);
  for (const { config } of plans) {
    if (!NAME.test(config.name)) throw problem(`the name ${config.name} is too long: set a shorter --name`);
    for (const setting of OWN_PORTS.filter((setting) => config[setting] !== 0)) {
      const port = config[setting];
      const user = `the ${setting} of ${config.name}`;
      const obstacle = port > 65_535 ? "above 65535" : users.has(port) ? `also ${users.get(port)}` : "";
      if (obstacle !== "")
        throw problem(`${user} would be ${port}, which is ${obstacle}: change --${flagOf(setting)}`);
      users.set(port, user);
    }
  }
}

function problem(message: string): StartError {
  return new StartError("configuration", message);
}
