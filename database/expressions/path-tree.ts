/**
 * A tree of non-overlapping paths, which lets us traverse an item once for any number of paths. A leaf marks the end of
 * a path and holds its action. The children of any other node are either all names or all list indexes.
 */
import {
  attributeOf,
  setAttribute,
  type AttributeValue,
  type Item,
  type MutableItem,
} from "../../core/items/attribute-value.js";
import { formatPath, type Path } from "./path.js";
import { invalidExpression } from "./problems.js";
import type { ExpressionKind } from "../../core/expressions/syntax.js";

export interface PathTree<T> {
  readonly children: Map<string | number, PathTree<T>>;
  /** Set only on the last node of a path. */
  leaf?: T;
}

export function pathTree<T>(): PathTree<T> {
  return { children: new Map() };
}

/** Adds a path, which must not overlap any path already in the tree. */
export function addPath<T>(tree: PathTree<T>, path: Path, leaf: T): void {
  let node = tree;
  for (const element of path) {
    let child = node.children.get(element);
    if (child === undefined) {
      child = pathTree();
      node.children.set(element, child);
    }
    node = child;
  }
  node.leaf = leaf;
}

/**
 * Returns the parts of an item that the paths select, keeping their nesting and compacting lists. The result is empty
 * if nothing matches.
 */
export function select(tree: PathTree<unknown>, item: Item): Item {
  const selected: MutableItem = {};
  for (const [name, child] of tree.children) {
    const value = attributeOf(item, name as string);
    const part = value && selectValue(child, value);
    if (part !== undefined) setAttribute(selected, name as string, part);
  }
  return selected;
}

function selectValue(node: PathTree<unknown>, value: AttributeValue): AttributeValue | undefined {
  if (node.children.size === 0) return value;
  if (value.M !== undefined) {
    const part = select(node, value.M);
    for (const _name in part) return { M: part };
    return undefined;
  }
  if (value.L === undefined) return undefined;
  const list = value.L;
  const part: AttributeValue[] = [];
  for (const [index, child] of sortedByIndex(node)) {
    const element = list[index];
    const selected = element && selectValue(child, element);
    if (selected !== undefined) part.push(selected);
  }
  return part.length === 0 ? undefined : { L: part };
}

/** Returns a node's list-index children in ascending order. */
export function sortedByIndex<T>(node: PathTree<T>): [number, PathTree<T>][] {
  const indexed = [...node.children].filter(
    (child): child is [number, PathTree<T>] => typeof child[0] === "number",
  );
  return indexed.sort((a, b) => a[0] - b[0]);
}

/** A node in a trie of paths. */
interface Prefix {
  /** The first path that begins this way, which is the one that an error names. */
  readonly first: Path;
  children: Map<string | number, Prefix> | undefined;
}

/**
 * Throws ValidationException if one path equals or is a prefix of another, or if two paths disagree on whether a value
 * is a map or a list.
 */
export function refuseOverlaps(kind: ExpressionKind, paths: readonly Path[]): void {
  if (paths.length < 2) return;
  const root: Prefix = { first: paths[0]!, children: undefined };
  let conflict: string | undefined;
  for (const path of paths) {
    let prefix = root;
    let isNew = false;
    for (let depth = 0; depth < path.length && depth < prefix.first.length; depth++) {
      const element = path[depth]!;
      if (typeof element !== typeof prefix.first[depth])
        conflict ??= twoPaths("conflict", prefix.first, path);
      const children = (prefix.children ??= new Map<string | number, Prefix>());
      isNew = !children.has(element);
      if (isNew) children.set(element, { first: path, children: undefined });
      prefix = children.get(element)!;
    }
    if (!isNew) throw invalidExpression(kind, twoPaths("overlap", prefix.first, path));
  }
  // DynamoDB reports any overlap before a conflict.
  if (conflict !== undefined) throw invalidExpression(kind, conflict);
}

function twoPaths(sort: "overlap" | "conflict", one: Path, two: Path): string {
  return (
    `Two document paths ${sort} with each other; must remove or rewrite one of these paths; ` +
    `path one: ${formatPath(one)}, path two: ${formatPath(two)}`
  );
}
