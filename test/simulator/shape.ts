/**
 * The cluster configuration generated from a seed. Limits are small, so that logs get trimmed, transfers start and send
 * windows fill up within seconds.
 */
import { nextInteger, type Random } from "../../core/random.js";
import { DEFAULT_REPLICA_SETTINGS } from "../../replication/consensus/replica-settings.js";
import type { ProcessOptions } from "./process.js";

export interface Shape extends ProcessOptions {
  readonly nodeCount: number;
  readonly replicationFactor: number;
  /**
   * Numbers of the nodes whose disks may be corrupted. The set is fixed for the run and is a minority of every
   * partition's replicas.
   */
  readonly corruptible: readonly number[];
}

/**
 * Timeouts that are shorter than a `freeze` fault. `arrivalMs` leaves room for two nodes on a request's path to each
 * freeze for up to a second without noticing.
 */
const SHORT_WINDOWS = { requestTimeoutMs: 1_000, operationWindowMs: 6_000, arrivalMs: 2_200 };
/** Per-node limit on remembered operations. It fills within seconds, which forces early eviction. */
const FEW_OPERATIONS = 200;

const SCRUB_MS = 1_500;
const SCRUB_REPLY_MS = 4_000;

export function drawShape(random: Random, mayHaveLongSteps = true): Shape {
  const chance = (probability: number): boolean => random.next() < probability;
  const nodeCount = chance(0.65) ? 3 : 5;
  const replicationFactor = nodeCount === 5 && chance(0.3) ? 5 : 3;
  const flipsBits = chance(0.3);
  const first = nextInteger(random, nodeCount);
  const corruptible = Array.from(
    { length: flipsBits ? (replicationFactor - 1) / 2 : 0 },
    (_, i) => (first + i) % nodeCount,
  );
  const windows = chance(0.4)
    ? { ...SHORT_WINDOWS, ...(chance(0.5) ? { operationCountMax: FEW_OPERATIONS } : {}) }
    : {};
  const buggify = chance(0.5);
  return {
    nodeCount,
    partitionCount: 2,
    replicationFactor,
    corruptible,
    buggify,
    // Steps of background work take time only if the store is late, and without that they would never have to wait.
    backgroundPercent: buggify ? 20 : undefined,
    settings: {
      consensus: {
        ...DEFAULT_REPLICA_SETTINGS,
        acceptBytesMax: chance(0.4) ? 1 : DEFAULT_REPLICA_SETTINGS.acceptBytesMax,
        windowBytesMax: chance(0.3) ? 1_000 : DEFAULT_REPLICA_SETTINGS.windowBytesMax,
        tailBytesMax: chance(0.5) ? 600 : DEFAULT_REPLICA_SETTINGS.tailBytesMax,
      },
      logBytesKept: chance(0.5) ? 4_000 : 800,
      // Keep all hints if bits may flip. Otherwise one replica could be missing log entries while another has a corrupt
      // disk, which would leave no majority.
      hintBytesMax: flipsBits ? 64_000_000 : chance(0.6) ? 2_000 : chance(0.5) ? 12_000 : 64_000_000,
      chunkBytesMax: chance(0.5) ? 500 : 512 * 1024,
      scrubIntervalMs: SCRUB_MS,
      scrubReplyTimeoutMs: SCRUB_REPLY_MS,
      handOverAfterMs: chance(0.5) ? 1_500 : 15_000,
      requestTimeoutMs: 4_000,
      standInAfterMs: chance(0.7) ? 200 : 60_000,
      quorumReadAfterMs: chance(0.5) ? 20 : 500,
      ...windows,
    },
    hasLongSteps: mayHaveLongSteps && chance(0.25),
  };
}
