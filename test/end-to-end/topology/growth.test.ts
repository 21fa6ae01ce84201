/**
 * Goal: topology changes under load lose no acknowledged write and preserve linearizability.
 * Method: clients on every node record their histories while 3 nodes grow to 5, one is decommissioned, one is killed
 * and replaced, and the cluster shrinks back to 3. Clients do not retry, and avoid a node for a second after it refuses
 * them.
 *
 * `npm run test:long members` runs a larger version for measurements, with continuous load and more partitions and data.
 */
import { rmSync } from "node:fs";
import { setTimeout as delay } from "node:timers/promises";
import { describe, expect, it } from "vitest";
import { IS_LONG } from "../../harness/mode.js";
import { MemberLoad, type MemberLoadOptions } from "./member-load.js";
import { until } from "../support/waiting.js";
import { carryOut, untilAtRest } from "../support/topology-admin.js";
import { QUICK_DEATHS, useNodes } from "../support/use-nodes.js";

interface Size {
  readonly partitions: number;
  /** How long the load runs between changes, as a baseline. */
  readonly steadyMs: number;
  /** How long the load runs before the first change, so that there is data to copy. */
  readonly warmUpMs: number;
  readonly load: Omit<MemberLoadOptions, "endpoints">;
}

const SHORT: Size = {
  // Enough that a join, a replacement and a decommission each have more moves than may run at a time.
  partitions: 16,
  steadyMs: 500,
  warmUpMs: 0,
  load: { clients: 2 },
};
const LONG: Size = {
  partitions: 128,
  steadyMs: 15_000,
  warmUpMs: 60_000,
  load: { clients: 3, pauseFactor: 0, paddingBytes: 1_000 },
};
const SIZE = IS_LONG ? LONG : SHORT;

describe("a cluster under load", () => {
  const environment = { COVEY_PARTITIONS: String(SIZE.partitions) };
  const nodes = useNodes({
    count: 5,
    initialMembers: 3,
    environment,
    ...(!IS_LONG && { tuning: QUICK_DEATHS }),
  });

  it("loses no write while it grows from 3 to 5 nodes, replaces a dead node and shrinks back to 3", async () => {
    let used = [0, 1, 2];
    const load = await MemberLoad.start({ endpoints: () => used.map((i) => nodes().http[i]!), ...SIZE.load });
    const { stats } = load;
    const rest = <T>(wait: Promise<T>): Promise<T> => (IS_LONG ? wait : load.restDuring(wait));
    const settle = async (members: readonly number[]): Promise<void> => {
      const admins = members.map((i) => nodes().admin[i]!);
      const names = members.map((i) => `node-${i + 1}`);
      // One node is cheaper to poll, and the others follow it closely.
      await untilAtRest(admins.slice(-1), names);
      await untilAtRest(admins, names);
      used = [...members];
      stats.beginStep(`${members.length} nodes, at rest`);
      await delay(SIZE.steadyMs);
    };
    if (SIZE.warmUpMs > 0) stats.beginStep("first data");
    await delay(SIZE.warmUpMs);
    await settle(used);

    stats.beginStep("3 nodes grow to 5");
    await rest(Promise.all([nodes().restart(3), nodes().restart(4)]));
    await settle([0, 1, 2, 3, 4]);

    stats.beginStep("node-2 decommissioned");
    await carryOut(nodes().admin[0]!, { change: "decommission", node: "node-2" });
    await settle([0, 2, 3, 4]);
    expect(await rest(nodes().ended(1))).toBe("exit code 0");

    stats.beginStep("node-1 killed and replaced");
    await nodes().kill(0);
    rmSync(nodes().dataDirectory(0), { recursive: true });
    await rest(nodes().restart(0));
    await settle([0, 2, 3, 4]);

    stats.beginStep("node-4 decommissioned");
    await carryOut(nodes().admin[2]!, { change: "decommission", node: "node-4" });
    await settle([0, 2, 4]);
    expect(await rest(nodes().ended(3))).toBe("exit code 0");

    await until("enough requests have succeeded", () => stats.successes > 500);
    await load.stop();
    console.log(stats.table());
    expect(stats.errorRate).toBeLessThan(0.1);
    console.log(await load.check());
  }, 900_000);
});
