/**
 * The database's state machine, which evaluates commands and serves reads on every replica. The replication layer
 * passes in encoded commands and applies the results; see `replication/machine.ts`.
 */
import { ByteWriter } from "../core/byte-writer.js";
import type { Clock } from "../core/clock.js";
import { CoveyError } from "../core/errors.js";
import type { PartitionId } from "../core/ids.js";
import type { TimeSlice } from "../core/scheduler.js";
import type {
  CachedView,
  Effect,
  Evaluation,
  PartitionMachine,
  PartitionView,
  WriteCommand,
  WriteContext,
} from "../replication/machine.js";
import { encodeCandidates } from "./commands/candidates-request.js";
import { encodeClockState, encodeOpenedPage } from "./commands/change-commands.js";
import type { CompactPutCommand } from "./commands/compact-put-command.js";
import {
  decodeReadRequest,
  type DeliveryRequest,
  type DerivedReadRequest,
  type KeysRequest,
} from "./commands/read-request.js";
import {
  encodeFoundItems,
  encodeIsDelivered,
  encodeStats,
  encodeKeys,
  encodePage,
} from "./commands/read-result.js";
import { FINISH_BYTES_MAX } from "./commands/size-limits.js";
import { encodeRows } from "./commands/split-commands.js";
import { encodeStreamPage, encodeStreamPlace } from "./commands/stream-request.js";
import { writeTableIds } from "./commands/table-ids.js";
import type { ExpireCommand } from "./commands/expire-command.js";
import type { ItemWriteCommand } from "./commands/item-command.js";
import { decodeCommand, type DatabaseCommand, type SweepCommand } from "./commands/write-command.js";
import { encodeWriteResult, type Written } from "./commands/write-result.js";
import { DEFAULT_CONFIG, type DatabaseConfig } from "./database-config.js";
import type { FeedDriver } from "./jobs/feed/feed-driver.js";
import { backfillKey, indexStatisticsKey } from "./records/derived-key.js";
import { bulkLoadKey, lastLoadKey, statisticsKey, tableIdOfItemKey } from "./records/record-key.js";
import { SCAN_GUARDS } from "./records/scan-guards.js";
import { statisticsIn, statisticsKeys } from "./records/statistics-rows.js";
import { tableLock } from "./records/table-lock.js";
import {
  CLOSED_TABLE_RECORD,
  isClosedTable,
  readDerivedList,
  readTableStats,
} from "./records/table-statistics-record.js";
import type { ReferenceTime } from "./reference-time.js";
import { adoptWrite } from "./replica/adopt-write.js";
import type { ChangeServices } from "./replica/apply-change.js";
import { readChangePage, readClockState, readItemPage } from "./replica/archive-read.js";
import { bulkPutWrite } from "./replica/bulk-put-write.js";
import { ChangeRows, markWrite } from "./replica/change-rows.js";
import { DiskBound, type FullNodeOf } from "./replica/disk-bound.js";
import { Draft } from "./replica/draft.js";
import { feedWrite, fenceWrite } from "./replica/feed-write.js";
import { backfillWrite } from "./replica/backfill-write.js";
import { globalWrite } from "./replica/global-write.js";
import { groupWrite } from "./replica/group-write.js";
import { readVersionedItems, readStoredItems, readTransactionRow } from "./replica/item-read.js";
import { keysOfItemWrite, rowsOfItemWrite } from "./replica/item-rows.js";
import { evaluateItemWrite, refusal, tableNotFound } from "./replica/item-write.js";
import { loadWrite } from "./replica/load-write.js";
import { PageReader } from "./replica/page-read.js";
import { readQueue } from "./replica/queue-read.js";
import { readUnswept, refillWrite } from "./replica/refill.js";
import { readSizes } from "./replica/sizes-read.js";
import { retainWrite } from "./replica/retain-write.js";
import { readStreamPage, readStreamPlace } from "./replica/stream-read.js";
import { OutboxBound } from "./replica/outbox-bound.js";
import { ownRows, readOtherHalf } from "./replica/own-rows.js";
import { SplitWrites, sweepHalfWrite, type SplitWritesOptions } from "./replica/split-write.js";
import type { ParticipantInputs } from "./replica/transaction-participant.js";
import { participantWrite } from "./replica/transaction-steps.js";
import { expandedPut } from "./sealing/compact-put.js";
import { resealWrite } from "./sealing/reseal-write.js";
import type { TableLookup } from "./tables/table-catalog.js";
import { readCandidates, type CandidateServices } from "./vectors/candidates-read.js";
import type { VectorCache } from "./vectors/vector-cache.js";

