#!/usr/bin/env -S node --initial-old-space-size=256 --min-semi-space-size=4 --semi-space-growth-factor=16 --max-semi-space-size=64 --v8-pool-size=1 --no-memory-reducer
/** The `covey` command. It runs the bundled `node/main.ts` through the code cache. */
import { join } from "node:path";
import { CachingLoader } from "./caching-loader.js";

/** By this time a node has started, and has compiled most of the code that it needs for that. */
const SAVE_AFTER_MS = 2_000;

const loader = new CachingLoader(join(import.meta.dirname, "code-cache"));
setTimeout(() => loader.save(), SAVE_AFTER_MS).unref();
process.once("exit", () => loader.save());
loader.load(join(import.meta.dirname, "chunks", "main.cjs"));
