/**
 * Runs one request: picks a node, sends the request, and retries according to the retry policy until the deadline. Its
 * errors distinguish requests that definitely had no effect from those that may have had one.
 */
import { within } from "../core/async/within.js";
import { TIMER_MS_MAX, type Clock } from "../core/clock.js";
import {
  CoveyError,
  isAccessRefusal,
  isThrottling,
  errorForRetriedWrite,
  throttled,
} from "../core/errors.js";
import type { NodeId } from "../core/ids.js";
import { pause } from "../core/async/pause.js";
import type { Random } from "../core/random.js";
import type { ClusterConnections } from "./cluster-connections.js";
import { UnknownOutcomeError } from "./errors.js";
import { retryDelayMs, type RetryPolicy } from "./retry-policy.js";

export interface DispatcherOptions {
  readonly cluster: ClusterConnections;
  readonly clock: Clock;
  readonly random: Random;
  readonly retryPolicy: RetryPolicy;
  /** How long to wait for one node's response before trying another. */
  readonly attemptTimeoutMs: number;
  /** Maximum pending requests. Further requests fail with ThrottlingException. */
  readonly requestsInFlightMax: number;
}

export interface DispatchRequest {
  readonly operation: string;
  /** DynamoDB JSON in UTF-8. */
  readonly body: Uint8Array;
  /** Undefined if the request does not target a single partition. */
  readonly token: number | undefined;
  readonly purpose: "leader" | "replica";
  /** Lets nodes deduplicate retries of a write. Without it, a write that may have taken effect cannot be retried. */
  readonly operationId: string | undefined;
  /** Set if an earlier call may already have sent this write with the same operation id. */
  readonly retry: boolean;
  readonly changesNothing: boolean;
  /** A transaction or a batch of writes. */
  readonly writesSeveralItems: boolean;
  readonly timeoutMs: number;
  /** Stops the retries. */
  readonly signal: AbortSignal | undefined;
}

export class Dispatcher {
  readonly #options: DispatcherOptions;
  #inFlight = 0;

  constructor(options: DispatcherOptions) {
    this.#options = options;
  }

  /** Resolves to the response body as UTF-8 JSON. Rejects with CoveyError. */
  async dispatch(request: DispatchRequest): Promise<Uint8Array> {
    const { requestsInFlightMax, clock } = this.#options;
    if (this.#inFlight >= requestsInFlightMax)
      throw finalError(request, throttled("requests of this client"), undefined);
    this.#inFlight++;
    try {
      return await this.#attempts(request, clock.monotonicMs() + request.timeoutMs);
    } finally {
      this.#inFlight--;
    }
  }

  async #attempts(request: DispatchRequest, deadlineMs: number): Promise<Uint8Array> {
    const { clock, random, retryPolicy } = this.#options;
    const repeatable = request.changesNothing || request.operationId !== undefined;
    const avoid = new Set<NodeId>();
    /**
     * The error of an attempt that may have taken effect. It stays set even if later attempts definitely had no effect.
     */
    let doubt: CoveyError | undefined;
    for (let attempt = 1; ; attempt++) {
      try {
        // An attempt only counts as a retry if an earlier one may have taken effect (R11).
        const retry = request.retry || doubt !== undefined;
        return await this.#attempt(request, retry, deadlineMs - clock.monotonicMs(), avoid);
      } catch (thrown) {
        if (!(thrown instanceof CoveyError)) throw thrown;
        if (thrown.outcome === "unknown") doubt = thrown;
        const remainingMs = this.#options.cluster.closed ? 0 : deadlineMs - clock.monotonicMs();
        const failed = { error: thrown, attempt, repeatable, remainingMs };
        const delayMs = retryDelayMs(retryPolicy, failed, random);
        if (delayMs === undefined) throw finalError(request, thrown, doubt);
        await pause(clock, delayMs, request.signal);
        if (request.signal?.aborted === true) throw finalError(request, thrown, doubt);
      }
    }
  }

  async #attempt(
    request: DispatchRequest,
    retry: boolean,
    remainingMs: number,
    avoid: Set<NodeId>,
  ): Promise<Uint8Array> {
    const { clock, cluster } = this.#options;
    if (cluster.closed) throw new CoveyError("ServiceUnavailable", "the client is closed");
    if (cluster.routes.epoch === 0) {
      const refresh = () => cluster.refresh().then(() => true);
      if (!(await within(clock, Math.min(remainingMs, TIMER_MS_MAX), refresh)))
        throw cluster.unreachableError();
    } else cluster.refreshWhenOld();
    const { operation, body, operationId, token, purpose } = request;
    const partition = token === undefined ? undefined : cluster.routes.partitionOf(token);
    const partitionCount = cluster.session.partitionCount(cluster.routes.partitionCount);
    if (partitionCount === 0) cluster.refreshSoon();
    const { zonePreference } = cluster;
    const node = cluster.choose({ partition, purpose, zonePreference }, avoid);
    if (!node) throw new CoveyError("ServiceUnavailable", "the topology contains no nodes");
    const end = node.nodeId === undefined ? undefined : zonePreference?.begin(node.nodeId);
    try {
      const response = await node.connection.call({
        operation,
        body,
        operationId,
        retry,
        timeoutMs: Math.min(remainingMs, this.#options.attemptTimeoutMs),
        leaderOfPartition: purpose === "leader" ? partition : undefined,
        written: purpose === "replica" ? cluster.session.writtenTo(partition) : [],
        partitionCount,
      });
      end?.();
      return response;
    } catch (error) {
      end?.(error instanceof CoveyError ? error.code : undefined);
      if (error instanceof CoveyError && isNodeFailure(error)) {
        if (node.nodeId !== undefined) avoid.add(node.nodeId);
        cluster.refreshSoon();
      }
      throw error;
    }
  }
}

/** Whether the error is specific to the node, so that another node might succeed. */
function isNodeFailure(error: CoveyError): boolean {
  return error.code === "ServiceUnavailable" || error.code === "InternalServerError";
}

/** Returns the error to throw after the last attempt has failed. */
function finalError(request: DispatchRequest, last: CoveyError, doubt: CoveyError | undefined): CoveyError {
  // An auth failure only proves that this attempt had no effect. If an earlier attempt, from this call or a previous
  // one, may have taken effect, report an unknown outcome.
  if (isAccessRefusal(last) && !request.changesNothing && (request.retry || doubt !== undefined))
    return new UnknownOutcomeError(
      `an earlier attempt at ${request.operation} may have taken effect, and this one was refused: ${last.message}`,
      last,
      last.code,
    );
  // An error about the request itself, as opposed to a node failure or throttling, is returned as is, regardless of
  // earlier attempts.
  const isResponse = last.outcome === "none" && !isNodeFailure(last) && !isThrottling(last.code);
  // Transactions are the exception: only a cancellation proves that an earlier attempt will not commit (T11, T12).
  // So are batches: a node can reject a retry as a whole although an earlier attempt applied some of its writes.
  const leavesDoubt =
    doubt !== undefined && request.writesSeveralItems && last.code !== "TransactionCanceledException";
  if (isResponse && !leavesDoubt) return last;
  if (!doubt) {
    // If an earlier call used the same operation id, the write may have taken effect even though this call was
    // rejected, so the outcome may have to be reported as unknown (R11).
    const refusal = request.retry ? errorForRetriedWrite(last) : last;
    return refusal === last ? last : new UnknownOutcomeError(refusal.message, last);
  }
  if (request.changesNothing) return new CoveyError(last.code, last.message, { cause: last });
  return new UnknownOutcomeError(`${request.operation} may have taken effect: ${doubt.message}`, doubt);
}
