/**
 * `covey` starts with V8 flags that suit a node (node/v8-flags.ts). They let 256 MiB of garbage gather before a full
 * collection, and cannot be changed later. A long import would double its memory that way, so it collects earlier.
 */
import { getHeapSpaceStatistics, setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";

const GROWTH_BYTES_MAX = 16 << 20;
const CHECK_INTERVAL_MS = 100;

/** Collects garbage whenever the old generation has grown a little, until the signal aborts. */
export function keepHeapSmall(signal: AbortSignal): void {
  let collect: (() => void) | undefined;
  let liveBytes = oldBytes();
  const timer = setInterval(() => {
    if (oldBytes() < liveBytes + GROWTH_BYTES_MAX) return;
    (collect ??= collector())();
    liveBytes = oldBytes();
  }, CHECK_INTERVAL_MS).unref();
  signal.addEventListener("abort", () => clearInterval(timer));
}

function oldBytes(): number {
  const spaces = getHeapSpaceStatistics().filter((space) => !space.space_name.startsWith("new_"));
  return spaces.reduce((sum, space) => sum + space.space_used_size, 0);
}

function collector(): () => void {
  setFlagsFromString("--expose-gc");
  const collect = runInNewContext("gc") as () => void;
  // The code cache is valid only for the flags that it was saved with.
  setFlagsFromString("--no-expose-gc");
  return collect;
}
