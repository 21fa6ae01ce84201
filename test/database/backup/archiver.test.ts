import { afterEach, describe, expect, it } from "vitest";
import type { ArchiveTuning } from "../../../database/backup/archive/archive-context.js";
import { readCatalog } from "../../../database/backup/objects/catalog.js";
import type { Point } from "../../../database/backup/objects/point.js";
import { readPoint } from "../../../database/backup/objects/read-point.js";
import { pointIn } from "../../../database/backup/records/archive-record.js";
import { readHead } from "../../../database/backup/records/head.js";
import { RecordKind } from "../../../core/record-kind.js";
import { runFor, runThrough, runUntil } from "../../support/run-clock.js";
import { SingleNode } from "../../support/single-node.js";
import { createTable, tableRequest } from "../../support/tables.js";

const { signal } = new AbortController();
const started: SingleNode[] = [];
afterEach(() => Promise.all(started.splice(0).map((node) => node.database.stop())));

async function startNode(tuning: Partial<ArchiveTuning> = {}) {
  const node = new SingleNode({ partitionCount: 2, backup: { tuning, pageBytes: 200 } });
  started.push(node);
  node.database.start();
  await node.run("CreateTable", tableRequest("Orders", "id:S"));
  const { clock } = node;
  const { archives, archiver, stores, scratch, changes } = node.database.backup;
  const table = () => node.tables.described("Orders").table;
  const read = async (point: Point): Promise<string[]> => {
    const found: string[] = [];
    const reading = (async () => {
      for await (const { items } of readPoint(await stores.own(signal), point, { scratch, clock, signal }))
        for (const item of items) {
          const { id, v } = JSON.parse(Buffer.from(item).toString()) as Record<string, { S: string }>;
          found.push(`${id!.S}=${v!.S}`);
        }
    })();
    await runThrough(clock, reading);
    return found.sort();
  };
  return {
    node,
    clock,
    archives,
    archiver,
    stores,
    changes,
    table,
    read,
    put: (id: string, v: string) =>
      node.run("PutItem", { TableName: "Orders", Item: { id: { S: id }, v: { S: v } } }),
    enable: async (days = 35) => {
      await archiver.setRecovery("Orders", days, {});
      await runUntil(clock, () => archives.windowOf(table()).length > 0);
    },
    /** Returns a point after all writes so far, once it is restorable. */
    now: async () => {
      const second = await runThrough(clock, archiver.rounds.nextSecond());
      await runThrough(clock, archiver.rounds.untilPassed(second));
      return second;
    },
    readAt: (second: number) => read(pointIn(archives.windowOf(table()), { from: second, to: second })!),
    readPin: async (name: string) => {
      await runUntil(clock, () => archives.pointOf(name) !== "pending");
      return await read(archives.pointOf(name) as Point);
    },
    objects: (part: string) =>
      [...node.objects.objectsIn("covey-backups").keys()].filter((name) => name.includes(part)),
    changeRows: async () => {
      const rows = [...(await node.partitions.rows(0)), ...(await node.partitions.rows(1))];
      return rows.filter(({ key }) => key[0] === RecordKind.change).length;
    },
  };
}

