/** What the gate gives a request, or a gRPC stream, that it has let in. */
import type { AuditEvent } from "../../access/audit-log.js";
import type { Authorize } from "../../access/need.js";
import type { Caller, Principal } from "../../access/principal.js";
import { CoveyError } from "../../core/errors.js";
import type { Allowance } from "./allowance.js";

export type Change = Pick<AuditEvent, "service" | "name" | "parameters" | "errorCode">;

/** Caller, scope and `authorize` are absent if no signature was verified, which `auth = "verify"` rules out. */
export interface Pass {
  readonly caller?: Caller;
  /** Of its operation ids and transaction tokens (A5). */
  readonly scope?: string;
  readonly authorize?: Authorize;
  /** Absent for the administrator, and if no signature was verified. */
  readonly allowance?: Allowance | undefined;
  /** For streams and for requests that wait: takes up changed policies. False when the access key or session has ended (A6). */
  renew(): boolean;
  /** Adds a change, or a failed attempt at one, to the audit log. */
  record(change: Change): void;
}

/** To whom its connection is counted (W5). All sessions of a role count as one, since their names are free. */
export function ownerOf(pass: Pass | undefined): string | undefined {
  const principal = pass?.caller?.principal;
  return principal && userOrRoleOf(principal);
}

export function userOrRoleOf({ roleArn, arn }: Principal): string {
  return roleArn ?? arn;
}

/** Clients repeat the call on a new stream, whose opening either succeeds with new credentials or tells what is wrong. */
export function passEnded(): CoveyError {
  return new CoveyError("ServiceUnavailable", "the credentials that opened this stream are no longer valid");
}

export function unrecognized(): CoveyError {
  return new CoveyError(
    "UnrecognizedClientException",
    "The security token included in the request is invalid.",
  );
}

const TEXT_LENGTH_MAX = 1_024;
/** That of the longest valid resource policy. */
const POLICY_LENGTH_MAX = 20 * 1024;
const MEMBERS_MAX = 24;

/** Returns `answer`, and records the outcome of this change to a table (W4). `input` is not validated yet. */
export function audited<Answer>(
  pass: Pass,
  operation: string,
  input: unknown,
  answer: Promise<Answer>,
): Promise<Answer> {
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
    pass.record({ service: "dynamodb", name: operation, parameters, errorCode });
  answer.then(
    () => record(),
    (error: unknown) => record(error instanceof CoveyError ? error.code : "InternalServerError"),
  );
  return answer;
}

function textOf(value: unknown, lengthMax = TEXT_LENGTH_MAX): string | undefined {
  return typeof value === "string" ? value.slice(0, lengthMax) : undefined;
}
