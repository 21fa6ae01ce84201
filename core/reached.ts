/**
 * Marks the rare branches of the protocols, as FoundationDB's code probes do. The simulator counts them, and lists those
 * that no seed has reached. On a real node, a mark does nothing.
 */
let listener: ((name: string) => void) | undefined;

/** Notes that the case `name` has happened, unless `isSo` is false. `name` must be a literal, so that it can be listed. */
export function reached(name: string, isSo = true): void {
  if (isSo) listener?.(name);
}

/** @public Sets the one listener of this thread, or removes it. Only the simulator calls this. */
export function onReached(next: typeof listener): void {
  listener = next;
}
