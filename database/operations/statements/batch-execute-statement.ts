import { CoveyError, validationError, type ErrorCode } from "../../../core/errors.js";
import { encodeItem } from "../../../core/items/item-codec.js";
import { forEachBounded } from "../../../core/async/for-each-bounded.js";
import { isRetriedWrite } from "../../capacity/capacity.js";
import {
  mergeCapacities,
  type ConsumedCapacity,
  type ReturnConsumedCapacity,
} from "../../responses/capacity.js";
import { jsonList, jsonText, splicedResponse } from "../../responses/json-bytes.js";
import type { RequestContext } from "../../database.js";
import { cachedStatement } from "../../partiql/statement-cache.js";
import type { ParsedStatement, SelectStatement } from "../../../core/partiql/statement.js";
import { keyNames } from "../../tables/table-definition.js";
import * as members from "../../validation/members.js";
import { structure } from "../../validation/shape.js";
import { tableNameOf } from "../../validation/table-name.js";
import {
  isUnprocessed,
  batchPartId,
  PARTITION_CONCURRENCY,
  refuseIfStopped,
} from "../items/batch-members.js";
import { STATEMENT_ACTIONS, statementPermissions } from "./statement-permissions.js";
import type { Operation, Services } from "../operation.js";
import { mayDependOnCatalog, wasCatalogStale } from "../stale-catalog.js";
import { rawList } from "../traits.js";
import { selectItem, type SelectRequest } from "./select.js";
import { withPartiqlMessages } from "./statement-error.js";
import {
  canonicalParameters,
  effectOfStatements,
  existsOutsideTransaction,
  PARAMETERS,
  resultBytesOfStatements,
  STATEMENT,
  tablesOfStatements,
  validStatements,
} from "./statement-members.js";
import { isWrite, planWrite, runWriteStatement, type PlannedWrite } from "./write.js";

interface StatementRequest {
  readonly Statement: string;
  readonly Parameters?: readonly unknown[];
  readonly ConsistentRead?: boolean;
  readonly ReturnValuesOnConditionCheckFailure?: string;
}

interface BatchExecuteStatementRequest {
  readonly Statements: readonly StatementRequest[];
  readonly ReturnConsumedCapacity?: ReturnConsumedCapacity;
}

/** The result of planning one statement. A failed statement does not stop the rest of the batch. */
type Planned =
  | { readonly kind: "failed"; readonly error: CoveyError }
  | { readonly kind: "read"; readonly table: string; readonly read: SelectRequest }
  | { readonly kind: "write"; readonly table: string; readonly write: PlannedWrite };

interface Outcome {
  /** Absent if the statement was rejected before it reached its table. */
  readonly table?: string;
  /** The item's JSON. */
  readonly json?: Uint8Array | undefined;
  readonly capacity?: ConsumedCapacity | undefined;
  readonly error?: CoveyError;
}

/** Maps error codes to per-statement error codes. Any other error counts as throttling if it certainly had no effect. */
const CODES: Readonly<Partial<Record<ErrorCode, string>>> = {
  ValidationException: "ValidationError",
  ResourceNotFoundException: "ResourceNotFound",
  ConditionalCheckFailedException: "ConditionalCheckFailed",
  DuplicateItemException: "DuplicateItem",
  ItemCollectionSizeLimitExceededException: "ItemCollectionSizeLimitExceeded",
  TransactionConflictException: "TransactionConflict",
  ThrottlingException: "ThrottlingError",
  ProvisionedThroughputExceededException: "ProvisionedThroughputExceeded",
  AccessDeniedException: "AccessDenied",
};

export const batchExecuteStatement: Operation<BatchExecuteStatementRequest> = {
  name: "BatchExecuteStatement",
  api: "DynamoDB",
  effect: ({ Statements: statements }) => effectOfStatements(rawList(statements)),
  resultBytesMax: ({ Statements: statements }) => resultBytesOfStatements(rawList(statements)),
  itemCount: ({ Statements: statements }) => rawList(statements).length,
  hasResponseBody: true,
  actions: STATEMENT_ACTIONS,
  shape: structure("BatchExecuteStatementInput", {
    Statements: {
      kind: "list",
      required: true,
      lengthMin: 1,
      lengthMax: 25,
      of: structure("BatchStatementRequest", {
        Statement: STATEMENT,
        Parameters: PARAMETERS,
        ConsistentRead: members.BOOLEAN,
        ReturnValuesOnConditionCheckFailure: members.RETURN_VALUES_ON_FAILURE,
      }),
    },
    ReturnConsumedCapacity: members.RETURN_CONSUMED_CAPACITY,
  }),
  tablesIn: ({ Statements: statements }) =>
    tablesOfStatements(rawList(statements).map((one) => one?.["Statement"])),

  permissions(request, services) {
    return statementPermissions(request.Statements, { capacity: request.ReturnConsumedCapacity }, services);
  },

  async run(request, context, services) {
    refuseMixed(request);
    const { ReturnConsumedCapacity: capacity, Statements: statements } = request;
    const { tables } = services;
    const planAll = (): Promise<Planned[]> =>
      Promise.all(statements.map((one) => plan(one, capacity, services)));
    const { generation } = tables;
    let planned = await planAll();
    const refusal = planned
      .flatMap((one) => (one.kind === "failed" ? one.error : []))
      .find(mayDependOnCatalog);
    if (await wasCatalogStale(refusal, context, tables, generation)) planned = await planAll();
    refuseDuplicates(planned, services);

    const awaitedKeys: Uint8Array[] = [];
    const outcomes = await forEachBounded(planned, PARTITION_CONCURRENCY, async (one, i) => {
      const part = { ...partOf(context, i), sharedBy: planned.length, awaitedKeys };
      const outcome = await run(one, capacity, part, services);
      if (one.kind === "failed") return outcome;
      // If the catalog was stale, retry just this statement. The whole batch cannot be rerun, because its other
      // statements may already have taken effect (F3).
      const isStale = await outcomeOf(() => wasCatalogStale(outcome.error, part, tables, generation));
      if (isStale instanceof CoveyError) return { ...outcome, error: isStale };
      return isStale
        ? await run(await plan(statements[i]!, capacity, services), capacity, part, services)
        : outcome;
    });
    if (awaitedKeys.length > 0) await services.synchronousIndexes.wait(awaitedKeys, context);
    // If every statement failed transiently and had no effect, fail the whole request so that the client retries it
    // automatically.
    if (outcomes.every(({ error }) => isUnprocessed(error))) throw outcomes[0]!.error!;
    const capacities = mergeCapacities(outcomes.map(({ capacity }) => capacity));
    const responses: Uint8Array[] = [];
    for (const outcome of outcomes)
      responses.push(await services.sliceOf(context).run(() => responseOf(outcome)));
    return splicedResponse([
      ["Responses", jsonList(responses)],
      ["ConsumedCapacity", capacities.length > 0 ? jsonText(capacities) : undefined],
    ]);
  },
};

