/** Condition operators. Each compares one request value with one policy value. */
import { BlockList, isIP } from "node:net";
import { CoveyError } from "../../core/errors.js";
import type { AttributeValue } from "../../core/items/attribute-value.js";
import { canonicalValue } from "../../core/items/item-codec.js";
import { compareValues } from "../../core/items/value-comparison.js";
import { MalformedPolicy } from "./grammar.js";
import { arnMatcher, wildcardMatcher, withPasses, type Matcher, type Piece } from "./wildcard.js";

export interface Operator {
  /**
   * Builds the matcher for one policy value. May throw MalformedPolicy, but never for an operator that takes variables.
   */
  readonly matcherOf: (pieces: readonly Piece[]) => Matcher;
  readonly takesVariables: boolean;
  /** If true, the condition holds when none of the policy's values match. */
  readonly isNegated?: boolean;
}

type Entry = readonly [name: string, operator: Operator];

/** Cost of a subnet check, in passes over the text. It is high because the call into native code is slow. */
const SUBNET_PASSES = 8;
const ISO_TIME = /^\d{4}-\d\d(?:-\d\d(T\d\d:\d\d(?::\d\d(?:\.\d+)?)?)?)?(Z|[+-]\d\d:?\d\d)?$/;

export const OPERATORS: ReadonlyMap<string, Operator> = new Map([
  ...pair("StringEquals", "StringNotEquals", { matcherOf: equalTo, takesVariables: true }),
  ...pair("StringEqualsIgnoreCase", "StringNotEqualsIgnoreCase", {
    matcherOf: equalIgnoringCase,
    takesVariables: true,
  }),
  ...pair("StringLike", "StringNotLike", { matcherOf: wildcardMatcher, takesVariables: true }),
  ...pair("ArnEquals", "ArnNotEquals", { matcherOf: arnMatcher, takesVariables: true }),
  ...pair("ArnLike", "ArnNotLike", { matcherOf: arnMatcher, takesVariables: true }),
  ...pair("IpAddress", "NotIpAddress", { matcherOf: inSubnet, takesVariables: false }),
  ...ordered(
    "Numeric",
    (text) => validValue({ N: text }),
    (a, b) => compareValues(a, b)!,
  ),
  ...ordered("Date", timeMs, (a, b) => a - b),
  [
    "BinaryEquals",
    typed(
      "Binary",
      (text) => validValue({ B: text })?.B,
      (a, b) => a === b,
    ),
  ],
  [
    "Bool",
    typed(
      "Bool",
      (text) => /^(true|false)$/.exec(text.toLowerCase())?.[0],
      (a, b) => a === b,
    ),
  ],
]);

function pair(name: string, negatedName: string, operator: Operator): Entry[] {
  return [
    [name, operator],
    [negatedName, { ...operator, isNegated: true }],
  ];
}

function ordered<T>(
  type: string,
  parse: (text: string) => T | undefined,
  compare: (a: T, b: T) => number,
): Entry[] {
  const by = (fits: (order: number) => boolean): Operator =>
    typed(type, parse, (a, b) => fits(compare(a, b)));
  return [
    ...pair(
      `${type}Equals`,
      `${type}NotEquals`,
      by((order) => order === 0),
    ),
    [`${type}LessThan`, by((order) => order < 0)],
    [`${type}LessThanEquals`, by((order) => order <= 0)],
    [`${type}GreaterThan`, by((order) => order > 0)],
    [`${type}GreaterThanEquals`, by((order) => order >= 0)],
  ];
}

/**
 * Builds an operator that parses both values before comparing them. `parse` returns undefined for text of the wrong
 * type. A request value of the wrong type matches nothing.
 */
function typed<T>(
  type: string,
  parse: (text: string) => T | undefined,
  fits: (given: T, wanted: T) => boolean,
): Operator {
  // Cache the last parse, because each request value is compared with every policy value in turn.
  let last: { readonly text: string; readonly given: T | undefined } | undefined;
  return {
    takesVariables: false,
    matcherOf(pieces) {
      const wanted = parse(textOf(pieces));
      if (wanted === undefined) throw new MalformedPolicy(`Invalid ${type} value: ${textOf(pieces)}.`);
      return (text) => {
        if (last?.text !== text) last = { text, given: parse(text) };
        const { given } = last;
        return given !== undefined && fits(given, wanted);
      };
    },
  };
}

function textOf(pieces: readonly Piece[]): string {
  return pieces.map(({ text }) => text).join("");
}

function equalTo(pieces: readonly Piece[]): Matcher {
  const wanted = textOf(pieces);
  return withPasses(0, (text) => text === wanted);
}

function equalIgnoringCase(pieces: readonly Piece[]): Matcher {
  const wanted = textOf(pieces).toLowerCase();
  return (text) => text.toLowerCase() === wanted;
}

function inSubnet(pieces: readonly Piece[]): Matcher {
  const [, address = "", prefix] = /^([^/%]+)(?:\/(\d{1,3}))?$/.exec(textOf(pieces)) ?? [];
  const version = isIP(address);
  const [family, bitsMax] = version === 4 ? (["ipv4", 32] as const) : (["ipv6", 128] as const);
  const bits = Number(prefix ?? bitsMax);
  if (version === 0 || bits > bitsMax) throw new MalformedPolicy(`Invalid IP address: ${textOf(pieces)}.`);
  const subnet = new BlockList();
  subnet.addSubnet(address, bits, family);
  return withPasses(SUBNET_PASSES, (text) => isIP(text) === version && subnet.check(text, family));
}

/**
 * Returns the value in canonical form, or undefined if it is invalid. Numbers keep DynamoDB's 38 digits, because
 * distinct keys could compare equal as doubles.
 */
function validValue(value: AttributeValue): AttributeValue | undefined {
  try {
    return canonicalValue(value);
  } catch (error) {
    if (error instanceof CoveyError) return undefined;
    throw error;
  }
}

/** Parses Unix seconds or an ISO 8601 date. A date without a time zone is treated as UTC. */
function timeMs(text: string): number | undefined {
  if (/^\d+$/.test(text)) return Number(text) * 1000;
  const [whole, time, zone] = ISO_TIME.exec(text) ?? [];
  if (whole === undefined) return undefined;
  const ms = Date.parse(time !== undefined && zone === undefined ? `${text}Z` : text);
  return Number.isNaN(ms) ? undefined : ms;
}
