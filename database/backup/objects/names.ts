/**
 * The names of an archive's objects. Numbers have a fixed width, so that names sort by time.
 *
 *     <archive>/base/<start>/<tokens>.<random>        items
 *     <archive>/base/<start>/<tokens>.<random>.list   a list of such objects, or of other lists
 *     <archive>/log/<from>-<to>.<tokens>              a segment
 *     <archive>/log/<from>-<to>.<tokens>.list         a segment that also lists parts
 *     <archive>/log/<from>.<random>                   a part of a large segment; sorts after the segments that may list it
 */

/** The first and the last token, both included (B15). */
export type Tokens = readonly [first: number, last: number];

export type ParsedName =
  | { readonly kind: "base"; readonly start: number }
  | { readonly kind: "segment"; readonly from: number; readonly to: number }
  | { readonly kind: "part"; readonly from: number };

const ALL_TOKENS = "00000000-ffffffff";
const NAME = new RegExp(
  `/base/(\\d{12})/[^/]+$|/log/(\\d{12})(?:-(\\d{12})\\.${ALL_TOKENS}(?:\\.list)?|\\.[^/]+)$`,
);

const secondText = (second: number): string => String(second).padStart(12, "0");

export const tokenText = (token: number): string => token.toString(16).padStart(8, "0");

/** Returns the prefix of one base's objects or, without `start`, of all bases. */
export function basePrefix(archiveId: string, start?: number): string {
  return `${archiveId}/base/${start === undefined ? "" : `${secondText(start)}/`}`;
}

/** Returns the prefix of all segments and parts, or of those that begin at `from`. Later ones sort after it. */
export function logPrefix(archiveId: string, from?: number): string {
  return `${archiveId}/log/${from === undefined ? "" : secondText(from)}`;
}

export function baseObjectName(archiveId: string, start: number, [first, last]: Tokens, id: string): string {
  return `${basePrefix(archiveId, start)}${tokenText(first)}-${tokenText(last)}.${id}`;
}

/** Marks objects that name others, so that a check for missing objects has to open only these. */
export const LIST_SUFFIX = ".list";

/** Returns the tokens in the name of a base's object or list. */
export function tokensIn(name: string): Tokens {
  const at = name.lastIndexOf("/") + 1;
  return [parseInt(name.slice(at, at + 8), 16), parseInt(name.slice(at + 9, at + 17), 16)];
}

/** A segment holds the changes of the seconds from `from` up to, but not including, `to`. */
export function segmentName(archiveId: string, from: number, to: number): string {
  return `${logPrefix(archiveId, from)}-${secondText(to)}.${ALL_TOKENS}`;
}

export function partName(archiveId: string, from: number, id: string): string {
  return `${logPrefix(archiveId, from)}.${id}`;
}

/** Returns undefined if the name is not that of an archive's object. */
export function parseName(name: string): ParsedName | undefined {
  const [, start, from, to] = NAME.exec(name) ?? [];
  if (start !== undefined) return { kind: "base", start: Number(start) };
  if (from === undefined) return undefined;
  return to === undefined
    ? { kind: "part", from: Number(from) }
    : { kind: "segment", from: Number(from), to: Number(to) };
}