async function plan(
  request: StatementRequest,
  capacity: ReturnConsumedCapacity,
  services: Services,
): Promise<Planned> {
  const { Statement: text, ConsistentRead, ReturnValuesOnConditionCheckFailure: onFailure } = request;
  const planned = await outcomeOf(async (): Promise<Planned> => {
    const parsed = cachedStatement(text);
    const parameters = canonicalParameters(request.Parameters);
    const table = tableNameOf(parsed.statement.table);
    if (isWrite(parsed)) {
      return await Promise.resolve({
        kind: "write",
        table,
        write: planWrite(parsed, { parameters, onFailure }, services),
      });
    }
    if (parsed.statement.kind === "exists") throw existsOutsideTransaction();
    const read: SelectRequest = {
      parsed: parsed as ParsedStatement<SelectStatement>,
      owner: { text, parameters },
      ...(ConsistentRead !== undefined && { ConsistentRead }),
      ...(capacity !== undefined && { ReturnConsumedCapacity: capacity }),
    };
    return { kind: "read", table, read };
  });
  return planned instanceof CoveyError ? { kind: "failed", error: planned } : planned;
}

/**
 * Rejects a batch that mixes reads and writes. Like the operation's `effect`, it considers only the statement text, so
 * even a statement that would fail counts.
 */
function refuseMixed({ Statements: statements }: BatchExecuteStatementRequest): void {
  const kinds = validStatements(statements.map(({ Statement: text }) => text)).map(({ kind }) => kind);
  if (!kinds.includes("select") || kinds.every((kind) => kind === "select" || kind === "exists")) return;
  throw validationError("Read and write requests together in the same batch is not supported.");
}

function refuseDuplicates(planned: readonly Planned[], { tables }: Services): void {
  const keys = planned.flatMap((one) => {
    if (one.kind !== "write") return [];
    const { action } = one.write;
    const item = "Put" in action ? action.Put.Item : Object.values(action)[0]!.Key;
    return [JSON.stringify([one.table, ...keyNames(tables.usable(one.table).key).map((name) => item[name])])];
  });
  if (new Set(keys).size < keys.length) {
    throw validationError("Provided list of item keys contains duplicates");
  }
}

async function run(
  planned: Planned,
  capacity: ReturnConsumedCapacity,
  context: RequestContext,
  services: Services,
): Promise<Outcome> {
  if (planned.kind === "failed") return { error: planned.error };
  const { table } = planned;
  const done = await outcomeOf(async (): Promise<Outcome> => {
    refuseIfStopped({ shouldStop: context.shouldStop, retry: isRetriedWrite(planned.kind, context) });
    if (planned.kind === "read") return await selectItem(planned.read, context, services);
    const { item, capacity: consumed } = await runWriteStatement(planned.write, capacity, context, services);
    return {
      json: item && (await services.sliceOf(context).run(() => encodeItem(item))),
      capacity: consumed,
    };
  });
  if (!(done instanceof CoveyError)) return { table, ...done };
  return planned.kind === "read" ? { error: done } : { table, error: done };
}

async function outcomeOf<T>(work: () => Promise<T>): Promise<T | CoveyError> {
  try {
    return await withPartiqlMessages(work);
  } catch (error) {
    if (error instanceof CoveyError) return error;
    throw error;
  }
}

function partOf(context: RequestContext, i: number): RequestContext {
  const { operationId } = context;
  return operationId === undefined ? context : { ...context, operationId: batchPartId(operationId, i) };
}

function responseOf({ table, json, error }: Outcome): Uint8Array {
  return splicedResponse([
    ["Error", jsonText(error && errorOf(error))],
    ["TableName", jsonText(table)],
    ["Item", json],
  ]);
}

function errorOf(error: CoveyError): object {
  const { code, message, details } = error;
  const item = details?.["Item"];
  return {
    Code: CODES[code] ?? (isUnprocessed(error) ? "ThrottlingError" : "InternalServerError"),
    Message: message,
    ...(item !== undefined && { Item: item }),
  };
}
