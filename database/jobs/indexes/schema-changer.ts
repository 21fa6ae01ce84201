/**
 * Applies catalog changes to a table's derived data. Every step is idempotent, so any node can resume the work. The
 * node that changed the table starts immediately; the others poll and take over stalled changes.
 *
 *     1. Every partition adopts the newest list (X1).
 *     2. Once all partitions have dropped an index, its rows are swept and it is removed from the catalog (X2).
 *     3. Once all partitions have adopted a new index, it is backfilled from the existing items. It becomes active
 *        when all its rows have arrived (X9, X10).
 */
import { forEachBounded } from "../../../core/async/for-each-bounded.js";
import type { PartitionId } from "../../../core/ids.js";
import { forEachPartition, type Partitions } from "../../../replication/partitions.js";
import { encodeReadRequest } from "../../commands/read-request.js";
import { derivedIndexesOf, type DerivedIndex } from "../../replica/index-kinds.js";
import { adoptEverywhere } from "../../tables/adopt-everywhere.js";
import { derivedDataOf, type DerivedData, type IndexState } from "../../tables/derived-data.js";
import type { TableDefinition } from "../../tables/table-definition.js";
import {
  tableTask,
  type Attempt,
  type Job,
  type JobContext,
  type JobHandle,
  type TableTask,
} from "../runner/job.js";
import type { TableChanges } from "../table-changes.js";
import { Backfill } from "./backfill.js";
import type { IndexRepair } from "./index-repair.js";
import { sweepDerivedData } from "./partition-steps.js";

const PARTITION_CONCURRENCY = 8;
/** Poll interval while a backfilled index waits for the table's indexes to be repaired. */
const REPAIR_POLL_MS = 1_000;

export class SchemaChanger implements Job<TableTask> {
  readonly name = "schema-change";
  readonly owner = "firstReplica";
  readonly pollMs = 15_000;
  readonly concurrency = 16;
  readonly retry = "backoff";
  readonly #context: JobContext;
  readonly #repair: Pick<IndexRepair, "repairIfNeeded">;
  readonly #changes: TableChanges;
  /** The progress of each table at the previous poll and at the current one, by table id. */
  #progressBefore = new Map<number, string>();
  #progressNow = new Map<number, string>();

  constructor(context: JobContext, repair: Pick<IndexRepair, "repairIfNeeded">, changes: TableChanges) {
    this.#changes = changes;
    this.#context = context;
    this.#repair = repair;
  }

  listen(runner: JobHandle<TableTask>): () => void {
    const { tables, partitions } = this.#context;
    tables.onOwnChange = (table) => {
      if (hasWork(table)) runner.runNow(tableTask(table, partitions));
    };
    return () => (tables.onOwnChange = undefined);
  }

  find(): readonly TableTask[] {
    const { tables, partitions } = this.#context;
    this.#progressBefore = this.#progressNow;
    this.#progressNow = new Map();
    return tables
      .all()
      .filter(hasWork)
      .map((table) => tableTask(table, partitions));
  }

  /**
   * Returns true if the table's schema change has made no progress since the previous poll, in which case this node
   * takes it over.
   */
  async isDue({ tableId }: TableTask): Promise<boolean> {
    const table = this.#context.tables.byId(tableId);
    if (table === undefined) return false;
    const progress = await this.#progressOf(table);
    this.#progressNow.set(tableId, progress);
    return progress === this.#progressBefore.get(tableId);
  }

  async run({ tableId }: TableTask, attempt: Attempt): Promise<void> {
    const table = this.#context.tables.byId(tableId);
    if (table !== undefined) await this.#changes.track(table.name, this.#finish(tableId, attempt));
  }

