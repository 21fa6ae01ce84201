/**
 * Holds a request's `ExpressionAttributeNames` and `ExpressionAttributeValues`, and tracks which aliases are used.
 * Several expressions can share an alias; an alias that none of them uses is rejected at the end.
 */
import { requireString } from "../../core/items/attribute-shape.js";
import type { AttributeValue } from "../../core/items/attribute-value.js";
import { validationError, type CoveyError } from "../../core/errors.js";
import {
  ATTRIBUTE_NAME_BYTES_MAX,
  canonicalValue,
  checkItemShape,
  EMPTY_NAME,
  NAME_TOO_LARGE,
} from "../../core/items/item-codec.js";
import { utf8Size, valueSize } from "../../core/items/item-size.js";
import { invalidExpression } from "./problems.js";
import type { ExpressionKind } from "../../core/expressions/syntax.js";

/** Maximum length of a `#name` or `:value` alias, including the prefix. */
const ALIAS_BYTES_MAX = 255;
/** Maximum total size of all aliases and the names and values they map to. */
const SUBSTITUTION_BYTES_MAX = 2 * 1024 * 1024;
const NAME_ALIAS = /^#\w+$/;
const VALUE_ALIAS = /^:\w+$/;

type Names = Readonly<Record<string, string>>;
type Values = Readonly<Record<string, AttributeValue>>;

export class Substitutions {
  readonly names: Names | undefined;
  readonly values: Values | undefined;
  /** True if another node has already run every check that does not need the item. */
  readonly isTrusted: boolean;
  readonly #usedNames = new Set<string>();
  readonly #usedValues = new Set<string>();

  /**
   * `names` and `values` are the request's members as parsed JSON; the values are canonicalized in place. Throws
   * SerializationException or ValidationException. Set `trusted` to skip validation for maps that another node has
   * already validated.
   */
  constructor(names?: unknown, values?: unknown, { trusted = false }: { trusted?: boolean } = {}) {
    this.isTrusted = trusted;
    this.names = (names ?? undefined) as Names | undefined;
    this.values = (values ?? undefined) as Values | undefined;
    if (trusted) return;
    if (this.values !== undefined) checkItemShape(this.values);
    if (this.names !== undefined) checkNames(this.names);
    if (this.values !== undefined) checkValues(this.values);
    checkSize(this.names, this.values);
  }

  static trusted(names?: Names, values?: Values): Substitutions {
    return new Substitutions(names, values, { trusted: true });
  }

  /** Returns the attribute name for `alias`. Throws ValidationException if the alias is not defined. */
  name(alias: string, kind: ExpressionKind): string {
    if (this.names === undefined || !Object.hasOwn(this.names, alias)) {
      throw invalidExpression(
        kind,
        `An expression attribute name used in the document path is not defined; attribute name: ${alias}`,
      );
    }
    if (!this.isTrusted) this.#usedNames.add(alias);
    return this.names[alias]!;
  }

  /** Returns the value for `alias`. Throws ValidationException if the alias is not defined. */
  value(alias: string, kind: ExpressionKind): AttributeValue {
    const value = this.find(alias);
    if (value === undefined) throw undefinedValue(alias, kind);
    return value;
  }

  /**
   * Like `value`, but returns undefined instead of throwing, for callers that may have a higher-priority error to
   * report.
   */
  find(alias: string): AttributeValue | undefined {
    if (this.values === undefined || !Object.hasOwn(this.values, alias)) return undefined;
    if (!this.isTrusted) this.#usedValues.add(alias);
    return this.values[alias];
  }

  /** Throws ValidationException for aliases that none of the bound expressions has used. */
  assertAllUsed(): void {
    refuseUnused("ExpressionAttributeNames", this.names, this.#usedNames);
    refuseUnused("ExpressionAttributeValues", this.values, this.#usedValues);
  }
}

export function undefinedValue(alias: string, kind: ExpressionKind): CoveyError {
  return invalidExpression(
    kind,
    `An expression attribute value used in expression is not defined; attribute value: ${alias}`,
  );
}

function refuseUnused(
  member: string,
  map: Readonly<Record<string, unknown>> | undefined,
  used: Set<string>,
): void {
  if (map === undefined) return;
  const unused = Object.keys(map).filter((alias) => !used.has(alias));
  if (unused.length === 0) return;
  throw validationError(`Value provided in ${member} unused in expressions: keys: {${unused.join(", ")}}`);
}

function checkNames(names: Names): void {
  for (const alias in names) {
    const name = requireString(names[alias]);
    if (name === "") {
      throw validationError(
        `ExpressionAttributeNames contains invalid value: ${EMPTY_NAME} for key ${alias}`,
      );
    }
    if (utf8Size(name) > ATTRIBUTE_NAME_BYTES_MAX) {
      throw validationError(`${NAME_TOO_LARGE} for key ${alias}`);
    }
  }
  checkAliases("ExpressionAttributeNames", names, NAME_ALIAS);
}

function checkValues(values: Values): void {
  checkAliases("ExpressionAttributeValues", values, VALUE_ALIAS);
  for (const alias in values) canonicalValue(values[alias]);
}

function checkAliases(member: string, map: Readonly<Record<string, unknown>>, form: RegExp): void {
  let count = 0;
  for (const alias in map) {
    count++;
    if (!form.test(alias)) {
      throw validationError(`${member} contains invalid key: Syntax error; key: "${alias}"`);
    }
    if (alias.length > ALIAS_BYTES_MAX) {
      throw validationError(
        `${member} contains invalid key: The expression attribute map contains a key that is too long; size of key: ${alias.length}`,
      );
    }
  }
  if (count === 0) throw validationError(`${member} must not be empty`);
}

function checkSize(names: Names | undefined, values: Values | undefined): void {
  let size = 0;
  for (const alias in names) size += alias.length + Buffer.byteLength(names[alias]!);
  if (size > SUBSTITUTION_BYTES_MAX) throw validationError("ExpressionAttributeNames exceeds max size");
  for (const alias in values) size += alias.length + valueSize(values[alias]!);
  if (size > SUBSTITUTION_BYTES_MAX) throw validationError("ExpressionAttributeValues exceeds max size");
}
