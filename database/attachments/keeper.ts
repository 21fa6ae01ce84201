/**
 * Carries out what the catalog says of a table's attachments, step by step. Each step can be repeated, and any node can go on
 * after another: the node that changed the table begins at once, others look from time to time and take over what stands
 * still.
 *
 *     1. Every partition adopts the newest list (X1).
 *     2. Where every partition has dropped an attachment, its rows are swept, and then it is forgotten (X2).
 *     3. Where every partition has adopted a new one, its rows are made from the items that are there. It is active
 *        when all of them have arrived (X9, X10).
 */
import type { Clock } from "../../core/clock.js";
import type { PartitionId } from "../../core/ids.js";
import type { Random } from "../../core/random.js";
import type { Partitions } from "../../replication/partitions.js";
import { encodeReadRequest } from "../commands/read-request.js";
import { attachmentsOf, type Attachments, type Expiry, type GlobalIndex } from "../tables/attachments.js";
import type { TableCatalog } from "../tables/table-catalog.js";
import type { TableDefinition } from "../tables/table-definition.js";
import { Backfill } from "./backfill.js";
import { adoptEverywhere, forEachPartition, sweepAttachments, untilArrived } from "./partition-steps.js";
import { TableChores } from "./table-chores.js";

const PARTITIONS_AT_ONCE = 8;
/** That this node takes over. */
const TABLES_AT_ONCE = 16;
/** How long an index that is filled waits for a repair of the table's indexes. */
const REPAIR_POLL_MS = 1_000;

/** What the keeper makes or sweeps rows of. */
type Kept = GlobalIndex | Expiry;

export interface KeeperOptions {
  readonly partitions: Partitions;
  readonly tables: TableCatalog;
  readonly clock: Clock;
  readonly random: Random;
  /** Whether this node looks after what belongs to a partition: only such a node takes over what another has begun. */
  readonly isResponsible: (partition: PartitionId) => boolean;
  /** Whether the indexes of a table may lack something since a log has lost its end. */
  readonly needsRepair: (table: TableDefinition) => boolean;
}

export class AttachmentKeeper {
  readonly #options: KeeperOptions;
  readonly #chores: TableChores;
  /** By table, how far its attachments were at the last look. */
  #seen = new Map<number, string>();

