/** Settings that tables and indexes share. */

export type ProjectionType = "ALL" | "KEYS_ONLY" | "INCLUDE";

export const INSIGHTS_MODES = ["ACCESSED_AND_THROTTLED_KEYS", "THROTTLED_KEYS"] as const;

/** The last change to the Contributor Insights of a table or global index (H5). */
export interface Insights {
  readonly isEnabled: boolean;
  readonly mode: (typeof INSIGHTS_MODES)[number];
  readonly changedAtMs: number;
}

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

/** The units per second that DynamoDB would be ready to serve. Covey only records them. */
export interface WarmThroughput {
  readonly readUnits: number;
  readonly writeUnits: number;
}

/** The throughput settings of a table or global index. */
export interface Capacity {
  readonly throughput: Throughput;
  readonly warmThroughput?: WarmThroughput;
}

export const ON_DEMAND_WARM_THROUGHPUT: WarmThroughput = { readUnits: 12_000, writeUnits: 4_000 };

/** Returns the recorded warm throughput, raised to the provisioned throughput or to DynamoDB's on-demand default. */
export function warmThroughputOf(
  { throughput, warmThroughput }: Capacity,
  isOnDemand: boolean,
): WarmThroughput {
  const minimum = isOnDemand ? ON_DEMAND_WARM_THROUGHPUT : throughput;
  return {
    readUnits: Math.max(minimum.readUnits, warmThroughput?.readUnits ?? 0),
    writeUnits: Math.max(minimum.writeUnits, warmThroughput?.writeUnits ?? 0),
  };
}
