/** The auth context that the gate gives to an admitted request or gRPC stream. */
import type { AuditEvent } from "../../access/audit-log.js";
import type { Authorize } from "../../access/permission.js";
import type { Caller, Principal } from "../../access/principal.js";
import { CoveyError } from "../../core/errors.js";
import type { CpuBudget } from "./cpu-budget.js";

export type Change = Pick<AuditEvent, "service" | "name" | "parameters" | "errorCode">;

/**
 * `caller`, `scope` and `authorize` are absent if no signature was verified. That never happens with `auth = "verify"`.
 */
export interface AuthContext {
  readonly caller?: Caller;
  /** Namespace for the caller's operation ids and transaction tokens (A5). */
  readonly scope?: string;
  readonly authorize?: Authorize;
  /**
   * Rejects with AccessDeniedException if no policy could allow the caller one of these actions, whatever the request says
   * (W12). Absent for the administrator, and if no signature was verified.
   */
  readonly requireAnyOf?: ((actions: readonly string[]) => Promise<void>) | undefined;
  /** Absent for the administrator, and if no signature was verified. */
  readonly cpuBudget?: CpuBudget | undefined;
  /**
   * Reloads the caller's policies. Used by long-lived streams and by requests that had to wait. Returns false if the
   * access key or session is no longer valid (A6).
   */
  renew(): boolean;
  /** Adds a change, or a failed attempt at one, to the audit log. */
  record(change: Change): void;
}

/**
 * Returns the user or role that the connection is charged to (W5). All sessions of a role count as one, because callers
 * can choose any session name.
 */
export function ownerOf(auth: AuthContext | undefined): string | undefined {
  const principal = auth?.caller?.principal;
  return principal && userOrRoleOf(principal);
}

export function userOrRoleOf({ roleArn, arn }: Principal): string {
  return roleArn ?? arn;
}

/**
 * Returns the error for a stream whose credentials are no longer valid. It is retryable, so the client opens a new
 * stream, which either succeeds with new credentials or fails with a specific error.
 */
export function authRevoked(): CoveyError {
  return new CoveyError("ServiceUnavailable", "the credentials that opened this stream are no longer valid");
}

export function unrecognized(): CoveyError {
  return new CoveyError(
    "UnrecognizedClientException",
    "The security token included in the request is invalid.",
  );
}

const TEXT_LENGTH_MAX = 1_024;
/** Length of the longest valid resource policy. */
const POLICY_LENGTH_MAX = 20 * 1024;
const MEMBERS_MAX = 24;

/**
 * Writes the outcome of a table change to the audit log (W4), and returns `response` unchanged. `input` has not been
 * validated yet.
 */
export function audited<Result>(
  auth: AuthContext,
  operation: string,
  input: unknown,
  response: Promise<Result>,
): Promise<Result> {
  const { TableName, ResourceArn, ...others } = input as Record<string, unknown>;
  const parameters = {
    tableName: textOf(TableName),
    resourceArn: textOf(ResourceArn),
    policy: textOf(others[operation === "CreateTable" ? "ResourcePolicy" : "Policy"], POLICY_LENGTH_MAX),
    members: Object.keys(others)
      .filter((name) => /^\w{1,64}$/.test(name))
      .slice(0, MEMBERS_MAX),
  };
  const record = (errorCode?: string): void =>
    auth.record({ service: "dynamodb", name: operation, parameters, errorCode });
  response.then(
    () => record(),
    (error: unknown) => record(error instanceof CoveyError ? error.code : "InternalServerError"),
  );
  return response;
}

function textOf(value: unknown, lengthMax = TEXT_LENGTH_MAX): string | undefined {
  return typeof value === "string" ? value.slice(0, lengthMax) : undefined;
}
