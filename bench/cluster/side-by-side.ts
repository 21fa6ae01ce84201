/** Loads several clusters in turns. The speed of a shared machine changes by half within minutes, but hardly between two turns. */
import { runWindow, type Side, type Window } from "./window.js";

const SLICE_MS = 700;
/** Rounds until V8 has compiled what runs most. */
const WARM_UP_ROUNDS = 15;

/** By side and round. Rejects when an operation fails. */
export async function windowsInTurns(
  sides: readonly Side[],
  rounds: number,
  windowMs: number,
): Promise<Window[][]> {
  const windows = new Map(sides.map((side) => [side, [] as Window[]]));
  for (let round = 0; round < rounds; round++) {
    // Each side goes before each other one as often as after it.
    for (const side of round % 2 === 0 ? sides : sides.toReversed()) {
      const window = await runWindow(side, windowMs);
      if (window.errors > 0)
        throw new Error(`${window.errors} operations failed; first error: ${window.firstError}`);
      windows.get(side)!.push(window);
    }
  }
  return [...windows.values()];
}

/** By round and side: microseconds of CPU per operation. Rejects when an operation fails. */
export async function costsInTurns(sides: readonly Side[], rounds: number): Promise<number[][]> {
  await windowsInTurns(sides, WARM_UP_ROUNDS, SLICE_MS);
  const bySide = await windowsInTurns(sides, rounds, SLICE_MS);
  const costOf = (window: Window) => window.serverCpuMicroseconds / window.operations;
  return Array.from({ length: rounds }, (_, round) => bySide.map((windows) => costOf(windows[round]!)));
}

/** `error` is the standard error of the mean. */
export function meanAndError(samples: readonly number[]): { readonly mean: number; readonly error: number } {
  const mean = samples.reduce((sum, sample) => sum + sample, 0) / samples.length;
  const squares = samples.reduce((sum, sample) => sum + (sample - mean) ** 2, 0);
  return { mean, error: Math.sqrt(squares / (samples.length - 1) / samples.length) };
}
