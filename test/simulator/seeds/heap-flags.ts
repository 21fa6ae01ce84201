/** Simulations produce a lot of short-lived garbage, and there is no spare core for V8's helper threads. */
export const HEAP_FLAGS = ["--min-semi-space-size=64", "--max-semi-space-size=64", "--single-threaded-gc"];
