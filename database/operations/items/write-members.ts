/** What the operations that write one item have in common. */
import { validationError } from "../../../core/errors.js";
import { partitionOfToken } from "../../../core/token.js";
import type { Item } from "../../../core/items/attribute-value.js";
import { itemWriteAnswer, type WriteAnswerMembers } from "../../answers/item-write.js";
import {
  encodeItemCommand,
  sharingBudget,
  type ItemWriteCommand,
  type Returns,
} from "../../commands/item-command.js";
import { expectWritten, type Written } from "../../commands/write-result.js";
import type { RequestContext } from "../../database.js";
import type { ItemAddress } from "../../records/record-key.js";
import { openResult } from "../../sealing/sealed-result.js";
import type { TableDefinition } from "../../tables/table-definition.js";
import {
  bindRequestClauses,
  checkExpressionParameters,
  type ExpressionMembers,
  type ExpressionParameters,
  type RequestClauses,
} from "../../validation/request-clauses.js";
import type { Services } from "../operation.js";

export interface WriteRequest extends ExpressionMembers, WriteAnswerMembers {
  readonly TableName: string;
  readonly ReturnValues?: Returns;
  readonly ReturnValuesOnConditionCheckFailure?: string;
}

/** Of PutItem and DeleteItem. */
export const CONDITION_PARAMETERS: ExpressionParameters = {
  expressions: ["ConditionExpression"],
  legacy: ["Expected", "ConditionalOperator"],
};

/** Not one flat object: putting it together by spreading took half as long as the rest of a PutItem. */
export interface CheckedWrite<Subject> {
  readonly subject: Subject;
  readonly bound: RequestClauses;
}

/** What is checked without the table, in the service's order. `read` reads the request's item or key. */
export function checkedWrite<Subject>(
  request: WriteRequest,
  parameters: ExpressionParameters,
  read: () => Subject,
): CheckedWrite<Subject> {
  checkExpressionParameters(request, parameters);
  const subject = read();
  if (parameters === CONDITION_PARAMETERS) refuseNewReturns(request.ReturnValues);
  return { subject, bound: bindRequestClauses(request) };
}

/** Only an update answers what it has made. */
function refuseNewReturns(returns: Returns = "NONE"): void {
  if (returns === "NONE" || returns === "ALL_OLD") return;
  throw validationError("ReturnValues can only be ALL_OLD or NONE");
}

/** A write whose request was checked, and where it goes. */
export interface PlacedWrite {
  readonly table: TableDefinition;
  readonly address: ItemAddress;
  /** The new item, or the key of the one that is changed. */
  readonly item: Item;
  readonly command: ItemWriteCommand;
}

/** Runs one write for its own operation. */
export async function runWrite(
  request: WriteRequest,
  { table, address, item, command }: PlacedWrite,
  context: RequestContext,
  services: Services,
): Promise<Uint8Array> {
  const written = await writeItem(command, { table, address }, context, services);
  return itemWriteAnswer(request, table, item, written, services.meter);
}

/** Runs the write in the partition of its item. Throws CoveyError when it did not happen. */
export async function writeItem(
  command: ItemWriteCommand,
  { table, address }: Pick<PlacedWrite, "table" | "address">,
  context: RequestContext,
  { partitions }: Services,
): Promise<Written> {
  const partition = partitionOfToken(address.token, partitions.partitionCount);
  const result = await partitions.write(
    partition,
    encodeItemCommand(sharingBudget(command, context.sharedBy), table.keyring?.lookup),
    context,
  );
  return expectWritten(openResult(table, command, result));
}
