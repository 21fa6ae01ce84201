/** A page costs its rows times the size of its filter. Huge ones get shorter pages, so that others get a turn. */
import type { AttributeValue } from "../../core/items/attribute-value.js";
import { valueSize } from "../../core/items/item-size.js";
import type { BoundClauses } from "../commands/clauses.js";
import type { BoundOperand, Condition } from "../expressions/condition.js";

/** A step is about one comparison. Up to so many for each row, pages end where DynamoDB's do. */
const ORDINARY_STEPS_MAX = 1_000;
/** In one partition. */
const PAGE_STEPS_MAX = 500_000;
const BYTES_PER_STEP = 8;

/** How many rows of a partition one page may evaluate: at least 1, and usually Infinity. */
export function affordableRows({ condition }: BoundClauses): number {
  const steps = condition?.root ? stepsOf(condition.root, new Map()) : 0;
  return steps <= ORDINARY_STEPS_MAX ? Infinity : Math.ceil(PAGE_STEPS_MAX / steps);
}

/** `sizes` has the values measured so far: an expression can name one many times. */
function stepsOf(node: Condition | BoundOperand, sizes: Map<AttributeValue, number>): number {
  const sum = (parts: readonly (Condition | BoundOperand)[]): number =>
    parts.reduce((steps, part) => steps + stepsOf(part, sizes), 0);
  switch (node.kind) {
    case "path":
      return 1;
    case "value":
      if (!sizes.has(node.value)) sizes.set(node.value, valueSize(node.value));
      return 1 + sizes.get(node.value)! / BYTES_PER_STEP;
    case "and":
    case "or":
    case "comparison":
      return sum([node.left, node.right]);
    case "not":
      return stepsOf(node.condition, sizes);
    case "between":
      return sum([node.operand, node.low, node.high]);
    case "in":
      return node.candidates.length * stepsOf(node.operand, sizes) + sum(node.candidates);
    case "beginsWith":
      return sum([node.operand, node.prefix]);
    case "contains":
      return sum([node.operand, node.part]);
    case "exists":
    case "type":
    case "size":
      return stepsOf(node.operand, sizes);
  }
}
