import { CoveyError } from "../../../core/errors.js";
import type { TableDefinition } from "../../tables/table-definition.js";
import type { Services } from "../operation.js";

/** Throws ResourceInUseException if the table has a running bulk load. */
export function refuseIfBulkLoading({ name, uuid }: TableDefinition, { backup }: Services): void {
  if (backup.bulkLoads.running().some(({ state }) => state.tableUuid === uuid))
    throw new CoveyError("ResourceInUseException", `Table has ongoing bulk operations: ${name}`);
}
