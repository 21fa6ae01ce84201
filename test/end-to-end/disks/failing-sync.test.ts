/**
 * Goal: slow syncs only make writes slower. A failed sync makes the node exit immediately, with one log line and no
 * retry (R15). The other nodes keep serving, and the node catches up once its disk works again. Method: a preloaded
 * library delays or fails the syncs of Node.js and RocksDB at run time.
 */
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { Pace } from "../../chaos/load/pace.js";
import { needs } from "../../harness/requirements.js";
import { SyncShim } from "../../support/sync-shim.js";
import { untilFoundAlone } from "../support/alone.js";
import { createMessageTable, putBySdk, sdkClient } from "../support/message-table.js";
import { useNodes } from "../support/use-nodes.js";
import { Writer } from "../support/writer.js";

const TABLE = "messages";
const LANES = 12;
const WRITES = 300;
const SLOW_MS = 80;
const VERY_SLOW_MS = 1_500;

describe("disk syncs", needs("gcc"), () => {
  let shim: SyncShim;
  beforeAll(() => {
    shim = new SyncShim();
  });
  afterAll(() => shim.remove());
  const nodes = useNodes({
    environment: { COVEY_PARTITIONS: "8", COVEY_BALLAST_SIZE: "0" },
    wrapper: (i) => shim.wrapper(i),
  });
  beforeAll(() => createMessageTable(nodes().http[0]!, TABLE));

  it("that are slow on every node do not stop the cluster, and no write is acknowledged before its sync", async () => {
    for (const i of [0, 1, 2]) shim.control(i, { delayMs: SLOW_MS });
    const { writer, durationsMs } = timedWriter();
    await writer.more(WRITES);
    expect(Math.min(...durationsMs)).toBeGreaterThanOrEqual(SLOW_MS);
    for (const i of [0, 1, 2]) shim.control(i, {});
    await writer.stop();
    await untilFoundAlone(nodes(), 0, TABLE, writer.acknowledged);
  });

  it("that are slow on one node do not make every write wait for that node", async () => {
    shim.control(1, { delayMs: VERY_SLOW_MS });
    const { writer, durationsMs } = timedWriter();
    await writer.more(WRITES);
    shim.control(1, {});
    await writer.stop();
    expect(Math.min(...durationsMs)).toBeLessThan(VERY_SLOW_MS);
    await untilFoundAlone(nodes(), 1, TABLE, writer.acknowledged);
  });

  it("that fail on one node make it exit with a one-line error; the others keep serving, and it can rejoin", async () => {
    const clients = [0, 2].map((i) => sdkClient(nodes().http[i]!));
    const pace = new Pace();
    const writer = new Writer(
      Array.from({ length: LANES }, (_, lane) => pace.paced(putBySdk(clients[lane % 2]!, TABLE))),
    );
    await writer.more(WRITES);
    const logBytes = nodes().log(1).length;
    shim.control(1, { failing: true });
    expect(await nodes().ended(1)).toBe("exit code 74");
    const said = nodes().log(1).slice(logBytes).split("\n");
    expect(said.filter((line) => line.startsWith("covey: "))).toEqual([
      expect.stringMatching(
        /^covey: the store failed: EIO: i\/o error, (f(data)?sync|write) \(data directory .+\)$/,
      ),
    ]);
    expect(said.filter((line) => line.includes('"level":"fatal"'))).toHaveLength(1);
    await writer.more(WRITES);
    await expect(pace.restDuring(nodes().restart(1))).rejects.toThrow(
      /exit code 1\): .+ cannot be written: .*Input\/output error/,
    );
    await nodes().ended(1);

    shim.control(1, {});
    await pace.restDuring(nodes().restart(1));
    await writer.more(LANES);
    await writer.stop();
    await untilFoundAlone(nodes(), 1, TABLE, writer.acknowledged);
    for (const client of clients) client.destroy();
  });

  /** Starts a writer on all nodes and records the duration of each successful attempt. */
  function timedWriter(): { writer: Writer; durationsMs: number[] } {
    const durationsMs: number[] = [];
    const puts = Array.from({ length: LANES }, (_, lane) => {
      const put = putBySdk(sdkClient(nodes().http[lane % 3]!), TABLE);
      return async (id: string) => {
        const startedMs = performance.now();
        await put(id);
        durationsMs.push(performance.now() - startedMs);
      };
    });
    return { writer: new Writer(puts), durationsMs };
  }
});
