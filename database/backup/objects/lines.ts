/**
 * The content of bases and segments: one line of JSON per item or change.
 *
 *     {"second":1700000000,"token":"0a1b2c3d","key":"<hex>",⇥"new":<item or null>,⇥"old":<item or null>}
 *
 * `old` is optional (B10). The tabs (⇥) are whitespace to a JSON parser. Canonical JSON contains neither tabs nor line
 * breaks, so they let a reader cut out the items without parsing them.
 */
import { asBuffer } from "../../../core/bytes.js";
import { tokenText } from "./names.js";

/** Writers start a new object at this size. One more line, with two of the largest items, keeps it below 16 MiB. */
export const OBJECT_BYTES = 4 * 1024 * 1024;

/** An item as canonical DynamoDB JSON. `key` identifies it within its token. */
export interface KeyedItem {
  readonly token: number;
  readonly key: Uint8Array;
  /** Undefined if the item was deleted. */
  readonly item: Uint8Array | undefined;
}

export interface ItemChange extends KeyedItem {
  readonly second: number;
  readonly old?: { readonly item: Uint8Array | undefined } | undefined;
}

/** A line whose items have not been cut out yet. */
export interface Line {
  readonly second: number;
  /** The token and the key in hex, which sorts by token and then by key. */
  readonly position: string;
  /** The whole line, with its line break. */
  readonly bytes: Buffer;
}

/** The name of an object, and the hash that `BackupStore.put` returned for it. */
export interface ObjectReference {
  readonly name: string;
  readonly sha256: string;
}

const TAB = 0x09;
const LINE_BREAK = 0x0a;
const NULL = Buffer.from("null");
const OLD = Buffer.from(',\t"old":');
const END = Buffer.from("}\n");
const FIELD_BYTES = '\t"new":'.length;
const HEAD = /^\{"second":(\d+),"token":"(\w{8})","key":"(\w*)",$/;

export function encodeLine({ second, token, key, item, old }: ItemChange): Buffer {
  const head = `{"second":${second},"token":"${tokenText(token)}","key":"${asBuffer(key).toString("hex")}",\t"new":`;
  const oldField = old === undefined ? [] : [OLD, old.item ?? NULL];
  return Buffer.concat([Buffer.from(head), item ?? NULL, ...oldField, END]);
}

/** Splits authenticated content into lines, which share its memory. */
export function linesOf(content: Buffer): Line[] {
  const lines: Line[] = [];
  for (let at = 0; at < content.length;) {
    const end = content.indexOf(LINE_BREAK, at) + 1;
    const head = HEAD.exec(content.toString("latin1", at, content.indexOf(TAB, at)));
    if (head === null || end === 0) throw new Error("an archive's object has a malformed line");
    lines.push({ second: Number(head[1]), position: head[2]! + head[3]!, bytes: content.subarray(at, end) });
    at = end;
  }
  return lines;
}

export function itemsOf({ bytes }: Line): Pick<ItemChange, "item" | "old"> {
  const field = (tab: number, end: number): Buffer | undefined =>
    bytes[tab + FIELD_BYTES] === NULL[0] ? undefined : bytes.subarray(tab + FIELD_BYTES, end);
  const first = bytes.indexOf(TAB);
  const second = bytes.indexOf(TAB, first + 1);
  const end = bytes.length - END.length;
  if (second < 0) return { item: field(first, end) };
  return { item: field(first, second - 1), old: { item: field(second, end) } };
}

/** Encodes a line that names other objects. A list is one such line, and a segment starts with one for its parts. */
export function encodeReferences(objects: readonly ObjectReference[]): Buffer {
  return Buffer.from(`${JSON.stringify({ objects })}\n`);
}

/** Returns the objects that the first line names, and the content after that line. */
export function splitReferences(content: Uint8Array): { objects: ObjectReference[]; rest: Buffer } {
  const buffer = asBuffer(content);
  const end = buffer.indexOf(LINE_BREAK) + 1;
  const { objects } = JSON.parse(buffer.toString("utf8", 0, end)) as { objects: ObjectReference[] };
  return { objects, rest: buffer.subarray(end) };
}
