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

  constructor(options: LogWriterOptions) {
    this.#options = options;
  }

  write({ write, sendAfterWrite }: Output, turn: Turn): void {
    if (write === undefined) {
      if (sendAfterWrite.length === 0) return;
      // The messages depend on writes from earlier turns, so hold them until those writes are durable.
      if (this.#writing === undefined) this.#send(sendAfterWrite);
      else this.#writing.afterDurable.push(() => this.#send(sendAfterWrite));
      return;
    }
    this.#addMutations(write, turn);
    turn.durable = true;
    this.#writing = turn;
    turn.afterDurable.push(() => {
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
