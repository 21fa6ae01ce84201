/** Records the clients' observations, as input for the checkers and the report. */
import type { WrittenValue } from "../../checkers/stream-chain.js";
import { History } from "../../simulator/history.js";

/** One second's operation counts by outcome, and the latencies of the successful operations. */
export interface Second {
  readonly atMs: number;
  ok: number;
  failed: number;
  unknown: number;
  readonly latenciesMs: number[];
}

/** A slow increment that was retried until it succeeded. Times are wall-clock, as everywhere in a chaos run. */
export interface SlowWrite {
  readonly calledMs: number;
  readonly doneMs: number;
}

/** Writes that take at least this long are recorded as slow. Faster writes do not indicate a fault. */
const SLOW_MS = 250;

export class LoadRecord {
  readonly history = new History();
  /** The outcome of each write-once item's put, keyed by item id. */
  readonly written = new Map<string, "ok" | "failed" | "unknown">();
  /** Every write of a unique value, with its outcome. The stream check uses these. */
  readonly values: WrittenValue[] = [];
  readonly slowWrites: SlowWrite[] = [];
  readonly byProtocol: Record<string, number> = {};
  readonly reasons = new Map<string, number>();
  /** When an operation last ended with an unknown outcome. */
  lastUnknownMs = 0;
  readonly #seconds = new Map<number, Second>();

  get seconds(): Second[] {
    return [...this.#seconds.values()].sort((a, b) => a.atMs - b.atMs);
  }

  ended(protocol: string, kind: "ok" | "failed" | "unknown", calledMs: number, why = ""): void {
    const nowMs = Date.now();
    const atMs = Math.floor(nowMs / 1_000) * 1_000;
    let second = this.#seconds.get(atMs);
    if (second === undefined)
      this.#seconds.set(atMs, (second = { atMs, ok: 0, failed: 0, unknown: 0, latenciesMs: [] }));
    second[kind]++;
    if (kind === "unknown") this.lastUnknownMs = nowMs;
    if (kind === "ok") second.latenciesMs.push(nowMs - calledMs);
    else this.reasons.set(why, (this.reasons.get(why) ?? 0) + 1);
    this.byProtocol[protocol] = (this.byProtocol[protocol] ?? 0) + 1;
  }

  /** Records an increment that was retried until it succeeded, if it was slow. */
  retriedUntilSuccess(calledMs: number): void {
    const doneMs = Date.now();
    if (doneMs - calledMs >= SLOW_MS) this.slowWrites.push({ calledMs, doneMs });
  }
}
