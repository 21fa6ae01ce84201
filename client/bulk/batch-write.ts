/**
 * Applies any number of writes with BatchWriteItem, several batches at a time.
 *
 * Invariant: at most one write per key is unconfirmed. A second write to a key waits until the first is confirmed, and
 * is never sent if the first fails, because a write with an unknown outcome could still take effect after it.
 */
import { setMaxListeners } from "node:events";
import { CoveyError } from "../../core/errors.js";
import type { Item } from "../../core/items/attribute-value.js";
import { BatchWriteError, type IndexedWrite } from "../errors.js";
import { marshalItem } from "../marshalling.js";
import type { WriteRequest } from "../requests.js";
import { keyIdOf, sendUntilProcessed, type BatchSender } from "./batch-requests.js";
import { checkCount } from "./check-count.js";
import { forwardAbort } from "../../core/async/forward-abort.js";
import { untilAborted } from "../../core/async/until-aborted.js";

/** BatchWriteItem's limit. */
const WRITES_MAX = 25;
/**
 * Bytes of JSON per batch, unless a single write is larger. Larger batches are no faster, and on a busy cluster they
 * queue for longer than an attempt may take, so their retries add to the load.
 */
const BYTES_MAX = 512 * 1024;

export interface BatchWriteAllInput {
  readonly tableName: string;
  /** Any number of puts and deletes. Writes to the same key take effect in this order. */
  readonly writes: Iterable<WriteRequest> | AsyncIterable<WriteRequest>;
}

export interface BatchWriteAllOptions {
  /** Timeout for each request, including its retries. Defaults to the client's `requestTimeoutMs`. */
  readonly timeoutMs?: number;
  /** Maximum batches in flight, each of up to 25 writes and about 512 KiB. Default 8. Lower it if requests time out. */
  readonly concurrency?: number;
  /** Stops sending batches. Those in flight are awaited, so that the error can say which writes took effect. */
  readonly signal?: AbortSignal;
}

export interface BatchWriteAllOutput {
  /** The number of writes in the input, all of which took effect. */
  readonly writtenCount: number;
}

type WireWrite = { PutRequest: { Item: Item } } | { DeleteRequest: { Key: Item } };

/** Writes in DynamoDB JSON with their positions in the input, keyed by `keyIdOf`. */
type Batch = Map<string, { readonly index: number; readonly wire: WireWrite }>;

export class BatchWriter {
  readonly #sender: BatchSender;
  readonly #input: BatchWriteAllInput;
  readonly #concurrency: number;
  readonly #signal: AbortSignal | undefined;
  readonly #callOptions: { readonly timeoutMs?: number };
  /** Aborted with the first failure. */
  readonly #stop = new AbortController();
  /** Writes that were read from the input and are not confirmed, keyed by position. */
  readonly #unconfirmed = new Map<number, WriteRequest>();
  readonly #uncertain = new Set<number>();
  /** The promises never reject. */
  readonly #inFlight = new Map<Batch, Promise<void>>();
  #keyNames: readonly string[] = [];
  #readCount = 0;

