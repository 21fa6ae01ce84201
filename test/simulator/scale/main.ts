/** `npm run test:long scale` prints what a node sends in clusters of several sizes, and lets a zone of each fail (S19). */
import { parseArgs } from "node:util";
import { wholeNumber } from "../seeds/seed-arguments.js";
import { orUsage } from "../seeds/usage.js";
import { bytesOf, LargeCluster, type LargeClusterOptions, type Traffic } from "./large-cluster.js";

const USAGE = "npm run test:long scale -- [--nodes 10,100,500] [--partitions N]";
/** After these two periods, the links opened during startup have closed as idle. */
const QUIET_MS = 40_000;
const IDLE_MS = 30_000;
const WRITES_PER_NODE_SECOND = 10;
const WRITE_SECONDS = 3;
/** Long enough for gossip to declare the nodes dead, and for stand-ins to take over. */
const OUTAGE_MS = 45_000;

const runs = orUsage(USAGE, () => {
  const text = { type: "string" } as const;
  const { values } = parseArgs({
    options: { nodes: { ...text, default: "10,100,500" }, partitions: text },
  });
  return values.nodes.split(",").map((count) => ({
    nodeCount: wholeNumber("--nodes", count, 6),
    partitionCount:
      values.partitions === undefined ? undefined : wholeNumber("--partitions", values.partitions, 1),
  }));
});
for (const options of runs) await run(options);

async function run(options: LargeClusterOptions): Promise<void> {
  const { nodeCount } = options;
  const cluster = await LargeCluster.form(options);
  const { world } = cluster;
  const linksOf = (role: "ordinary" | "voters"): string =>
    (cluster[role].reduce((sum, { openLinks }) => sum + openLinks, 0) / cluster[role].length).toFixed(1);
  console.log(
    `${nodeCount} nodes, ${cluster.partitionCount} partitions: ready after ${(world.nowMs / 1_000).toFixed()} s`,
  );

  await cluster.step(world.sleep(QUIET_MS));
  const idle = await cluster.measure(() => world.sleep(IDLE_MS));
  const join = await cluster.measure(() => cluster.join().then(() => world.sleep(5_000)));
  for (const role of ["ordinary", "voters"] as const) {
    const { length } = cluster[role];
    console.log(`  ${role}, each: ${linksOf(role)} open links`);
    console.log(`    idle, a second: ${describe(idle[role], length * idle.seconds)}`);
    console.log(`    in the ${join.seconds.toFixed()} s of one join: ${describe(join[role], length)}`);
  }

  const count = nodeCount * WRITES_PER_NODE_SECOND * WRITE_SECONDS;
  const busy = await cluster.measure(() => cluster.write(count, WRITE_SECONDS * 1_000));
  const perWrite = (busy.ordinary.messages + busy.voters.messages) / count;
  console.log(
    `  at ${WRITES_PER_NODE_SECOND} writes per node and second: ${perWrite.toFixed(1)} messages of any kind per write`,
  );

  const startMs = world.nowMs;
  const outage = world.sleep(1_000).then(() => cluster.loseZone(OUTAGE_MS));
  const [failed, endMs] = await cluster.step(
    Promise.all([cluster.write(5_000, OUTAGE_MS + 10_000), outage.then(() => world.nowMs)]),
  );
  const wholeAfter = ((endMs - startMs - OUTAGE_MS) / 1_000).toFixed();
  console.log(
    `  a zone fails: ${failed} of 5000 writes are not acknowledged; whole ${wholeAfter} s after its return`,
  );
  console.log(`  all ${await cluster.step(cluster.check())} acknowledged writes are there`);
}

function describe(traffic: Traffic, divisor: number): string {
  const largest = [...traffic.bytes].sort(([, a], [, b]) => b - a).slice(0, 5);
  const parts = largest.map(([kind, bytes]) => `${kind} ${(bytes / divisor).toFixed()}`);
  return `${(bytesOf(traffic) / divisor).toFixed()} bytes (${parts.join(", ")})`;
}
