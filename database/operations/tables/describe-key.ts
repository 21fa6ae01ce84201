import { CoveyError } from "../../../core/errors.js";
import { jsonResponse } from "../../responses/json-bytes.js";
import { isManagedKey, kmsKeyArn, MANAGED_KEY_ID } from "../../tables/table-description.js";
import { structure } from "../../validation/shape.js";
import type { Operation } from "../operation.js";
import { KMS_API } from "../traits.js";

/**
 * The only operation of KMS that Covey has. Terraform asks for the ARN of `alias/aws/dynamodb` in each region of a table, and cannot
 * read a replica without it. The response follows from the account id, so it needs no permission, like GetCallerIdentity.
 */
export const describeKey: Operation<{ readonly KeyId: string }> = {
  name: "DescribeKey",
  api: KMS_API,
  effect: "read",
  resultBytesMax: () => 0,
  hasResponseBody: true,
  shape: structure("DescribeKeyRequest", {
    KeyId: { kind: "string", required: true, lengthMin: 1, lengthMax: 2_048 },
  }),
  permissions: () => [],

  async run({ KeyId }, { signedRegion }, services) {
    const config = { ...services.config, region: signedRegion ?? services.config.region };
    if (!isManagedKey(config, KeyId))
      throw new CoveyError(
        "UnknownOperationException",
        "Covey is not a KMS: it describes only the placeholder key alias/aws/dynamodb",
      );
    return jsonResponse({
      KeyMetadata: {
        AWSAccountId: config.accountId,
        KeyId: MANAGED_KEY_ID,
        Arn: kmsKeyArn(config, MANAGED_KEY_ID),
        Enabled: true,
        KeyState: "Enabled",
        KeyManager: "AWS",
        Description: "A placeholder: Covey encrypts tables with its own keys",
      },
    });
  },
};
