/** Runs INSERT, UPDATE and DELETE as the equivalent write operations. */
import type { AttributeValue, Item } from "../../../core/items/attribute-value.js";
import { CoveyError } from "../../../core/errors.js";
import type { ConsumedCapacity, ReturnConsumedCapacity } from "../../responses/capacity.js";
import type { Returns } from "../../commands/item-command.js";
import type { RequestContext } from "../../database.js";
import type { ParsedStatement, Statement, WriteStatement } from "../../../core/partiql/statement.js";
import { writeActionOf, type WriteAction } from "../../partiql/write-action.js";
import { tableNameOf } from "../../validation/table-name.js";
import { deleteItem } from "../items/delete-item.js";
import { putItem } from "../items/put-item.js";
import { updateItem } from "../items/update-item.js";
import type { Services } from "../operation.js";

/** A write statement that is ready to run. It targets one item in an existing table. */
export interface PlannedWrite {
  readonly action: WriteAction;
  readonly returns: Returns;
}

export interface Written {
  /** The result of the RETURNING clause, if any. */
  readonly item?: Item | undefined;
  readonly capacity?: ConsumedCapacity | undefined;
}

export function isWrite(parsed: ParsedStatement): parsed is ParsedStatement<WriteStatement> {
  return isWriteStatement(parsed.statement);
}

function isWriteStatement(statement: Statement): statement is WriteStatement {
  return statement.kind !== "select" && statement.kind !== "exists";
}

/** Converts a write statement to an action on its table. Throws CoveyError. */
export function planWrite(
  parsed: ParsedStatement<WriteStatement>,
  options: { readonly parameters: readonly AttributeValue[]; readonly onFailure?: string | undefined },
  { tables }: Services,
): PlannedWrite {
  const { statement } = parsed;
  const action = writeActionOf(parsed, tables.usable(tableNameOf(statement.table)), options);
  return { action, returns: statement.kind === "insert" ? "NONE" : statement.returns };
}

/** Runs a planned write. Throws CoveyError if it fails. */
export async function runWriteStatement(
  { action, returns }: PlannedWrite,
  asked: ReturnConsumedCapacity,
  context: RequestContext,
  services: Services,
): Promise<Written> {
  const more = { ReturnValues: returns, ...(asked !== undefined && { ReturnConsumedCapacity: asked }) };
  const body = await responseOf(action, more, context, services);
  const { Attributes: item, ConsumedCapacity: capacity } = services
    .sliceOf(context)
    .measure((): unknown => JSON.parse(Buffer.from(body).toString("utf8"))) as {
    readonly Attributes?: Item;
    readonly ConsumedCapacity?: ConsumedCapacity;
  };
  return { item, capacity };
}

async function responseOf(
  action: WriteAction,
  more: { readonly ReturnValues: Returns; readonly ReturnConsumedCapacity?: ReturnConsumedCapacity },
  context: RequestContext,
  services: Services,
): Promise<Uint8Array> {
  if ("Update" in action) return await updateItem.run({ ...action.Update, ...more }, context, services);
  if ("Delete" in action) return await deleteItem.run({ ...action.Delete, ...more }, context, services);
  if ("ConditionCheck" in action) throw new Error("a condition check is not a write");
  try {
    return await putItem.run({ ...action.Put, ...more }, context, services);
  } catch (error) {
    if (!(error instanceof CoveyError) || error.code !== "ConditionalCheckFailedException") throw error;
    throw new CoveyError("DuplicateItemException", "Duplicate primary key exists in table", { cause: error });
  }
}
