import { jsonResponse } from "../../responses/json-bytes.js";
import { structure } from "../../validation/shape.js";
import type { Operation } from "../operation.js";
import {
  BULK_OPERATION_ARN,
  bulkDescription,
  bulkLoadFor,
  onBulkLoad,
  type BulkOperationRequest,
} from "./bulk-description.js";

export const describeBulkOperation: Operation<BulkOperationRequest> = {
  name: "DescribeBulkOperation",
  api: "DynamoDB",
  effect: "read",
  describesCatalog: true,
  resultBytesMax: () => 0,
  hasResponseBody: true,

  shape: structure("DescribeBulkOperationInput", { BulkOperationArn: BULK_OPERATION_ARN }),
  permissions: onBulkLoad("dynamodb:DescribeBulkOperation"),

  async run(request, _context, services) {
    const job = bulkLoadFor(request, services);
    return jsonResponse({ BulkOperationDescription: bulkDescription(services.config, job) });
  },
};
