/** Appends table ids, 4 bytes each. There is no count, so they must come last in the command or result. */
import type { ByteReader, ByteWriter } from "../../core/byte-writer.js";

export function writeTableIds(writer: ByteWriter, tableIds: readonly number[]): ByteWriter {
  for (const id of tableIds) writer.uint32(id);
  return writer;
}

export function readTableIds(reader: ByteReader): number[] {
  const tableIds: number[] = [];
  while (!reader.atEnd) tableIds.push(reader.uint32());
  return tableIds;
}
