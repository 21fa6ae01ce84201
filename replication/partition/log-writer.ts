/** Adds a replica's writes to the turn's batch, and holds back dependent messages until the batch is durable (R14). */
import type { Family } from "../../storage/store.js";
import type { LogWrite, Outgoing, Output } from "../consensus/replica-output.js";
import type { Turn } from "../context/turn.js";
import type { LogRetention } from "../log/log-retention.js";
import type { OperationTable } from "../log/operation-table.js";
import { encodeBallot, encodeLogEntry, LOG_END, logKey, PROMISE_KEY } from "../log/records.js";
import type { Transport } from "../transport.js";

export interface LogWriterOptions {
  readonly family: Family;
  readonly log: Pick<LogRetention, "appended">;
  readonly operations: Pick<OperationTable, "addLogged" | "removeFrom">;
  readonly transport: Pick<Transport, "send">;
  /** Called when all writes up to this mark are durable. */
  readonly onDurable: (mark: number) => void;
}

export class LogWriter {
  readonly #options: LogWriterOptions;
  /** The latest turn with a write that is not durable yet. */
  #writing: Turn | undefined;
  /** Bytes of entries appended since the replica opened, and how many of those are durable. */
  #appendedBytes = 0;
  #durableBytes = 0;

  constructor(options: LogWriterOptions) {
    this.#options = options;
  }

  /** Total size of the entries that are being written and are not durable yet. */
  get unsyncedBytes(): number {
    return this.#appendedBytes - this.#durableBytes;
  }

  /** Runs `callback` once the latest write is durable, or immediately if it already is. Skipped if the write fails. */
  afterDurable(callback: () => void): void {
    if (this.#writing === undefined) callback();
    else this.#writing.afterDurable.push(callback);
  }

  write({ write, sendAfterWrite }: Output, turn: Turn): void {
    if (write === undefined) {
      // The messages depend on writes from earlier turns, so hold them until those writes are durable.
      if (sendAfterWrite.length > 0) this.afterDurable(() => this.#send(sendAfterWrite));
      return;
    }
    this.#addMutations(write, turn);
    const appendedBytes = this.#appendedBytes;
    turn.durable = true;
    this.#writing = turn;
    turn.afterDurable.push(() => {
      // With `durability: os`, writes can complete out of order, because only some of them wait for fsync.
      this.#durableBytes = Math.max(this.#durableBytes, appendedBytes);
      if (this.#writing === turn) this.#writing = undefined;
      this.#send(sendAfterWrite);
      this.#options.onDurable(write.mark);
    });
  }

  #addMutations({ truncateFrom, append, promised }: LogWrite, turn: Turn): void {
    const { family, log, operations } = this.#options;
    if (truncateFrom !== undefined) {
      turn.mutations.push({ family, key: logKey(truncateFrom), end: LOG_END });
      operations.removeFrom(truncateFrom);
    }
    for (const entry of append) {
      const value = encodeLogEntry(entry);
      turn.mutations.push({ family, key: logKey(entry.index), value });
      log.appended(value.length);
      this.#appendedBytes += value.length;
      operations.addLogged(entry);
    }
    if (promised !== undefined) {
      turn.mutations.push({ family, key: PROMISE_KEY, value: encodeBallot(promised) });
      turn.promise = true;
    }
  }

  #send(outgoing: readonly Outgoing[]): void {
    for (const { to, message } of outgoing) this.#options.transport.send(to, message);
  }
}
