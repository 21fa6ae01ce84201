/**
 * Caches the JSON of rows that this node has sealed or opened, to avoid decrypting them again (M6). An entry is stored
 * under the row's key, and is returned only if the sealed row's size and authentication tag match.
 *
 *     note   the row's size · its authentication tag · JSON
 */
import type { Notes } from "../../access/sealing/table-keyring.js";
import { VALUE_SEAL_BYTES } from "../../access/sealing/value-key.js";
import { TAG_BYTES } from "../../core/crypto/aead.js";
import { savedBytesOf, SIZE_BYTES } from "../records/stored-item.js";

const JSON_AT = SIZE_BYTES + TAG_BYTES;

export function rememberJson(notes: Notes, rowKey: Uint8Array, sealed: Uint8Array, json: Uint8Array): void {
  const note = Buffer.allocUnsafe(JSON_AT + json.length);
  const tagAt = sealed.length - TAG_BYTES;
  for (let i = 0; i < SIZE_BYTES; i++) note[i] = sealed[i]!;
  for (let i = 0; i < TAG_BYTES; i++) note[SIZE_BYTES + i] = sealed[tagAt + i]!;
  note.set(json, JSON_AT);
  notes.setNote(rowKey, note);
}

/** Returns the cached JSON, or undefined if there is none for this version of the row. */
export function recallJson(notes: Notes, rowKey: Uint8Array, sealed: Uint8Array): Uint8Array | undefined {
  const note = notes.noteOf(rowKey);
  return note !== undefined && belongsTo(note, sealed) ? note.subarray(JSON_AT) : undefined;
}

function belongsTo(note: Uint8Array, sealed: Uint8Array): boolean {
  const savedBytes = note.length - JSON_AT - (sealed.length - SIZE_BYTES - VALUE_SEAL_BYTES);
  if (savedBytes < 0 || savedBytes > savedBytesOf(sealed)) return false;
  const tagAt = sealed.length - TAG_BYTES;
  for (let i = 0; i < SIZE_BYTES; i++) if (note[i] !== sealed[i]) return false;
  for (let i = 0; i < TAG_BYTES; i++) if (note[SIZE_BYTES + i] !== sealed[tagAt + i]) return false;
  return true;
}