const NOTHING_WRITTEN: Written = {
  kind: "written",
  oldSize: undefined,
  newSize: undefined,
  collectionBytes: undefined,
  indexUnits: [],
  attributes: undefined,
};
/** The refusal for a write to an item that a transaction has locked (T4). */
const HELD = refusal("TransactionConflictException", "Transaction is ongoing for the item");
const NOT_EXPIRED = refusal("ConditionalCheckFailedException", "The conditional request failed");
const NO_BYTES = new Uint8Array(0);
const DONE = encodeWriteResult(NOTHING_WRITTEN);

type TimeBounds = Pick<ReferenceTime, "earliest" | "latest">;
const AS_READ: TimeBounds = { earliest: (readingMs) => readingMs, latest: (readingMs) => readingMs };

export interface MachineDependencies {
  readonly tables: TableLookup;
  readonly vectors: VectorCache;
  /** Used only to spread expensive reads over several turns of the event loop, and to end them in time. */
  readonly clock: Clock;
  /**
   * The outboxes of the partitions that this node leads. If absent, a backlog never causes writes to be refused, and
   * deliveries are never confirmed.
   */
  readonly outboxes?: Pick<FeedDriver, "fullness" | "delivery" | "drain">;
  /** If absent, every disk has room. */
  readonly fullNodeOf?: FullNodeOf;
  /** Returns this node's replica of a partition. If absent, no partition can be cut over. */
  readonly replicaOf?: SplitWritesOptions["replicaOf"];
  /** Shared with this node's database. By default, cluster time is the time on `clock`. */
  readonly changeRows?: ChangeRows;
  readonly onItem?: ChangeServices["onItem"];
  /** Maximum bytes of a committed transaction to apply per entry (T17). Default: FINISH_BYTES_MAX. */
  readonly finishBytesMax?: number | undefined;
  /** Returns the database's reference time. By default, agreed time is always believed. */
  readonly time?: () => TimeBounds;
  /** See `ExpirerOptions`. */
  readonly expiryLeadMs?: () => number;
  /** Used to build ARNs. */
  readonly config?: Partial<DatabaseConfig>;
}

export function createMachine(dependencies: MachineDependencies): PartitionMachine {
  return new DatabaseMachine(dependencies);
}

class DatabaseMachine implements PartitionMachine {
  readonly #tables: TableLookup;
  readonly #outboxes: MachineDependencies["outboxes"];
  readonly #services: ParticipantInputs;
  readonly #search: CandidateServices;
  readonly #splits: SplitWrites;
  readonly #expiryLeadMs: () => number;
  readonly #time: () => TimeBounds;

