/**
 * Which requests of SDKs may have an earlier attempt under way (R11). An SDK numbers its attempts at one call, and repeats
 * what was throttled. If this node has refused all earlier attempts itself, none is under way, and the next one is as good
 * as the first: its client learns that it was throttled, not that the outcome is unknown.
 *
 * Other nodes' refusals are not known here. Then a refused retry ends with an unknown outcome, which is always true.
 */
import { scopedId } from "../../access/signatures/client-scope.js";
import { BoundedMap } from "../../core/bounded-map.js";
import { isPassing, type CoveyError } from "../../core/errors.js";
import { OPERATION_ID_LENGTH_MAX, type OperationId } from "../../core/ids.js";
import { errorOfAttempt, isWrite, type RequestAttempt } from "../attempt.js";
import type { RequestHeaders } from "./request-headers.js";

/** Calls whose refusals are remembered: about 4 MB. SDKs come back within seconds. */
const CALLS_MAX = 32_768;

export interface SdkAttempt extends RequestAttempt {
  /** From 1; `undefined` when the client does not say. */
  readonly number: number | undefined;
}

export class SdkAttempts {
  /** How many attempts of a call this node has refused: all from the first on. The latest refusal is last. */
  readonly #refused: BoundedMap<OperationId, number>;

  constructor(callsMax: number = CALLS_MAX) {
    this.#refused = new BoundedMap(callsMax);
  }

  /** `scope` is that of the client, where clients are told apart (A5). */
  begin(operation: string | undefined, headers: RequestHeaders, scope?: string): SdkAttempt {
    const operationId = scopedId(scope, operationIdOf(headers));
    const number = attemptNumber(headers);
    const isFirst = number === 1 || (number !== undefined && this.#refusedBefore(operationId) === number - 1);
    // To take a first attempt for a retry costs little.
    return { operation, operationId, retry: !isFirst, number };
  }

  /** Answers what the client is told about an attempt that failed with `error`. */
  failed(attempt: SdkAttempt, error: CoveyError): CoveyError {
    const { operationId, retry, number } = attempt;
    const hadNoEffect = !retry && error.outcome === "none" && isPassing(error);
    if (hadNoEffect && isWrite(attempt)) this.#refused.set(operationId!, number!);
    return errorOfAttempt(attempt, error);
  }

  #refusedBefore(operationId: OperationId | undefined): number | undefined {
    return operationId === undefined ? undefined : this.#refused.get(operationId);
  }
}

/** An id that is longer is no SDK's: the write goes without one. */
function operationIdOf({ invocationId }: RequestHeaders): OperationId | undefined {
  if (invocationId === undefined || invocationId === "") return undefined;
  return invocationId.length <= OPERATION_ID_LENGTH_MAX ? invocationId : undefined;
}

function attemptNumber({ sdkRequest }: RequestHeaders): number | undefined {
  if (sdkRequest?.startsWith("attempt=1;") === true) return 1;
  const [, digits] = /(?:^|[;\s])attempt=(\d+)(?:$|[;\s])/.exec(sdkRequest ?? "") ?? [];
  return digits === undefined ? undefined : Number(digits);
}