describe("point-in-time recovery", () => {
  it("reads a table as of a given second, using the metadata in either the cluster or the object store", async () => {
    const t = await startNode();
    await t.put("a", "0");
    await t.enable();
    await t.put("b", "1");
    const first = await t.now();
    await t.put("a", "2");
    await t.node.run("DeleteItem", { TableName: "Orders", Key: { id: { S: "b" } } });
    const second = await t.now();
    expect(await t.readAt(t.archives.windowOf(t.table())[0]!.from)).toEqual(["a=0"]);
    expect(await t.readAt(first)).toEqual(["a=0", "b=1"]);
    const head = await readHead(await t.stores.own(signal), signal);
    expect(await t.read(pointIn(head!.spans, { from: second, to: second })!)).toEqual(["a=2"]);
  });

  it("archives changes every five seconds under writes, and once a minute when idle", async () => {
    const t = await startNode();
    await t.enable();
    const roundsIn = async (seconds: number, work?: () => Promise<unknown>): Promise<number> => {
      const ends = new Set<number>();
      for (let i = 0; i < seconds; i++) {
        await work?.();
        await runFor(t.clock, 1_000);
        ends.add(t.archives.end);
      }
      return ends.size - 1;
    };
    expect(await roundsIn(31, () => t.put("a", String(t.clock.nowMs)))).toBe(6);
    await roundsIn(15);
    expect(await t.changeRows()).toBe(0);
    expect(await roundsIn(120)).toBe(2);
  });

  it("catches up in several uploads after an object store outage, and leaves no gap in the restorable period", async () => {
    const t = await startNode({ roundBytesMax: 100 });
    await t.enable();
    t.node.objects.isAway = true;
    const ids = Array.from({ length: 20 }, (_, i) => `k${String(i).padStart(2, "0")}`);
    for (const id of ids) {
      await t.put(id, "1");
      await runFor(t.clock, 1_000);
    }
    t.node.objects.isAway = false;
    expect(await t.readAt(await t.now())).toEqual(ids.map((id) => `${id}=1`));
    expect(t.archives.gapsOf(t.table())).toEqual([]);
    expect(t.objects("/log/").length).toBeGreaterThan(1);
  });

  it("keeps up with a partition whose changes exceed the size limit of one upload", async () => {
    const t = await startNode({ roundBytesMax: 10 });
    await t.enable();
    for (let i = 0; i < 40; i++) {
      await t.put("a", String(i));
      await runFor(t.clock, 1_000);
    }
    expect(t.clock.nowMs / 1000 - t.archives.end).toBeLessThan(7);
  });

  it("reports a gap if changes were dropped during an object store outage, and resumes after the outage", async () => {
    const t = await startNode();
    await t.put("a", "0");
    await t.enable();
    const before = await t.now();
    t.node.objects.isAway = true;
    await t.put("a", "1");
    await runFor(t.clock, 2_000);
    const second = await runThrough(t.clock, t.archiver.rounds.nextSecond());
    for (const partition of [0, 1]) await t.changes.mark(partition, { second, trimBelow: second });
    await runUntil(t.clock, () => t.archives.gapsOf(t.table()).length > 0);
    await runFor(t.clock, 30_000);
    expect(t.archives.gapsOf(t.table())).toEqual([{ from: before + 1, to: undefined, reason: "backlog" }]);
    expect(t.table().derived?.archive).toBeUndefined();

    t.node.objects.isAway = false;
    await runUntil(t.clock, () => t.archives.windowOf(t.table()).length === 2);
    expect(await t.readAt(before)).toEqual(["a=0"]);
    expect(await t.readAt(await t.now())).toEqual(["a=1"]);
    await expect(t.archives.pin("p", t.table(), { from: second, to: second })).rejects.toMatchObject({
      code: "InvalidRestoreTimeException",
    });
  });

  it("leaves no gap if changes are dropped while the round that has read them waits for the store", async () => {
    const t = await startNode();
    await t.enable();
    await t.put("a", "1");
    let second = 0;
    t.node.objects.before = async (action, name) => {
      if (action !== "put" || !name.includes("/log/")) return;
      second = (await t.changes.readClock(0)).clock;
      for (const partition of [0, 1]) await t.changes.mark(partition, { second, trimBelow: second });
    };
    await t.now();
    expect(await t.readAt(await t.now())).toEqual(["a=1"]);
    expect(await t.readAt(second)).toEqual(["a=1"]);
    expect(t.archives.gapsOf(t.table())).toEqual([]);
  });

  it("starts a new restorable period when it is turned off and on again", async () => {
    const t = await startNode();
    await t.enable();
    const before = await t.now();
    await t.archiver.setRecovery("Orders", undefined, {});
    await t.enable();
    expect(t.archives.windowOf(t.table())[0]!.from).toBeGreaterThan(before);
  });
});

describe("a backup without point-in-time recovery", () => {
  it("contains only the writes made before the request, and stops capturing changes once it is stored", async () => {
    const t = await startNode();
    await t.put("a", "0");
    t.node.objects.isAway = true;
    await runThrough(t.clock, t.archiver.pinNow("backup", t.table()));
    await t.put("a", "1");
    await t.put("b", "1");
    t.node.objects.isAway = false;
    expect(await t.readPin("backup")).toEqual(["a=0"]);
    await runUntil(t.clock, () => t.archives.ended()[0]?.ended?.isCleared === true);
    await t.put("c", "1");
    expect(await t.changeRows()).toBe(0);
    expect(t.archiver.tablesWithWork()).toEqual([]);
  });
});

describe("many concurrent backup requests", () => {
  it("for one table each get a backup", async () => {
    const t = await startNode();
    const pins = Array.from({ length: 50 }, (_, i) => t.archiver.pinNow(`backup-${i}`, t.table()));
    expect(await runThrough(t.clock, Promise.all(pins))).not.toContain(undefined);
  });

  it("for different tables keep only a few partition reads in flight at a time", async () => {
    const t = await startNode();
    const names = Array.from({ length: 30 }, (_, i) => `Table${i}`);
    for (const name of names) await createTable(t.node, name, "id:S");
    const reads = { now: 0, most: 0 };
    const read = t.node.partitions.read.bind(t.node.partitions);
    t.node.partitions.read = async (...request) => {
      reads.most = Math.max(reads.most, ++reads.now);
      await new Promise<void>((resolve) => t.clock.after(1, resolve));
      return await read(...request).finally(() => reads.now--);
    };
    await Promise.all(names.map((name) => t.archiver.setRecovery(name, 35, {})));
    await runUntil(t.clock, () => t.archives.open().filter(({ bases }) => bases.length > 0).length === 30);
    expect(reads.most).toBeLessThan(15);
    await runThrough(
      t.clock,
      Promise.all(names.map((TableName) => t.node.run("DeleteTable", { TableName }))),
    );
    await runUntil(t.clock, () => t.node.tables.deleted().length === 0);
    await runThrough(t.clock, t.node.database.stop());
    expect(reads.most).toBeLessThan(25);
  });
});

