/**
 * Goal: the sudden loss of any one node loses no acknowledged write and stalls writers only briefly. Method: clients
 * write through the other two nodes. Random ids reach every partition, including the third that the killed node led.
 * The node is restarted during the writes, and is then read alone to check that it caught up (alone.ts).
 */
import { beforeAll, describe, expect, it } from "vitest";
import { CoveyClient } from "../../client/index.js";
import { IS_LONG, SEED } from "../harness/mode.js";
import { untilFoundAlone } from "../end-to-end/support/alone.js";
import {
  createMessageTable,
  missing,
  putByCovey,
  putBySdk,
  sdkClient,
} from "../end-to-end/support/message-table.js";
import { useNodes } from "../end-to-end/support/use-nodes.js";
import { Writer, type Put } from "../end-to-end/support/writer.js";

const TABLE = "messages";
const LANES = 8;
/** `npm run test:long kills` kills each node in turn. */
const VICTIMS = IS_LONG ? [0, 1, 2] : [SEED % 3];
/** Writes per writer. The two writers' random ids hit all 64 partitions almost certainly. */
const WRITES = 750;
/** Longest time that a write may take. A few seconds is typical, but a busy machine can take longer. */
const WRITE_MS_MAX = 60_000;

describe("with one of three nodes killed", () => {
  const nodes = useNodes();
  beforeAll(() => createMessageTable(nodes().http[0]!, TABLE));

  it.each(VICTIMS)(
    "clients of the other two lose no write, and the killed node (%i) catches up after a restart",
    async (victim) => {
      const others = [0, 1, 2].filter((i) => i !== victim);
      const sdkClients = others.map((i) => sdkClient(nodes().http[i]!));
      const coveyClient = new CoveyClient({ endpoints: others.map((i) => nodes().grpc[i]!) });
      const writers = {
        "AWS SDK": new Writer(lanes((lane) => putBySdk(sdkClients[lane % 2]!, TABLE))),
        CoveyClient: new Writer(lanes(() => putByCovey(coveyClient, TABLE))),
      };
      const each = Object.values(writers);
      await Promise.all(each.map((writer) => writer.more(WRITES)));
      expect(await leadingCount(victim)).toBeGreaterThan(0);

      for (const writer of each) writer.measureAnew();
      expect(await nodes().kill(victim)).toBe("signal SIGKILL");
      await Promise.all(each.map((writer) => writer.more(WRITES)));
      for (const [name, { gapMsMax, writeMsMax }] of Object.entries(writers)) {
        console.log(
          `node ${victim} killed: ${name} got no response for ${gapMsMax.toFixed()} ms, its slowest write took ${writeMsMax.toFixed()} ms`,
        );
        expect(writeMsMax).toBeLessThan(WRITE_MS_MAX);
      }

      await nodes().restart(victim);
      await Promise.all(each.map((writer) => writer.stop()));
      const acknowledged = each.flatMap((writer) => writer.acknowledged);
      const client = sdkClient(nodes().http[victim]!);
      expect(await missing(client, TABLE, acknowledged, { consistent: true })).toEqual([]);
      await untilFoundAlone(nodes(), victim, TABLE, acknowledged);
      for (const one of [client, ...sdkClients]) one.destroy();
      coveyClient.close();
    },
  );

  function lanes(putOf: (lane: number) => Put): Put[] {
    return Array.from({ length: LANES }, (_, lane) => putOf(lane));
  }

  /** Returns the number of partitions that node `i` leads. */
  async function leadingCount(i: number): Promise<number> {
    const { partitions } = (await nodes().status(i)) as { partitions: { leading: boolean }[] };
    return partitions.filter(({ leading }) => leading).length;
  }
});
