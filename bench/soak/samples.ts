/** The probe's samples and the limits that the soak test enforces on them. */

export const PAUSE_MS_MAX = 100;
export const SAMPLE_MS = 500;

/**
 * A period in which the event loop ran no timers. For any time not counted as running or waiting, the main thread was
 * asleep or blocked.
 */
export interface Pause {
  readonly ms: number;
  readonly runningMs: number;
  /** Time spent waiting for a core. */
  readonly waitingMs: number;
}

export const NO_PAUSE: Pause = { ms: 0, runningMs: 0, waitingMs: 0 };

export interface Sample {
  /** The longest pause. */
  readonly pause: Pause;
  /** Number of pauses longer than `PAUSE_MS_MAX`. */
  readonly longPauses: number;
  /** The longest pause, excluding time spent waiting for a core. */
  readonly ownPauseMs: number;
  /** The longest garbage collection. */
  readonly gcMs: number;
  readonly residentBytes: number;
  /** The kernel's high-water mark of resident memory since the node started. */
  readonly peakBytes: number;
}

export function worstOf(samples: readonly Sample[]): Sample {
  const most = (name: Exclude<keyof Sample, "pause">) =>
    samples.reduce((max, sample) => Math.max(max, sample[name]), 0);
  return {
    pause: samples.reduce((longest, { pause }) => (pause.ms > longest.ms ? pause : longest), NO_PAUSE),
    longPauses: samples.reduce((sum, sample) => sum + sample.longPauses, 0),
    ownPauseMs: most("ownPauseMs"),
    gcMs: most("gcMs"),
    residentBytes: most("residentBytes"),
    peakBytes: most("peakBytes"),
  };
}

/** Returns the reasons why the soak test failed, or an empty list if it passed. */
export function failuresOf(worst: Sample, budgetBytes: number, errors: number): string[] {
  return [
    ...(worst.peakBytes > budgetBytes ? ["resident memory exceeded the budget"] : []),
    ...(worst.longPauses > 0 ? [`pauses above ${PAUSE_MS_MAX} ms: ${worst.longPauses}`] : []),
    ...(errors > 0 ? [`failed requests and wrong responses: ${errors}`] : []),
  ];
}
