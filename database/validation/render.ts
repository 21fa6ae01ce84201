/**
 * Formats values for constraint messages the way DynamoDB's Java classes print them, such as
 * `[KeySchemaElement(attributeName=pk, keyType=HASH)]`.
 */
import type { Shape, StructureShape } from "./shape.js";

const ATTRIBUTE_TYPES = ["S", "N", "B", "SS", "NS", "BS", "M", "L", "NULL", "BOOL"] as const;

/** Maximum list and map elements rendered per value. A rendered element can be 100 times as long as its JSON. */
const ELEMENTS_MAX = 1_000;

interface Budget {
  elements: number;
}

export function renderValue(
  shape: Shape,
  value: unknown,
  budget: Budget = { elements: ELEMENTS_MAX },
): string {
  if (value === undefined || value === null) return "null";
  switch (shape.kind) {
    case "list":
      return `[${renderEach(value as readonly unknown[], budget, (element) => renderValue(shape.of, element, budget))}]`;
    case "map":
      if (shape.shownAsJson === true) return JSON.stringify(value);
      return renderEntries(value, budget, (element) => renderValue(shape.of, element, budget));
    case "structure":
      return renderStructure(shape, value as Readonly<Record<string, unknown>>, budget);
    case "attributes":
      return renderEntries(value, budget, renderAttribute);
    case "value":
      return renderAttribute(value);
    default:
      return String(value);
  }
}

function renderEach<T>(elements: readonly T[], budget: Budget, render: (element: T) => string): string {
  const texts: string[] = [];
  for (const element of elements) {
    if (budget.elements-- <= 0) return [...texts, "..."].join(", ");
    texts.push(render(element));
  }
  return texts.join(", ");
}

function renderEntries(value: unknown, budget: Budget, render: (element: unknown) => string): string {
  const members = value as Readonly<Record<string, unknown>>;
  return `{${renderEach(Object.keys(members), budget, (name) => `${name}=${render(members[name])}`)}}`;
}

function renderStructure(
  shape: StructureShape,
  value: Readonly<Record<string, unknown>>,
  budget: Budget,
): string {
  const members = shape.members.map(
    ([name, member]) =>
      `${name.charAt(0).toLowerCase()}${name.slice(1)}=${renderValue(member, value[name], budget)}`,
  );
  return `${shape.javaType}(${members.join(", ")})`;
}

function renderAttribute(value: unknown): string {
  const typed = value as Readonly<Record<string, unknown>>;
  const members = ATTRIBUTE_TYPES.map((type) => {
    const content = typed[type];
    const name = type.charAt(0).toLowerCase() + type.slice(1);
    return `${name}=${content === undefined ? "null" : typeof content === "object" ? JSON.stringify(content) : String(content)}`;
  });
  return `AttributeValue(${members.join(", ")})`;
}
