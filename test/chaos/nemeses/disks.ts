/** Disk faults: slow, full, failing, frozen and wiped disks, and power cuts. */
import { WAIT_MS } from "../../end-to-end/support/waiting.js";
import type { Cluster } from "../cluster/cluster.js";
import { assertFaultEffective, type Nemesis } from "./nemesis.js";
import { CHANGE_MS } from "./topology.js";

const SLOW_SYNC_MS = 300;
/** The exit status of a node whose disk has failed. */
const STORE_FAILED = "exit code 74";

export const disks: readonly Nemesis[] = [
  {
    name: "slow disk",
    isSurvivable: true,
    strike: async ({ cluster, nodes: [victim], hold }) => {
      const before = cluster.syncsHit(victim!);
      cluster.controlSyncs(victim!, { delayMs: SLOW_SYNC_MS });
      try {
        await hold();
        const slow = cluster.syncsHit(victim!) - before;
        assertFaultEffective(`no sync of ${victim} was slow`, slow > 0);
        return `${slow} syncs of ${victim} took ${SLOW_SYNC_MS} ms longer`;
      } finally {
        cluster.controlSyncs(victim!, {});
      }
    },
  },
  {
    name: "failing disk",
    isSurvivable: true,
    strike: async ({ cluster, nodes: [victim], hold }) => {
      cluster.controlSyncs(victim!, { failing: true });
      try {
        await requireEnd(cluster, victim!, STORE_FAILED);
        await hold();
      } finally {
        cluster.controlSyncs(victim!, {});
      }
      await cluster.restart(victim!);
      return `a sync of ${victim} failed, and it ended`;
    },
  },
  {
    name: "full disk",
    isSurvivable: true,
    strike: async ({ cluster, nodes: [victim], hold }) => {
      const { disk } = cluster.host(victim!);
      disk.fill();
      try {
        await requireEnd(cluster, victim!, STORE_FAILED);
        await hold();
      } finally {
        disk.empty();
      }
      await cluster.restart(victim!);
      return `${victim} had no room, and ended`;
    },
  },
  {
    name: "frozen disk",
    isSurvivable: true,
    strike: async ({ cluster, nodes: [victim], hold }) => {
      const { disk } = cluster.host(victim!);
      disk.freeze();
      try {
        await hold();
        const reason = await cluster.readiness(victim!);
        assertFaultEffective(`${victim} says "${reason}"`, reason.includes("disk has not responded"));
        return reason;
      } finally {
        disk.thaw();
      }
    },
  },
  {
    name: "power cut",
    isSurvivable: true,
    strike: ({ cluster, nodes: [victim], hold }) => cutPower(cluster, [victim!], hold),
  },
  {
    name: "power cut everywhere",
    isSurvivable: false,
    strike: ({ cluster, nodes, hold }) => cutPower(cluster, nodes, hold),
  },
  {
    name: "wiped disk",
    isSurvivable: true,
    strike: async ({ cluster, nodes: [victim], hold }) => {
      const host = cluster.host(victim!);
      const before = (await cluster.report(victim!)).node.nodeId;
      host.signal("SIGKILL");
      await host.ended;
      host.wipe();
      await hold();
      await cluster.restart(victim!, CHANGE_MS);
      const { nodeId } = (await cluster.report(victim!)).node;
      assertFaultEffective(`${victim} is still ${before}`, nodeId !== before);
      return `${victim} came back empty, and replaced itself`;
    },
  },
];

/** Cuts the victims' power, which discards their unsynced writes, and later restarts them. */
async function cutPower(
  cluster: Cluster,
  victims: readonly string[],
  hold: () => Promise<void>,
): Promise<string> {
  const hosts = victims.map((name) => cluster.host(name));
  for (const { disk } of hosts) disk.cutPower();
  // A node may notice the disk failure and exit before it is killed.
  for (const host of hosts) if (host.isRunning) host.signal("SIGKILL");
  await Promise.all(hosts.map(({ ended }) => ended));
  await hold();
  for (const { disk } of hosts) await disk.restorePower();
  for (const host of hosts) host.launch();
  await cluster.untilReady(victims);
  return `${victims.join(", ")} lost power`;
}

async function requireEnd(cluster: Cluster, name: string, expected: string): Promise<void> {
  const how = await cluster.host(name).endedWithin(WAIT_MS);
  assertFaultEffective(`${name} ended with ${how}`, how === expected);
}
