import { missingPrincipalProblem } from "../policies/principal-ids.js";
import type { Account } from "../identities/account.js";
import { policyProblem } from "../policies/policy.js";
import { IamError } from "./iam-error.js";

/** Validates a policy document. Throws IamError MalformedPolicyDocument. */
export function checkDocument(document: string, kind: "identity" | "trust", account: Account): void {
  const problem = policyProblem(document, kind, account.scope) ?? missingPrincipalProblem(document, account);
  if (problem !== undefined) throw new IamError("MalformedPolicyDocument", problem);
}

/** Returns the size that counts against quotas, which excludes whitespace. */
export function documentSize(document: string): number {
  return document.replace(/[\t\n\r ]+/g, "").length;
}
