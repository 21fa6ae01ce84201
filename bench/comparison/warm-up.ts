/** Loads each server until its cost per operation has settled. Until V8 has compiled a node, it costs several times as much. */
import { alternatingWindows } from "../cluster/side-by-side.js";
import type { Side, Window } from "../cluster/window.js";
import { median } from "../load/quantile.js";

const TOLERANCE = 0.05;

export interface WarmUp {
  readonly seconds: number;
  readonly isSettled: boolean;
}

interface Pace {
  readonly windowMs: number;
  /** The median of this many last windows is compared with that of as many before them. */
  readonly span: number;
  readonly roundsMax: number;
}

/** Gives the sides turns until each has settled, or has had `roundsMax` of them. Rejects if an operation fails. */
export async function warmUp(sides: readonly Side[], { windowMs, span, roundsMax }: Pace): Promise<WarmUp[]> {
  const costs = sides.map((): number[] => []);
  for (let round = 0; round < roundsMax; round++) {
    for (const [i, side] of sides.entries()) {
      if (!isSettled(costs[i]!, span))
        costs[i]!.push(...(await alternatingWindows([side], 1, windowMs)).flat().map(costOf));
    }
  }
  return costs.map((own) => ({ seconds: (own.length * windowMs) / 1000, isSettled: isSettled(own, span) }));
}

/** If the server's CPU time is unknown, the elapsed time stands in for it. */
function costOf({ serverCpuMicroseconds, elapsedMs, operations }: Window): number {
  return (serverCpuMicroseconds || elapsedMs) / operations;
}

function isSettled(costs: readonly number[], span: number): boolean {
  if (costs.length < 2 * span) return false;
  return Math.abs(median(costs.slice(-span)) / median(costs.slice(-2 * span, -span)) - 1) <= TOLERANCE;
}
