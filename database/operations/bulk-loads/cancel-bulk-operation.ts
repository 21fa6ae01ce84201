import { validationError } from "../../../core/errors.js";
import { transact } from "../../../replication/system-group/transact.js";
import { CONFLICT_LIMIT } from "../../jobs/bulk/bulk-jobs.js";
import { jsonResponse } from "../../responses/json-bytes.js";
import { structure } from "../../validation/shape.js";
import type { Operation } from "../operation.js";
import {
  BULK_OPERATION_ARN,
  bulkLoadFor,
  bulkSummary,
  onBulkLoad,
  type BulkOperationRequest,
} from "./bulk-description.js";

/** Asks the job to stop after its current batch (B25). */
export const cancelBulkOperation: Operation<BulkOperationRequest> = {
  name: "CancelBulkOperation",
  api: "DynamoDB",
  effect: "definition",
  resultBytesMax: () => 0,
  hasResponseBody: true,
  audit: { request: { bulkOperationArn: "BulkOperationArn" } },
  removes: () => true,

  shape: structure("CancelBulkOperationInput", { BulkOperationArn: BULK_OPERATION_ARN }),
  permissions: onBulkLoad("dynamodb:CancelBulkOperation"),

  async run(request, _context, services) {
    const { backup, config } = services;
    const job = await transact(backup.group, CONFLICT_LIMIT, async () => {
      const found = bulkLoadFor(request, services);
      if (found.endedAtMs !== undefined)
        throw validationError(
          `The bulk operation is already in terminal state: ${bulkSummary(config, found).BulkOperationStatus}`,
        );
      if (found.isCanceling === true) return found;
      return await backup.bulkLoads.update(found, { isCanceling: true });
    });
    const { BulkOperationArn, BulkOperationStatus } = bulkSummary(config, job);
    return jsonResponse({ BulkOperationArn, BulkOperationStatus });
  },
};
