/**
 * A mutant is a patched copy of the code that breaks one rule. It shows that the simulator can detect the resulting
 * bug.
 */
import type { Simulation } from "../simulator/seeds/seed-run.js";

export interface Patch {
  /** Path relative to the repository root. */
  readonly file: string;
  /** Must occur exactly once in the file. If it does not, the code has changed and the mutant needs updating. */
  readonly from: string;
  readonly to: string;
}

export interface Mutant {
  readonly name: string;
  /** The rule in `docs/protocol.md` that this mutant breaks. */
  readonly rule: string;
  readonly patches: readonly Patch[];
  /** The simulation (or the explorer) that should catch this mutant. Defaults to `log`. */
  readonly foundBy?: Simulation | "explorer";
  /**
   * For a mutant that few seeds catch: a seed that did, which is tried first. Changing a simulation changes what each
   * seed does, so if this one no longer works, the run searches the range as usual.
   */
  readonly seed?: number;
}

/** Applies a patch to `source`. Throws unless the patch matches exactly once. */
export function patched(source: string, { file, from, to }: Patch): string {
  const parts = source.split(from);
  if (parts.length !== 2)
    throw new Error(`${file} holds ${parts.length - 1} times what the mutant replaces:\n${from}`);
  return parts.join(to);
}
