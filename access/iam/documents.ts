/** Policy documents in requests and responses. */
import { policyProblem } from "../policies/policy.js";
import { IamError } from "./iam-error.js";

/** Throws IamError MalformedPolicyDocument. */
export function checkDocument(document: string, kind: "identity" | "trust"): void {
  const problem = policyProblem(document, kind);
  if (problem !== undefined) throw new IamError("MalformedPolicyDocument", problem);
}

/** What counts against a quota: all characters but white space. */
export function documentSize(document: string): number {
  return document.replace(/[\t\n\r ]+/g, "").length;
}
