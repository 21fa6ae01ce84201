/**
 * Sends a table operation to the region that it is signed for (G19). Tools such as Terraform use one endpoint for all
 * regions, and would otherwise change this replica when they mean another.
 */
import { z } from "zod";
import { CoveyError } from "../../core/errors.js";
import { isGlobal, peersOf, type GlobalTable } from "../global/global-table.js";
import type { Regions } from "../global/regions.js";
import { replicaMembers } from "../global/sync.js";
import { jsonResponse } from "../responses/json-bytes.js";
import { derivedDataOf } from "../tables/derived-data.js";
import type { Region } from "../tables/shared-record.js";
import { tableArn } from "../tables/table-description.js";
import { tableNameOf } from "../validation/table-name.js";
import type { Operation, OperationPermission, Services } from "./operation.js";
import { tableNameOfArn } from "./resource-arn.js";

/** Any JSON object that can be serialized again. */
const responseSchema = z.looseObject({}).transform((response, context) => {
  try {
    return jsonResponse(response);
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
    context.addIssue("it is nested too deeply");
    return z.NEVER;
  }
});

/**
 * Returns an operation with the same permissions that runs in `region`, if the request's table has or had a replica there.
 * The request then names the table by its local ARN. Otherwise returns `operation`. The catalog must be current.
 */
export function operationFor(
  region: string,
  operation: Operation,
  request: Record<string, unknown>,
  services: Services,
): Operation {
  const member = request["TableName"] === undefined ? "ResourceArn" : "TableName";
  const name = tableNameOf((request[member] as string | undefined) ?? "");
  const table = services.tables.byName(name)?.table;
  const { global, formerRegions = [] } = derivedDataOf(table ?? {});
  // Former replicas count, so that the retry of a replica's DeleteTable cannot delete the table here.
  const known = services.regions.links.all.has(region)
    ? [...(global?.shared.regions ?? []), ...formerRegions]
    : peersOf(table ?? {});
  if (!known.some((one) => one.name === region)) return operation;
  if (request[member] === tableArn({ ...services.config, region }, name))
    request[member] = tableArn(services.config, name);
  return {
    ...operation,
    permissions: (...args) =>
      operation.permissions(...args).map((permission) => inRegion(region, permission)),
    async run(_request, _context, { tables, regions }) {
      if (member === "ResourceArn") tableNameOfArn(request[member] as string, operation.name, services);
      const current = tables.described(name).table;
      const peer = peersOf(current).find((one) => one.name === region);
      if (isGlobal(current) && peer !== undefined)
        return await forward(regions, current, peer, operation.name, request);
      throw new CoveyError(
        "ResourceNotFoundException",
        `Requested resource not found: the request is signed for ${region}, where ${name} has no replica any more`,
      );
    },
  };
}

/** Sets `aws:RequestedRegion` for a permission that takes effect in another region, unless it is set already. */
export function inRegion(region: string, permission: OperationPermission): OperationPermission {
  return { ...permission, values: { "aws:requestedregion": () => region, ...permission.values } };
}

/** Resolves to the other region's response. Rejects with CoveyError. */
export function forward(
  regions: Regions,
  table: GlobalTable,
  peer: Region,
  operation: string,
  input: object,
): Promise<Uint8Array> {
  const members = { ...replicaMembers(table, peer), Operation: operation, Input: JSON.stringify(input) };
  return regions.links.call(peer.name, "ForwardRequest", { members, reply: responseSchema });
}
