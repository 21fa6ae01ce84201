/**
 * The stable codes of all errors that Covey reports to callers. Match on the code, never on the message.
 *
 * There are three kinds of error. Caller errors use DynamoDB's error names. Operational failures (no quorum, timeout,
 * overload) state whether the request is safe to retry. Bugs in Covey are never a CoveyError.
 *
 * `node` maps these codes to HTTP and gRPC statuses, and `client` maps them back.
 */
import { SYSTEM_PARTITION } from "./ids.js";

export const ERROR_CODES = [
  // Caller errors, with DynamoDB's names.
  "ValidationException",
  "SerializationException",
  "UnknownOperationException",
  "ResourceNotFoundException",
  "TableNotFoundException",
  "GlobalTableNotFoundException",
  "PolicyNotFoundException",
  "ResourceInUseException",
  "ConditionalCheckFailedException",
  "DuplicateItemException",
  "ItemCollectionSizeLimitExceededException",
  "LimitExceededException",
  "IdempotentParameterMismatchException",
  "TransactionCanceledException",
  "TransactionConflictException",
  "TransactionInProgressException",
  "ExpiredIteratorException",
  "TrimmedDataAccessException",
  "BackupNotFoundException",
  "ExportNotFoundException",
  "ImportNotFoundException",
  "BackupInUseException",
  "TableInUseException",
  "TableAlreadyExistsException",
  "ContinuousBackupsUnavailableException",
  "PointInTimeRecoveryUnavailableException",
  "InvalidRestoreTimeException",
  "InvalidExportTimeException",
  "ExportConflictException",
  "ImportConflictException",
  "AccessDeniedException",
  "MissingAuthenticationTokenException",
  "IncompleteSignatureException",
  "InvalidSignatureException",
  "UnrecognizedClientException",
  "ExpiredTokenException",
  // Operational failures.
  "ThrottlingException",
  "ProvisionedThroughputExceededException",
  "ServiceUnavailable",
  "InternalServerError",
] as const;

export type ErrorCode = (typeof ERROR_CODES)[number];

/**
 * Whether a failed request took effect (R10). `none` means that it did not and never will. `unknown` means that it may
 * have, or still may.
 */
export type Outcome = "none" | "unknown";

/** The CLI retries a ResourceInUseException that contains this text. */
export const LEAVING_FORMER_REGIONS = "Table is leaving its former regions";

/** No error message is longer, whatever it quotes (W11). */
export const MESSAGE_LENGTH_MAX = 8_192;

/** Cuts the middle out of a longer text, because a message names its subject first and the reason last. */
export function abridged(text: string, lengthMax: number = MESSAGE_LENGTH_MAX): string {
  if (text.length <= lengthMax) return text;
  const kept = Math.floor((lengthMax - 1) / 2);
  // A slice would keep the whole text in memory. The copy also replaces half a surrogate pair.
  return new TextDecoder().decode(new TextEncoder().encode(`${text.slice(0, kept)}…${text.slice(-kept)}`));
}

/** An error with a stable `code`. Its `outcome` says whether the request may have taken effect. */
export class CoveyError extends Error {
  readonly code: ErrorCode;
  readonly outcome: Outcome;
  /** Extra fields sent with the code and message, such as `Item` or `CancellationReasons`. */
  readonly details: Readonly<Record<string, unknown>> | undefined;

  constructor(
    code: ErrorCode,
    message: string,
    options: { outcome?: Outcome; details?: Readonly<Record<string, unknown>>; cause?: unknown } = {},
  ) {
    super(abridged(message), options.cause === undefined ? undefined : { cause: options.cause });
    this.name = code;
    this.code = code;
    this.outcome = options.outcome ?? "none";
    this.details = options.details;
  }
}

/**
 * Creates the error for a request that got no reply from a majority. Nothing was sent that could still take effect, so
 * a retry is safe. If too few replicas are reachable, the message says so, because retries will fail until one comes
 * back (R33).
 */
export function quorumUnavailable(
  partition: number,
  replicas: { readonly needed: number; readonly reachable: number },
): CoveyError {
  const { needed, reachable } = replicas;
  const group = groupName(partition);
  return new CoveyError(
    "ServiceUnavailable",
    reachable < needed
      ? `${group} has lost its majority: it needs ${needed} replicas and can reach ${reachable}`
      : `${group} did not agree on a leader in time, although enough replicas can be reached`,
    { details: { reason: reachable < needed ? "lostMajority" : "noLeader", partition, needed, reachable } },
  );
}

