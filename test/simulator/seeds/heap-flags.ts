/** Simulations make much short-lived garbage, and no core is free to help V8 collect it. */
export const HEAP_FLAGS = ["--min-semi-space-size=64", "--max-semi-space-size=64", "--single-threaded-gc"];