describe("garbage collection of backup data", () => {
  const QUICK = { secondsPerDay: 20, garbagePollMs: 2_000 };

  it("keeps what the restorable period and on-demand backups need, and deletes the rest", async () => {
    const t = await startNode(QUICK);
    await t.put("a", "pinned");
    await t.enable(1);
    await runThrough(t.clock, t.archiver.pinNow("backup", t.table()));
    for (let i = 0; i < 120; i++) {
      await t.put("a", String(i));
      await runFor(t.clock, 1_000);
    }
    const { from, to } = t.archives.windowOf(t.table())[0]!;
    expect(to - from).toBeGreaterThanOrEqual(20);
    expect(to - from).toBeLessThan(30);
    await t.archives.pin("oldest", t.table(), { from, to: from });
    expect(await t.readPin("oldest")).toHaveLength(1);
    await t.archives.unpin("oldest");
    expect(await t.readPin("backup")).toEqual(["a=pinned"]);
    expect(t.objects("/log/").length).toBeLessThan(14);

    await t.archiver.setRecovery("Orders", undefined, {});
    await runFor(t.clock, 20_000);
    expect(await t.readPin("backup")).toEqual(["a=pinned"]);
    await t.archives.unpin("backup");
    await runUntil(t.clock, () => t.archives.ended().length === 0);
    expect([...t.objects("/log/"), ...t.objects("/base/")]).toEqual([]);
  });

  it("deletes change logs newer than an on-demand backup once point-in-time recovery is turned off", async () => {
    const t = await startNode(QUICK);
    await t.put("a", "pinned");
    await t.enable();
    await runThrough(t.clock, t.archiver.pinNow("backup", t.table()));
    for (let i = 0; i < 5; i++) {
      await t.put("a", String(i));
      await t.now();
    }
    expect(t.objects("/log/")).toHaveLength(5);
    await t.archiver.setRecovery("Orders", undefined, {});
    await runFor(t.clock, 10_000);
    expect(t.objects("/log/")).toHaveLength(1);
    expect(await t.readPin("backup")).toEqual(["a=pinned"]);

    const listed: string[] = [];
    t.node.objects.before = (action, name) => void (action === "list" && listed.push(name));
    await runFor(t.clock, 10_000);
    expect(listed.filter((name) => /base|log\//.test(name.replace("catalog/", "")))).toEqual([]);
  });

  it("does not mistake stray files, such as Thumbs.db, for backup metadata", async () => {
    const t = await startNode(QUICK);
    await t.enable();
    for (const name of ["a.partial", "b.partial", "desktop.ini", "Thumbs.db"])
      t.node.objects.objectsIn("covey-backups").set(`test-cluster/head/${name}`, Buffer.from("x"));
    await runFor(t.clock, 10_000);
    expect(await readHead(await t.stores.own(signal), signal)).toMatchObject({ damaged: [] });
  });

  it("uploads the backup metadata again if it disappears from the object store", async () => {
    const t = await startNode(QUICK);
    await runThrough(t.clock, t.archiver.pinNow("backup", t.table()));
    await runFor(t.clock, 20_000);
    const store = await t.stores.own(signal);
    for (const part of ["/catalog/", "/head/"]) {
      for (const name of t.objects(part)) t.node.objects.objectsIn("covey-backups").delete(name);
      await runFor(t.clock, 5_000);
      const head = await readHead(store, signal);
      expect((await readCatalog(store, head!.catalog, signal)).tables).toHaveLength(1);
    }
  });

  it("keeps recent points in time restorable when the clocks jump far ahead", async () => {
    const t = await startNode({ ...QUICK, secondsPerDay: 100 });
    await t.put("a", "0");
    await t.enable(1);
    await runFor(t.clock, 30_000);
    await t.put("a", "1");
    const before = await t.now();
    await t.changes.mark(0, { second: before + 1_000_000, trimBelow: 0 });
    await t.put("a", "2");
    await runThrough(t.clock, t.archiver.advance());
    await runFor(t.clock, 8_000);
    expect(t.archives.end).toBeGreaterThan(before + 1_000_000);
    expect(await t.readAt(before)).toEqual(["a=1"]);
  });
});
