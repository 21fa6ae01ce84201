/** Runs and times operations, either as fast as the server responds or at a fixed rate. */
import type { OperationName, Workload } from "./operations.js";
import type { RegionalCredentials } from "./request-signer.js";
import { closedLoop, openLoop } from "./schedule.js";

/** Performs operations over one protocol. */
export interface Session {
  /** Performs one operation for `worker`. Rejects if it fails or the response is wrong. */
  perform(worker: number): Promise<void>;
  /** Reads back a sample of the written items and resolves to the sample size. Rejects if one is missing or wrong. */
  verify(): Promise<number>;
  close(): void;
}

export interface Access {
  /** Enables TLS with these trusted CA certificates, or with those of Node.js if it is empty. */
  readonly ca?: string | undefined;
  /** If omitted, HTTP requests carry a fake signature. */
  readonly credentials?: RegionalCredentials | undefined;
}

export interface Target extends Access {
  /** host:port of every node. */
  readonly addresses: readonly string[];
  readonly workers: number;
  /** Another table than the benchmark's. Only loads over HTTP support this. */
  readonly table?: string;
}

export interface LoadOptions<Name = OperationName> extends Workload<Name>, Target {
  /** Operations per second. Omit to run as fast as possible. */
  readonly rate?: number | undefined;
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
  /** Latency of every operation, measured from its scheduled start. */
  readonly latenciesMs: readonly number[];
  /** CPU time used by the load generator. */
  readonly cpuMicroseconds: number;
  readonly errors: number;
  readonly firstError?: string;
}

/** A run stops after this many errors, since its results would be meaningless. */
const ERRORS_MAX = 1_000;

/** Runs the load for `forMs`, or until `signal` is aborted. */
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

/** Computes nearest-rank percentiles. They are NaN if there are no latencies. */
export function latencyOf(latenciesMs: readonly number[]): LoadResult["latencyMs"] {
  const sorted = new Float64Array(latenciesMs).sort();
  const at = (percent: number) => sorted[Math.ceil((sorted.length * percent) / 100) - 1] ?? NaN;
  return { p50: at(50), p95: at(95), p99: at(99), max: at(100) };
}
