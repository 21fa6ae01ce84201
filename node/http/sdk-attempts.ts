/**
 * Determines whether an SDK request may have an earlier attempt in flight (R11). SDKs number their attempts and retry
 * throttled calls. If this node refused all earlier attempts itself, none is in flight and the next one counts as a
 * first attempt. If that is refused too, the client gets a throttling error instead of an unknown outcome.
 *
 * This node does not know about refusals by other nodes. In that case a refused retry reports an unknown outcome, which
 * is always safe.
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
   * Number of consecutive attempts, starting with the first, that this node has refused for each call. Ordered by
   * latest refusal.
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
    // When in doubt, assume a retry. Mistaking a first attempt for one costs little.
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

/** An overlong id cannot come from an SDK, so the write runs without one. */
function operationIdOf({ invocationId }: RequestHeaders): OperationId | undefined {
  if (invocationId === undefined || invocationId === "") return undefined;
  return invocationId.length <= OPERATION_ID_LENGTH_MAX ? invocationId : undefined;
}

function attemptNumber({ sdkRequest }: RequestHeaders): number | undefined {
  if (sdkRequest?.startsWith("attempt=1;") === true) return 1;
  const [, digits] = /(?:^|[;\s])attempt=(\d+)(?:$|[;\s])/.exec(sdkRequest ?? "") ?? [];
  return digits === undefined ? undefined : Number(digits);
}