  constructor(options: KeeperOptions) {
    this.#options = options;
    this.#chores = new TableChores({
      ...options,
      tablesAtOnce: TABLES_AT_ONCE,
      work: (tableId) => this.#keep(tableId),
      find: () => this.#findLeftBehind(),
    });
  }

  start(): void {
    this.#chores.start();
  }

  async stop(): Promise<void> {
    await this.#chores.stop();
  }

  /** To be called by whoever has changed the attachments of a table. */
  changed(table: TableDefinition): void {
    if (hasWork(table)) this.#chores.begin(table.id);
  }

  async #keep(tableId: number): Promise<void> {
    for (;;) {
      const table = this.#options.tables.byId(tableId);
      if (table === undefined || !hasWork(table)) return;
      await this.#step(table);
    }
  }

  async #step(table: TableDefinition): Promise<void> {
    const attachments = attachmentsOf(table);
    await adoptEverywhere(this.#options.partitions, table);
    if (!isAdopted(attachments)) return await this.#change(table, withAdopted);
    const closing = keptOf(attachments).find(({ state }) => state === "closing");
    if (closing !== undefined) {
      const { partitions } = this.#options;
      const swept = { tableId: table.id, id: closing.id };
      await this.#everywhere((partition) => sweepAttachments(partitions, partition, swept));
      return await this.#change(table, (now) => without(now, closing.id));
    }
    const filling = keptOf(attachments).find(({ state }) => state === "filling")!;
    const isFilled = await this.#fill(table, filling);
    if (isFilled) await this.#change(table, (now) => withActive(now, filling.id));
  }

  /** False: it is not to be filled any more. */
  async #fill(table: TableDefinition, { id }: Kept): Promise<boolean> {
    const { partitions, tables } = this.#options;
    const isWanted = (): boolean => {
      const now = tables.byId(table.id);
      return (
        now !== undefined &&
        keptOf(attachmentsOf(now)).some((one) => one.id === id && one.state === "filling")
      );
    };
    const pause = (delayMs: number): Promise<void> => this.#chores.pause(delayMs);
    const backfill = new Backfill({ partitions, tableId: table.id, attachmentId: id, isWanted, pause });
    const filledAt = await this.#everywhere((partition) => backfill.fill(partition));
    if (!isWanted()) return false;
    await this.#everywhere((partition) => untilArrived(partitions, partition, filledAt[partition]!, pause));
    while (isWanted() && this.#options.needsRepair(tables.byId(table.id)!)) await pause(REPAIR_POLL_MS);
    return isWanted();
  }

  /** Changes the attachments if nobody else has since `seen`; partitions feed the same ones afterwards. */
  async #change(seen: TableDefinition, change: (attachments: Attachments) => Attachments): Promise<void> {
    await this.#options.tables.change(seen.name, ({ table }) => {
      const isSame = table.id === seen.id && attachmentsOf(table).revision === attachmentsOf(seen).revision;
      return isSame && table.deletedAtMs === undefined
        ? { ...table, attachments: change(attachmentsOf(table)) }
        : table;
    });
  }

  async #everywhere<R>(work: (partition: PartitionId) => Promise<R>): Promise<R[]> {
    return await forEachPartition(this.#options.partitions, PARTITIONS_AT_ONCE, work);
  }

  /** Tables that are as far as at the last look: nobody is at them, or what they wait for takes long. */
  async #findLeftBehind(): Promise<readonly number[]> {
    const { partitions, tables, isResponsible } = this.#options;
    const before = this.#seen;
    this.#seen = new Map();
    for (const table of tables.all().filter(hasWork)) {
      const isOurs = isResponsible(table.id % partitions.partitionCount);
      if (isOurs && !this.#chores.has(table.id)) this.#seen.set(table.id, await this.#progressOf(table));
    }
    return [...this.#seen].filter(([id, progress]) => before.get(id) === progress).map(([id]) => id);
  }

  async #progressOf(table: TableDefinition): Promise<string> {
    const { partitions } = this.#options;
    const attachments = attachmentsOf(table);
    const states = await this.#everywhere(async (partition) => {
      const texts: string[] = [];
      for (const { id } of keptOf(attachments).filter(({ state }) => state !== "active")) {
        const request = encodeReadRequest({ kind: "attachment", tableId: table.id, attachmentId: id });
        const state = await partitions.read(partition, request, { consistency: "eventual" });
        texts.push(Buffer.from(state).toString("base64"));
      }
      return texts;
    });
    return JSON.stringify([table.revision, states]);
  }
}

function hasWork(table: TableDefinition): boolean {
  const attachments = attachmentsOf(table);
  if (table.deletedAtMs !== undefined) return false;
  return !isAdopted(attachments) || keptOf(attachments).some(({ state }) => state !== "active");
}

function keptOf({ globalIndexes, expiry }: Attachments): readonly Kept[] {
  return expiry === undefined ? globalIndexes : [...globalIndexes, expiry];
}

/** Partitions adopt the attachments of a new table with their first items. */
function isAdopted({ revision, adopted = 1 }: Attachments): boolean {
  return revision <= adopted;
}

function withAdopted(attachments: Attachments): Attachments {
  return {
    ...attachments,
    adopted: attachments.revision,
    globalIndexes: attachments.globalIndexes.map((index) =>
      index.state === "filling" ? { ...index, backfilling: true } : index,
    ),
  };
}

function withActive(attachments: Attachments, id: number): Attachments {
  const { expiry } = attachments;
  return {
    ...attachments,
    globalIndexes: attachments.globalIndexes.map((index) => {
      if (index.id !== id) return index;
      return { ...index, state: "active", backfilling: false };
    }),
    ...(expiry?.id === id && { expiry: { ...expiry, state: "active" } }),
  };
}

function without(attachments: Attachments, id: number): Attachments {
  const { expiry, ...others } = attachments;
  return {
    ...others,
    globalIndexes: attachments.globalIndexes.filter((index) => index.id !== id),
    ...(expiry !== undefined && expiry.id !== id && { expiry }),
  };
}
