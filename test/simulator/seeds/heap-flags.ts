/**
 * V8 flags for simulation processes. They enlarge the young generation, because simulations produce a lot of
 * short-lived garbage, and turn off GC helper threads, because no core is free to run them.
 */
export const HEAP_FLAGS = ["--min-semi-space-size=64", "--max-semi-space-size=64", "--single-threaded-gc"];
