/** Compares two builds of Covey. It starts a cluster of each and alternates the same load between them. */
import { writeFile } from "node:fs/promises";
import { resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { orUsage } from "../test/simulator/seeds/usage.js";
import { BenchCluster, FULL_SECURITY, OWN_BUILD } from "./cluster/bench-cluster.js";
import { withServers } from "./cluster/with-servers.js";
import { contest } from "./comparison/contest.js";
import { coveyRival } from "./comparison/rivals.js";
import { resultText, type Result } from "./comparison/summary.js";
import { describeMachine } from "./machine.js";
import { parseOptions, setupsOf, UsageError } from "./options.js";

const USAGE =
  "node dist/bench/compare.js --with OTHER/dist [--rounds 12] [--warm-up 20] [the options in bench/README.md]";
const options = orUsage(USAGE, () => {
  const { otherBuild, ...rest } = parseOptions(process.argv.slice(2), {
    flags: ["nodes", "with", "protocols", "rounds", "warm-up"],
    defaults: { protocols: "http", operations: "PutItem,GetItemEventual" },
  });
  if (otherBuild === undefined)
    throw new UsageError("--with DIRECTORY is required: the dist folder of the other build");
  return { ...rest, otherBuild };
});
process.env["COVEY_DURABILITY"] = options.durability;
const builds = [OWN_BUILD, pathToFileURL(`${resolve(options.otherBuild)}/`)];
const results: (Result & { nodes: number })[] = [];
console.log("ratio: this build over the other one; median of the rounds (quartiles)");
for (const { nodes, flags, loads } of setupsOf(options)) {
  // Start both clusters concurrently, because a cluster that starts first uses a few percent more CPU, regardless of
  // its build.
  const starting = builds.map((build) =>
    BenchCluster.start({
      nodes,
      flags,
      nodeFlags: [],
      countsHeap: true,
      build,
      ...(options.isSecure && { security: FULL_SECURITY }),
    }),
  );
  await withServers(starting, async (clusters) => {
    const operations = loads.map(({ operation }) => operation);
    await Promise.all(clusters.map((cluster) => cluster.fill(options.items, operations)));
    const servers = clusters.map((cluster, i) => coveyRival(i === 0 ? "this" : "other", cluster));
    for await (const { result } of contest(servers, loads, options)) {
      results.push({ nodes, ...result });
      console.log(resultText(result, nodes));
    }
  });
}
if (options.jsonFile !== undefined)
  await writeFile(
    options.jsonFile,
    JSON.stringify({ machine: describeMachine(), options, results }, undefined, 2),
  );
