/** Settings that tables and indexes share. */

export type ProjectionType = "ALL" | "KEYS_ONLY" | "INCLUDE";

export interface Throughput {
  readonly readUnits: number;
  readonly writeUnits: number;
  /** Milliseconds since the epoch. */
  readonly increasedAtMs?: number;
  readonly decreasedAtMs?: number;
}

/** Maximum units per second for an on-demand table or index; -1 means no limit. */
export interface OnDemandThroughput {
  readonly readUnits: number;
  readonly writeUnits: number;
}
