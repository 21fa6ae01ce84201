/** Runs operations, as fast as they are answered or at a fixed rate, and times them. */
import type { Credentials } from "../../core/signature.js";
import type { Workload } from "./operations.js";
import { closedLoop, openLoop } from "./schedule.js";

/** Whoever performs operations over one protocol. */
export interface Session {
  /** One operation by one worker, which waits for it. Rejects when it fails or its answer is wrong. */
  perform(worker: number): Promise<void>;
  /** Reads back a sample of what was written. Resolves to how many items that were; rejects when one is not there. */
  verify(): Promise<number>;
  close(): void;
}

/** What is to be loaded how. */
export interface LoadOptions extends Workload {
  /** host:port of every node. */
  readonly addresses: readonly string[];
  readonly workers: number;
  /** Operations per second. Absent: as many as the workers get. */
  readonly rate?: number | undefined;
  /** Over HTTP: use TLS, and trust these authorities. */
  readonly ca?: string | undefined;
  /** Over HTTP. Absent: signatures are made up. */
  readonly credentials?: Credentials | undefined;
}

export interface LoadResult {
  readonly operations: number;
  readonly elapsedMs: number;
  readonly latencyMs: {
    readonly p50: number;
    readonly p95: number;
    readonly p99: number;
    readonly max: number;
  };
  /** Of every operation, from the time at which it was due. */
  readonly latenciesMs: readonly number[];
  /** Of this process. */
  readonly cpuMicroseconds: number;
  readonly errors: number;
  /** What the first error said. */
  readonly firstError?: string;
}

/** A run that only fails ends after so many errors, for there is nothing to measure. */
const ERRORS_MAX = 1_000;

/** Ends early when `signal` is aborted. */
export async function runLoad(
  session: Pick<Session, "perform">,
  { workers, rate }: Pick<LoadOptions, "workers" | "rate">,
  forMs: number,
  signal?: AbortSignal,
): Promise<LoadResult> {
  const latenciesMs: number[] = [];
  let errors = 0;
  let firstError: string | undefined;
  const cpuBefore = process.cpuUsage();
  const startMs = performance.now();
  const perform = async (worker: number, dueMs: number) => {
    try {
      await session.perform(worker);
    } catch (error) {
      errors++;
      firstError ??= (error as Error).message;
    }
    latenciesMs.push(performance.now() - dueMs);
    return errors < ERRORS_MAX && !signal?.aborted;
  };
  const schedule = { workers, forMs, perform };
  await (rate === undefined ? closedLoop(schedule) : openLoop(schedule, rate));
  const elapsedMs = performance.now() - startMs;
  const { user, system } = process.cpuUsage(cpuBefore);
  return {
    operations: latenciesMs.length,
    elapsedMs,
    latencyMs: latencyOf(latenciesMs),
    latenciesMs,
    cpuMicroseconds: user + system,
    errors,
    ...(firstError !== undefined && { firstError }),
  };
}

/** Percentiles by nearest rank; NaN when there are no latencies. */
export function latencyOf(latenciesMs: readonly number[]): LoadResult["latencyMs"] {
  const sorted = new Float64Array(latenciesMs).sort();
  const at = (percent: number) => sorted[Math.ceil((sorted.length * percent) / 100) - 1] ?? NaN;
  return { p50: at(50), p95: at(95), p99: at(99), max: at(100) };
}
