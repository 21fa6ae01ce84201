/** What the two restore operations share: the new table's definition with its overrides, and the start of the job. */
import { CoveyError } from "../../../core/errors.js";
import type { BackedUpTable } from "../../backup/records/backup-record.js";
import type { Commit } from "../../jobs/bulk/bulk-jobs.js";
import type { RestoreState } from "../../backup/records/load-jobs.js";
import type { RequestContext } from "../../database.js";
import { jsonResponse } from "../../responses/json-bytes.js";
import { statusOf, type RestoreOrigin, type TableProperties } from "../../tables/table-definition.js";
import { describeTable, tableArn } from "../../tables/table-description.js";
import * as members from "../../validation/members.js";
import type { Shape } from "../../validation/shape.js";
import * as tableMembers from "../../validation/table-members.js";
import type { OperationPermission, Services } from "../operation.js";
import { ITEM_ACTIONS } from "../permissions/item-permissions.js";
import { newTable } from "../tables/create-table.js";
import { creationRequest, type RestoreRequest } from "../tables/table-copy.js";
import { startedBy } from "./bucket-members.js";
import { beforeDeadline } from "./deadline.js";
import { checkOverrides } from "./restore-overrides.js";

export const OVERRIDES: Readonly<Record<string, Shape>> = {
  BillingModeOverride: tableMembers.BILLING_MODE,
  GlobalSecondaryIndexOverride: tableMembers.GLOBAL_INDEXES,
  LocalSecondaryIndexOverride: tableMembers.LOCAL_INDEXES,
  ProvisionedThroughputOverride: members.PROVISIONED_THROUGHPUT,
  OnDemandThroughputOverride: tableMembers.ON_DEMAND_THROUGHPUT,
  SSESpecificationOverride: tableMembers.SSE_SPECIFICATION,
  VectorIndexOverride: tableMembers.VECTOR_INDEXES,
};

/** As in DynamoDB, the caller must be allowed to read and write the items of the new table. */
export function targetPermissions(request: RestoreRequest, { config }: Services): OperationPermission[] {
  const resource = tableArn(config, request.TargetTableName);
  return Object.values(ITEM_ACTIONS).flatMap((actions) => actions.map((action) => ({ action, resource })));
}

export interface RestoreSource {
  readonly definition: BackedUpTable;
  readonly origin: RestoreOrigin;
  readonly backup?: RestoreState["backup"];
  /** Commits the changes together with whatever keeps the source's objects until the job ends. */
  readonly commit: Commit;
}

/**
 * Creates the new table and its job in one write, and resolves to the response. `find` is called with the job's id and a
 * fresh catalog, again after a conflict, and not at all if an earlier attempt of the request has succeeded.
 */
export async function startRestore(
  operation: string,
  request: RestoreRequest,
  context: RequestContext,
  services: Services,
  find: (jobId: string) => Promise<RestoreSource>,
): Promise<Uint8Array> {
  const { tables, backup, config } = services;
  const name = request.TargetTableName;
  let table: TableProperties | undefined;
  const { state } = await backup.restores.start({
    token: context.operationId,
    parameters: request,
    ...startedBy(context, operation, request),
    prepare: async (id) => {
      const source = await find(id);
      checkOverrides(source.definition, request);
      await beforeDeadline(context, services, (signal) => backup.stores.requireEverywhere(signal));
      const defined = await newTable(creationRequest(source.definition, request), context, services);
      refuseTakenName(name, services);
      table = { ...defined, isLoading: true, restoredFrom: source.origin };
      const creation = tables.creation(table);
      const target = { tableName: name, tableUuid: table.uuid, recoveryEpoch: services.lastRecovery() };
      return {
        state: { ...target, isLoaded: false, backup: source.backup },
        commit: (changes) => source.commit([...changes, creation]),
      };
    },
  });
  if (table?.uuid !== state.tableUuid) table = tables.byName(name)?.table;
  if (table?.uuid !== state.tableUuid)
    throw new CoveyError(
      "TableNotFoundException",
      `The restore had started, but its table was deleted: ${name}`,
    );
  // A retry gets the response of the first attempt, with its RestoreSummary, even if the restore has ended since.
  return jsonResponse({ TableDescription: describeTable(config, { ...table, isLoading: true }, "CREATING") });
}

function refuseTakenName(name: string, { tables }: Services): void {
  const table = tables.byName(name)?.table;
  if (table === undefined) return;
  if (statusOf(table) !== "CREATING")
    throw new CoveyError("TableAlreadyExistsException", `Table already exists: ${name}`);
  throw new CoveyError("TableInUseException", `Table is being created: ${name}`);
}
