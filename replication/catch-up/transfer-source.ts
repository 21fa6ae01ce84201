/**
 * The sending side of a transfer (R18). It serves a consistent snapshot of a partition, page by page as the receiver
 * requests it, followed by the operations that are still in the log. The receiving side is in catch-up.ts.
 */
import { crc32 } from "node:zlib";
import { compareBytes } from "../../core/bytes.js";
import type { LogIndex, NodeId } from "../../core/ids.js";
import type { Family, Row, Snapshot } from "../../storage/store.js";
import { operationOf } from "../consensus/entry.js";
import { isReplica } from "../consensus/quorum.js";
import type { Replica } from "../consensus/replica.js";
import { BATCH_BYTES_MAX } from "../message-limits.js";
import type { TransferChunk, TransferRequest } from "../messages.js";
import type { NodeContext } from "../context/node-context.js";
import { keyAfter, pagesOf } from "../log/pages.js";
import type { KnownOperation } from "../log/recent-operations.js";
import {
  APPLIED_KEY,
  decodeApplied,
  decodeLogEntry,
  encodeOperations,
  indexOfLogKey,
  logKey,
  operationBytes,
  OPERATIONS_START,
  operationsKey,
  STATE_RANGES,
  withVersion,
  type Applied,
} from "../log/records.js";

/** Idle time after which a snapshot is closed. */
const SNAPSHOT_IDLE_MS = 30_000;
/** Minimum and maximum number of rows per scan. */
const SCAN_ROWS: readonly [number, number] = [8, 200];
/** Maximum number of nodes that can receive a snapshot of one partition concurrently. */
const SNAPSHOTS_MAX = 2;

/** The replica whose data is sent. */
export interface TransferredReplica {
  readonly family: Family;
  readonly consensus: Replica;
  readFailed(error: unknown): void;
}

interface OutgoingTransfer {
  readonly transferId: number;
  readonly snapshot: Snapshot;
  readonly applied: Promise<Applied>;
  usedMs: number;
  /** Number of reads in progress. The snapshot stays open until they finish. */
  reading: number;
  /** True once no more requests are expected. */
  ended: boolean;
  closed: boolean;
}

export class TransferSource {
  readonly #context: NodeContext;
  readonly #replica: TransferredReplica;
  /** Open snapshots, keyed by receiver. A node that starts a new transfer has abandoned its previous one. */
  readonly #serving = new Map<NodeId, OutgoingTransfer>();
  /** Chunks that are being read and sent. */
  readonly #sending = new Set<Promise<void>>();

  constructor(options: { context: NodeContext; replica: TransferredReplica }) {
    this.#context = options.context;
    this.#replica = options.replica;
  }