/** Names a partition or the system group in a message. */
export function groupName(partition: number): string {
  return partition === SYSTEM_PARTITION ? "the system group" : `partition ${partition}`;
}

/** Creates the error for a write that the leader has already sent out and that may or may not commit (R10). */
export function unknownOutcome(partition: number, why: string): CoveyError {
  return new CoveyError(
    "InternalServerError",
    `the outcome of the write to ${groupName(partition)} is unknown: ${why}`,
    {
      outcome: "unknown",
      details: { partition },
    },
  );
}

/**
 * Creates the error for a request that timed out before this node could start it, for example after a process freeze.
 * The request had no effect.
 */
export function expired(): CoveyError {
  return new CoveyError("ServiceUnavailable", "the request timed out before this node could serve it");
}

/** Creates the error for work that a node abandons because it is stopping. */
export function nodeStopping(): CoveyError {
  return new CoveyError("ServiceUnavailable", "this node is stopping");
}

/**
 * Creates the error for a request that hit a limit and had no effect. `what` names the limit, such as "requests of this
 * node".
 */
export function throttled(what: string): CoveyError {
  return new CoveyError("ThrottlingException", `too many requests in flight (limit: ${what})`);
}

/**
 * Returns the error to report for a retried write whose earlier attempt may have taken effect or still be in flight
 * (R11). A transient error on the retry says nothing about the earlier attempt, so the outcome becomes unknown.
 * Authentication and authorization errors also get an unknown outcome, but keep their code, because clients rely on the
 * code to renew credentials and must not retry blindly. Other errors are returned unchanged.
 */
export function errorForRetriedWrite(error: CoveyError): CoveyError {
  if (error.outcome === "unknown") return error;
  if (isAccessRefusal(error))
    return new CoveyError(error.code, error.message, { outcome: "unknown", cause: error });
  if (!isTransient(error)) return error;
  return new CoveyError(
    "InternalServerError",
    `the outcome of the write is unknown: an earlier attempt may take effect, and this one was refused: ${error.message}`,
    { outcome: "unknown", cause: error },
  );
}

/** Whether the error is transient, so that the same request may succeed a little later. */
export function isTransient({ code }: CoveyError): boolean {
  return isThrottling(code) || code === "ServiceUnavailable";
}

/** Whether a request has had no effect, and its client will not repeat it. AWS's SDKs retry LimitExceededException. */
export function isFinalRefusal(error: unknown): boolean {
  if (!(error instanceof CoveyError) || error.outcome !== "none") return false;
  return !isTransient(error) && !isAccessRefusal(error) && error.code !== "LimitExceededException";
}

/** Whether the code says that a limit refused the request: one of a node, or the capacity of a table. */
export function isThrottling(code: string | undefined): boolean {
  return code === "ThrottlingException" || code === "ProvisionedThroughputExceededException";
}

const ACCESS_REFUSALS: ReadonlySet<ErrorCode> = new Set([
  "MissingAuthenticationTokenException",
  "IncompleteSignatureException",
  "InvalidSignatureException",
  "UnrecognizedClientException",
  "ExpiredTokenException",
  "AccessDeniedException",
]);

/** Whether the request was rejected because of its credentials or a policy. */
export function isAccessRefusal(error: unknown): boolean {
  return error instanceof CoveyError && ACCESS_REFUSALS.has(error.code);
}

/** Creates a ValidationException, the code that DynamoDB uses for most caller errors. */
export function validationError(message: string): CoveyError {
  return new CoveyError("ValidationException", message);
}

/** Creates the error for wrong JSON types in a request. Types are checked before any other validation. */
export function serializationError(message: string): CoveyError {
  return new CoveyError("SerializationException", message);
}

const QUOTED_LENGTH_MAX = 100;

/** Quotes an untrusted value for an error message, truncating it so that it cannot flood the log. */
export function quoted(value: unknown): string {
  const text = String(JSON.stringify(value));
  return text.length > QUOTED_LENGTH_MAX ? `${text.slice(0, QUOTED_LENGTH_MAX)}…` : text;
}
