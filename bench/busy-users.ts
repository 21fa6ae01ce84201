/**
 * Measures a light user's PutItem on three secured nodes, beside 1, 4, 12 and 50 busy users. The busy users share 50
 * connections, which send the costliest conditions without a pause. A node learns who is busy from each user's first long
 * step, so each row also gives its second half alone. It takes less than two minutes.
 *
 * `node dist/bench/busy-users.js [--users 1,4,12,50] [--seconds 12] [--rate 60] [--build OTHER/dist]`
 */
import { resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { parseArgs } from "node:util";
import { CoveyClient } from "../client/index.js";
import { BenchCluster, FULL_SECURITY, OWN_BUILD } from "./cluster/bench-cluster.js";
import { withServers } from "./cluster/with-servers.js";
import { median, quantile } from "./load/quantile.js";
import { setUpRequests, TABLES } from "./overload/loads.js";
import { errorsOf, latencies, ms, servedPerSecond } from "./overload/samples.js";
import { tenantOf, type Sample } from "./overload/tenant.js";

const { values } = parseArgs({
  options: {
    users: { type: "string", default: "1,4,12,50" },
    seconds: { type: "string", default: "12" },
    rate: { type: "string", default: "60" },
    build: { type: "string" },
  },
});
const [counts, seconds] = [values.users.split(",").map(Number), Number(values.seconds)];
const LIGHT = { load: "quietPut", connections: 60, rate: Number(values.rate) } as const;
const BUSY = { load: "condition", connections: Math.max(50, ...counts) } as const;
const build = values.build === undefined ? OWN_BUILD : pathToFileURL(`${resolve(values.build)}/`);

await withServers(
  [BenchCluster.start({ nodes: 3, nodeFlags: [], build, security: FULL_SECURITY })],
  async ([cluster]) => {
    await createTables(cluster!);
    const busy = await tenantOf(cluster!, "busy", [TABLES.large], Math.max(...counts));
    const light = await tenantOf(cluster!, "light", [TABLES.quiet]);
    try {
      await light.run({ ...LIGHT, rate: 1_000, seconds: seconds / 5 });
      console.log(`light user alone: ${ofLight(await light.run({ ...LIGHT, seconds: seconds / 5 }))}`);
      console.log(`one busy user alone: ${ofBusy(await busy.run({ ...BUSY, seconds: seconds / 2 }))}`);
      for (const users of counts) {
        const both = await Promise.all([
          light.run({ ...LIGHT, seconds }),
          busy.run({ ...BUSY, users, seconds }),
        ]);
        console.log(`beside ${users}: ${ofLight(both[0])}`);
        console.log(`  second half: ${ofLight(both[0].filter(({ dueMs }) => dueMs >= seconds * 500))}`);
        console.log(`  the busy users: ${ofBusy(both[1])}`);
      }
    } finally {
      busy.stop();
      light.stop();
    }
  },
);

async function createTables(cluster: BenchCluster): Promise<void> {
  const { ca, credentials } = await cluster.access();
  const client = new CoveyClient({ endpoints: cluster.grpcAddresses, tls: { ca: ca! }, credentials });
  try {
    for (const [operation, input] of setUpRequests()) await client.raw(operation, input);
  } finally {
    client.close();
  }
}

function ofLight(samples: readonly Sample[]): string {
  const all = latencies(samples);
  const failed = samples.filter(({ error }) => error !== undefined).length;
  return `${failed} of ${samples.length} failed, median ${ms(median(all))}, p99 ${ms(quantile(all, 0.99))}`;
}

function ofBusy(samples: readonly Sample[]): string {
  return `${servedPerSecond(samples).toFixed(1)} a second${errorsOf(samples)}`;
}
