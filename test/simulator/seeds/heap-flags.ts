/**
 * V8 flags for simulation processes. They enlarge the young generation, because simulations produce a lot of
 * short-lived garbage, and turn off GC helper threads, because no core is free to run them.
 */
export const HEAP_FLAGS = ["--min-semi-space-size=64", "--max-semi-space-size=64", "--single-threaded-gc"];

// A function must be three times as hot before it is optimized. Otherwise the compiler takes a third of the CPU time of a
// process that runs for a minute. Later versions of Node.js refuse this flag.
if (process.versions.node.startsWith("20.")) HEAP_FLAGS.push("--interrupt-budget=200000");
