import { jsonAnswer } from "../../answers/json-bytes.js";
import { structure } from "../../validation/shape.js";
import type { Operation } from "../operation.js";
import { changePolicy, policyNeed, RESOURCE_ARN, REVISION_ID, type PolicyChange } from "./policy-members.js";

const NAME = "DeleteResourcePolicy";

export const deleteResourcePolicy: Operation<PolicyChange> = {
  name: NAME,
  api: "DynamoDB",
  effect: "definition",
  resultBytesMax: () => 0,
  hasResponseBody: true,
  shape: structure("DeleteResourcePolicyInput", {
    ResourceArn: RESOURCE_ARN,
    ExpectedRevisionId: REVISION_ID,
  }),
  needs: (request, services) => [policyNeed(NAME, request.ResourceArn, services)],

  async run(request, _context, services) {
    return jsonAnswer({ RevisionId: await changePolicy(NAME, request, undefined, services) });
  },
};
