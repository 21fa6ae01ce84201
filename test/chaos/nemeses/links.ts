/**
 * Faults on links between nodes: one-way and two-way cuts, packet loss and delay. Clients can still reach every node.
 */
import { setTimeout as delay } from "node:timers/promises";
import type { Cluster } from "../cluster/cluster.js";
import { assertFaultEffective, type Nemesis, type FaultContext } from "./nemesis.js";

const FLAP_MS = 700;
const DELAY = { ms: 80, jitterMs: 40 };

export const links: readonly Nemesis[] = [
  {
    name: "node cut off",
    isSurvivable: true,
    strike: (strike) => separate(strike, ({ nodes: [victim, ...others] }) => [[victim!], others]),
  },
  {
    name: "node not heard",
    isSurvivable: true,
    strike: ({ cluster, nodes: [victim, ...others], hold }) =>
      dropping(cluster, async () => {
        for (const other of others) cluster.network.setPacketLoss(1, victim!, other);
        await hold();
        return `${victim} hears others, and nobody hears it`;
      }),
  },
  {
    name: "node deaf",
    isSurvivable: true,
    strike: ({ cluster, nodes: [victim, ...others], hold }) =>
      dropping(cluster, async () => {
        for (const other of others) cluster.network.setPacketLoss(1, other, victim!);
        await hold();
        return `others hear ${victim}, which hears nobody`;
      }),
  },
  {
    name: "one link cut one way",
    isSurvivable: true,
    strike: ({ cluster, nodes: [from, to], hold }) =>
      dropping(cluster, async () => {
        cluster.network.setPacketLoss(1, from!, to!);
        await hold();
        return `${to} does not hear ${from}`;
      }),
  },
  {
    name: "two halves",
    isSurvivable: false,
    strike: (strike) => separate(strike, ({ nodes }) => [nodes.slice(0, 2), nodes.slice(2)]),
  },
  {
    name: "halves share a node",
    isSurvivable: false,
    strike: (strike) =>
      separate(strike, ({ nodes }) => {
        const middle = Math.floor(nodes.length / 2);
        return [nodes.slice(0, middle + 1), nodes.slice(middle)];
      }),
  },
  {
    name: "ring",
    isSurvivable: false,
    strike: (strike) =>
      separate(strike, ({ nodes }) => nodes.map((name, i) => [name, nodes[(i + 1) % nodes.length]!])),
  },
  {
    name: "flapping link",
    isSurvivable: true,
    strike: ({ cluster, nodes: [victim, ...others], hold }) =>
      dropping(cluster, async () => {
        let isOver = false;
        let flaps = 0;
        const over = hold().then(() => (isOver = true));
        while (!isOver) {
          cluster.network.partition([[victim!], others]);
          await Promise.race([over, delay(FLAP_MS)]);
          cluster.network.heal();
          await Promise.race([over, delay(FLAP_MS)]);
          flaps++;
        }
        return `${victim} cut off ${flaps} times`;
      }),
  },
  ...[0.05, 0.2, 0.5].map((share): Nemesis => ({
    name: `${share * 100} % loss`,
    // At 50% packet loss, connections stall for longer than the request timeout.
    isSurvivable: share < 0.5,
    strike: ({ cluster, nodes, hold }) =>
      dropping(cluster, async () => {
        for (const from of nodes) {
          for (const to of nodes) if (from !== to) cluster.network.setPacketLoss(share, from, to);
        }
        await hold();
        return "between all nodes";
      }),
  })),
  {
    name: "slow link",
    isSurvivable: true,
    strike: async ({ cluster, nodes: [victim], hold }) => {
      await cluster.network.delay(victim!, DELAY);
      try {
        await hold();
        const askedMs = performance.now();
        await cluster.clockOf(victim!);
        const tookMs = performance.now() - askedMs;
        // Expect twice the minimum delay, because both the request and the response are delayed.
        assertFaultEffective(`a response took ${tookMs} ms`, tookMs >= 2 * (DELAY.ms - DELAY.jitterMs));
        return `${DELAY.ms} ± ${DELAY.jitterMs} ms to and from ${victim}`;
      } finally {
        await cluster.network.delay(victim!);
      }
    },
  },
];

export function separate(
  strike: FaultContext,
  groupsOf: (strike: FaultContext) => string[][],
): Promise<string> {
  const { cluster, hold } = strike;
  const groups = groupsOf(strike);
  return dropping(cluster, async () => {
    cluster.network.partition(groups);
    await hold();
    return groups.map((group) => group.map(shortName).join(" ")).join(" | ");
  });
}

/** Runs `task` and then repairs all links. Throws if no packets were dropped. */
async function dropping(cluster: Cluster, task: () => Promise<string>): Promise<string> {
  const before = cluster.network.dropped;
  try {
    const how = await task();
    const dropped = cluster.network.dropped - before;
    assertFaultEffective("no packet was lost", dropped > 0);
    return `${how}; ${dropped} packets lost`;
  } finally {
    cluster.network.heal();
  }
}

const shortName = (name: string): string => name.replace("node-", "");
