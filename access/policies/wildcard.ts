/**
 * Matches patterns with `*` and `?` without backtracking. Each segment between two `*` wildcards is matched at its
 * earliest position.
 */

export interface Matcher {
  (text: string): boolean;
  /**
   * Maximum number of times the matcher reads each character. Defaults to 1, and is 0 if the cost is independent of
   * text length.
   */
  readonly passes?: number;
}

export function withPasses(passes: number, matches: (text: string) => boolean): Matcher {
  return Object.assign(matches, { passes });
}

/** Part of a pattern. In a literal piece, such as a variable's value, `*` and `?` are not wildcards. */
export interface Piece {
  readonly text: string;
  readonly isLiteral: boolean;
}

/** The part of a pattern between two `*` wildcards, split at each `?`. */
type Segment = readonly string[];

/** Number of colon-separated fields in an ARN. The last field is the resource, which may itself contain colons. */
const ARN_FIELDS = 6;

export function wildcardMatcher(pieces: readonly Piece[]): Matcher {
  const [first = [], ...middle] = runsOf(pieces);
  const last = middle.pop();
  const firstLength = lengthOf(first);
  if (last === undefined) {
    return withPasses(
      first.length > 1 ? 1 : 0,
      (text) => text.length === firstLength && fitsAt(first, text, 0),
    );
  }
  const lastLength = lengthOf(last);
  const passes = middle.reduce((sum, run) => sum + lengthOf(run) + 1, first.length + last.length > 2 ? 1 : 0);
  return withPasses(passes, (text) => {
    const end = text.length - lastLength;
    if (end < firstLength || !fitsAt(first, text, 0) || !fitsAt(last, text, end)) return false;
    let at = firstLength;
    for (const run of middle) {
      const length = lengthOf(run);
      while (at + length <= end && !fitsAt(run, text, at)) at++;
      at += length;
      if (at > end) return false;
    }
    return true;
  });
}

/**
 * Matches an ARN field by field, so a `*` in the region cannot extend into the resource. The pattern's last field
 * matches the remainder.
 */
export function arnMatcher(pieces: readonly Piece[]): Matcher {
  const fields: Piece[][] = [[]];
  for (const { text, isLiteral } of pieces) {
    for (const part of text.split(/(:)/)) {
      if (part === ":" && fields.length < ARN_FIELDS) fields.push([]);
      else fields.at(-1)!.push({ text: part, isLiteral });
    }
  }
  const leading = fields.map(wildcardMatcher);
  const passes = leading.reduce((sum, field) => sum + field.passes!, 1);
  const matchesRest = leading.pop()!;
  return withPasses(passes, (arn) => {
    let at = 0;
    for (const matches of leading) {
      const end = arn.indexOf(":", at);
      if (end < 0 || !matches(arn.slice(at, end))) return false;
      at = end + 1;
    }
    return matchesRest(arn.slice(at));
  });
}

function runsOf(pieces: readonly Piece[]): Segment[] {
  const runs = [[""]];
  for (const { text, isLiteral } of pieces) {
    for (const part of text.split(/([*?])/)) {
      const run = runs.at(-1)!;
      if (part === "*" && !isLiteral) runs.push([""]);
      else if (part === "?" && !isLiteral) run.push("");
      else run[run.length - 1] += part;
    }
  }
  return runs;
}

function lengthOf(run: Segment): number {
  return run.reduce((sum, text) => sum + text.length, run.length - 1);
}

function fitsAt(run: Segment, text: string, start: number): boolean {
  let at = start;
  for (const part of run) {
    if (!text.startsWith(part, at)) return false;
    at += part.length + 1;
  }
  return true;
}
