/**
 * Goal: a replica catches up after downtime, from hints while its peers still have them and by a partition transfer
 * otherwise. It can then serve all the data alone (alone.ts).
 * Method: kills one of three nodes while clients write to the others. Metrics show how it caught up.
 *
 * `npm run test:long handoff` keeps the node down for a minute under full load, with 64 partitions, and times its
 * recovery.
 */
import { setTimeout as delay } from "node:timers/promises";
import { beforeAll, describe, expect, it } from "vitest";
import { CoveyClient } from "../../../client/index.js";
import { IS_LONG } from "../../harness/mode.js";
import type { LocalNodes } from "../../support/local-nodes.js";
import { untilFoundAlone } from "../support/alone.js";
import { createMessageTable, missing, sdkClient } from "../support/message-table.js";
import { metricOf, untilMetric } from "../support/metrics.js";
import { PATIENT_CLIENT, WAIT_MS } from "../support/waiting.js";
import { useNodes } from "../support/use-nodes.js";
import { Writer } from "../support/writer.js";

const TABLE = "messages";
const LANES = 8;
const AWAY = 2;
const OTHERS = [0, 1];
/**
 * Item padding, large enough that the writes overflow the leader's in-memory log and entries must be read from disk.
 */
const FILLING = "x".repeat(8_000);
const AWAY_SECONDS = 60;

describe("a replica that was down briefly", () => {
  const nodes = useNodes({ environment: { COVEY_PARTITIONS: "1", COVEY_HINT_SIZE_MAX: "1MiB" } });
  beforeAll(() => createMessageTable(nodes().http[0]!, TABLE));

  it("catches up from the log entries that it missed, without a full copy of the partition", async () => {
    const before = await statsOf(nodes());
    const acknowledged = await writeCountWithoutIt(nodes(), 80);
    await nodes().restart(AWAY);
    const after = await untilCaughtUp(nodes());
    expect(after.handedOver - before.handedOver).toBeGreaterThan(20);
    expect(after).toMatchObject({ dropped: 0, transfers: 0 });
    await untilFoundAlone(nodes(), AWAY, TABLE, acknowledged);
  });

  it("gets a full copy of the partition if it missed more log entries than its peers keep", async () => {
    await expectCopyAfter(300, nodes());
  });
});

describe("a replica that was down for longer than its peers keep its missed writes (hinted handoff)", () => {
  const nodes = useNodes({ environment: { COVEY_PARTITIONS: "1", COVEY_HINT_WINDOW: "2s" } });
  beforeAll(() => createMessageTable(nodes().http[0]!, TABLE));

  it("gets a full copy of the partition from a peer", async () => {
    await expectCopyAfter(60, nodes());
  });
});

describe("a node that is down in a cluster of four", () => {
  const nodes = useNodes({
    count: 4,
    environment: { COVEY_PARTITIONS: "8", COVEY_REPLICATION_FACTOR: "3", COVEY_STAND_IN_AFTER: "1s" },
  });
  beforeAll(() => createMessageTable(nodes().http[0]!, TABLE));

  it("has the writes it misses also stored on nodes that are not replicas (hinted handoff), which drop them once it has caught up", async () => {
    const others = [0, 1, 3];
    const kept = async (): Promise<number> => {
      const of = (i: number): Promise<number> => metricOf(nodes().admin[i]!, "covey_stand_in_hints_entries");
      return (await Promise.all(others.map(of))).reduce((sum, entries) => sum + entries, 0);
    };
    // One of four nodes is a learner of the system group, and starts with a transfer. The kill must not interrupt that.
    await untilCaughtUp(nodes());
    const acknowledged = await writeWithoutIt(nodes(), {
      filling: "x",
      until: async (writer) => {
        await writer.more(40);
        await untilMetric("hints of stand-ins", kept, positive);
      },
    });
    await nodes().restart(AWAY);
    const { transfers } = await untilCaughtUp(nodes());
    expect(transfers).toBe(0);
    await untilMetric("hints of stand-ins", kept, (entries) => entries === 0);
    const client = sdkClient(nodes().http[AWAY]!);
    expect(await missing(client, TABLE, acknowledged, { consistent: true })).toEqual([]);
    client.destroy();
  });
});

describe.runIf(IS_LONG)(`a replica that was down for ${AWAY_SECONDS} seconds of writes`, () => {
  const lanes = 64;
  const until = (): Promise<void> => delay(AWAY_SECONDS * 1_000);

  describe("if its peers keep missed writes for that whole time", () => {
    const nodes = useNodes();
    beforeAll(() => createMessageTable(nodes().http[0]!, TABLE));

    it("catches up by hinted handoff, without a full copy of any partition", async () => {
      const acknowledged = await writeWithoutIt(nodes(), { filling: "x".repeat(400), until, lanes });
      const startedMs = performance.now();
      await nodes().restart(AWAY);
      const stats = await untilCaughtUp(nodes());
      console.log(`${acknowledged.length} writes, caught up ${seconds(startedMs)} s after its start:`, stats);
      expect(stats.transfers).toBe(0);
      await untilFoundAlone(nodes(), AWAY, TABLE, acknowledged);
    }, 600_000);
  });

  describe("if its peers keep missed writes for only half of that time", () => {
    const nodes = useNodes({ environment: { COVEY_HINT_WINDOW: `${AWAY_SECONDS * 500}ms` } });
    beforeAll(() => createMessageTable(nodes().http[0]!, TABLE));

    it("catches up by copying whole partitions from its peers", async () => {
      const acknowledged = await writeWithoutIt(nodes(), { filling: "x".repeat(400), until, lanes });
      const startedMs = performance.now();
      await nodes().restart(AWAY);
      const stats = await untilCaughtUp(nodes());
      console.log(`${acknowledged.length} writes, caught up ${seconds(startedMs)} s after its start:`, stats);
      expect(stats.transfers).toBeGreaterThan(0);
      await untilFoundAlone(nodes(), AWAY, TABLE, acknowledged);
    }, 600_000);
  });
});

