/**
 * Wraps the database and queues multi-item requests while their results might not fit in memory. This includes write
 * batches and transactions that return items. All other requests pass straight through.
 */
import type { Clock } from "../../core/clock.js";
import { throttled } from "../../core/errors.js";
import type { Database, RequestContext } from "../../database/database.js";
import { effectOf, operationNamed } from "../../database/operations/index.js";
import type { RawInput } from "../../database/operations/traits.js";
import type { MemoryAccount } from "./memory-account.js";
import type { MemoryShare } from "./memory-share.js";

/** Maximum wait for a request that has no deadline. */
const WAIT_MS = 10_000;

interface Waiting {
  readonly bytes: number;
  readonly begin: () => void;
}

export class BoundedReads implements Pick<Database, "operations" | "execute"> {
  readonly #database: Pick<Database, "operations" | "execute">;
  readonly #memory: MemoryShare;
  readonly #responses: MemoryShare;
  readonly #clock: Clock;
  /** A queue for each principal that has waiting requests. They take turns, and the first has the next one. */
  readonly #waiting = new Map<string | undefined, Set<Waiting>>();

  constructor(
    database: Pick<Database, "operations" | "execute">,
    memory: Pick<MemoryAccount, "reads" | "responses">,
    clock: Clock,
  ) {
    this.#database = database;
    this.#memory = memory.reads;
    this.#responses = memory.responses;
    this.#clock = clock;
  }

  get operations(): ReadonlySet<string> {
    return this.#database.operations;
  }

  execute(operation: string, input: unknown, context: RequestContext): Promise<Uint8Array> {
    const resultBytes = operationNamed(operation)?.resultBytesMax((input ?? {}) as RawInput) ?? 0;
    if (resultBytes === 0) return this.#database.execute(operation, input, context);
    // Cap the reservation, so that one request always fits, however low the limit is.
    const bytes = Math.min(resultBytes, Math.floor(this.#memory.bytesMax / 2));
    return this.#read(bytes, context, () => {
      if (effectOf(operation, input) !== "read") this.#requireRoomForResponse(resultBytes);
      return this.#database.execute(operation, input, context);
    });
  }

  /**
   * Throws a ThrottlingException unless the response will fit in memory. Writes need this check up front, because they
   * cannot be rejected after they have run.
   */
  #requireRoomForResponse(bytes: number): void {
    const responses = this.#responses;
    if (!responses.fits(Math.min(bytes, responses.bytesMax / 2)))
      throw throttled(`memory for ${responses.name}`);
  }

  async #read(bytes: number, context: RequestContext, read: () => Promise<Uint8Array>): Promise<Uint8Array> {
    const mustWait = this.#waiting.size > 0 || !this.#hasRoom(bytes);
    if (mustWait) await this.#turn(bytes, context);
    else this.#memory.add(bytes);
    try {
      return await (mustWait && context.slice !== undefined ? context.slice.measure(read) : read());
    } finally {
      this.#memory.release(bytes);
      this.#beginNext();
    }
  }

  #hasRoom(bytes: number): boolean {
    return this.#memory.bytes + bytes <= this.#memory.bytesMax;
  }

  /** Resolves once the memory is reserved. Rejects with a ThrottlingException at the request's deadline. */
  #turn(bytes: number, { deadlineMs, clientScope }: RequestContext): Promise<void> {
    return new Promise((resolve, reject) => {
      const waitMs = deadlineMs === undefined ? WAIT_MS : deadlineMs - this.#clock.monotonicMs();
      const cancel = this.#clock.after(Math.max(0, waitMs), () => {
        queue.delete(waiting);
        if (queue.size === 0) this.#waiting.delete(clientScope);
        this.#memory.refused++;
        reject(throttled("memory for large reads"));
      });
      const begin = (): void => {
        cancel();
        resolve();
      };
      const waiting: Waiting = { bytes, begin };
      const queue = this.#waiting.get(clientScope) ?? new Set();
      this.#waiting.set(clientScope, queue.add(waiting));
    });
  }

  #beginNext(): void {
    // A queue that is put back goes to the end of the map, where this loop reaches it again.
    for (const [scope, queue] of this.#waiting) {
      const waiting = queue.values().next().value!;
      if (!this.#hasRoom(waiting.bytes)) return;
      queue.delete(waiting);
      this.#waiting.delete(scope);
      if (queue.size > 0) this.#waiting.set(scope, queue);
      this.#memory.add(waiting.bytes);
      waiting.begin();
    }
  }
}
