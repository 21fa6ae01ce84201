/**
 * Policy variables, such as `${aws:username}` and `${aws:PrincipalTag/team, 'default'}`, and the escapes `${*}`, `${?}`
 * and `${$}`.
 */
import { MalformedPolicy } from "./grammar.js";
import { keyReader, type KeyReader, type PolicyRequest } from "./request-keys.js";
import type { Matcher, Piece } from "./wildcard.js";

/** Substitutes a request's variables into a pattern. Returns null if a variable is unknown or multivalued (P6). */
export type Template = (request: PolicyRequest) => Matcher | null;

const NOTHING: Matcher = () => false;

/**
 * Compiles a pattern that may contain variables. If a variable has no value, the pattern matches nothing. Throws
 * MalformedPolicy.
 */
export function compileTemplate(
  text: string,
  hasVariables: boolean,
  matcherOf: (pieces: readonly Piece[]) => Matcher,
): Template {
  if (!hasVariables || !text.includes("${")) {
    const matcher = matcherOf([{ text, isLiteral: false }]);
    return () => matcher;
  }
  // Text and variables alternate.
  const readers = text.split(/\$\{([^{}]*)\}/).map((part, i): KeyReader => {
    if (i % 2 === 1) return variableReader(part);
    if (part.includes("${")) throw new MalformedPolicy(`A policy variable is not closed in ${text}.`);
    return () => part;
  });
  let lastPieces: readonly Piece[] = [];
  let lastMatcher = NOTHING;
  return (request) => {
    const pieces: Piece[] = [];
    for (const read of readers) {
      const value = read(request);
      if (typeof value !== "string") return value === undefined ? NOTHING : null;
      pieces.push({ text: value, isLiteral: pieces.length % 2 === 1 });
    }
    if (pieces.some((piece, i) => piece.text !== lastPieces[i]?.text)) {
      lastMatcher = matcherOf(pieces);
      lastPieces = pieces;
    }
    return lastMatcher;
  };
}

function variableReader(variable: string): KeyReader {
  if (["*", "?", "$"].includes(variable)) return () => variable;
  const [, key, fallback] = /^([^,:]+:[^,]+)(?:, *'([^']*)' *)?$/.exec(variable) ?? [];
  if (key === undefined) throw new MalformedPolicy(`Invalid policy variable: \${${variable}}.`);
  const read = keyReader(key.trim().toLowerCase());
  return (request) => {
    const value = read(request);
    return value === undefined ? fallback : value;
  };
}

/**
 * Returns whether `text` matches any template. Returns null if there was no match but a template was unresolvable or
 * exceeded the work budget.
 */
export function matchesAny(
  templates: readonly Template[],
  text: string,
  request: PolicyRequest,
): boolean | null {
  let result: false | null = false;
  for (const template of templates) {
    const matches = template(request);
    request.stepsLeft -= 1 + text.length * (matches?.passes ?? 1);
    if (request.stepsLeft < 0) return null;
    if (matches === null) result = null;
    else if (matches(text)) return true;
  }
  return result;
}
