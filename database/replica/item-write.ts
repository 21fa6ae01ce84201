/**
 * Evaluates a single-item write on the partition's leader: checks the condition, builds the new item, and computes all
 * resulting changes. The stored item is parsed only if the outcome depends on its contents. An unconditional put just
 * copies bytes, and a condition on key attributes only needs to know whether the item exists.
 */
import type { Item } from "../../core/items/attribute-value.js";
import { CoveyError, type ErrorCode, validationError } from "../../core/errors.js";
import { decodeItem, encodeItem } from "../../core/items/item-codec.js";
import { ITEM_BYTES_MAX, itemSize } from "../../core/items/item-size.js";
import { WorkBudget, type TransactionBudget } from "../../core/items/work-budget.js";
import type { Effect, Evaluation, WriteContext } from "../../replication/machine.js";
import { adoptedDerivedData, type AdoptedDerivedData } from "./derived-list.js";
import { bindTrusted, NO_CLAUSES, type BoundClauses } from "../commands/clauses.js";
import type { ExpireCommand } from "../commands/expire-command.js";
import type { ItemWriteCommand } from "../commands/item-command.js";
import { encodeWriteResult, type IndexUnits, type WriteResult } from "../commands/write-result.js";
import {
  applyUpdate,
  evaluateCondition,
  type BoundCondition,
  type Updated,
} from "../expressions/expressions.js";
import { UPDATE_TOO_LARGE } from "../expressions/update.js";
import { addressOfItemKey, collectionKey, statisticsKey } from "../records/record-key.js";
import { jsonOfStored, sizeOfStored, storedItem } from "../records/stored-item.js";
import {
  changedTableRecord,
  isClosedTable,
  withDerivedList,
  type StatsChange,
} from "../records/table-statistics-record.js";
import { openItem, sealItemWrite } from "../sealing/sealed-item.js";
import { sealResultAttributes } from "../sealing/sealed-result.js";
import { derivedDataOf } from "../tables/derived-data.js";
import { keyNames, type TableDefinition } from "../tables/table-definition.js";
import { checkIndexKeys, checkUpdatedIndexKeys } from "../tables/index-keys.js";
import { keyItemOf } from "../tables/table-key.js";
import { expirySecond, addDerivedChanges } from "./derived-changes.js";
import { checkEntrySize } from "./entry-size.js";
import { localIndexChanges } from "./local-indexes.js";
import type { OutboxBound } from "./outbox-bound.js";

/** Size limit for one partition key's items and local index entries, in a table with local indexes. */
const COLLECTION_BYTES_MAX = 10 * 1024 ** 3;
const COLLECTION_VALUE_BYTES = 6;
const NO_TABLE = encodeWriteResult({
  kind: "refused",
  code: "ResourceNotFoundException",
  message: "Requested resource not found",
});

/** Returns the keys whose values `evaluateItemWrite` needs, in the order it expects them. */
export function keysOfItemWrite(itemKey: Uint8Array, table: TableDefinition): readonly Uint8Array[] {
  const keys = [itemKey, statisticsKey(table.id)];
  if (table.localIndexes.length > 0) keys.push(collectionKey(addressOfItemKey(itemKey)));
  return keys;
}

/** A write's role in its log entry. */
export interface WriteRole {
  /** Index of this item among the items that the log entry changes. */
  readonly number: number;
  /** True if only the condition is evaluated. */
  readonly isCheck: boolean;
  /** True if the write belongs to a committed transaction, so it has passed all checks and must not fail. */
  readonly isDecided: boolean;
  /** Work budget shared with the other writes in the log entry. */
  readonly budget?: TransactionBudget | undefined;
}

const WHOLE_ENTRY: WriteRole = { number: 0, isCheck: false, isDecided: false };

