/**
 * Determines whether an earlier attempt at an SDK request may still be in flight (R11). SDKs number their attempts and
 * retry throttled calls. If this node itself refused all earlier attempts, none can be in flight, so the next attempt
 * is treated as the first. If that attempt is refused too, the client gets a throttling error instead of an unknown
 * outcome.
 *
 * A node cannot see refusals by other nodes. If another node refused an earlier attempt, a refused retry reports an
 * unknown outcome, which is always safe.
 */
import { scopedId } from "../../access/signatures/client-scope.js";
import { BoundedMap } from "../../core/bounded-map.js";
import { isTransient, type CoveyError } from "../../core/errors.js";
import { OPERATION_ID_LENGTH_MAX, type OperationId } from "../../core/ids.js";
import { errorOfAttempt, isWrite, type RequestAttempt } from "../attempt.js";
import type { RequestHeaders } from "./request-headers.js";

/** Maximum number of calls whose refusals are remembered, about 4 MB in total. SDKs retry within seconds. */
const CALLS_MAX = 32_768;

export interface SdkAttempt extends RequestAttempt {
  /** Attempt number, starting at 1, or `undefined` if the client does not send one. */
  readonly number: number | undefined;
}

export class SdkAttempts {
  /**
   * For each call, how many attempts in a row this node has refused, counting from attempt 1. Ordered by the time of
   * the latest refusal.
   */
  readonly #refused: BoundedMap<OperationId, number>;

  constructor(callsMax: number = CALLS_MAX) {
    this.#refused = new BoundedMap(callsMax);
  }

  /** Identifies the attempt from its headers. `scope` keeps the operation ids of different clients apart (A5). */
  begin(operation: string | undefined, headers: RequestHeaders, scope?: string): SdkAttempt {
    const operationId = scopedId(scope, operationIdOf(headers));
    const number = attemptNumber(headers);
    const isFirst = number === 1 || (number !== undefined && this.#refusedBefore(operationId) === number - 1);
    // When in doubt, assume a retry. Treating a first attempt as a retry costs little.
    return { operation, operationId, retry: !isFirst, number };
  }

  /** Records a failed attempt and returns the error to report to the client. */
  failed(attempt: SdkAttempt, error: CoveyError): CoveyError {
    const { operationId, retry, number } = attempt;
    const hadNoEffect = !retry && error.outcome === "none" && isTransient(error);
    if (hadNoEffect && isWrite(attempt)) this.#refused.set(operationId!, number!);
    return errorOfAttempt(attempt, error);
  }

  #refusedBefore(operationId: OperationId | undefined): number | undefined {
    return operationId === undefined ? undefined : this.#refused.get(operationId);
  }
}

/**
 * Returns the SDK's invocation id as the operation id. An overlong id cannot have come from an SDK and is ignored, so
 * the write runs without an id.
 */
function operationIdOf({ invocationId }: RequestHeaders): OperationId | undefined {
  if (invocationId === undefined || invocationId === "") return undefined;
  return invocationId.length <= OPERATION_ID_LENGTH_MAX ? invocationId : undefined;
}

function attemptNumber({ sdkRequest }: RequestHeaders): number | undefined {
  if (sdkRequest?.startsWith("attempt=1;") === true) return 1;
  const [, digits] = /(?:^|[;\s])attempt=(\d+)(?:$|[;\s])/.exec(sdkRequest ?? "") ?? [];
  return digits === undefined ? undefined : Number(digits);
}
