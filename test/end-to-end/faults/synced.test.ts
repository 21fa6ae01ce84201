/**
 * Goal: a write is acknowledged only once a majority has it on stable storage. Method: strace records every sync system
 * call while one client writes one item at a time. Between request and response, at least two nodes must have started
 * and finished a sync of their journal or write-ahead log. With `durability: os`, nodes may only sync periodically and
 * on ballot changes, which is far less often than once per write.
 */
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { needs } from "../../harness/requirements.js";
import { createMessageTable, putBySdk, sdkClient } from "../support/message-table.js";
import { readSyncs, tracedTo, type Sync } from "./sync-trace.js";
import { useNodes } from "../support/use-nodes.js";

const TABLE = "messages";
const WRITES = 100;
const PARTITIONS = 8;
const CLOCK_TICKS = 20;
const WAL = /\/(\d+\.log|journal)$/;
/** In each interval, a node that takes writes syncs a checkpoint and its store's generation (R16). */
const UPKEEP_MS = 1_000;
const SYNCS_PER_UPKEEP = 2;
const NODES = 3;

interface Seen {
  /** Number of writes during which a majority of nodes synced their logs. */
  readonly synced: number;
  /** Total log syncs on all nodes between the first write and the last. */
  readonly syncs: number;
  readonly durationMs: number;
}

describe.each([
  {
    durability: "fsync",
    says: "is synced on a majority before it is acknowledged",
    holds: ({ synced }: Seen) => expect(synced).toBe(WRITES),
  },
  {
    durability: "os",
    says: "is acknowledged without waiting for a sync",
    // Allow for each node's background syncs, and for one ballot change per group.
    holds: ({ syncs, durationMs }: Seen) =>
      expect(syncs).toBeLessThanOrEqual(
        NODES * (SYNCS_PER_UPKEEP * (durationMs / UPKEEP_MS + 1) + PARTITIONS + 1),
      ),
  },
])("with durability $durability a write", needs("strace"), ({ durability, says, holds }) => {
  const trace = (i: number, directory: string): string => join(directory, `syncs-of-node-${i}`);
  const nodes = useNodes({
    environment: { COVEY_DURABILITY: durability, COVEY_PARTITIONS: `${PARTITIONS}` },
    wrapper: (i, directory) => tracedTo(trace(i, directory)),
  });

  it(says, async () => {
    const client = sdkClient(nodes().http[0]!);
    await createMessageTable(nodes().http[0]!, TABLE);
    const put = putBySdk(client, TABLE);
    // Warm up. The first write to each partition acquires a ballot, which is always synced.
    for (let i = 0; i < 100; i++) await put(`first-${i}`);
    const wallMs = wallClock();
    const writes: { sentMs: number; repliedMs: number }[] = [];
    for (let i = 0; i < WRITES; i++) {
      const sentMs = wallMs();
      await put(`then-${i}`);
      writes.push({ sentMs, repliedMs: wallMs() });
    }
    client.destroy();
    await nodes().stopAll();

    const syncsByNode = [0, 1, 2].map((i) => {
      const syncs = readSyncs(trace(i, nodes().directory));
      return syncs.filter(({ path }) => path.startsWith(nodes().dataDirectory(i)) && WAL.test(path));
    });
    const isDuring = ({ startMs, endMs }: Sync, sentMs: number, repliedMs: number): boolean =>
      startMs >= sentMs && endMs <= repliedMs;
    const counts = writes.map(
      ({ sentMs, repliedMs }) =>
        syncsByNode.filter((syncs) => syncs.some((sync) => isDuring(sync, sentMs, repliedMs))).length,
    );
    const [firstMs, lastMs] = [writes[0]!.sentMs, writes.at(-1)!.repliedMs];
    holds({
      synced: counts.filter((count) => count >= 2).length,
      syncs: syncsByNode.flat().filter((sync) => isDuring(sync, firstMs, lastMs)).length,
      durationMs: lastMs - firstMs,
    });
  });
});

/**
 * Returns a clock that matches strace's and is more precise than Date.now(). The wall clock may have been adjusted
 * since the process started, so this calibrates against the moments when Date.now() changes. It samples several of
 * them, because a sample is off if the process is preempted at that moment.
 */
function wallClock(): () => number {
  let sinceMs = -Infinity;
  for (let ticks = 0; ticks < CLOCK_TICKS; ticks++) {
    const before = Date.now();
    let tick = before;
    while (tick === before) tick = Date.now();
    sinceMs = Math.max(sinceMs, tick - performance.now());
  }
  return () => sinceMs + performance.now();
}
