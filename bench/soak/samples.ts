/** What the probe finds in a node, and the limits that the soak holds it to. */

export const PAUSE_MS_MAX = 100;
export const SAMPLE_MS = 500;

/** A time in which the event loop ran no timer. When the main thread neither ran nor waited, it slept or was blocked. */
export interface Pause {
  readonly ms: number;
  readonly runningMs: number;
  /** For a core. */
  readonly waitingMs: number;
}

export const NO_PAUSE: Pause = { ms: 0, runningMs: 0, waitingMs: 0 };

export interface Sample {
  /** The longest. */
  readonly pause: Pause;
  /** How many were above PAUSE_MS_MAX. */
  readonly longPauses: number;
  /** The longest when waiting for a core is not counted. */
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

/** Why a soak has failed; empty if it has not. */
export function failuresOf(worst: Sample, budgetBytes: number, errors: number): string[] {
  return [
    ...(worst.peakBytes > budgetBytes ? ["resident memory exceeded the budget"] : []),
    ...(worst.longPauses > 0 ? [`pauses above ${PAUSE_MS_MAX} ms: ${worst.longPauses}`] : []),
    ...(errors > 0 ? [`failed requests and wrong responses: ${errors}`] : []),
  ];
}
