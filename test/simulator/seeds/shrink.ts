/**
 * Finds a small set of faults that still makes a run fail. It tries removing halves, then quarters, and so on down to
 * single faults.
 *
 * Based on ddmin from Zeller and Hildebrandt, "Simplifying and Isolating Failure-Inducing Input". The result is not
 * guaranteed to be minimal, because removing faults changes the whole run, and an unrelated failure also counts.
 */

export interface Shrunk {
  /** Numbers of the remaining faults. */
  readonly kept: readonly number[];
  readonly runs: number;
}

/**
 * Shrinks a list of fault numbers. `fails` reports whether the run fails with only the given faults, and is called at
 * most `runsMax` times.
 */
export async function shrinkFaults(
  numbers: readonly number[],
  fails: (kept: readonly number[]) => Promise<boolean>,
  runsMax: number,
): Promise<Shrunk> {
  let kept = [...numbers];
  let runs = 0;
  let size = Math.ceil(kept.length / 2);
  while (kept.length > 0) {
    let shorter = false;
    for (let start = 0; start < kept.length && runs < runsMax;) {
      const rest = [...kept.slice(0, start), ...kept.slice(start + size)];
      runs++;
      if (await fails(rest)) {
        kept = rest;
        shorter = true;
      } else {
        start += size;
      }
    }
    if (runs >= runsMax || (size === 1 && !shorter)) break;
    size = Math.max(1, Math.floor(size / 2));
  }
  return { kept, runs };
}
