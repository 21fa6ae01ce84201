/**
 * Compares values as DynamoDB does. Equality ignores the order of set and map members. Ordering is defined only within
 * one scalar type: numbers by value, strings by UTF-8 bytes, and binaries by unsigned bytes.
 */
import { attributeOf, type AttributeValue, type Item } from "./attribute-value.js";
import { compareBase64 } from "./base64.js";
import { compareNumbers } from "./decimal.js";
import { Cost, type WorkBudget } from "./work-budget.js";

const FIRST_SURROGATE = 0xd800;
const AFTER_SURROGATES = 0xe000;

/**
 * Whether two canonical values have the same type and are equal. When comparing many values against the same `b`, pass
 * one shared `sizes` map, initially empty, to cache the member counts of the maps in `b`. Throws if the `work` budget
 * runs out.
 */
export function sameValue(
  a: AttributeValue,
  b: AttributeValue,
  work?: WorkBudget,
  sizes?: Map<Item, number>,
): boolean {
  work?.spend(Cost.value);
  if (a.S !== undefined) return sameText(a.S, b.S, work);
  if (a.N !== undefined) return sameText(a.N, b.N, work);
  if (a.B !== undefined) return sameText(a.B, b.B, work);
  if (a.BOOL !== undefined) return a.BOOL === b.BOOL;
  if (a.NULL !== undefined) return b.NULL !== undefined;
  if (a.M !== undefined) return b.M !== undefined && sameMap(a.M, b.M, work, sizes);
  if (a.L !== undefined) return b.L !== undefined && sameList(a.L, b.L, work, sizes);
  if (a.SS !== undefined) return b.SS !== undefined && sameSet(a.SS, b.SS, work);
  if (a.NS !== undefined) return b.NS !== undefined && sameSet(a.NS, b.NS, work);
  return b.BS !== undefined && sameSet(a.BS, b.BS, work);
}

export function sameText(a: string, b: string | undefined, work: WorkBudget | undefined): boolean {
  if (a.length !== b?.length) return false;
  work?.spend(a.length * Cost.equalCharacter);
  return a === b;
}

/**
 * Returns a negative number if `a` sorts before `b`, 0 if they are equal, and a positive number otherwise. Returns
 * `undefined` if the types differ or the type has no order.
 */
export function compareValues(a: AttributeValue, b: AttributeValue): number | undefined {
  if (a.S !== undefined) return b.S === undefined ? undefined : compareStrings(a.S, b.S);
  if (a.N !== undefined) return b.N === undefined ? undefined : compareNumbers(a.N, b.N);
  if (a.B === undefined || b.B === undefined) return undefined;
  return compareBase64(a.B, b.B);
}

/**
 * Compares strings by their UTF-8 bytes. UTF-16 order is the same except for surrogates, which encode the highest code
 * points but sort below U+E000 to U+FFFF.
 */
export function compareStrings(a: string, b: string): number {
  if (a === b) return 0;
  const length = Math.min(a.length, b.length);
  let i = 0;
  while (i < length && a.charCodeAt(i) === b.charCodeAt(i)) i++;
  if (i === length) return a.length - b.length;
  return utf8Rank(a.charCodeAt(i)) - utf8Rank(b.charCodeAt(i));
}

function utf8Rank(unit: number): number {
  return unit >= FIRST_SURROGATE && unit < AFTER_SURROGATES ? unit + 0x10000 : unit;
}

function sameMap(a: Item, b: Item, work?: WorkBudget, sizes?: Map<Item, number>): boolean {
  const names = Object.keys(a);
  const knownSize = sizes?.get(b);
  const size = knownSize ?? Object.keys(b).length;
  sizes?.set(b, size);
  work?.spend(Cost.mapMember * Math.max(names.length, knownSize === undefined ? size : 0));
  return (
    names.length === size &&
    names.every((name) => {
      const other = attributeOf(b, name);
      return other !== undefined && sameValue(a[name]!, other, work, sizes);
    })
  );
}

function sameList(
  a: readonly AttributeValue[],
  b: readonly AttributeValue[],
  work?: WorkBudget,
  sizes?: Map<Item, number>,
): boolean {
  return a.length === b.length && a.every((element, index) => sameValue(element, b[index]!, work, sizes));
}

/** Whether two sets have the same members, in any order. The members must be canonical and unique. */
function sameSet(a: readonly string[], b: readonly string[], work?: WorkBudget): boolean {
  if (a.length !== b.length) return false;
  work?.spend(a.reduce((units, member) => units + Cost.value + member.length * Cost.equalCharacter, 0));
  // Fast path: the first mismatch decides the result if both sets are sorted, as stored sets always are.
  const differs = a.findIndex((member, i) => member !== b[i]);
  if (differs < 0) return true;
  if (!b.includes(a[differs]!, differs) || !a.includes(b[differs]!, differs)) return false;
  const members = new Set(b);
  return a.every((member) => members.has(member));
}
