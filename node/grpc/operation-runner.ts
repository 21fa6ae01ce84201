/**
 * One request to the database, whichever gRPC method brought it: counts it, bounds how many run at once and for how
 * long, and turns whatever goes wrong into a CoveyError.
 */
import { scopedId } from "../../access/signatures/client-scope.js";
import type { Clock } from "../../core/clock.js";
import { CoveyError, quoted, throttled } from "../../core/errors.js";
import { OPERATION_ID_LENGTH_MAX } from "../../core/ids.js";
import type { Database } from "../../database/database.js";
import type { TracePart } from "../../core/request-trace.js";
import type { Session } from "../../replication/partitions.js";
import { errorOfAttempt, type RequestAttempt } from "../attempt.js";
import type { Logger } from "../logging.js";
import type { RequestTracer } from "../tracing/request-tracer.js";
import type { RequestMetrics, RequestRecorder } from "../metrics/request-metrics.js";
import { audited, passEnded, type Pass } from "../security/pass.js";

export interface OperationRunnerOptions {
  readonly database: Pick<Database, "operations" | "execute">;
  readonly clock: Clock;
  /** When a request that is read now can have arrived, on the monotonic clock (see replication/requests/arrivals.ts). */
  readonly arrivedMs: () => number;
  readonly logger: Logger;
  readonly tracer?: RequestTracer | undefined;
  readonly metrics: RequestMetrics;
  /** The longest that a request may take, in milliseconds, whatever its client allows. */
  readonly requestTimeoutMs: number;
  /** How many requests may run at once over all connections; further ones are refused with ThrottlingException. */
  readonly requestsInFlightMax: number;
}

export interface OperationRequest<Answer> extends RequestAttempt {
  readonly operation: string;
  /** Makes the DynamoDB JSON, parsed; may throw CoveyError. */
  readonly input: () => unknown;
  /** Makes the answer from the database's, which is UTF-8 JSON. */
  readonly output: (body: Uint8Array) => Answer;
  /** Of the gRPC call; undefined if the server has no gate. */
  readonly pass: Pass | undefined;
  readonly session?: Session | undefined;
  /** What the client allows, in milliseconds from now; `undefined` or 0: no bound of its own. */
  readonly timeoutMs: number | undefined;
}

export class OperationRunner {
  readonly #options: OperationRunnerOptions;
  readonly #recorders = new Map<string, RequestRecorder>();
  readonly #unknown: RequestRecorder;
  #inFlight = 0;

  constructor(options: OperationRunnerOptions) {
    this.#options = options;
    for (const operation of options.database.operations) {
      this.#recorders.set(operation, options.metrics.recorder("grpc", operation));
    }
    this.#unknown = options.metrics.recorder("grpc", "unknown");
  }

  get requestsInFlight(): number {
    return this.#inFlight;
  }

  /** Resolves to what `output` makes. Rejects with CoveyError and nothing else. */
  async run<Answer>(request: OperationRequest<Answer>): Promise<Answer> {
    const recorder = this.#recorders.get(request.operation);
    const startMs = this.#options.arrivedMs();
    const trace = this.#options.tracer?.begin(request.operation, request.operationId ?? "");
    let problem: string | undefined;
    try {
      if (!recorder) throw unknownOperation(request.operation);
      return request.output(await this.#execute(request, startMs, trace));
    } catch (thrown) {
      const cause = thrown instanceof CoveyError ? thrown : this.#bug(request, thrown);
      const error = errorOfAttempt(request, cause);
      problem = error.code;
      (recorder ?? this.#unknown).countError(error.code);
      throw error;
    } finally {
      trace?.end(problem);
      recorder?.observeMs(this.#options.clock.monotonicMs() - startMs);
    }
  }

  async #execute(
    request: OperationRequest<unknown>,
    startMs: number,
    trace: TracePart | undefined,
  ): Promise<Uint8Array> {
    const { operationId, retry, session, pass } = request;
    if (pass?.renew() === false) throw passEnded();
    const { database, requestTimeoutMs, requestsInFlightMax } = this.#options;
    if (operationId !== undefined && operationId.length > OPERATION_ID_LENGTH_MAX) {
      throw new CoveyError(
        "ValidationException",
        `the operation id has ${operationId.length} characters, more than ${OPERATION_ID_LENGTH_MAX}`,
      );
    }
    if (this.#inFlight >= requestsInFlightMax) throw throttled("gRPC requests to this node");
    this.#inFlight++;
    try {
      const timeoutMs = Math.min(request.timeoutMs || requestTimeoutMs, requestTimeoutMs);
      const context = {
        operationId: scopedId(pass?.scope, operationId),
        authorize: pass?.authorize,
        clientScope: pass?.scope,
        retry,
        session,
        trace,
        deadlineMs: startMs + timeoutMs,
      };
      const input = request.input();
      return await audited(
        pass,
        request.operation,
        input,
        database.execute(request.operation, input, context),
      );
    } finally {
      this.#inFlight--;
    }
  }

  /** Our own mistake: the log gets everything, the client only that it happened. */
  #bug({ operation, operationId }: OperationRequest<unknown>, thrown: unknown): CoveyError {
    this.#options.logger.error({ err: thrown, operationId, operation }, "unhandled error in request");
    return new CoveyError("InternalServerError", "the request failed because of an internal error", {
      outcome: "unknown",
      cause: thrown,
    });
  }
}

function unknownOperation(operation: string): CoveyError {
  return new CoveyError("UnknownOperationException", `unknown operation ${quoted(operation)}`);
}
