/**
 * Every error that Covey reports to a caller, with a stable code: people and clients match the code, never the message.
 *
 * Three kinds are told apart. The caller's mistake carries one of DynamoDB's error names. The world's misfortune (no
 * quorum, too slow, too much) says whether the request may be repeated safely. Our own bug is no CoveyError at all.
 *
 * The tables from code to HTTP and gRPC status stand at the edge, in `node`; their inverse in `client`.
 */

export const ERROR_CODES = [
  // The caller's mistake; the names are DynamoDB's.
  "ValidationException",
  "SerializationException",
  "UnknownOperationException",
  "ResourceNotFoundException",
  "TableNotFoundException",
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
  "AccessDeniedException",
  "MissingAuthenticationTokenException",
  "IncompleteSignatureException",
  "InvalidSignatureException",
  "UnrecognizedClientException",
  "ExpiredTokenException",
  // The world's misfortune.
  "ThrottlingException",
  "ServiceUnavailable",
  "InternalServerError",
] as const;

export type ErrorCode = (typeof ERROR_CODES)[number];

/**
 * What is known about the effect of a failed request (R10).
 * `none`: it certainly had and will have no effect. `unknown`: it may have taken effect, or may yet do so.
 */
export type Outcome = "none" | "unknown";

export class CoveyError extends Error {
  readonly code: ErrorCode;
  readonly outcome: Outcome;
  /** Members that the wire form carries beside code and message, such as `Item` or `CancellationReasons`. */
  readonly details: Readonly<Record<string, unknown>> | undefined;

  constructor(
    code: ErrorCode,
    message: string,
    options: { outcome?: Outcome; details?: Readonly<Record<string, unknown>>; cause?: unknown } = {},
  ) {
    super(message, options.cause === undefined ? undefined : { cause: options.cause });
    this.name = code;
    this.code = code;
    this.outcome = options.outcome ?? "none";
    this.details = options.details;
  }
}

/**
 * No majority answered, and nothing was sent that could still take effect. Safe to repeat. When fewer replicas can be
 * reached than are needed, repeating helps only once one of them is back (R33), and the error says so.
 */
export function quorumUnavailable(
  partition: number,
  replicas: { readonly needed: number; readonly reachable: number; readonly isSystemGroup: boolean },
): CoveyError {
  const { needed, reachable, isSystemGroup } = replicas;
  const group = isSystemGroup ? "the system group" : `partition ${partition}`;
  return new CoveyError(
    "ServiceUnavailable",
    reachable < needed
      ? `${group} has lost its majority: it needs ${needed} replicas and can reach ${reachable}`
      : `${group} did not agree on a proposer in time, although enough replicas can be reached`,
    { details: { reason: reachable < needed ? "lostMajority" : "noProposer", partition, needed, reachable } },
  );
}

/** The write left its proposer, and nobody can say yet whether it will be committed (R10). */
export function unknownOutcome(partition: number, why: string): CoveyError {
  return new CoveyError(
    "InternalServerError",
    `the outcome of the write to partition ${partition} is unknown: ${why}`,
    {
      outcome: "unknown",
      details: { partition },
    },
  );
}

/** The request's time was over before this node could begin, as after a freeze of its process; nothing was done. */
export function expired(): CoveyError {
  return new CoveyError("ServiceUnavailable", "the request timed out before this node could serve it");
}

/** A limit is reached; nothing was done. `what` names what it counts, such as "requests of this node". */
export function throttled(what: string): CoveyError {
  return new CoveyError("ThrottlingException", `too many requests in flight (limit: ${what})`);
}

/**
 * What to tell a client about a write of which an earlier attempt may have taken effect, or be under way (R11): that this
 * one was refused because of the moment, and not because of the request, says nothing of the earlier one. Nor does a
 * refusal of access, which keeps its code: clients renew credentials by it, and must not repeat it blindly. Other errors stay.
 */
export function refusalOfRetry(error: CoveyError): CoveyError {
  if (error.outcome === "unknown") return error;
  if (isAccessRefusal(error))
    return new CoveyError(error.code, error.message, { outcome: "unknown", cause: error });
  if (!isPassing(error)) return error;
  return new CoveyError(
    "InternalServerError",
    `the outcome of the write is unknown: an earlier attempt may take effect, and this one was refused: ${error.message}`,
    { outcome: "unknown", cause: error },
  );
}

/** A refusal because of the moment: the same request may be taken a little later. */
export function isPassing({ code }: CoveyError): boolean {
  return code === "ThrottlingException" || code === "ServiceUnavailable";
}

const ACCESS_REFUSALS: ReadonlySet<ErrorCode> = new Set([
  "MissingAuthenticationTokenException",
  "IncompleteSignatureException",
  "InvalidSignatureException",
  "UnrecognizedClientException",
  "ExpiredTokenException",
  "AccessDeniedException",
]);

/** The request was not let in, because of its credentials or a policy. */
export function isAccessRefusal(error: unknown): boolean {
  return error instanceof CoveyError && ACCESS_REFUSALS.has(error.code);
}

/** The caller's mistake in DynamoDB's own words; the name that most of its messages carry. */
export function validationError(message: string): CoveyError {
  return new CoveyError("ValidationException", message);
}

/** The request's JSON has the wrong types: checked before anything else in it. */
export function serializationError(message: string): CoveyError {
  return new CoveyError("SerializationException", message);
}

const QUOTED_LENGTH_MAX = 100;

/** A value from outside for a message, cut where it would fill the log. */
export function quoted(value: unknown): string {
  const text = String(JSON.stringify(value));
  return text.length > QUOTED_LENGTH_MAX ? `${text.slice(0, QUOTED_LENGTH_MAX)}…` : text;
}
