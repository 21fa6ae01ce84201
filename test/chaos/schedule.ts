/** Plans the order and duration of faults from the seed alone, so that a run can be repeated. */
import { nextBetween, SeededRandom, shuffle } from "../../core/random.js";

export interface PlannedFault {
  readonly nemesis: string;
  readonly holdMs: number;
  /** Seeds the fault's own random choices, such as its victims. */
  readonly seed: number;
}

/** Range of fault durations. Even the shortest is long enough for an unresponsive node to be declared dead. */
const HOLD_MS = { least: 7_000, most: 14_000 };

/** Yields every fault once in random order, then reshuffles and repeats. */
export function* planFaults(seed: number, nemeses: readonly string[]): Generator<PlannedFault, never> {
  const random = new SeededRandom(seed);
  for (;;) {
    for (const nemesis of shuffle(random, [...nemeses])) {
      const holdMs = Math.round(nextBetween(random, HOLD_MS.least, HOLD_MS.most));
      yield { nemesis, holdMs, seed: Math.floor(random.next() * 2 ** 32) };
    }
  }
}