export function evaluateItemWrite(
  command: ItemWriteCommand | ExpireCommand,
  table: TableDefinition,
  context: WriteContext,
  outboxBound: OutboxBound | undefined,
  part = WHOLE_ENTRY,
): Evaluation {
  const [row, statistics, collection] = context.values;
  if (isClosedTable(statistics)) return tableNotFound(statistics);
  const derived = adoptedDerivedData(statistics, table);
  if (derived === "outdated") return { kind: "tooEarly" };
  const inputs = { statistics, collection, derived, context, outboxBound, part };
  try {
    const stored = row && openItem(table, command.key, row);
    if (command.kind === "expire") {
      const expired = new ItemWrite(deletionOf(command), table, stored).expire(command, inputs);
      return sealItemWrite(table, expired, row);
    }
    const write = new ItemWrite(command, table, stored, part.budget);
    if (part.isCheck) return write.check();
    const evaluation = sealItemWrite(table, write.evaluate(inputs), row);
    if (evaluation.kind === "write" && !part.isDecided) checkEntrySize(evaluation.effects);
    return evaluation;
  } catch (error) {
    if (!(error instanceof CoveyError)) throw error;
    if (mustWait(error, part)) return { kind: "tooEarly" };
    // Turn the error into a refusal. A valid expression can still fail on the stored item, for example because of
    // operand types, sizes or paths.
    return refusal(error.code, error.message, error.details);
  }
}

/**
 * Whether the write should wait instead of being refused. Every write waits if this node lacks the encryption key. A
 * write from a committed transaction also waits for a corrupt row to be repaired, because refusing it would leave the
 * transaction partly applied (E8).
 */
function mustWait({ code }: CoveyError, { isDecided }: WriteRole): boolean {
  return code === "ServiceUnavailable" || (isDecided && code === "InternalServerError");
}

function deletionOf({ key }: ExpireCommand): ItemWriteCommand {
  return { kind: "delete", key, returns: "NONE", failsWithItem: false, clauses: NO_CLAUSES };
}

/** Returns an evaluation that rejects the write and changes nothing. */
export function refusal(code: ErrorCode, message: string, details?: CoveyError["details"]): Evaluation {
  const result = encodeWriteResult({ kind: "refused", code, message, details });
  return { kind: "result", result, isTransient: code === "ThrottlingException" };
}

/**
 * Refuses a write to a missing table; `record` is the table's statistics record. The refusal is not logged if the table
 * is closed, so the operation id can be reused on a new table with the same name (F4).
 */
export function tableNotFound(record: Uint8Array | undefined): Evaluation {
  return { kind: "result", result: NO_TABLE, isPermanent: isClosedTable(record) };
}

function resultOnly(result: WriteResult): Evaluation {
  return { kind: "result", result: encodeWriteResult(result) };
}

/** The item after the write. */
interface NewItem {
  readonly size: number;
  readonly json: Uint8Array;
  /** Decodes the item lazily. */
  item(): Item;
  readonly updated?: Updated | undefined;
}

/** The inputs of an evaluation other than the command and the item. */
interface ItemWriteInputs {
  /** The table's statistics record in this partition. */
  readonly statistics: Uint8Array | undefined;
  readonly collection: Uint8Array | undefined;
  readonly derived: AdoptedDerivedData | undefined;
  readonly context: WriteContext;
  readonly outboxBound: OutboxBound | undefined;
  readonly part: WriteRole;
}

/** The side effects of an item change that the write's result reports. */
interface SideEffects {
  readonly units: readonly IndexUnits[];
  /** New size of the item's collection, or `undefined` if it did not change. */
  readonly collectionBytes: number | undefined;
}

const NO_SIDE_EFFECTS: SideEffects = { units: [], collectionBytes: undefined };

class ItemWrite {
  readonly #command: ItemWriteCommand;
  readonly #table: TableDefinition;
  readonly #stored: Uint8Array | undefined;
  readonly #transaction: TransactionBudget | undefined;
  #old: Item | undefined;
  #byService = false;
  #budget: WorkBudget | undefined;

  constructor(
    command: ItemWriteCommand,
    table: TableDefinition,
    stored: Uint8Array | undefined,
    transaction?: TransactionBudget,
  ) {
    this.#transaction = transaction;
    this.#command = command;
    this.#table = table;
    this.#stored = stored;
  }

