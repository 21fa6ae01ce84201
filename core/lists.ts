/** Functions on lists that Node.js 20 lacks. */

/** Groups elements by key, like `Map.groupBy`. Keys and elements keep the order in which they appear. */
export function groupBy<T, Key>(elements: Iterable<T>, keyOf: (element: T) => Key): Map<Key, T[]> {
  const groups = new Map<Key, T[]>();
  for (const element of elements) {
    const key = keyOf(element);
    const group = groups.get(key);
    if (group === undefined) groups.set(key, [element]);
    else group.push(element);
  }
  return groups;
}

export function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, number) => total + number, 0);
}

/**
 * Appends to a list that may not exist yet, and returns the list. Use it on hot paths whose lists mostly get one element,
 * because V8 makes room for 17 on the first `push` to an empty array.
 */
export function appended<T>(list: T[] | undefined, element: T): T[] {
  if (list === undefined) return [element];
  list.push(element);
  return list;
}

/** An empty list that hot paths share. */
export const NONE: readonly never[] = [];
