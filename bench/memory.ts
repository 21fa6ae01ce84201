/**
 * Measures a node's memory under attack. Each attack runs separately against a single node, and the node's resident
 * memory is printed before the attack, at its peak and some time after.
 *
 *     node dist/bench/memory.js [gzip] [grpc] [unread] [queries]
 */
import { setTimeout as sleep } from "node:timers/promises";
import {
  leaveUnread,
  requestBytes,
  sendGzipBombs,
  sendUnfinishedMessages,
  statusOf,
} from "./attacks/attacks.js";
import { fillLarge, largeBatch, largeQuery } from "./attacks/large-items.js";
import { BenchCluster } from "./cluster/bench-cluster.js";
import { residentMebibytesOf } from "./profile/process-use.js";

const SAMPLE_MS = 20;
/** How long an attack holds its connections. Memory is sampled again `AFTER_MS` later. */
const HELD_MS = 5_000;
const AFTER_MS = Number(process.env.AFTER_SECONDS ?? 30) * 1_000;

const ATTACKS: Record<string, (cluster: BenchCluster) => Promise<string>> = {
  gzip: async ({ httpAddresses }) => summary(await sendGzipBombs(httpAddresses[0]!, 250)),
  grpc: async ({ grpcAddresses }) => {
    const release = sendUnfinishedMessages(grpcAddresses[0]!, 40);
    await sleep(HELD_MS);
    await release();
    return "";
  },
  unread: async ({ httpAddresses }) => {
    const release = leaveUnread(httpAddresses[0]!, 40, requestBytes("BatchGetItem", largeBatch));
    await sleep(HELD_MS);
    await release();
    return "";
  },
  queries: async ({ httpAddresses }) => {
    const request = requestBytes("Query", largeQuery);
    const statuses = new Map<string, number>();
    let left = 640;
    const worker = async (): Promise<void> => {
      while (left-- > 0) {
        const status = await statusOf(httpAddresses[0]!, request);
        statuses.set(status, (statuses.get(status) ?? 0) + 1);
      }
    };
    await Promise.all(Array.from({ length: 64 }, worker));
    return summary(statuses);
  },
};

const chosen = process.argv.slice(2);
for (const name of chosen.length > 0 ? chosen : Object.keys(ATTACKS)) await measure(name, ATTACKS[name]!);

async function measure(name: string, attack: (cluster: BenchCluster) => Promise<string>): Promise<void> {
  const cluster = await BenchCluster.start({ nodes: 1, nodeFlags: [] });
  try {
    await fillLarge(cluster.grpcAddresses);
    const pid = cluster.processIds[0]!;
    const resident = () => Math.round(residentMebibytesOf(pid));
    const before = resident();
    let highest = before;
    const sampling = setInterval(() => (highest = Math.max(highest, resident())), SAMPLE_MS);
    const result = await attack(cluster);
    clearInterval(sampling);
    await sleep(AFTER_MS);
    const after = resident();
    console.log(
      `${name}: ${before} MiB before, ${highest} at the peak, ${after} after ${AFTER_MS / 1_000} s${result}`,
    );
  } finally {
    await cluster.stop();
  }
}

function summary(statuses: ReadonlyMap<string, number>): string {
  return `; responses: ${Array.from(statuses, ([status, count]) => `${count} × ${status}`).join(", ")}`;
}
