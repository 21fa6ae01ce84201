/**
 * Tracks the traces of requests whose log entries are in flight on a replica. The leader sends them with the entries,
 * so that followers can add their own spans. This costs nothing unless a request is traced.
 */
import type { ContinueTrace, RequestTrace, TracePart } from "../../core/request-trace.js";
import type { LogIndex, PartitionId } from "../../core/ids.js";
import type { Accept, PeerMessage } from "../messages.js";
import type { Turn } from "../context/turn.js";

/** Maximum traces per message. Further entries are not traced on the followers. */
const TRACES_MAX = 32;

export class EntryTraces {
  readonly #partition: PartitionId;
  readonly #continueTrace: ContinueTrace | undefined;
  /** Traces of the leader's uncommitted entries. */
  readonly #proposed = new Map<LogIndex, RequestTrace>();
  /** Spans that end when this turn's writes are on disk. */
  #writing: TracePart[] = [];

  constructor(partition: PartitionId, continueTrace: ContinueTrace | undefined) {
    this.#partition = partition;
    this.#continueTrace = continueTrace;
  }

  /** Records that the leader has appended a traced request's entry. */
  proposed(index: LogIndex, trace: RequestTrace): void {
    this.#proposed.set(index, trace);
    this.#writing.push(trace.begin("disk", { partition: this.#partition }));
  }

  committed(index: LogIndex): void {
    if (this.#proposed.size > 0) this.#proposed.delete(index);
  }

  lost(): void {
    this.#proposed.clear();
  }

  /** Returns `message` with the traces of its entries attached. */
  sent<Message extends PeerMessage>(message: Message): Message {
    if (this.#proposed.size === 0 || message.kind !== "accept") return message;
    const found = message.entries.flatMap(({ index }) => this.#proposed.get(index)?.text ?? []);
    return found.length === 0 ? message : { ...message, traces: found.slice(0, TRACES_MAX).join("\n") };
  }

  /** Continues the traces in an incoming Accept. */
  received({ traces }: Accept): void {
    if (traces === undefined || traces === "") return;
    for (const text of traces.split("\n", TRACES_MAX)) {
      const part = this.#continueTrace?.(text)?.begin("accept", { partition: this.#partition });
      if (part !== undefined) this.#writing.push(part);
    }
  }

  /** Ends this turn's spans once its write is durable, or immediately if nothing was written. */
  flushed(turn: Turn, isWriting: boolean): void {
    if (this.#writing.length === 0) return;
    const parts = this.#writing;
    this.#writing = [];
    const end = (): void => parts.forEach((part) => part.end());
    if (isWriting) turn.afterDurable.push(end);
    else end();
  }
}
