/**
 * Two builds of Covey side by side: a cluster of each, the same load on one and then on the other, again and again. The speed
 * of a shared machine changes by half within minutes; the ratio of two slices that follow each other hardly does.
 *
 * `node dist/bench/compare.js --with OTHER/dist [--nodes 1,3] [--protocols http] [--operations PutItem,GetItemEventual]
 * [--rounds 60]` prints how much more CPU this build takes per operation than the other one, with twice the standard error.
 */
import { resolve } from "node:path";
import { parseArgs } from "node:util";
import { pathToFileURL } from "node:url";
import { BenchCluster, OWN_BUILD } from "./cluster/bench-cluster.js";
import { fillTable } from "./cluster/bench-table.js";
import { costsInTurns, meanAndError, type Side } from "./cluster/side-by-side.js";
import { LoadProcess } from "./load/load-process.js";
import { parseOptions, type BenchOptions } from "./options.js";

const { values } = parseArgs({
  options: {
    with: { type: "string" },
    nodes: { type: "string", default: "1,3" },
    protocols: { type: "string", default: "http" },
    operations: { type: "string", default: "PutItem,GetItemEventual" },
    rounds: { type: "string", default: "60" },
  },
});
if (values.with === undefined)
  throw new Error("--with DIRECTORY is required: the dist folder of the other build");
const other = pathToFileURL(`${resolve(values.with)}/`);
const { nodes, protocols, operations } = values;
const options = parseOptions(["--nodes", nodes, "--protocols", protocols, "--operations", operations]);
for (const count of options.nodes) await compareOn(count, options, Number(values.rounds));

/** The cluster that is started first costs some percent more, whatever its build; so each build is first once. */
async function compareOn(nodes: number, options: BenchOptions, rounds: number): Promise<void> {
  const ratios = new Map<string, number[][]>();
  for (const isOwnFirst of [true, false]) {
    for (const [name, found] of await measureOn(nodes, options, Math.ceil(rounds / 2), isOwnFirst))
      ratios.set(name, [...(ratios.get(name) ?? []), found]);
  }
  for (const [name, halves] of ratios) console.log(`${nodes} nodes, ${name}: ${describe(halves)}`);
}

/** By protocol and operation: the CPU of this build over that of the other one, in each round. */
async function measureOn(
  nodes: number,
  options: BenchOptions,
  rounds: number,
  isOwnFirst: boolean,
): Promise<Map<string, number[]>> {
  const found = new Map<string, number[]>();
  const clusters: BenchCluster[] = [];
  try {
    for (const build of isOwnFirst ? [OWN_BUILD, other] : [other, OWN_BUILD]) {
      const cluster = await BenchCluster.start({ nodes, nodeFlags: [], build });
      clusters.push(cluster);
      await fillTable(cluster.grpcAddresses);
    }
    if (!isOwnFirst) clusters.reverse();
    for (const protocol of options.protocols) {
      for (const operation of options.operations) {
        const sides = await Promise.all(
          clusters.map(async (cluster): Promise<Side> => {
            const addresses = protocol === "http" ? cluster.httpAddresses : cluster.grpcAddresses;
            const load = { operation, addresses, workers: options.connections };
            return { cluster, load: await LoadProcess.start(protocol, load) };
          }),
        );
        try {
          found.set(
            `${protocol}, ${operation}`,
            (await costsInTurns(sides, rounds)).map(([own, old]) => own! / old!),
          );
        } finally {
          for (const { load } of sides) await load.stop();
        }
      }
    }
  } finally {
    for (const cluster of clusters) await cluster.stop();
  }
  return found;
}

/** The geometric mean of the halves, as a change in percent. */
function describe(halves: readonly (readonly number[])[]): string {
  let [mean, variance] = [0, 0];
  for (const ratios of halves) {
    const half = meanAndError(ratios.map(Math.log));
    mean += half.mean / halves.length;
    variance += (half.error / halves.length) ** 2;
  }
  const percent = (log: number): string => (100 * (Math.exp(log) - 1)).toFixed(1);
  return `${percent(mean)} % ± ${percent(2 * Math.sqrt(variance))} CPU per operation`;
}
