/** What the row cache must know about the keys in partitions. */
export interface KeyLayout {
  /** The first bytes of the keys that are worth caching. Writing others costs nothing. */
  readonly kinds: readonly number[];
  /**
   * The length of the prefix that names the key's collection, or 0 if it has none. It must be the same for all keys with
   * that prefix. Only ranges within one collection are cached.
   */
  collectionLength(key: Uint8Array): number;
}

/** Whether all keys of a range, which is not empty, belong to the same collection. */
export function isInOneCollection(
  layout: KeyLayout,
  { gte, lt }: { readonly gte: Uint8Array; readonly lt: Uint8Array },
): boolean {
  const length = layout.collectionLength(gte);
  if (length === 0) return false;
  const shared = sharedLength(gte, lt);
  if (shared >= length) return true;
  // Otherwise it must end at the first key behind the prefix.
  for (let i = shared + 1; i < length; i++) if (gte[i] !== 0xff) return false;
  return lt.length === shared + 1 && lt[shared] === gte[shared]! + 1;
}

/** The length of the longest prefix of both. */
export function sharedLength(a: Uint8Array, b: Uint8Array): number {
  let length = 0;
  while (length < a.length && length < b.length && a[length] === b[length]) length++;
  return length;
}