  async #finish(tableId: number, attempt: Attempt): Promise<void> {
    for (;;) {
      const table = this.#context.tables.byId(tableId);
      if (table === undefined || !hasWork(table)) return;
      await this.#step(table, attempt);
    }
  }

  async #step(table: TableDefinition, attempt: Attempt): Promise<void> {
    const derived = derivedDataOf(table);
    await adoptEverywhere(this.#context.partitions, table);
    if (!isAdopted(derived)) return await this.#change(table, withAdopted);
    const [closing] = indexesIn(derived, "closing");
    if (closing !== undefined) {
      const swept = { tableId: table.id, id: closing.index.id };
      await this.#everywhere((partition, now) => sweepDerivedData(now, partition, swept, attempt.step));
      return await this.#change(table, (now) => closing.kind.remove(now, closing.index));
    }
    const added = indexesIn(derived, "building")[0]!;
    const isBackfilled = await this.#backfill(table, added, attempt);
    if (isBackfilled) await this.#change(table, (now) => added.kind.activate(now, added.index));
  }

  /**
   * Backfills the index in every partition and waits for its rows to be delivered. Resolves to false if the index or
   * table was deleted, or the index became active, in the meantime.
   */
  async #backfill(
    table: TableDefinition,
    { kind, index: { id } }: DerivedIndex,
    { pause, step }: Attempt,
  ): Promise<boolean> {
    const { partitions, tables } = this.#context;
    const isWanted = (): boolean => {
      const now = tables.byId(table.id);
      return (
        now !== undefined && indexesIn(derivedDataOf(now), "building").some(({ index }) => index.id === id)
      );
    };
    const backfill = new Backfill({ tableId: table.id, derivedId: id, isWanted, pause, step });
    const done = await this.#everywhere((partition, now) => backfill.run(partition, now));
    if (!isWanted()) return false;
    if (kind.placement === "fed")
      await forEachBounded([...done], PARTITION_CONCURRENCY, (one) =>
        backfill.untilDelivered(partitions.anyDepth, ...one),
      );
    while (isWanted() && this.#repair.repairIfNeeded(tables.byId(table.id)!)) await pause(REPAIR_POLL_MS);
    return isWanted();
  }

  /**
   * Applies `change` to the catalog, unless the table's indexes or streams have changed since `seen` was read. `change`
   * must not alter the set of indexes and streams that partitions maintain.
   */
  async #change(seen: TableDefinition, change: (derived: DerivedData) => DerivedData): Promise<void> {
    await this.#context.tables.change(seen.name, ({ table }) => {
      const isSame = table.id === seen.id && derivedDataOf(table).revision === derivedDataOf(seen).revision;
      return isSame && table.deletedAtMs === undefined
        ? { ...table, derived: change(derivedDataOf(table)) }
        : table;
    });
  }

  async #everywhere<R>(
    work: (partition: PartitionId, partitions: Partitions) => Promise<R>,
  ): Promise<ReadonlyMap<PartitionId, R>> {
    return await forEachPartition(this.#context.partitions, PARTITION_CONCURRENCY, work);
  }

  async #progressOf(table: TableDefinition): Promise<string> {
    const derived = derivedDataOf(table);
    const states = await this.#everywhere(async (partition, partitions) => {
      const texts: string[] = [];
      for (const { index } of indexesIn(derived, "building", "closing")) {
        const request = encodeReadRequest({ kind: "derived", tableId: table.id, derivedId: index.id });
        const state = await partitions.read(partition, request, { consistency: "eventual" });
        texts.push(Buffer.from(state).toString("base64"));
      }
      return texts;
    });
    return JSON.stringify([table.revision, ...states.values()]);
  }
}

function hasWork(table: TableDefinition): boolean {
  const derived = derivedDataOf(table);
  if (table.deletedAtMs !== undefined) return false;
  return !isAdopted(derived) || indexesIn(derived, "building", "closing").length > 0;
}

function indexesIn(derived: DerivedData, ...states: IndexState[]): readonly DerivedIndex[] {
  return derivedIndexesOf(derived).filter(({ index }) => states.includes(index.state));
}

/**
 * Whether every partition has adopted the current list of indexes and streams. Revision 1 always counts as adopted,
 * because a partition adopts a new table's list when it writes the table's first item.
 */
function isAdopted({ revision, adopted = 1 }: DerivedData): boolean {
  return revision <= adopted;
}

function withAdopted(derived: DerivedData): DerivedData {
  return {
    ...derived,
    adopted: derived.revision,
    globalIndexes: derived.globalIndexes.map((index) =>
      index.state === "building" ? { ...index, backfilling: true } : index,
    ),
  };
}
