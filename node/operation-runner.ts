/**
 * Runs client requests against the database, for both HTTP and gRPC. It limits concurrency and duration, builds the
 * request context and audits changes to tables. Each server has its own runner, and therefore its own limit.
 */
import { CoveyError, throttled } from "../core/errors.js";
import type { TracePart } from "../core/request-trace.js";
import type { Database } from "../database/database.js";
import { operationNamed } from "../database/operations/index.js";
import type { Session } from "../replication/partitions.js";
import type { RequestAttempt } from "./attempt.js";
import type { Logger } from "./logging.js";
import { audited, type AuthContext } from "./security/auth-context.js";

export interface OperationRunnerOptions {
  readonly database: Pick<Database, "operations" | "execute">;
  /** Upper bound on a request's duration, regardless of the client's timeout. */
  readonly requestTimeoutMs: number;
  /**
   * Maximum number of concurrent requests across all connections. Further requests are refused with
   * ThrottlingException.
   */
  readonly requestsInFlightMax: number;
}

export interface OperationRequest extends RequestAttempt {
  readonly operation: string;
  /** DynamoDB JSON, parsed but not validated. */
  readonly input: unknown;
  /** Undefined if the server has no gate. */
  readonly auth: AuthContext | undefined;
  /** Monotonic time at which the request was fully received. */
  readonly arrivedMs: number;
  /** The client's own timeout in milliseconds; undefined or 0 if it has none. */
  readonly timeoutMs: number | undefined;
  readonly session: Session | undefined;
  /** See `RequestContext`. */
  readonly region?: string | undefined;
  readonly trace: TracePart | undefined;
}

export class OperationRunner {
  readonly #protocol: string;
  readonly #options: OperationRunnerOptions;
  #inFlight = 0;

  constructor(protocol: "HTTP" | "gRPC", options: OperationRunnerOptions) {
    this.#protocol = protocol;
    this.#options = options;
  }

  get requestsInFlight(): number {
    return this.#inFlight;
  }

  /** Resolves to the response as UTF-8 JSON. The operation id must already include the client's scope (A5). */
  async run(request: OperationRequest): Promise<Uint8Array> {
    const { database, requestTimeoutMs, requestsInFlightMax } = this.#options;
    if (this.#inFlight >= requestsInFlightMax) throw throttled(`${this.#protocol} requests to this node`);
    const { operation, input, auth } = request;
    const context = {
      operationId: request.operationId,
      retry: request.retry,
      authorize: auth?.authorize,
      clientScope: auth?.scope,
      deadlineMs: request.arrivedMs + Math.min(request.timeoutMs || requestTimeoutMs, requestTimeoutMs),
      session: request.session,
      region: request.region,
      trace: request.trace,
    };
    this.#inFlight++;
    try {
      const response = database.execute(operation, input, context);
      const isAudited = auth !== undefined && operationNamed(operation)?.effect === "definition";
      return await (isAudited ? audited(auth, operation, input, response) : response);
    } finally {
      this.#inFlight--;
    }
  }
}

/** DynamoDB's message for internal errors. */
const INTERNAL_MESSAGE =
  "The request processing has failed because of an unknown error, exception or failure.";

/**
 * Returns the error to send to the client. Anything other than a CoveyError is a bug, so it is logged with `fields` and
 * the client gets no details.
 */
export function errorForClient(thrown: unknown, logger: Logger, fields: object): CoveyError {
  if (thrown instanceof CoveyError) return thrown;
  logger.error({ err: thrown, ...fields }, "unhandled error in request");
  return new CoveyError("InternalServerError", INTERNAL_MESSAGE, { outcome: "unknown", cause: thrown });
}
