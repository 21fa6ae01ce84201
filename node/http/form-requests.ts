/** Requests of the IAM and STS query API, which share the DynamoDB endpoint (U5). */
import { iamErrorXml, type IamApi } from "../../access/iam/iam-api.js";
import type { Authorize } from "../../access/need.js";
import type { CoveyError } from "../../core/errors.js";
import { unrecognized, type Pass } from "../security/pass.js";
import { RequestTooLarge } from "./request-body.js";
import type { RequestHeaders } from "./request-headers.js";
import type { Answer } from "./response.js";

/** Large enough for the longest policy that IAM accepts, percent-encoded. */
const FORM_BYTES_MAX = 512 * 1024;

export function isForm({ target, contentType = "" }: RequestHeaders): boolean {
  return target === undefined && /^application\/x-www-form-urlencoded\s*(;|$)/i.test(contentType);
}

/**
 * Handles an IAM or STS request. A request without a verified caller runs as the administrator. Rejects with
 * RequestTooLarge.
 */
export async function answerForm(
  iam: Pick<IamApi, "handle">,
  body: Buffer,
  { requestId, pass }: { readonly requestId: string; readonly pass: Pass | undefined },
): Promise<Answer> {
  if (body.length > FORM_BYTES_MAX) throw new RequestTooLarge(FORM_BYTES_MAX);
  const form = new URLSearchParams(body.toString());
  const outcome = await iam.handle({
    form,
    requestId,
    caller: pass?.caller,
    authorize: pass && renewing(pass),
  });
  const { service, action: name, auditParameters: parameters, errorCode } = outcome;
  if (outcome.isChange) pass?.record({ service, name, parameters, errorCode });
  return xmlAnswer(outcome);
}

/**
 * Renews the auth context before each permission check. An action waits for the latest identities, and with its
 * original permissions it could undo its caller's revocation (U6).
 */
function renewing(pass: Pass): Authorize | undefined {
  const { authorize } = pass;
  if (authorize === undefined) return undefined;
  const renewed: Authorize = (need) => {
    if (!pass.renew()) throw unrecognized();
    authorize(need);
  };
  return Object.assign(renewed, { confirm: authorize.confirm });
}

export function formFailure(error: CoveyError, requestId: string): Answer {
  return xmlAnswer(iamErrorXml(error, requestId));
}

function xmlAnswer({ status, xml }: { readonly status: number; readonly xml: string }): Answer {
  return { status, contentType: "text/xml", body: Buffer.from(xml), headers: [] };
}
