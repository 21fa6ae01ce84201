/**
 * The most that one operation may send, write and allocate, summed over three nodes.
 * `test/end-to-end/operations/budgets.test.ts` checks this, and prints today's counts. Its load differs from the benchmark's: batches
 * are smaller, and its unoptimized code allocates about half as much again.
 *
 * The budgets lie about a tenth above the counts, and a half for frames and syncs, which depend on timing. Lower a budget with
 * each gain, and raise one only for a reason that the commit states.
 */
import type { Traffic } from "./cluster/traffic.js";
import type { OperationName } from "./load/operations.js";

export type Budget = Omit<Traffic, "diskBytes">;

/** Heartbeats and timers, which go on beside any load. */
const IDLE = { messages: 0.05, frames: 0.05, peerBytes: 20, syncs: 0.02, mutations: 0.05 };

export const BUDGETS = {
  PutItem: { messages: 3.1, frames: 1.25, peerBytes: 1_460, syncs: 0.66, mutations: 8.1, heapBytes: 90_000 },
  GetItemStrong: { ...IDLE, messages: 0.35, frames: 0.35, heapBytes: 40_500 },
  QueryStrong: { ...IDLE, messages: 0.35, frames: 0.35, heapBytes: 117_000 },
  GetItemEventual: { ...IDLE, heapBytes: 30_000 },
  GetItemUncached: { ...IDLE, heapBytes: 35_000 },
} satisfies Partial<Record<OperationName, Budget>>;
