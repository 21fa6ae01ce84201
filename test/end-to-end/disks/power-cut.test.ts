/**
 * Goal: a power cut under load, on one machine or on all of them, loses no acknowledged write, and every node recovers
 * by itself. Method: each node has its own file system on a loop device. Shutting the file system down discards
 * everything that was not synced. The test then kills the node, remounts the file system and restarts the node.
 */
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { IS_LONG } from "../../harness/mode.js";
import { Pace } from "../../chaos/load/pace.js";
import { needs } from "../../harness/requirements.js";
import { untilFoundAlone } from "../support/alone.js";
import { createMessageTable, missing, putBySdk, sdkClient } from "../support/message-table.js";
import { useNodes } from "../support/use-nodes.js";
import { Writer } from "../support/writer.js";
import { useLoopDisks } from "./use-disks.js";

const TABLE = "messages";
const LANES = 12;
const WRITES = 500;
/** Number of power cuts. `npm run test:long disks` does more. */
const ROUNDS = IS_LONG ? 5 : 1;

describe("a power cut", needs("loop disks"), () => {
  const disks = useLoopDisks();
  const nodes = useNodes({
    environment: { COVEY_PARTITIONS: "8", COVEY_BALLAST_SIZE: "0" },
    disk: (i) => disks()[i]!.path,
  });
  const pace = new Pace();
  const acknowledged: string[] = [];
  beforeAll(() => createMessageTable(nodes().http[0]!, TABLE));
  afterAll(() => console.log(`${acknowledged.length} acknowledged writes were all found`));

  it.each(ROUNDS > 1 ? [0, 1, 2] : [1])(
    "on node %i's machine loses no acknowledged write",
    async (victim) => {
      const others = [0, 1, 2].filter((i) => i !== victim);
      const writer = startWriter(others);
      await writer.more(WRITES);
      await cutPower([victim]);
      await writer.more(WRITES);
      await pace.restDuring(disks()[victim]!.restorePower());
      await pace.restDuring(nodes().restart(victim));
      await writer.more(LANES);
      await writer.stop();
      acknowledged.push(...writer.acknowledged);
      await expectAllFound(victim);
    },
  );

  it("on all machines simultaneously loses no acknowledged write", async () => {
    for (let round = 0; round < ROUNDS; round++) {
      const writer = startWriter([0, 1, 2]);
      await writer.more(WRITES);
      await cutPower([0, 1, 2]);
      for (const disk of disks()) await pace.restDuring(disk.restorePower());
      await pace.restDuring(nodes().startAll());
      await writer.more(LANES);
      await writer.stop();
      acknowledged.push(...writer.acknowledged);
      for (const i of [0, 1, 2]) await expectAllFound(i);
    }
  });

  function startWriter(targets: readonly number[]): Writer {
    const clients = targets.map((i) => sdkClient(nodes().http[i]!));
    return new Writer(
      Array.from({ length: LANES }, (_, lane) =>
        pace.paced(putBySdk(clients[lane % clients.length]!, TABLE)),
      ),
    );
  }

  async function cutPower(victims: readonly number[]): Promise<void> {
    for (const i of victims) disks()[i]!.cutPower();
    await Promise.all(victims.map((i) => nodes().kill(i)));
  }

  /** Checks that node `i` returns every acknowledged write, including from its own replicas alone. */
  async function expectAllFound(i: number): Promise<void> {
    const client = sdkClient(nodes().http[i]!);
    expect(await missing(client, TABLE, acknowledged, { consistent: true })).toEqual([]);
    client.destroy();
    await untilFoundAlone(nodes(), i, TABLE, acknowledged);
  }
});
