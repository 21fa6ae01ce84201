/** What batch reads and batch writes share: comparing keys, and resending unprocessed parts. */
import type { Clock } from "../../core/clock.js";
import { CoveyError } from "../../core/errors.js";
import { attributeOf, type Item } from "../../core/items/attribute-value.js";
import { normalizeNumber } from "../../core/items/decimal.js";
import { pause } from "../../core/async/pause.js";
import type { Random } from "../../core/random.js";
import type { Json } from "../request-shape.js";
import type { CallOptions } from "../requests.js";
import { nextDelayMs, type RetryPolicy } from "../retry-policy.js";

export interface BatchSender {
  readonly clock: Clock;
  readonly random: Random;
  readonly retryPolicy: RetryPolicy;
  /** See `CoveyClient.raw`. */
  raw(operation: string, input: Json, options: CallOptions): Promise<Json>;
}

/** Returns a string that is equal for items with the same key. Throws CoveyError for an invalid number. */
export function keyIdOf(item: Item, keyNames: readonly string[]): string {
  return JSON.stringify(
    keyNames.map((name) => {
      const value = attributeOf(item, name);
      // Keys are stored as UTF-8, in which every lone surrogate becomes U+FFFD.
      if (value?.S !== undefined) return [name, { S: value.S.replace(/\p{Surrogate}/gu, "\ufffd") }];
      return [name, value?.N === undefined ? value : normalizeNumber(value.N)];
    }),
  );
}

/**
 * Calls `send` until it has removed everything from `left`, with backoff in between. Rejects with ThrottlingException
 * once the retry policy's attempts have passed without progress.
 */
export async function sendUntilProcessed(
  { clock, random, retryPolicy }: BatchSender,
  left: { readonly size: number },
  send: () => Promise<void>,
  signal: AbortSignal | undefined,
): Promise<void> {
  for (let attempt = 1; ; attempt++) {
    signal?.throwIfAborted();
    const sizeBefore = left.size;
    let conflict: CoveyError | undefined;
    try {
      await send();
    } catch (error) {
      // A node responds with this error if transactions have locked every item of the batch.
      if (!(error instanceof CoveyError)) throw error;
      if (error.code !== "TransactionConflictException" || error.outcome !== "none") throw error;
      conflict = error;
    }
    if (left.size === 0) return;
    if (left.size < sizeBefore) attempt = 0;
    const delayMs = nextDelayMs(retryPolicy, { attempt, remainingMs: Infinity }, random);
    if (delayMs === undefined) {
      const message = `part of a batch is still unprocessed after ${attempt} attempts`;
      throw conflict ?? new CoveyError("ThrottlingException", message);
    }
    await pause(clock, delayMs, signal);
  }
}
