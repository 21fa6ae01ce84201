/** The permissions that a PartiQL statement requires, whether it runs alone, in a batch or in a transaction. */
import { CoveyError } from "../../../core/errors.js";
import { keyRangesOf } from "../../partiql/key-ranges.js";
import { cachedStatement } from "../../partiql/statement-cache.js";
import type {
  ExistsStatement,
  ParsedStatement,
  SelectStatement,
  Statement,
  WriteStatement,
} from "../../../core/partiql/statement.js";
import { writeActionOf } from "../../partiql/write-action.js";
import type { TableDefinition } from "../../tables/table-definition.js";
import type { OperationPermission, Services } from "../operation.js";
import { checkedSelect } from "./select.js";
import { canonicalParameters } from "./statement-members.js";
import {
  itemPermission,
  returnsOf,
  selectOf,
  writing,
  type Envelope,
  type ItemUse,
  type PartitionKeys,
} from "../permissions/item-permissions.js";
import { targetOf, type Action, type Target } from "../permissions/table-permissions.js";

interface StatementRequest {
  readonly Statement: string;
  readonly Parameters?: readonly unknown[];
  readonly ReturnValuesOnConditionCheckFailure?: string;
}

const ACTIONS: Readonly<Record<Statement["kind"], Action>> = {
  select: "dynamodb:PartiQLSelect",
  exists: "dynamodb:PartiQLSelect",
  insert: "dynamodb:PartiQLInsert",
  update: "dynamodb:PartiQLUpdate",
  delete: "dynamodb:PartiQLDelete",
};

export const STATEMENT_ACTIONS = [...new Set(Object.values(ACTIONS))];

export function statementPermissions(
  requests: readonly StatementRequest[],
  envelope: Envelope,
  services: Services,
): readonly OperationPermission[] {
  return requests.flatMap((request) => {
    let parsed: ParsedStatement;
    try {
      parsed = cachedStatement(request.Statement);
    } catch (error) {
      // An unparsable statement needs no permissions. It cannot run, and the operation will report the parse error.
      if (error instanceof CoveyError) return [];
      throw error;
    }
    const { statement } = parsed;
    const target = targetOf(
      services,
      statement.table,
      statement.kind === "select" ? statement.index : undefined,
    );
    const use =
      statement.kind === "select"
        ? selectUseOf({ ...parsed, statement }, request, target)
        : writeUseOf({ ...parsed, statement }, request);
    return itemPermission(ACTIONS[statement.kind], target, use, envelope);
  });
}

/**
 * Describes how a SELECT accesses items. If it scans, its partition keys are reported as unknown (null), not absent as
 * for Scan, because a policy has no separate action with which to deny a scanning SELECT (P4).
 */
function selectUseOf(
  parsed: ParsedStatement<SelectStatement>,
  request: StatementRequest,
  { index }: Target,
): ItemUse {
  const { paths, order, index: indexName } = parsed.statement;
  const checked = (): ReturnType<typeof checkedSelect> =>
    checkedSelect(parsed, canonicalParameters(request.Parameters));
  const partitionKeys = (table: TableDefinition): PartitionKeys =>
    keyRangesOf(table, index, checked().conditions)?.partitionKeys.map((key) => [key]) ?? null;
  return {
    partitionKeys,
    isFullScan: (table) => partitionKeys(table) === null,
    select: selectOf(paths !== undefined, indexName),
    attributes() {
      const listed = [...(paths ?? []), ...order.map(({ path }) => path)].map(({ elements }) => elements);
      return [...listed, ...checked().conditionPaths].map(([name]) => name as string);
    },
  };
}

function writeUseOf(
  parsed: ParsedStatement<WriteStatement | ExistsStatement>,
  request: StatementRequest,
): ItemUse {
  const { statement } = parsed;
  const { ReturnValuesOnConditionCheckFailure: onFailure } = request;
  const asWrite = (table: TableDefinition): ItemUse => {
    const action = writeActionOf(parsed, table, { parameters: canonicalParameters(request.Parameters) });
    if ("Put" in action) return writing(action.Put, [action.Put.Item]);
    const keyed = Object.values(action)[0]!;
    return writing(keyed, [keyed.Key]);
  };
  const isCheck = statement.kind === "exists";
  return {
    partitionKeys: (table) => asWrite(table).partitionKeys!(table),
    attributes: (table) => asWrite(table).attributes(table),
    returns: returnsOf("returns" in statement ? statement.returns : undefined, onFailure),
    // EXISTS is authorized as a SELECT, and can return the whole item when it fails.
    select: isCheck ? selectOf(onFailure !== "ALL_OLD", undefined) : undefined,
    isFullScan: () => false,
  };
}
