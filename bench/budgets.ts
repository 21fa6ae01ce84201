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
  PutItem: { messages: 3.3, frames: 1.5, peerBytes: 1_650, syncs: 0.75, mutations: 8.1, heapBytes: 102_000 },
  GetItemStrong: { ...IDLE, messages: 2.6, frames: 1.2, peerBytes: 480, heapBytes: 52_000 },
  QueryStrong: { ...IDLE, messages: 2.6, frames: 1.2, peerBytes: 19_000, heapBytes: 160_000 },
  GetItemEventual: { ...IDLE, heapBytes: 31_500 },
  GetItemUncached: { ...IDLE, heapBytes: 41_500 },
} satisfies Partial<Record<OperationName, Budget>>;
