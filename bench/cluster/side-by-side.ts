/** Loads several clusters in turns. The speed of a shared machine changes by half within minutes, but hardly between two turns. */
import type { LoadProcess } from "../load/load-process.js";
import type { BenchCluster } from "./bench-cluster.js";

const SLICE_MS = 700;
/** Rounds until V8 has compiled what runs most. */
const WARM_UP_ROUNDS = 15;

export interface Side {
  readonly cluster: BenchCluster;
  readonly load: LoadProcess;
}

/** By round and side: microseconds of CPU per operation. Rejects when an operation fails. */
export async function costsInTurns(sides: readonly Side[], rounds: number): Promise<number[][]> {
  const found: number[][] = [];
  for (let round = -WARM_UP_ROUNDS; round < rounds; round++) {
    const costs = new Map<Side, number>();
    // Each side goes before each other one as often as after it.
    for (const side of round % 2 === 0 ? sides : sides.toReversed()) costs.set(side, await costOf(side));
    if (round >= 0) found.push(sides.map((side) => costs.get(side)!));
  }
  return found;
}

/** `error` is the standard error of the mean. */
export function meanAndError(samples: readonly number[]): { readonly mean: number; readonly error: number } {
  const mean = samples.reduce((sum, sample) => sum + sample, 0) / samples.length;
  const squares = samples.reduce((sum, sample) => sum + (sample - mean) ** 2, 0);
  return { mean, error: Math.sqrt(squares / (samples.length - 1) / samples.length) };
}

async function costOf({ cluster, load }: Side): Promise<number> {
  const before = await cluster.cpuMicroseconds();
  const { operations, errors, firstError } = await load.run(SLICE_MS);
  if (errors > 0) throw new Error(`${errors} operations failed; first error: ${firstError}`);
  return ((await cluster.cpuMicroseconds()) - before) / operations;
}
