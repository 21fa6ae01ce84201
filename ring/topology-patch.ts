/**
 * The difference between two encoded topologies, which is what the system group logs (S19). A patch is a JSON object with the fields
 * that have changed. A list has its new `length`, and the rows that differ by their index. A field that is gone is null.
 *
 *     {"epoch":8,"partitions":{"17":[2,1,[0,1,2],[0,1,3]],"length":64}}
 */
import { z } from "zod";
import { parseDocument } from "../core/json-document.js";
import { TOPOLOGY_LIMITS } from "./topology.js";

type Fields = Record<string, unknown>;

const fieldsSchema = z.record(z.string(), z.unknown());
const rowsSchema = z.looseObject({ length: z.int().min(0).max(TOPOLOGY_LIMITS.partitions) });

/** Both arguments come from `encodeTopology`. */
export function diffTopologies(before: Uint8Array, after: Uint8Array): Uint8Array {
  const [old, next] = [parse(before), parse(after)];
  const patch: Fields = {};
  for (const name of Object.keys({ ...old, ...next })) {
    const [was, is] = [old[name], next[name]];
    if (isSame(was, is)) continue;
    patch[name] = Array.isArray(was) && Array.isArray(is) ? changedRows(was, is) : (is ?? null);
  }
  return encode(patch);
}

/** Returns the input for `decodeTopology`, which validates it. Throws FormatError. */
export function patchTopology(snapshot: Uint8Array, patches: readonly Uint8Array[]): Uint8Array {
  const document = parse(snapshot);
  for (const [name, change] of patches.flatMap((patch) => Object.entries(parse(patch)))) {
    const was = document[name];
    const rows = Array.isArray(was) ? rowsSchema.safeParse(change).data : undefined;
    if (rows !== undefined) Object.assign(was as unknown[], rows);
    else document[name] = change ?? undefined;
  }
  return encode(document);
}

function changedRows(was: readonly unknown[], is: readonly unknown[]): Fields {
  const rows = [...is.entries()].filter(([index, row]) => !isSame(row, was[index]));
  return { ...Object.fromEntries(rows), length: is.length };
}

function isSame(a: unknown, b: unknown): boolean {
  return JSON.stringify(a) === JSON.stringify(b);
}

function parse(bytes: Uint8Array): Fields {
  return parseDocument(fieldsSchema, bytes, Infinity);
}

function encode(fields: Fields): Uint8Array {
  return new TextEncoder().encode(JSON.stringify(fields));
}
