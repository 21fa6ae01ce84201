/**
 * Determines whether an earlier attempt at an SDK request may still be in flight (R11). SDKs number their attempts and
 * retry throttled calls. If all earlier attempts are known to have been refused, by any nodes, none can be in flight, so
 * the next attempt is treated as the first. If that attempt is refused too, the client gets a throttling error instead of
 * an unknown outcome.
 */
import { scopedId, UNVERIFIED_SCOPE } from "../../access/signatures/client-scope.js";
import { isTransient, type CoveyError } from "../../core/errors.js";
import { OPERATION_ID_LENGTH_MAX, type OperationId } from "../../core/ids.js";
import { errorOfAttempt, isWrite, type RequestAttempt } from "../attempt.js";
import { RefusedAttempts } from "../refused-attempts.js";
import type { RequestHeaders } from "./request-headers.js";

type SdkHeaders = Pick<RequestHeaders, "invocationId" | "sdkRequest">;

export interface SdkAttempt extends RequestAttempt {
  /** Attempt number, starting at 1, or `undefined` if the client does not send one. */
  readonly number: number | undefined;
  /** Whether to record a refusal. False for the SDK's last attempt, and for requests without a valid signature. */
  readonly isWorthKeeping: boolean;
}

export class SdkAttempts {
  readonly #refused: RefusedAttempts;

  constructor(refused: RefusedAttempts = new RefusedAttempts()) {
    this.#refused = refused;
  }

  /**
   * Identifies the attempt from its headers. `scope` keeps the operation ids of different clients apart (A5). Returns a
   * promise if another node must be asked about earlier attempts.
   */
  begin(
    operation: string | undefined,
    headers: SdkHeaders,
    scope?: string,
  ): SdkAttempt | Promise<SdkAttempt> {
    const operationId = scopedId(scope, operationIdOf(headers));
    const number = attemptNumber(headers);
    const isVerified = scope !== UNVERIFIED_SCOPE;
    const isWorthKeeping = isVerified && headers.sdkRequest?.endsWith(`max=${number}`) === false;
    // When in doubt, assume a retry. Treating a first attempt as a retry costs little.
    const attempt = { operation, operationId, retry: number !== 1, number, isWorthKeeping };
    if (number === 1 || number === undefined || !isVerified || !isWrite(attempt)) return attempt;
    const current = (): SdkAttempt => ({
      ...attempt,
      retry: this.#refused.countOf(operationId!) !== number - 1,
    });
    const known = current();
    return known.retry ? (this.#refused.share(operationId!)?.then(current) ?? known) : known;
  }

  /** Records a failed attempt. Resolves to the error for the client, once its next attempt can learn of the refusal. */
  async failed(attempt: SdkAttempt, error: CoveyError): Promise<CoveyError> {
    const { operationId, retry, number, isWorthKeeping } = attempt;
    const hadNoEffect = !retry && error.outcome === "none" && isTransient(error);
    if (hadNoEffect && isWorthKeeping && isWrite(attempt)) {
      this.#refused.record(operationId!, number!);
      await this.#refused.share(operationId!);
    }
    return errorOfAttempt(attempt, error);
  }
}

/**
 * Returns the SDK's invocation id as the operation id. An overlong id cannot have come from an SDK and is ignored, so
 * the write runs without an id.
 */
function operationIdOf({ invocationId }: SdkHeaders): OperationId | undefined {
  if (invocationId === undefined || invocationId === "") return undefined;
  return invocationId.length <= OPERATION_ID_LENGTH_MAX ? invocationId : undefined;
}

function attemptNumber({ sdkRequest }: SdkHeaders): number | undefined {
  if (sdkRequest?.startsWith("attempt=1;") === true) return 1;
  const [, digits] = /(?:^|[;\s])attempt=(\d+)(?:$|[;\s])/.exec(sdkRequest ?? "") ?? [];
  return digits === undefined ? undefined : Number(digits);
}
