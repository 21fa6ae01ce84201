/**
 * Goal: a node detects a flipped bit on its disk and repairs it from the other nodes, whether the bit is in the
 * write-ahead log, a stored item, a stored log entry or the database's metadata. Method: flip the bit in the file while
 * the node is down, then check the repair by reading from that node alone (alone.ts).
 */
import { existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { beforeAll, describe, expect, it } from "vitest";
import { BLOCK_BYTES } from "../../../storage/journal/journal-record.js";
import { IS_LONG } from "../../harness/mode.js";
import { untilFoundAlone } from "../support/alone.js";
import { createMessageTable, putBySdk, sdkClient } from "../support/message-table.js";
import { until } from "../support/waiting.js";
import { useNodes } from "../support/use-nodes.js";
import { Writer } from "../support/writer.js";

const TABLE = "messages";
const LANES = 12;
const WRITES = 300;

describe("a flipped bit on a node's disk", () => {
  const nodes = useNodes({
    environment: {
      COVEY_PARTITIONS: "8",
      COVEY_BALLAST_SIZE: "0",
      COVEY_SCRUB_INTERVAL: "1s",
      // The test locates items in the files by their plaintext.
      COVEY_ENCRYPT_AT_REST: "false",
    },
  });
  const acknowledged: string[] = [];
  beforeAll(() => createMessageTable(nodes().http[0]!, TABLE));

  it("in the synced part of the write-ahead log keeps the node out of quorums until it is rebuilt from its peers", async () => {
    const victim = 0;
    await write();
    const wal = newest(victim, ".log");
    const offset = Math.floor(contentBytes(wal) / 3);
    // The watermark lags one update behind, and an update may already be in progress.
    // Wait for three updates to be sure that it covers the bit we flip.
    for (let update = 0; update < 3; update++) {
      const recorded = synced(victim);
      await until("the watermark advances", async () => {
        await write(LANES);
        return synced(victim) > recorded;
      });
    }
    await nodes().kill(victim);
    flip(wal, offset);
    // Wipe the journal, which still holds these few writes and would repair the damage. Keep its first record, so that
    // only the watermark reveals the loss.
    const journal = join(nodes().dataDirectory(victim), "store", "journal");
    writeFileSync(journal, readFileSync(journal).fill(0, BLOCK_BYTES));
    const before = nodes().log(victim).length;
    await nodes().restart(victim);
    const said = nodes().log(victim).slice(before);
    expect(said).toContain("the store lacks writes that were synced");
    await until("it is trusted again", () =>
      nodes().log(victim).slice(before).includes("store can vote again"),
    );
    await expectHealed(victim);
    await expectTrusted(victim);
  });

  it("in RocksDB's manifest makes the node discard its database and rebuild it from its peers", async () => {
    const victim = 0;
    await write(LANES);
    await nodes().kill(victim);
    flip(newest(victim, "MANIFEST-"), 200);
    const before = nodes().log(victim).length;
    await nodes().restart(victim);
    expect(nodes().log(victim).slice(before)).toContain("replacing corrupt store with an empty one");
    await expectHealed(victim);
    await expectTrusted(victim);
  });

  it.runIf(IS_LONG)(
    "in a replication log entry is detected after a restart, and the data is repaired from other replicas",
    async () => {
      const victim = 2;
      await write();
      await intoTables(victim);
      const before = flipInTable(victim, "log entry");
      nodes().launch(victim);
      await expectFound(victim, before);
      await expectHealed(victim);
    },
  );

  it.runIf(IS_LONG)(
    "in the last item of an SST file makes the node rebuild its whole database from its peers",
    async () => {
      const victim = 0;
      await write();
      await intoTables(victim);
      const before = flipInTable(victim, "last item");
      nodes().launch(victim);
      await expectFound(victim, before);
      await expectHealed(victim);
      expect(nodes().log(victim).slice(before)).toContain("replacing corrupt store");
    },
  );

  // This test runs last, because a compaction can still hit the corrupt block after the repair and make the node exit.
  it("in a stored item is detected by a background check, and the data is repaired from other replicas", async () => {
    const victim = 1;
    await write();
    await intoTables(victim);
    const before = flipInTable(victim, "item");
    nodes().launch(victim);
    await expectFound(victim, before);
    await expectHealed(victim);
  });

  /**
   * Moves all of node `i`'s data into SST files and leaves the node stopped. Restarting it once flushes the write-ahead
   * log.
   */
  async function intoTables(i: number): Promise<void> {
    await nodes().kill(i);
    await nodes().restart(i);
    await nodes().kill(i);
  }

  /**
   * Waits until the corruption is detected. If a scrub or startup hits the block, the partition is quarantined. If a
   * compaction hits it first, the node exits and rebuilds its store on the next start.
   */
  async function expectFound(i: number, before: number): Promise<void> {
    await until("it is found", async () => {
      await keepUp(i);
      return /"replica quarantined"|replacing corrupt store/.test(nodes().log(i).slice(before));
    });
  }

  /** Waits until the already launched node `i` is ready, restarting it whenever it exits, as a supervisor would. */
  async function keepUp(i: number): Promise<void> {
    for (;;) {
      try {
        return await nodes().untilReady(i);
      } catch (error) {
        if (nodes().isRunning(i)) throw error;
      }
      expect(await nodes().ended(i)).toBe("exit code 74");
      nodes().launch(i);
    }
  }

  async function write(count = WRITES): Promise<void> {
    const clients = nodes().http.map((endpoint) => sdkClient(endpoint));
    const writer = new Writer(
      Array.from({ length: LANES }, (_, lane) => putBySdk(clients[lane % clients.length]!, TABLE)),
    );
    await writer.more(count);
    await writer.stop();
    acknowledged.push(...writer.acknowledged);
    for (const client of clients) client.destroy();
  }

  /** Checks that node `i` has every acknowledged write in its own replicas. */
  async function expectHealed(i: number): Promise<void> {
    await untilFoundAlone(nodes(), i, TABLE, acknowledged, () => keepUp(i));
  }

  async function expectTrusted(i: number): Promise<void> {
    const identity = JSON.parse(readFileSync(join(nodes().dataDirectory(i), "covey.json"), "utf8")) as object;
    expect(identity).not.toHaveProperty("distrusted");
    await until(
      "nothing is left of it",
      () => !readdirSync(join(nodes().dataDirectory(i), "store")).includes("rocksdb.corrupt"),
    );
  }

  function database(i: number): string {
    return join(nodes().dataDirectory(i), "store", "rocksdb");
  }

  /** Returns the synced watermark, or 0 if the store has not recorded one yet. */
  function synced(i: number): number {
    const path = join(nodes().dataDirectory(i), "store", "synced");
    return existsSync(path) ? Number(readFileSync(path, "utf8")) : 0;
  }

  function newest(i: number, part: string): string {
    const names = readdirSync(database(i)).filter((name) => name.includes(part));
    return join(database(i), names.sort().at(-1)!);
  }

  /**
   * Flips a bit in a test message stored in an SST file, where each message appears first as an item and then in a log
   * entry. Returns the current length of the node's log output. Changes every file that contains the message, because a
   * node killed during a compaction may use either the old file or the new one.
   */
  function flipInTable(i: number, place: "item" | "last item" | "log entry"): number {
    const tables = readdirSync(database(i))
      .filter((name) => name.endsWith(".sst"))
      .map((name) => join(database(i), name));
    const placesOf = (id: string): { path: string; at: number }[] =>
      tables.flatMap((path) => {
        const bytes = readFileSync(path);
        const first = bytes.indexOf(`message ${id}`);
        const second = first < 0 ? -1 : bytes.indexOf(`message ${id}`, first + 1);
        return second < 0 ? [] : [{ path, at: place === "log entry" ? second : first }];
      });
    const messages = acknowledged.map(placesOf).filter((places) => places.length > 0);
    const chosen = messages.sort((a, b) => a[0]!.at - b[0]!.at).at(place === "last item" ? -1 : 0);
    if (chosen === undefined) throw new Error("no table holds both an item and its log entry");
    for (const { path, at } of chosen) flip(path, at);
    return nodes().log(i).length;
  }
});

function flip(path: string, at: number): void {
  const bytes = readFileSync(path);
  bytes[at]! ^= 1;
  writeFileSync(path, bytes);
}

/** Returns the length of a write-ahead log without its trailing zero padding. */
function contentBytes(path: string): number {
  const bytes = readFileSync(path);
  return bytes.findLastIndex((byte) => byte !== 0) + 1;
}