  /** Handles a peer's request for the first or next chunk. */
  receive(from: NodeId, message: TransferRequest): void {
    const sent = this.#sendChunk(from, message).catch((error: unknown) => this.#replica.readFailed(error));
    this.#sending.add(sent);
    void sent.then(() => this.#sending.delete(sent));
  }

  /** Closes idle snapshots. Called about once a second. */
  maintain(nowMs: number): void {
    for (const [to, serving] of this.#serving)
      if (nowMs - serving.usedMs > SNAPSHOT_IDLE_MS) this.#endServing(to, serving);
  }

  /** Resolves when all reads have finished. Do not call `receive` afterwards. */
  async close(): Promise<void> {
    await Promise.all(this.#sending);
    for (const [to, serving] of this.#serving) this.#endServing(to, serving);
  }

  async #sendChunk(to: NodeId, request: TransferRequest): Promise<void> {
    const { transferId } = request;
    const serving = this.#servingFor(to, request);
    if (serving === undefined) {
      const nothing = { rows: [], appliedIndex: 0, appliedBallot: this.#replica.consensus.promised };
      return this.#send(to, transferId, { ...nothing, last: true, refused: true });
    }
    serving.reading++;
    try {
      serving.usedMs = this.#context.clock.monotonicMs();
      const applied = await serving.applied;
      const shown = { appliedIndex: applied.index, appliedBallot: applied.ballot };
      const { rows, last: isStateSent } = await this.#nextRows(serving, request.afterKey);
      const last =
        isStateSent && (await this.#addRecentOperations(rows, serving, applied.index, request.afterKey));
      this.#send(to, transferId, { rows, ...shown, last, refused: false });
      if (last) this.#endServing(to, serving);
    } finally {
      serving.reading--;
      this.#closeSnapshot(serving);
    }
  }

  /**
   * Returns the snapshot for a request, or undefined to refuse it. A transfer's first request opens a new snapshot,
   * which replaces any earlier one for that peer.
   */
  #servingFor(to: NodeId, request: TransferRequest): OutgoingTransfer | undefined {
    const known = this.#serving.get(to);
    if (known?.transferId === request.transferId) return known;
    if (request.afterKey !== undefined || !this.#replica.consensus.canVote) return undefined;
    if (known !== undefined) this.#endServing(to, known);
    if (this.#serving.size >= SNAPSHOTS_MAX) this.#endServingFormerReplicas();
    if (this.#serving.size >= SNAPSHOTS_MAX) return undefined;
    const snapshot = this.#context.store.snapshot();
    const serving: OutgoingTransfer = {
      transferId: request.transferId,
      snapshot,
      applied: snapshot.get(this.#replica.family, APPLIED_KEY).then(decodeApplied),
      usedMs: this.#context.clock.monotonicMs(),
      reading: 0,
      ended: false,
      closed: false,
    };
    this.#serving.set(to, serving);
    return serving;
  }

  /**
   * Releases snapshots held for nodes that are no longer replicas. Otherwise a learner whose move was canceled would
   * keep one of the `SNAPSHOTS_MAX` slots, which could block a voter needed for quorum.
   */
  #endServingFormerReplicas(): void {
    const { configuration } = this.#replica.consensus;
    for (const [to, serving] of this.#serving)
      if (!isReplica(configuration, to)) this.#endServing(to, serving);
  }

  #send(
    to: NodeId,
    transferId: number,
    chunk: Pick<TransferChunk, "rows" | "appliedIndex" | "appliedBallot" | "last" | "refused">,
  ): void {
    const about = { kind: "transferChunk", ...this.#replica.consensus.header, transferId } as const;
    this.#context.transport.sendBulk(to, { ...about, ...chunk, checksum: checksumOf(chunk.rows) });
  }

  async #nextRows(
    serving: OutgoingTransfer,
    afterKey: Uint8Array | undefined,
  ): Promise<{ rows: Row[]; last: boolean }> {
    const { family } = this.#replica;
    const { chunkBytesMax } = this.#context.settings;
    const rows: Row[] = [];
    let bytes = 0;
    let limit = SCAN_ROWS[0];
    for (const range of STATE_RANGES) {
      if (afterKey !== undefined && compareBytes(afterKey, range.lt) >= 0) continue;
      let gte =
        afterKey !== undefined && compareBytes(afterKey, range.gte) >= 0 ? keyAfter(afterKey) : range.gte;
      for (;;) {
        const found = await serving.snapshot.scan(family, { gte, lt: range.lt, limit });
        for (const row of found) {
          rows.push(row);
          bytes += row.key.length + row.value.length;
          if (bytes >= chunkBytesMax) return { rows, last: false };
        }
        if (found.length < limit) break;
        gte = keyAfter(found.at(-1)!.key);
        // Row sizes vary by a factor of a thousand, so read only as many rows as are likely to fit in the chunk.
        const fitting = Math.ceil(((chunkBytesMax - bytes) * rows.length) / bytes);
        limit = Math.min(SCAN_ROWS[1], Math.max(SCAN_ROWS[0], fitting));
      }
    }
    return { rows, last: true };
  }

  /** Appends the first operation record after `afterKey` to `rows`. Resolves to false if more records follow. */
  async #addRecentOperations(
    rows: Row[],
    serving: OutgoingTransfer,
    appliedIndex: LogIndex,
    afterKey: Uint8Array | undefined,
  ): Promise<boolean> {
    // A record's key identifies its first operation, so resuming from it yields the same records.
    const isResumed = afterKey !== undefined && compareBytes(afterKey, OPERATIONS_START) > 0;
    const fromIndex = isResumed ? indexOfLogKey(afterKey) : 0;
    let isAdded = false;
    for await (const operations of this.#recentOperations(serving, fromIndex, appliedIndex)) {
      const { index } = operations[0]!;
      if (index <= fromIndex) continue;
      if (isAdded) return false;
      rows.push({
        key: operationsKey(index),
        value: withVersion(appliedIndex, encodeOperations(operations)),
      });
      isAdded = true;
    }
    return true;
  }

  /**
   * Yields the operations of the entries still in our log, in batches. The receiver needs them because it starts with
   * an empty log (R11).
   */
  async *#recentOperations(
    { snapshot }: OutgoingTransfer,
    fromIndex: LogIndex,
    appliedIndex: LogIndex,
  ): AsyncGenerator<readonly KnownOperation[]> {
    let batch: KnownOperation[] = [];
    let bytes = 0;
    // Read from the snapshot, because the live log may have been trimmed since.
    const range = { gte: logKey(fromIndex), lt: logKey(appliedIndex + 1), limit: 500 };
    for await (const rows of pagesOf(snapshot, this.#replica.family, range)) {
      for (const { key, value } of rows) {
        const entry = decodeLogEntry(key, value);
        const found = operationOf(entry.bytes);
        if (found === undefined) continue;
        const operation = { ...found, index: entry.index };
        if (batch.length > 0 && bytes + operationBytes(operation) > BATCH_BYTES_MAX) {
          yield batch;
          [batch, bytes] = [[], 0];
        }
        batch.push(operation);
        bytes += operationBytes(operation);
      }
    }
    if (batch.length > 0) yield batch;
  }

  #endServing(to: NodeId, serving: OutgoingTransfer): void {
    if (this.#serving.get(to) === serving) this.#serving.delete(to);
    serving.ended = true;
    this.#closeSnapshot(serving);
  }

  #closeSnapshot(serving: OutgoingTransfer): void {
    if (!serving.ended || serving.reading > 0 || serving.closed) return;
    serving.closed = true;
    serving.snapshot.close().catch(this.#context.fail);
  }
}

/** Returns the CRC-32 of a chunk's rows, in order. */
export function checksumOf(rows: readonly Row[]): number {
  let checksum = 0;
  for (const { key, value } of rows) checksum = crc32(value, crc32(key, checksum));
  return checksum;
}
