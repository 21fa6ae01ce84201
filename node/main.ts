#!/usr/bin/env -S MALLOC_MMAP_THRESHOLD_=2097152 MALLOC_TRIM_THRESHOLD_=16777216 node --initial-old-space-size=256 --min-semi-space-size=4 --semi-space-growth-factor=16 --max-semi-space-size=64
/** The `covey` program. */
import { Buffer } from "node:buffer";
import { createProgram } from "../cli/program.js";

// Records, keys and frames are small and numerous. Larger pools reduce allocation and garbage collection.
Buffer.poolSize = 64 * 1024;

// Import the node lazily, so that other commands start faster.
await createProgram(async (config, logger) => {
  const { startNode } = await import("./covey-node.js");
  return startNode(config, logger);
}).parseAsync();
