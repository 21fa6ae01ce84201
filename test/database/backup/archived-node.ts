/** A single node in virtual time, with a table that has point-in-time recovery. */
import { onTestFinished } from "vitest";
import type { Item } from "../../../core/items/attribute-value.js";
import type { ArchiveTuning } from "../../../database/backup/archive/archive-context.js";
import type { RequestContext } from "../../../database/database.js";
import { runThrough, runUntil } from "../../support/run-clock.js";
import { SingleNode } from "../../support/single-node.js";
import { tableRequest } from "../../support/tables.js";

export const TableName = "Orders";

export class ArchivedNode extends SingleNode {
  /** The table has the partition key `pk`, a string, and `items` are in its first base. */
  static async start(
    items: readonly Item[] = [],
    tuning: Partial<ArchiveTuning> = {},
  ): Promise<ArchivedNode> {
    const node = new ArchivedNode({ partitionCount: 2, backup: { tuning } });
    node.database.start();
    onTestFinished(() => node.database.stop());
    await node.run("CreateTable", tableRequest(TableName, "pk:S"));
    await node.put(...items);
    await node.database.backup.archiver.setRecovery(TableName, 35, {});
    await runUntil(node.clock, () => node.window().length > 0);
    return node;
  }

  window() {
    return this.database.backup.archives.windowOf(this.tables.described(TableName).table);
  }

  /** Like `run`, but lets time pass. */
  call(operation: string, input: unknown, context?: RequestContext) {
    return runThrough(this.clock, this.run(operation, input, context));
  }

  async put(...items: readonly Item[]): Promise<void> {
    for (const Item of items) await this.run("PutItem", { TableName, Item });
  }

  /** Runs a round, and resolves to a restorable second after all writes so far. */
  async archive(): Promise<number> {
    const { rounds } = this.database.backup.archiver;
    const second = await runThrough(this.clock, rounds.nextSecond());
    await runThrough(this.clock, rounds.untilPassed(second));
    return second;
  }

  /** Lets the shortest period of an incremental export pass. */
  skipExportPeriod(): void {
    this.clock.advance(15 * 60_000);
  }

  /** Returns the names in the backup bucket that contain `part`, relative to the cluster's folder. */
  backupObjects(part: string): string[] {
    const names = [...this.objects.objectsIn("covey-backups").keys()].map((name) =>
      name.replace("test-cluster/", ""),
    );
    return names.filter((name) => name.includes(part)).sort();
  }

  /** Deletes an object or flips one of its bits. Returns a function that repairs it. */
  damage(name: string, how: "delete" | "flip"): () => void {
    const objects = this.objects.objectsIn("covey-backups");
    const path = `test-cluster/${name}`;
    const intact = objects.get(path)!;
    if (how === "delete") objects.delete(path);
    else
      objects.set(
        path,
        intact.map((byte, i) => (i === intact.length >> 1 ? byte ^ 1 : byte)),
      );
    return () => void objects.set(path, intact);
  }
}
