/** All targets of a signal share one listener, because Node.js warns if a signal has more than ten. */
const targetsBySource = new WeakMap<AbortSignal, Set<AbortController>>();

/**
 * Aborts `target` when `source` aborts, with the same reason. Returns a function that stops this; call it when the work is done.
 * Use this instead of `AbortSignal.any`, which on Node.js 20 leaks memory on every call for as long as `source` lives.
 */
export function forwardAbort(source: AbortSignal | undefined, target: AbortController): () => void {
  if (source === undefined) return () => undefined;
  if (source.aborted) target.abort(source.reason);
  const targets = targetsBySource.get(source) ?? new Set();
  if (targets.size === 0) source.addEventListener("abort", abortTargets);
  targetsBySource.set(source, targets.add(target));
  return () => {
    targets.delete(target);
    if (targets.size === 0) source.removeEventListener("abort", abortTargets);
  };
}

function abortTargets(this: AbortSignal): void {
  for (const target of targetsBySource.get(this)!) target.abort(this.reason);
}