  constructor({
    tables,
    vectors,
    clock,
    outboxes,
    fullNodeOf = () => undefined,
    replicaOf = () => undefined,
    changeRows,
    onItem,
    finishBytesMax,
    expiryLeadMs,
    time,
    config,
  }: MachineDependencies) {
    this.#time = time ?? (() => AS_READ);
    this.#expiryLeadMs = expiryLeadMs ?? (() => 0);
    this.#tables = tables;
    this.#search = { tables, vectors, clock };
    this.#outboxes = outboxes;
    this.#splits = new SplitWrites({
      clock,
      replicaOf,
      drain: (partition) => outboxes?.drain(partition) ?? true,
    });
    const outboxBound = outboxes && new OutboxBound(outboxes, { ...DEFAULT_CONFIG, ...config });
    const diskBound = new DiskBound(fullNodeOf);
    this.#services = {
      tables,
      outboxBound,
      diskBound,
      mustPause: (itemKey, effects) =>
        diskBound.isFull(itemKey, effects) || outboxBound?.isHalfFull(itemKey, effects) === true,
      changeRows: changeRows ?? new ChangeRows(() => clock.wallMs()),
      onItem,
      finishBytesMax: finishBytesMax ?? FINISH_BYTES_MAX,
    };
  }

  decodeWrite(bytes: Uint8Array): WriteCommand {
    const command = decodeCommand(bytes);
    if (command.kind === "split") return this.#at("latest", this.#splits.step(command));
    if (command.kind === "sweepHalf") return sweepHalfWrite(command);
    const write = this.#writeOf(command);
    const mayWait =
      command.kind !== "transaction" || (command.step !== "decide" && command.step !== "finish");
    return {
      keys: write.keys,
      evaluate: (context) => this.#splits.check(write.evaluate(context), context, mayWait),
      hash: command.kind === "compactPut" || command.kind === "group" ? command.hash : undefined,
    };
  }

  #writeOf(command: Exclude<DatabaseCommand, { kind: "split" | "sweepHalf" }>): WriteCommand {
    switch (command.kind) {
      case "sweep":
        return always(sweeping(command));
      case "close":
        return closing(command.tableIds);
      case "retain":
        return this.#at("earliest", retainWrite(command));
      case "feed":
        return feedWrite(command, this.#tables);
      case "fence":
        return fenceWrite(command);
      case "adopt":
        return adoptWrite(command, this.#tables);
      case "backfill":
        return backfillWrite(command, this.#tables, this.#services.mustPause);
      case "load":
        return loadWrite(command, this.#tables, this.#services);
      case "bulkPut":
        return this.#at("latest", bulkPutWrite(command, this.#tables, this.#services));
      case "group":
        return this.#at("latest", groupWrite(command, this.#tables, this.#services));
      case "merge":
      case "advance":
      case "collect":
        return this.#at("latest", globalWrite(command, this.#tables, this.#services));
      case "reseal":
        return resealWrite(command, this.#tables);
      case "refill":
        return refillWrite(command, this.#tables);
      case "mark":
        return markWrite(command);
      case "transaction":
        return this.#at("latest", participantWrite(command, this.#services));
      case "expire":
        return this.#expireWrite(command);
      case "compactPut":
        return this.#compactPutWrite(command);
      default:
        return this.#itemWrite(command);
    }
  }

  async read(
    bytes: Uint8Array,
    allRows: PartitionView,
    slice: TimeSlice,
    cached: CachedView,
  ): Promise<Uint8Array> {
    const request = decodeReadRequest(bytes);
    const view = ownRows(allRows);
    switch (request.kind) {
      case "otherHalf":
        return encodeKeys(await readOtherHalf(request.gte, allRows));
      case "unswept":
        return encodeRows(await readUnswept(request, allRows));
      case "get":
        return encodeFoundItems(await readStoredItems(request, view, this.#tables, slice));
      case "page": {
        const page = new PageReader(request, cached, this.#tables);
        return page.now(slice, encodePage) ?? encodePage(await page.later(allRows, slice));
      }
      case "candidates":
        return encodeCandidates(await readCandidates(request, allRows, this.#search, slice));
      case "statistics":
        return encodeStats(statisticsIn(await view.getMany(statisticsKeys(request)), request));
      case "sizes":
        return encodeStats(await readSizes(request, view));
      case "keys":
        return await readKeys(request, view);
      case "streamPage":
        return encodeStreamPage(await readStreamPage(request, allRows));
      case "streamTime":
        return encodeStreamPlace(await readStreamPlace(request, allRows));
      case "derived":
        return await readDerived(request, view);
      case "delivery":
        return await this.#awaitDelivery(view.range.partition, request);
      case "queuePage":
      case "queueProgress":
      case "tombstones":
        return await readQueue(request, allRows, this.#tables, slice);
      case "clock":
        return encodeClockState(await readClockState(view));
      case "changes":
        return encodeOpenedPage(await readChangePage(request, view, this.#tables));
      case "items":
        return encodeOpenedPage(await readItemPage(request, view, this.#tables));
      case "inspect":
        return await readVersionedItems(request, view, this.#tables, slice);
      case "record":
      case "claim":
        return await readTransactionRow(request, view);
    }
  }

  async #awaitDelivery(partition: PartitionId, { keys }: DeliveryRequest): Promise<Uint8Array> {
    const delivery = await this.#outboxes?.delivery(partition, keys);
    // This error makes the coordinator look for the current leader.
    if (delivery === "notLeader") throw new CoveyError("ServiceUnavailable", "this node is not the leader");
    return encodeIsDelivered(delivery === "delivered");
  }

  /** Gives a command one bound of the agreed time: the earliest if it deletes old rows, the latest if it dates new ones (X21). */
  #at(bound: keyof TimeBounds, write: WriteCommand): WriteCommand {
    return {
      keys: write.keys,
      evaluate: (context) => write.evaluate({ ...context, agreedMs: () => this.#boundOf(context, bound) }),
    };
  }

  #boundOf(context: WriteContext, bound: keyof TimeBounds): number | undefined {
    const agreedMs = context.agreedMs();
    return agreedMs === undefined ? undefined : this.#time()[bound](agreedMs);
  }

  /** Refuses unless the item's time has passed (X16, X21). */
  #expireWrite(command: ExpireCommand): WriteCommand {
    const write = this.#itemWrite(command);
    return {
      keys: write.keys,
      evaluate: (context) => {
        const nowMs = this.#boundOf(context, "earliest");
        if (nowMs === undefined) return { kind: "tooEarly" };
        return command.second * 1_000 <= nowMs + this.#expiryLeadMs() ? write.evaluate(context) : NOT_EXPIRED;
      },
    };
  }

  #compactPutWrite(command: CompactPutCommand): WriteCommand {
    const id = tableIdOfItemKey(command.put.key);
    const table = this.#tables.byId(id);
    if (table === undefined || table.deletedAtMs !== undefined) return this.#writeWithoutTable(id);
    const put = expandedPut(command, table);
    return put === undefined ? always({ kind: "tooEarly" }) : this.#itemWrite(put);
  }

  #writeWithoutTable(id: number): WriteCommand {
    if (!this.#tables.hasIssued(id)) return always({ kind: "tooEarly" });
    return { keys: [statisticsKey(id)], evaluate: ({ values: [record] }) => tableNotFound(record) };
  }

  #itemWrite(command: ItemWriteCommand | ExpireCommand): WriteCommand {
    const id = tableIdOfItemKey(command.key);
    const table = this.#tables.byId(id);
    if (table === undefined || table.deletedAtMs !== undefined) return this.#writeWithoutTable(id);
    const write: WriteCommand = {
      keys: keysOfItemWrite(command.key, table),
      evaluate: (context) =>
        context.lockOf(command.key) === undefined
          ? evaluateItemWrite(command, table, rowsOfItemWrite(context.values, table), context, this.#services)
          : HELD,
    };
    return table.derived === undefined ? write : this.#at("latest", write);
  }
}

/** Returns a command with a fixed outcome. */
function always(evaluation: Evaluation): WriteCommand {
  return { keys: [], evaluate: () => evaluation };
}

/** An empty sweep writes nothing; it only forces a replica to become the leader. */
function sweeping({ keys, range }: SweepCommand): Evaluation {
  const effects: Effect[] = keys.map((key) => ({ key }));
  if (range !== undefined) effects.push({ key: range.gte, end: range.lt });
  return effects.length === 0 ? { kind: "result", result: DONE } : { kind: "write", effects, result: DONE };
}

/**
 * Returns a command that closes the tables, and locks those with items (F2). Its result lists the tables that may have
 * rows to sweep: those with items, indexes or streams, and those that were already closed.
 */
function closing(tableIds: readonly number[]): WriteCommand {
  const keys = [statisticsKey, lastLoadKey, bulkLoadKey].flatMap((keyOf) => tableIds.map(keyOf));
  return {
    keys,
    evaluate: ({ values }) => {
      const rows = new Draft(keys, values);
      const effects: Effect[] = [];
      const withRows: number[] = [];
      for (const tableId of tableIds) {
        const record = rows.get(statisticsKey(tableId));
        const wasClosed = isClosedTable(record);
        const hasItems = !wasClosed && readTableStats(record, 0)[0]!.count > 0;
        if (!wasClosed) effects.push({ key: statisticsKey(tableId), value: CLOSED_TABLE_RECORD });
        for (const key of [lastLoadKey(tableId), bulkLoadKey(tableId)])
          if (rows.get(key) !== undefined) effects.push({ key });
        if (hasItems) effects.push(tableLock(tableId));
        if (wasClosed || hasItems || readDerivedList(record) !== undefined) withRows.push(tableId);
      }
      if (effects.length > 0 && withRows.length > 0) effects.push(...SCAN_GUARDS);
      const result = writeTableIds(new ByteWriter(4 * withRows.length), withRows).finish();
      return effects.length === 0 ? { kind: "result", result } : { kind: "write", effects, result };
    },
  };
}

async function readDerived(
  { tableId, derivedId }: DerivedReadRequest,
  view: PartitionView,
): Promise<Uint8Array> {
  const keys = [backfillKey(tableId, derivedId), indexStatisticsKey(tableId, derivedId)];
  const [progress = NO_BYTES, statistics = NO_BYTES] = await view.getMany(keys);
  return new ByteWriter(32).bytes(progress).bytes(statistics).finish();
}

async function readKeys(request: KeysRequest, view: PartitionView): Promise<Uint8Array> {
  const rows = await view.scan({ gte: request.gte, lt: request.lt, limit: request.limit });
  return encodeKeys(rows.map((row) => row.key));
}
