/**
 * A document path with its aliases resolved. Strings are map keys and numbers are list indexes. The first element is a
 * top-level attribute name.
 */
import { attributeOf, type AttributeValue, type Item } from "../../core/items/attribute-value.js";
import type { ExpressionKind, PathNode } from "../../core/expressions/syntax.js";
import type { Substitutions } from "./substitutions.js";

export type Path = readonly (string | number)[];

/** Resolves a path's aliases. Throws ValidationException if one is undefined. */
export function bindPath(node: PathNode, substitutions: Substitutions, kind: ExpressionKind): Path {
  if (!node.hasAlias) return node.elements as Path;
  return node.elements.map((element) =>
    typeof element === "object" ? substitutions.name(element.alias, kind) : element,
  );
}

/** Returns the value at the path, or `undefined` if there is none. */
export function valueAt(item: Item, path: Path): AttributeValue | undefined {
  let value = attributeOf(item, path[0] as string);
  for (let i = 1; i < path.length && value !== undefined; i++) value = childOf(value, path[i]!);
  return value;
}

/** Formats a path the way DynamoDB's error messages do, such as `[a, [0], b]`. */
export function formatPath(path: Path): string {
  return `[${path.map((element) => (typeof element === "number" ? `[${element}]` : element)).join(", ")}]`;
}

function childOf(value: AttributeValue, element: string | number): AttributeValue | undefined {
  if (typeof element === "number") return value.L?.[element];
  return value.M === undefined ? undefined : attributeOf(value.M, element);
}
