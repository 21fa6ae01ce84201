/**
 * Converts a statement's syntax trees to expression text, names and values for the other operations. Every name becomes
 * an alias, so reserved words and dots need no escaping, and statements that differ only in names share a parse cache
 * entry.
 */
import type {
  Comparison,
  ActionNode,
  ConditionNode,
  OperandNode,
  PathNode,
} from "../../core/expressions/syntax.js";
import type { StatementValues } from "./statement-values.js";

export interface Substituted {
  readonly ExpressionAttributeNames?: Record<string, string>;
  readonly ExpressionAttributeValues?: StatementValues;
}

/** Operator precedence. */
const Power = { or: 1, and: 2, not: 3 } as const;
const SECTIONS = { set: "SET", remove: "REMOVE", add: "ADD", delete: "DELETE" } as const;

export class ExpressionWriter {
  readonly #given: StatementValues;
  readonly #aliases = new Map<string, string>();
  readonly #values: Record<string, StatementValues[string]> = {};

  constructor(values: StatementValues) {
    this.#given = values;
  }

  /** The names and values used by the expressions written so far. */
  get substituted(): Substituted {
    const names = [...this.#aliases].map(([name, alias]) => [alias, name] as const);
    return {
      ...(names.length > 0 && { ExpressionAttributeNames: Object.fromEntries(names) }),
      ...(Object.keys(this.#values).length > 0 && { ExpressionAttributeValues: this.#values }),
    };
  }

  name(name: string): string {
    let alias = this.#aliases.get(name);
    if (alias === undefined) {
      alias = `#${this.#aliases.size}`;
      this.#aliases.set(name, alias);
    }
    return alias;
  }

  path({ elements }: Pick<PathNode, "elements">): string {
    let text = "";
    for (const element of elements) {
      if (typeof element === "number") text += `[${element}]`;
      else text += (text === "" ? "" : ".") + this.name(element as string);
    }
    return text;
  }

  /**
   * Returns the expression text for a condition, adding parentheses where needed. `power` is the precedence of the
   * enclosing operator.
   */
  condition(node: ConditionNode, power = 0): string {
    switch (node.kind) {
      case "and":
      case "or": {
        const own = Power[node.kind];
        const text = `${this.condition(node.left, own)} ${node.kind.toUpperCase()} ${this.condition(node.right, own + 1)}`;
        return own < power ? `(${text})` : text;
      }
      case "not":
        return `NOT ${this.condition(node.condition, Power.not)}`;
      case "call":
        return this.#operand(node);
      default:
        return this.#comparison(node);
    }
  }

  /**
   * Returns the text of an update expression. Groups the actions by section, because each section may appear only once.
   */
  update(actions: readonly ActionNode[]): string {
    return Object.entries(SECTIONS)
      .map(([kind, section]) => [section, actions.filter((action) => action.kind === kind)] as const)
      .filter(([, some]) => some.length > 0)
      .map(([section, some]) => `${section} ${some.map((action) => this.#action(action)).join(", ")}`)
      .join(" ");
  }

  #comparison(node: Comparison<OperandNode>): string {
    switch (node.kind) {
      case "comparison":
        return `${this.#operand(node.left)} ${node.comparator} ${this.#operand(node.right)}`;
      case "between":
        return `${this.#operand(node.operand)} BETWEEN ${this.#operand(node.low)} AND ${this.#operand(node.high)}`;
      case "in":
        return `${this.#operand(node.operand)} IN (${this.#operands(node.candidates)})`;
    }
  }

  #action(action: ActionNode): string {
    const path = this.path(action.path);
    switch (action.kind) {
      case "set": {
        const { value } = action;
        if (value.kind !== "arithmetic") return `${path} = ${this.#operand(value)}`;
        return `${path} = ${this.#operand(value.left)} ${value.operator} ${this.#operand(value.right)}`;
      }
      case "remove":
        return path;
      case "add":
      case "delete":
        return `${path} ${this.#operand(action.value)}`;
    }
  }

  #operand(node: OperandNode): string {
    switch (node.kind) {
      case "path":
        return this.path(node);
      case "value":
        this.#values[node.alias] = this.#given[node.alias]!;
        return node.alias;
      case "call":
        return `${node.name}(${this.#operands(node.operands)})`;
    }
  }

  #operands(nodes: readonly OperandNode[]): string {
    return nodes.map((node) => this.#operand(node)).join(", ");
  }
}