  constructor(sender: BatchSender, input: BatchWriteAllInput, options: BatchWriteAllOptions = {}) {
    const { concurrency = 8, signal, timeoutMs } = options;
    checkCount("concurrency", concurrency);
    this.#sender = sender;
    this.#input = input;
    this.#concurrency = concurrency;
    this.#signal = signal;
    this.#callOptions = timeoutMs === undefined ? {} : { timeoutMs };
    setMaxListeners(concurrency + 1, this.#stop.signal);
  }

  /** Call once. Rejects with BatchWriteError, after all requests have ended. */
  async run(): Promise<BatchWriteAllOutput> {
    const stop = this.#stop;
    const stopForwarding = forwardAbort(this.#signal, stop);
    // After a failure, do not wait for the input: its next write may never come.
    const isReadToEnd = await untilAborted(this.#readInput(), stop.signal).then(
      () => true,
      (error: unknown) => (stop.abort(error), false),
    );
    await Promise.all(this.#inFlight.values());
    stopForwarding();
    if (isReadToEnd && this.#unconfirmed.size === 0) return { writtenCount: this.#readCount };

    const notWritten: IndexedWrite[] = [];
    const uncertain: IndexedWrite[] = [];
    for (const [index, write] of this.#unconfirmed)
      (this.#uncertain.has(index) ? uncertain : notWritten).push({ index, write });
    throw new BatchWriteError(stop.signal.reason, { readCount: this.#readCount, notWritten, uncertain });
  }

  async #readInput(): Promise<void> {
    const { signal } = this.#stop;
    this.#keyNames = await this.#describeKey();
    signal.throwIfAborted();
    let batch: Batch = new Map();
    let batchBytes = 0;
    for await (const write of this.#input.writes) {
      const index = this.#readCount++;
      this.#unconfirmed.set(index, write);
      const wire = wireOf(write, `writes[${index}]`);
      const id = this.#idOf(wire);
      const bytes = Buffer.byteLength(JSON.stringify(wire));
      if (batch.size > 0 && (batch.has(id) || batchBytes + bytes > BYTES_MAX)) {
        await this.#start(batch);
        [batch, batchBytes] = [new Map(), 0];
      }
      for (const [earlier, ended] of this.#inFlight) if (earlier.has(id)) await ended;
      batch.set(id, { index, wire });
      batchBytes += bytes;
      if (batch.size === WRITES_MAX) {
        await this.#start(batch);
        [batch, batchBytes] = [new Map(), 0];
      }
      signal.throwIfAborted();
    }
    if (batch.size > 0) await this.#start(batch);
  }

  async #describeKey(): Promise<readonly string[]> {
    const options = { ...this.#callOptions, signal: this.#stop.signal };
    const response = await this.#sender.raw("DescribeTable", { TableName: this.#input.tableName }, options);
    const { KeySchema } = response["Table"] as { KeySchema: { AttributeName: string }[] };
    return KeySchema.map(({ AttributeName }) => AttributeName);
  }

  /** Sends the batch as soon as there is room for it, without waiting for the response. */
  async #start(batch: Batch): Promise<void> {
    while (this.#inFlight.size >= this.#concurrency) await Promise.race(this.#inFlight.values());
    const ended = sendUntilProcessed(this.#sender, batch, () => this.#send(batch), this.#stop.signal)
      .catch((error: unknown) => this.#stop.abort(error))
      .finally(() => this.#inFlight.delete(batch));
    this.#inFlight.set(batch, ended);
  }

  /** Sends one request, and removes the writes that it applied from `batch`. */
  async #send(batch: Batch): Promise<void> {
    const input = { RequestItems: { [this.#input.tableName]: [...batch.values()].map(({ wire }) => wire) } };
    try {
      const response = await this.#sender.raw("BatchWriteItem", input, this.#callOptions);
      const unprocessed = Object.values((response["UnprocessedItems"] ?? {}) as Record<string, WireWrite[]>);
      const unprocessedIds = new Set(unprocessed.flat().map((wire) => this.#idOf(wire)));
      for (const [id, { index }] of batch) {
        if (unprocessedIds.has(id)) continue;
        batch.delete(id);
        this.#unconfirmed.delete(index);
      }
    } catch (error) {
      if (!(error instanceof CoveyError) || error.outcome === "unknown")
        for (const { index } of batch.values()) this.#uncertain.add(index);
      throw error;
    }
  }

  #idOf(wire: WireWrite): string {
    return keyIdOf("PutRequest" in wire ? wire.PutRequest.Item : wire.DeleteRequest.Key, this.#keyNames);
  }
}

function wireOf(write: WriteRequest, path: string): WireWrite {
  if ("putRequest" in write === "deleteRequest" in write)
    throw new TypeError(`${path} must have either putRequest or deleteRequest`);
  return "putRequest" in write
    ? { PutRequest: { Item: marshalItem(write.putRequest.item, `${path}.putRequest.item`) } }
    : { DeleteRequest: { Key: marshalItem(write.deleteRequest.key, `${path}.deleteRequest.key`) } };
}
