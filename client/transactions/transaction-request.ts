/**
 * Runs one transaction, with two kinds of retries. The dispatcher retries an unknown outcome with the same operation
 * id. A transaction canceled by a conflict or throttling is retried with a new id, because the cluster may have
 * recorded the cancellation under the old one (T12). The request token never changes, so at most one attempt takes
 * effect (T11).
 */
import type { Clock } from "../../core/clock.js";
import { CoveyError } from "../../core/errors.js";
import { pause } from "../../core/async/pause.js";
import type { Random } from "../../core/random.js";
import { TransactionCanceledError, UnknownOutcomeError } from "../errors.js";
import type { Json } from "../request-shape.js";
import { nextDelayMs, type RetryPolicy } from "../retry-policy.js";

/** The parts of the client that transactions use. */
export interface TransactionSender {
  readonly clock: Clock;
  readonly random: Random;
  readonly retryPolicy: RetryPolicy;
  readonly requestTimeoutMs: number;
  newOperationId(): string;
  /**
   * Dispatches one operation, with DynamoDB JSON as input and output. Set `retry` if an earlier call may have taken
   * effect.
   */
  send(
    operation: string,
    input: Json,
    options: { readonly operationId: string; readonly retry: boolean; readonly timeoutMs: number },
  ): Promise<Json>;
}

interface Call {
  readonly operation: string;
  /** DynamoDB JSON. */
  readonly input: Json;
  /** True if the caller supplied the request token and may therefore have used it before. */
  readonly mayBeRepeat?: boolean;
}

export class TransactionRequest {
  readonly #sender: TransactionSender;
  readonly #call: Call;
  /** Id of the operation whose outcome is unknown. The next run reuses it. */
  #unsettledId: string | undefined;

  constructor(sender: TransactionSender, call: Call) {
    this.#sender = sender;
    this.#call = call;
  }

  /** Resolves to the response in DynamoDB JSON. Rejects with CoveyError, after which it can be called again. */
  async run(timeoutMs = this.#sender.requestTimeoutMs): Promise<Json> {
    const { clock, random, retryPolicy } = this.#sender;
    const deadlineMs = clock.monotonicMs() + timeoutMs;
    const remainingMs = (): number => deadlineMs - clock.monotonicMs();
    for (let attempt = 1; ; attempt++) {
      try {
        return await this.#send(remainingMs());
      } catch (error) {
        if (!(error instanceof TransactionCanceledError && error.isTransient)) throw error;
        const delayMs = nextDelayMs(retryPolicy, { attempt, remainingMs: remainingMs() }, random);
        if (delayMs === undefined) throw error;
        await pause(clock, delayMs);
        if (remainingMs() <= 0) throw error;
      }
    }
  }

  async #send(timeoutMs: number): Promise<Json> {
    const { operation, input, mayBeRepeat = false } = this.#call;
    const isUnsettled = this.#unsettledId !== undefined;
    const operationId = this.#unsettledId ?? this.#sender.newOperationId();
    try {
      return await this.#sender.send(operation, input, {
        operationId,
        retry: isUnsettled || mayBeRepeat,
        timeoutMs,
      });
    } catch (error) {
      if (!(error instanceof CoveyError)) throw error;
      if (error.outcome === "unknown") this.#unsettledId = operationId;
      else if (error instanceof TransactionCanceledError) this.#unsettledId = undefined;
      else if (isUnsettled)
        throw new UnknownOutcomeError(
          `an earlier commit may have taken effect, and this one was refused: ${error.message}`,
          error,
        );
      throw error;
    }
  }
}
