/**
 * Goal: a disk that hangs silently disrupts the cluster for a few seconds at most. The node reports not ready, other
 * nodes lead its partitions, its own clients are still served, and it recovers by itself when the disk does. Method:
 * freeze its file system, so that every write blocks instead of failing.
 */
import { beforeAll, describe, expect, it } from "vitest";
import { Pace } from "../../chaos/load/pace.js";
import { needs } from "../../harness/requirements.js";
import { adminPage } from "../../support/admin-page.js";
import { untilFoundAlone } from "../support/alone.js";
import { createMessageTable, missing, putBySdk, sdkClient } from "../support/message-table.js";
import { until } from "../support/waiting.js";
import { useNodes } from "../support/use-nodes.js";
import { Writer } from "../support/writer.js";
import { useLoopDisks } from "./use-disks.js";

const TABLE = "messages";
const LANES = 12;
const WRITES = 300;
const VICTIM = 1;
const OTHERS = [0, 2];

interface Status {
  readonly node: { readonly nodeId: string };
  readonly partitions: readonly { readonly leader?: string; readonly leading: boolean }[];
}

describe("a frozen disk", needs("loop disks"), () => {
  const disks = useLoopDisks();
  const nodes = useNodes({
    environment: {
      COVEY_PARTITIONS: "8",
      COVEY_BALLAST_SIZE: "0",
      COVEY_DISK_STALL: "1s",
      COVEY_DISK_HANG: "3s",
    },
    disk: (i) => disks()[i]!.path,
  });
  beforeAll(() => createMessageTable(nodes().http[0]!, TABLE));

  it("makes its node unready and moves leadership to other nodes, and the node recovers when the disk responds", async () => {
    const clients = OTHERS.map((i) => sdkClient(nodes().http[i]!));
    const pace = new Pace();
    const restUntil = (what: string, isSo: () => Promise<boolean>) => pace.restDuring(until(what, isSo));
    const writer = new Writer(
      Array.from({ length: LANES }, (_, lane) => pace.paced(putBySdk(clients[lane % 2]!, TABLE))),
    );
    const client = sdkClient(nodes().http[VICTIM]!);
    await writer.more(WRITES);
    const { node, partitions } = (await nodes().status(VICTIM)) as Status;
    expect(partitions.some(({ leading }) => leading)).toBe(true);
    const pid = nodes().pid(VICTIM);

    writer.measureAnew();
    disks()[VICTIM]!.freeze();
    try {
      await writer.more(WRITES);
      await restUntil("the others lead", async () => {
        const each = (await Promise.all(OTHERS.map((i) => nodes().status(i)))) as Status[];
        return each.every((status) => status.partitions.every(({ leader }) => leader !== node.nodeId));
      });
      await restUntil("it is not live", async () => (await page("livez")).status === 503);
      const readiness = await page("readyz");
      expect(readiness.status).toBe(503);
      expect(await readiness.text()).toMatch(/the disk has not responded for \d+ ms/);
      await writer.more(WRITES);
      // The frozen node still serves its clients by forwarding to the others.
      const found = writer.acknowledged.slice(-100);
      expect(await missing(client, TABLE, found, { consistent: true })).toEqual([]);
      expect(await missing(client, TABLE, found.slice(0, 20), { consistent: false })).toEqual([]);
      await putBySdk(client, TABLE)("through the frozen node");
    } finally {
      disks()[VICTIM]!.thaw();
    }
    console.log(
      `frozen disk: no write was acknowledged for ${writer.gapMsMax.toFixed()} ms, the slowest took ${writer.writeMsMax.toFixed()} ms`,
    );
    await restUntil("it is ready again", async () => (await page("readyz")).status === 200);
    await restUntil("it is live again", async () => (await page("livez")).status === 200);
    await writer.more(LANES);
    await writer.stop();
    expect(nodes().pid(VICTIM)).toBe(pid);

    await untilFoundAlone(nodes(), VICTIM, TABLE, writer.acknowledged);
    for (const one of [client, ...clients]) one.destroy();
  });

  function page(name: "livez" | "readyz"): Promise<Response> {
    return adminPage(`${nodes().admin[VICTIM]!}/${name}`);
  }
});
