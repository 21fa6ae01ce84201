/**
 * V8 flags that every launcher must pass to a node. A node has a small live heap and produces a lot of garbage. Sizes
 * are in MiB, and a node's memory use grows by up to these amounts.
 *
 * Without the first flag, V8 runs a full collection whenever the heap has doubled. That happens every three seconds and
 * accounts for a tenth of the cost of a write. With the other flags, the young generation is collected four times a
 * second under full load instead of twenty, so fewer objects of in-flight requests are copied and promoted. The two
 * semi-spaces stay at the minimum size while the node is mostly idle, and after a few seconds of load grow to the
 * maximum in one step instead of four.
 */
export const V8_FLAGS: readonly string[] = [
  "--initial-old-space-size=256",
  "--min-semi-space-size=4",
  "--semi-space-growth-factor=16",
  "--max-semi-space-size=64",
];