  /** Evaluates only the condition. */
  check(): Evaluation {
    const { condition } = bindTrusted(this.#command.clauses, "ConditionExpression");
    if (condition !== undefined && !this.#holds(condition)) return this.#conditionFailed();
    const size = this.#stored && sizeOfStored(this.#stored);
    return resultOnly({
      kind: "written",
      oldSize: size,
      newSize: size,
      collectionBytes: undefined,
      indexUnits: [],
      attributes: undefined,
    });
  }

  evaluate(inputs: ItemWriteInputs): Evaluation {
    const bound = bindTrusted(this.#command.clauses, "ConditionExpression");
    if (bound.condition !== undefined && !this.#holds(bound.condition)) return this.#conditionFailed();

    const made = this.#newItem(bound, inputs.part);
    const effects = this.#itemEffects(made);
    const followed = effects.length > 0 ? this.#addSideEffects(made, inputs, effects) : NO_SIDE_EFFECTS;
    if (followed === "tooEarly") return { kind: "tooEarly" };
    const result = encodeWriteResult({
      kind: "written",
      oldSize: this.#stored && sizeOfStored(this.#stored),
      newSize: made?.size,
      collectionBytes:
        this.#table.localIndexes.length > 0
          ? (followed.collectionBytes ?? readCollection(inputs.collection))
          : undefined,
      indexUnits: followed.units,
      attributes: sealResultAttributes(this.#table, this.#command.key, this.#attributes(made)),
    });
    return effects.length > 0 ? { kind: "write", effects, result } : { kind: "result", result };
  }

  /** Deletes the item if its expiry time is unchanged (X15). The caller has checked that it has passed. */
  expire({ derivedId, second }: ExpireCommand, inputs: ItemWriteInputs): Evaluation {
    const expiry = inputs.derived?.fed.expiry;
    const hasExpired =
      expiry?.id === derivedId &&
      expiry.state === "active" &&
      this.#stored !== undefined &&
      expirySecond(this.#oldItem()!, expiry.attribute) === second;
    if (!hasExpired) return this.#conditionFailed();
    this.#byService = true;
    return this.evaluate(inputs);
  }

  /** Appends the index, stream and statistics changes caused by the item change, which must be the first effect. */
  #addSideEffects(
    made: NewItem | undefined,
    { statistics, collection, derived, context, outboxBound, part }: ItemWriteInputs,
    effects: Effect[],
  ): SideEffects | "tooEarly" {
    const stats: StatsChange[] = [
      {
        indexId: 0,
        count: (made ? 1 : 0) - (this.#stored ? 1 : 0),
        bytes: (made?.size ?? 0) - (this.#stored ? sizeOfStored(this.#stored) : 0),
      },
    ];
    let units: readonly IndexUnits[] = [];
    let collectionBytes: number | undefined;
    const hasLocalIndexes = this.#table.localIndexes.length > 0;
    if (hasLocalIndexes || derived !== undefined) {
      const before = this.#stored && { item: this.#oldItem()!, stored: this.#stored };
      const after = made && { item: made.item(), stored: effects[0]!.value! };
      if (hasLocalIndexes) {
        const indexes = localIndexChanges(this.#table, addressOfItemKey(this.#command.key), before, after);
        effects.push(...indexes.effects);
        stats.push(...indexes.stats);
        units = indexes.units;
        collectionBytes = this.#changeCollection(collection, stats, effects, part);
      }
      if (derived !== undefined) {
        const agreedMs = context.agreedMs();
        if (agreedMs === undefined) return "tooEarly";
        const { position } = context;
        const { number } = part;
        const change = { table: this.#table, itemKey: this.#command.key, position, number, before, after };
        const fed = addDerivedChanges(
          derived.fed,
          { ...change, agreedMs, byService: this.#byService },
          effects,
        );
        if (fed.length > 0) outboxBound?.check(this.#table, this.#command.key, effects, this.#byService);
        units = [...units, ...fed];
      }
    }
    const adopted = derived?.adopts && withDerivedList(statistics, derived.adopts);
    const localIndexCount = this.#table.localIndexes.length;
    const deletedAt = made === undefined ? context.position.index : undefined;
    const record = changedTableRecord(adopted ?? statistics, localIndexCount, stats, deletedAt) ?? adopted;
    if (record !== undefined) effects.push({ key: statisticsKey(this.#table.id), value: record });
    return { units, collectionBytes };
  }

  /** Evaluates the condition. Skips parsing the item if the condition reads only key attributes. */
  #holds(condition: BoundCondition): boolean {
    if (this.#stored === undefined) return evaluateCondition(condition, undefined, this.#work());
    const names = keyNames(this.#table.key);
    const onlyKeys = condition.paths.every((path) => path.length === 1 && names.includes(path[0] as string));
    return evaluateCondition(condition, onlyKeys ? this.#keyItem() : this.#oldItem(), this.#work());
  }

  #conditionFailed(): Evaluation {
    const shown = this.#command.failsWithItem && this.#stored ? jsonOfStored(this.#stored) : undefined;
    return resultOnly({
      kind: "conditionFailed",
      oldSize: this.#stored && sizeOfStored(this.#stored),
      item: sealResultAttributes(this.#table, this.#command.key, shown),
    });
  }

  /** Returns the item after the write, or `undefined` if there is none. */
  #newItem(bound: BoundClauses, { isDecided }: WriteRole): NewItem | undefined {
    const command = this.#command;
    switch (command.kind) {
      case "put":
        return this.#putItem(command, isDecided);
      case "delete":
        return undefined;
      case "update":
        return this.#updatedItem(bound);
    }
  }

  #putItem({ size, json }: Extract<ItemWriteCommand, { kind: "put" }>, isDecided: boolean): NewItem {
    let decoded: Item | undefined;
    const item = (): Item => (decoded ??= decodeItem(json));
    // Check the index keys here, because the coordinator may have skipped them if its catalog was stale or the write is
    // a retry.
    if (!isDecided && derivedDataOf(this.#table).globalIndexes.length > 0)
      checkIndexKeys(this.#table, item());
    return { size, json, item };
  }

  #updatedItem(bound: BoundClauses): NewItem | undefined {
    // Decode the key only for a new item, since it may have to be decrypted.
    const start = this.#oldItem() ?? this.#keyItem();
    const updated = bound.update && applyUpdate(bound.update, this.#oldItem(), start, this.#work());
    const item = updated === undefined ? start : updated.item;
    if (item === undefined) return undefined;
    const size = itemSize(item);
    if (size > ITEM_BYTES_MAX) {
      throw validationError(UPDATE_TOO_LARGE);
    }
    checkUpdatedIndexKeys(this.#table, this.#oldItem(), item);
    return { size, json: encodeItem(item), item: () => item, updated };
  }

  /** Returns the effect that stores or deletes the item, or no effects if the item is unchanged. */
  #itemEffects(made: NewItem | undefined): Effect[] {
    const key = this.#command.key;
    if (made === undefined) return this.#stored === undefined ? [] : [{ key }];
    if (this.#stored !== undefined && Buffer.compare(jsonOfStored(this.#stored), made.json) === 0) return [];
    return [{ key, value: storedItem(made.size, made.json) }];
  }

  #changeCollection(
    collection: Uint8Array | undefined,
    stats: readonly StatsChange[],
    effects: Effect[],
    { isDecided }: WriteRole,
  ): number {
    const growth = stats.reduce((sum, change) => sum + change.bytes, 0);
    const bytes = readCollection(collection) + growth;
    if (growth > 0 && bytes > COLLECTION_BYTES_MAX && !isDecided) {
      throw new CoveyError("ItemCollectionSizeLimitExceededException", "Collection size exceeded.");
    }
    const key = collectionKey(addressOfItemKey(this.#command.key));
    effects.push(bytes === 0 ? { key } : { key, value: collectionValue(bytes) });
    return bytes;
  }

  #attributes(made: NewItem | undefined): Uint8Array | undefined {
    switch (this.#command.returns) {
      case "NONE":
        return undefined;
      case "ALL_OLD":
        return this.#stored && jsonOfStored(this.#stored);
      case "ALL_NEW":
        return made?.json;
      case "UPDATED_OLD":
        return encodeShown(made?.updated?.updatedOld());
      case "UPDATED_NEW":
        return encodeShown(made?.updated?.updatedNew());
    }
  }

  /** Returns the work budget that the condition and the update share, creating it on first use. */
  #work(): WorkBudget {
    return (this.#budget ??= new WorkBudget(this.#stored?.length, this.#command.sharedBy, this.#transaction));
  }

  #oldItem(): Item | undefined {
    if (this.#stored === undefined || this.#old !== undefined) return this.#old;
    const json = jsonOfStored(this.#stored);
    this.#transaction?.spendOnParsing(json, sizeOfStored(this.#stored));
    return (this.#old = decodeItem(json));
  }

  #keyItem(): Item {
    return keyItemOf(this.#table, addressOfItemKey(this.#command.key));
  }
}

function encodeShown(item: Item | undefined): Uint8Array | undefined {
  return item && encodeItem(item);
}

function readCollection(value: Uint8Array | undefined): number {
  return value === undefined
    ? 0
    : Buffer.from(value.buffer, value.byteOffset, value.byteLength).readUIntBE(0, COLLECTION_VALUE_BYTES);
}

function collectionValue(bytes: number): Uint8Array {
  const value = Buffer.alloc(COLLECTION_VALUE_BYTES);
  value.writeUIntBE(bytes, 0, COLLECTION_VALUE_BYTES);
  return value;
}
