/**
 * Builds the output items of a SELECT. Each path becomes a top-level attribute named after its last component: `m.a` is
 * returned as `a`, and `m.l[0]` as `l[0]`.
 *
 * The replica applies the usual projection, which keeps maps nested and compacts lists. We therefore request whole
 * lists and pick the elements here.
 */
import { setAttribute, type Item, type MutableItem } from "../../../core/items/attribute-value.js";
import { validationError } from "../../../core/errors.js";
import { refuseOverlaps } from "../../expressions/path-tree.js";
import { valueAt, type Path } from "../../expressions/path.js";
import type { PathNode } from "../../../core/expressions/syntax.js";

export interface SelectedPaths {
  /** Non-overlapping paths for the replica to project. */
  readonly projected: readonly PathNode[];
  /** Converts a projected item to the output item. Undefined if no conversion is needed. */
  readonly show: ((item: Item) => Item) | undefined;
}

/**
 * Builds the projection and the output conversion for a SELECT's paths. Throws ValidationException if two paths overlap
 * or would have the same output name.
 */
export function selectedPaths(nodes: readonly PathNode[]): SelectedPaths {
  const paths = nodes.map(({ elements }) => elements as Path);
  const names = paths.map(shownName);
  const repeated = names.filter((name, i) => names.indexOf(name) !== i);
  if (repeated.length > 0) {
    throw validationError(`Duplicate identifiers in select clause: ${[...new Set(repeated)].join(", ")}`);
  }
  refuseOverlaps("ProjectionExpression", [...paths].reverse());
  const projected = new Map(paths.map((path) => [JSON.stringify(upToList(path)), upToList(path)]));
  return {
    projected: [...projected.values()].map((elements) => ({ kind: "path", elements, hasAlias: false })),
    show: paths.every((path) => path.length === 1) ? undefined : (item) => shownItem(item, paths, names),
  };
}

function shownItem(item: Item, paths: readonly Path[], names: readonly string[]): Item {
  const shown: MutableItem = {};
  paths.forEach((path, i) => {
    const value = valueAt(item, path);
    if (value !== undefined) setAttribute(shown, names[i]!, value);
  });
  return shown;
}

function shownName(path: Path): string {
  const last = path.findLastIndex((element) => typeof element === "string");
  const indexes = path.slice(last + 1).map((index) => `[${index}]`);
  return `${path[last]}${indexes.join("")}`;
}

function upToList(path: Path): Path {
  const end = path.findIndex((element) => typeof element === "number");
  return end < 0 ? path : path.slice(0, end);
}
