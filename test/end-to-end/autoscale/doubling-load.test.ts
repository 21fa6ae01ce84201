/**
 * Goal: when the load doubles and then falls, the cluster scales up once and down once. Two autoscalers run, and this
 * must hold even if the active one is killed in the middle of a step. Method: as in autoscale.test.ts. The CPU target
 * is derived from this machine's usage under the initial load. `npm run test:long autoscale` runs it and prints the
 * timeline.
 */
import { setTimeout as delay } from "node:timers/promises";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { IS_LONG } from "../../harness/mode.js";
import { ask } from "../support/topology-admin.js";
import { until } from "../support/patience.js";
import { AutoscaledCluster } from "./autoscaled-cluster.js";

const WRITES_PER_SECOND = 60;
const MEASURE_MS = 20_000;
const STEADY_MS = 45_000;
/** CPU target as a multiple of the initial usage. Doubling the load then needs four or five nodes. */
const TARGET = 1.35;

describe.runIf(IS_LONG)("load that doubles and falls", () => {
  let cluster: AutoscaledCluster;
  beforeAll(async () => {
    cluster = await AutoscaledCluster.start({ max: 5, partitions: 32 });
  });
  afterAll(() => cluster.remove());

  /** Measures CPU usage as a fraction of one core, averaged over time and the bootstrap nodes. */
  async function cpuUse(): Promise<number> {
    const read = async (): Promise<number> => {
      const loads = cluster.nodes.admin
        .slice(0, 3)
        .map((admin) => ask<{ mainThreadMs: number }>(admin, "/load"));
      return (await Promise.all(loads)).reduce((sum, { mainThreadMs }) => sum + mainThreadMs / 3, 0);
    };
    const before = await read();
    await delay(MEASURE_MS);
    return ((await read()) - before) / MEASURE_MS;
  }

  it("is followed by as many nodes as it needs, and by no others", async () => {
    const { pods, timeline, writer } = cluster;
    writer.perSecond = WRITES_PER_SECOND;
    await delay(MEASURE_MS);
    const use = await cpuUse();
    const target = ((use * 100 * TARGET) as number).toFixed(1);
    timeline.say(
      `${WRITES_PER_SECOND} writes/s take ${(use * 100).toFixed(1)} % of a core on each node; target ${target} %`,
    );
    const options = ["--target-cpu", target, "--interval", "2s", "--up-after", "16s", "--down-after", "45s"];
    const first = cluster.autoscale(...options);
    await first.shown(/nothing to do/);
    const second = cluster.autoscale(...options);
    await second.shown(/waiting, because .* is active/);
    await delay(STEADY_MS);
    expect(timeline.replicas).toEqual([3]);

    timeline.say("load doubles");
    writer.perSecond = 2 * WRITES_PER_SECOND;
    await first.shown(/replicas 3 to 4: CPU is/);
    timeline.say("the first autoscaler is killed");
    first.signal("SIGKILL");
    await first.ended;
    await until("there are more nodes", () => timeline.isSteadyWith(4) || timeline.isSteadyWith(5));
    await delay(2 * STEADY_MS);

    timeline.say("load falls to a quarter");
    writer.perSecond = WRITES_PER_SECOND / 2;
    await second.shown(/replicas 4 to 3: the decommissioned node has left/);
    await pods.settle();
    await delay(STEADY_MS);
    second.signal("SIGTERM");
    expect([await second.ended, second.errors]).toEqual([0, ""]);
    timeline.addLog("first", first);
    timeline.addLog("second", second);

    const highest = Math.max(...timeline.replicas);
    expect(timeline.replicas).toEqual(highest === 4 ? [3, 4, 3] : [3, 4, 5, 4, 3]);
    expect(timeline.membersMin).toBe(3);
    expect(pods.crashes).toEqual([]);
    expect(await cluster.lostWrites()).toEqual([]);
    timeline.say(`${writer.acknowledged.length} acknowledged writes, none lost`);
  });
});
