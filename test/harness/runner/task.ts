import type { Requirement } from "../requirements.js";

/** One process that the runner starts. It passes if it exits with code 0 and leaves no temporary file. */
export interface Task {
  readonly name: string;
  /**
   * The files in which the task's code begins; `inputs.ts` finds the rest. A pass is stored for each of them. "." stands
   * for the whole repository.
   */
  readonly entries: readonly string[];
  /** Gets the entries that have no stored pass. */
  readonly command: (entries: readonly string[], seed: number) => readonly string[];
  /**
   * - `cpu`: it waits for no real timer, so it runs at a low priority in the time that the others leave.
   * - `cluster`: it has real timers or processes, so it starts only if there is CPU for it.
   * - `alone`: it judges pauses or batch sizes, or needs every core, so nothing runs beside it.
   */
  readonly load: "cpu" | "cluster" | "alone";
  readonly environment?: Readonly<Record<string, string>>;
  /** The task is skipped on a machine that lacks these. Test files say this themselves, with `needs`. */
  readonly needs?: readonly Requirement[];
  /** Packages from conda-forge, whose programs come first on the task's PATH. */
  readonly packages?: readonly string[];
  /** Set if the task tests the last commit instead of the files as they are. */
  readonly clonesHead?: true;
  /** What a pass adds to the totals in the report, such as `["seeds of all", 50]`. */
  readonly amount?: readonly [of: string, count: number];
}

/** The time that a task took: by the clock, and on the CPU with all its descendants. */
export interface Duration {
  readonly seconds: number;
  readonly cpuSeconds: number;
}
