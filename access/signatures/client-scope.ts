/**
 * Keeps the operation ids and transaction tokens of principals apart (A5). The scope does not depend on the access key: a
 * write that is repeated after a rotation must still be recognized.
 */
import { hash } from "node:crypto";
import { OPERATION_ID_LENGTH_MAX, type OperationId } from "../../core/ids.js";
import type { Principal } from "../principal.js";

/** 84 bits. */
const SCOPE_LENGTH = 14;

/** Of requests that fail before their signature is verified. No principal has it. */
export const UNVERIFIED_SCOPE = "?".repeat(SCOPE_LENGTH);

const scopes = new WeakMap<Principal, string>();

export function scopeOf(principal: Principal): string {
  let scope = scopes.get(principal);
  if (scope === undefined) {
    // Tenants may have sessions of one role and name that differ only in policies. Nothing here may change between
    // a write and its retry, as a role's tags and the text of a managed policy can.
    const session = principal.sessionPolicySources ?? [];
    scope = hash("sha256", JSON.stringify([principal.id, session]), "base64url").slice(0, SCOPE_LENGTH);
    scopes.set(principal, scope);
  }
  return scope;
}

/** The id under which the cluster knows a client's operation. */
export function scopedId(scope: string | undefined, id: OperationId | undefined): OperationId | undefined {
  if (scope === undefined || id === undefined) return id;
  return scope + (scope.length + id.length <= OPERATION_ID_LENGTH_MAX ? id : hash("sha256", id, "base64url"));
}
