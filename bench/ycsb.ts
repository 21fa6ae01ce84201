/**
 * The published benchmark: Covey beside etcd, dynalite, another build and any DynamoDB endpoint. `README.md` has
 * its method, options and results.
 */
import { orUsage } from "../test/simulator/seeds/usage.js";
import { withServers } from "./cluster/with-servers.js";
import { contest } from "./comparison/contest.js";
import { sectionOf } from "./comparison/document.js";
import { stagesOf, type Run, type Stage } from "./comparison/plan.js";
import { publish, readRuns, writeRuns } from "./comparison/publish.js";
import { fill, startRivals } from "./comparison/rivals.js";
import { resultText, type Result } from "./comparison/summary.js";
import { describeMachine } from "./machine.js";
import { parseOptions } from "./options.js";

const USAGE = `npm run bench:ycsb -- [--parts put,latency,ycsb3,ycsb1,sizing] [--with OTHER/dist] [--endpoint URL] [--docs]
bench/README.md lists all options.`;
const options = orUsage(USAGE, () =>
  parseOptions(process.argv.slice(2), {
    flags: ["parts", "etcd", "with", "endpoint", "endpoint-pids", "rounds", "warm-up", "from", "docs"],
    // Load comes last, because it makes a faster server's table larger.
    defaults: {
      protocols: "http",
      operations: "A,B,C,D,E,F,Load",
      items: "20000",
      rates: "500,1000,2000,3000,4000",
    },
  }),
);
const { items, durability } = options;
process.env["COVEY_DURABILITY"] = durability;
const machine = describeMachine();
const runs: Run[] = [];
if (options.savedFile === undefined) for (const stage of stagesOf(options)) await measure(stage);
else await keep(await readRuns(options.savedFile));
for (const run of runs) console.log(`\n${sectionOf(run)}`);

function measure(stage: Stage): Promise<void> {
  const { nodes, isSecure, keys, loads } = stage;
  return withServers(startRivals(stage, options), async (servers) => {
    await Promise.all(servers.map((server) => fill(server, loads, items)));
    const results: Result[] = [];
    for await (const { load, result } of contest(servers, loads, { ...options, keys })) {
      console.log(resultText(result, nodes));
      results.push(result);
      const { part } = load;
      if (load === loads.findLast((other) => other.part === part))
        await keep([{ part, machine, items, keys, durability, isSecure, results: results.splice(0) }]);
    }
  });
}

/** Saves each part as soon as it is done, so that a later failure does not lose it. */
async function keep(done: readonly Run[]): Promise<void> {
  runs.push(...done);
  if (options.jsonFile !== undefined) await writeRuns(options.jsonFile, runs);
  if (options.updatesDocs) await publish(done, new URL("../../", import.meta.url));
}
