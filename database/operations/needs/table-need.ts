/**
 * Needs on tables, indexes and streams. The resource is always the ARN under which this cluster knows what the operation will
 * use, whatever account or region the request names.
 */
import type { Need } from "../../../access/need.js";
import { attachmentsOf, globalIndexNamed } from "../../tables/attachments.js";
import {
  localIndexNamed,
  TABLE_POLICY,
  type TableDefinition,
  type TableIndex,
  type Tag,
} from "../../tables/table-definition.js";
import { streamLabel, tableArn } from "../../tables/table-description.js";
import { tableNameOf } from "../../validation/table-name.js";
import type { OperationNeed, Services } from "../operation.js";
import { partsOfStreamArn } from "../resource-arn.js";

export type Action = `dynamodb:${string}`;

/** A table or index that a request names. */
export interface Target {
  readonly arn: string;
  readonly table: TableDefinition | undefined;
  readonly index: TableIndex | undefined;
  /** This node does not know the table, or the index. */
  readonly isMissing: boolean;
}

/** A new string for each request would have to be hashed again to find its statements (P3). */
const TABLE_TARGETS = new WeakMap<TableDefinition, Target>();

export function targetOf({ tables, config }: Services, nameOrArn: string, indexName?: string): Target {
  const name = tableNameOf(nameOrArn);
  const table = tables.byName(name)?.table;
  if (indexName !== undefined) {
    const index = table && (localIndexNamed(table, indexName) ?? globalIndexNamed(table, indexName));
    return {
      arn: `${tableArn(config, name)}/index/${indexName}`,
      table,
      index,
      isMissing: index === undefined,
    };
  }
  let target = table && TABLE_TARGETS.get(table);
  if (target === undefined) {
    target = { arn: tableArn(config, name), table, index: undefined, isMissing: table === undefined };
    if (table !== undefined) TABLE_TARGETS.set(table, target);
  }
  return target;
}

/** An index has the policy and the tags of its table. */
export function needOn(
  action: Action,
  { arn, table, isMissing }: Target,
  values?: Need["values"],
): OperationNeed {
  return {
    action,
    resource: arn,
    values,
    resourcePolicy: table?.policies?.[TABLE_POLICY]?.json,
    resourceTags: table && (() => tagMap(table.tags)),
    isMissing,
  };
}

/** The `needs` of an operation on one table as a whole. */
export function onTable(
  action: Action,
): (request: { readonly TableName: string }, services: Services) => readonly OperationNeed[] {
  return (request, services) => [needOn(action, targetOf(services, request.TableName))];
}

/** The `needs` of lists and limits. */
export function onAllTables(
  action: Action,
): (request: unknown, services: Services) => readonly OperationNeed[] {
  return (_request, { config }) => [{ action, resource: tableArn(config, "*") }];
}

/** A stream has its own policy, and no tags. Throws ValidationException for what is no stream's ARN. */
export function streamNeed(action: Action, streamArn: string | undefined, services: Services): OperationNeed {
  const { tableName, label } = partsOfStreamArn(streamArn);
  const { arn, table } = targetOf(services, tableName);
  const exists =
    table !== undefined && attachmentsOf(table).streams.some((one) => streamLabel(one) === label);
  return {
    action,
    resource: `${arn}/stream/${label}`,
    resourcePolicy: exists ? table.policies?.[label]?.json : undefined,
    isMissing: !exists,
  };
}

/** Incomplete and repeated tags do not matter here: operations refuse them. */
export function tagMap(tags: readonly Partial<Tag>[] = []): ReadonlyMap<string, string> {
  return new Map(tags.map(({ Key: key = "", Value: value = "" }) => [key, value]));
}
