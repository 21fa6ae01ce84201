/** Policy variables: `${aws:username}`, `${aws:PrincipalTag/team, 'default'}`, and `${*}`, `${?}`, `${$}` for those signs. */
import { MalformedPolicy } from "./grammar.js";
import { keyReader, type KeyReader, type PolicyRequest } from "./request-keys.js";
import type { Matcher, Piece } from "./wildcard.js";

/** A pattern with one request's variables filled in. Null: one of them is unknown or has several values (P6). */
export type Template = (request: PolicyRequest) => Matcher | null;

const NOTHING: Matcher = () => false;

/** A pattern with a variable that has no value matches nothing. Throws MalformedPolicy. */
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

/** Whether `text` fits one of the templates. Null: it fits none, but one of them is unknown or too costly. */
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