const positive = (value: number): boolean => value > 0;
const seconds = (sinceMs: number): string => ((performance.now() - sinceMs) / 1_000).toFixed(1);

/**
 * Kills the node and writes exactly `count` items through the others, for tests that depend on the total size. Returns
 * the items' ids.
 */
async function writeCountWithoutIt(nodes: LocalNodes, count: number): Promise<string[]> {
  await nodes.kill(AWAY);
  const endpoints = OTHERS.map((i) => nodes.grpc[i]!);
  const client = new CoveyClient({ endpoints, requestTimeoutMs: WAIT_MS });
  const ids = Array.from({ length: count }, (_, i) => `counted-${i}`);
  const left = [...ids];
  const lane = async (): Promise<void> => {
    for (let id = left.pop(); id !== undefined; id = left.pop()) {
      const item = { id, text: `message ${id}`, filling: FILLING };
      await client.putItem({ tableName: TABLE, item });
    }
  };
  await Promise.all(Array.from({ length: LANES }, lane));
  client.close();
  return ids;
}

/** Kills the node and writes through the others until `until` resolves. Returns the acknowledged ids. */
async function writeWithoutIt(
  nodes: LocalNodes,
  options: { filling: string; until: (writer: Writer) => Promise<void>; lanes?: number },
): Promise<string[]> {
  const { filling, until, lanes = LANES } = options;
  const client = new CoveyClient({ endpoints: OTHERS.map((i) => nodes.grpc[i]!), ...PATIENT_CLIENT });
  const put = (id: string): Promise<unknown> =>
    client.putItem({ tableName: TABLE, item: { id, text: `message ${id}`, filling } });
  const writer = new Writer(Array.from({ length: lanes }, () => put));
  try {
    await writer.more(LANES);
    await nodes.kill(AWAY);
    await until(writer);
  } finally {
    await writer.stop();
    client.close();
  }
  return writer.acknowledged;
}

interface Stats {
  readonly handedOver: number;
  /** Entries dropped for exceeding the hint limits. */
  readonly dropped: number;
  /** Partition copies that the node has completed. */
  readonly transfers: number;
  readonly transferBytes: number;
}

async function statsOf(nodes: LocalNodes): Promise<Stats> {
  const ofOthers = async (name: string): Promise<number> => {
    const each = await Promise.all(OTHERS.map((i) => metricOf(nodes.admin[i]!, name)));
    return each.reduce((sum, value) => sum + value, 0);
  };
  const ofIt = async (name: string): Promise<number> =>
    nodes.isRunning(AWAY) ? metricOf(nodes.admin[AWAY]!, name) : 0;
  return {
    handedOver: await ofOthers("covey_hints_handed_over_entries_total"),
    dropped: await ofOthers("covey_hints_dropped_entries_total"),
    transfers: await ofIt("covey_transfers_finished_total"),
    transferBytes: await ofIt("covey_transfer_bytes_total"),
  };
}

/** Resolves once no node holds any hints. */
async function untilCaughtUp(nodes: LocalNodes): Promise<Stats> {
  const kept = async (): Promise<number> => {
    const each = await Promise.all(nodes.admin.map((admin) => metricOf(admin, "covey_hints_entries")));
    return each.reduce((sum, value) => sum + value, 0);
  };
  const waiting = (): Promise<number> => metricOf(nodes.admin[AWAY]!, "covey_partitions_incomplete");
  await untilMetric("hints kept", kept, (entries) => entries === 0);
  await untilMetric("incomplete partitions", waiting, (partitions) => partitions === 0);
  return statsOf(nodes);
}

/**
 * Keeps the node down for `count` writes, and then until its peers start dropping hints. Checks that it gets a complete
 * copy after restarting.
 */
async function expectCopyAfter(count: number, nodes: LocalNodes): Promise<void> {
  const dropped = async () => (await statsOf(nodes)).dropped;
  const acknowledged = await writeWithoutIt(nodes, {
    filling: FILLING,
    until: async (writer) => {
      await writer.more(count);
      await untilMetric("hints dropped", dropped, positive);
    },
  });
  await nodes.restart(AWAY);
  // Dropped hints do not show up as a backlog, so wait until the node has noticed the gap and fetched a copy.
  await untilMetric("copies", async () => (await statsOf(nodes)).transfers, positive);
  await untilCaughtUp(nodes);
  await untilFoundAlone(nodes, AWAY, TABLE, acknowledged);
}
