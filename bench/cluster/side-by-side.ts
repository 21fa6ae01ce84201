/**
 * Applies load to several clusters in alternating time windows, so that they are compared under the same conditions. A
 * shared machine's speed can vary by 50% within minutes, but barely changes between adjacent windows.
 */
import { runWindow, type Side, type Window } from "./window.js";

const SLICE_MS = 700;
/** Enough rounds for V8 to compile the hot code. */
const WARM_UP_ROUNDS = 15;

/** Runs the rounds and returns the windows, indexed by side and then by round. Rejects if an operation fails. */
export async function alternatingWindows(
  sides: readonly Side[],
  rounds: number,
  windowMs: number,
): Promise<Window[][]> {
  const windows = new Map(sides.map((side) => [side, [] as Window[]]));
  for (let round = 0; round < rounds; round++) {
    // Reverse the order every round, so that no side always runs first.
    for (const side of round % 2 === 0 ? sides : sides.toReversed()) {
      const window = await runWindow(side, windowMs);
      if (window.errors > 0)
        throw new Error(`${window.errors} operations failed; first error: ${window.firstError}`);
      windows.get(side)!.push(window);
    }
  }
  return [...windows.values()];
}

/** Returns CPU microseconds per operation, indexed by round and then by side. Rejects if an operation fails. */
export async function alternatingCosts(sides: readonly Side[], rounds: number): Promise<number[][]> {
  await alternatingWindows(sides, WARM_UP_ROUNDS, SLICE_MS);
  const bySide = await alternatingWindows(sides, rounds, SLICE_MS);
  const costOf = (window: Window) => window.serverCpuMicroseconds / window.operations;
  return Array.from({ length: rounds }, (_, round) => bySide.map((windows) => costOf(windows[round]!)));
}

/** Returns the mean and its standard error. */
export function meanAndError(samples: readonly number[]): { readonly mean: number; readonly error: number } {
  const mean = samples.reduce((sum, sample) => sum + sample, 0) / samples.length;
  const squares = samples.reduce((sum, sample) => sum + (sample - mean) ** 2, 0);
  return { mean, error: Math.sqrt(squares / (samples.length - 1) / samples.length) };
}
