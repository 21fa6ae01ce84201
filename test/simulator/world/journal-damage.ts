/**
 * Simulates journal damage. The simulated disk has no journal of its own, so its latest syncs are encoded as real
 * records on demand. The real recovery code then decides what survives and what to report.
 */
import { nextInteger, type Random } from "../../../core/random.js";
import { BLOCK_BYTES, JournalRecordWriter } from "../../../storage/journal/journal-record.js";
import { replayOf, type Replay } from "../../../storage/journal/journal.js";
import { blankSectors } from "../../../storage/journal/sectors.js";

/**
 * The kinds of journal damage:
 * - `lastRecord`, `anyRecord`: a synced record is zeroed or has a bit flipped.
 * - `tornWrite`: a power cut damages a sector of the next record, which was never acknowledged.
 */
export type JournalDamage = "lastRecord" | "anyRecord" | "tornWrite";

const SALT = Buffer.from("the salt");
/** Size of a record that holds one empty write. */
const RECORD_BYTES = 23;

/** Builds a journal of `syncs` records, damages it and recovers it. The result has one write per surviving record. */
export function replayAfter(damage: JournalDamage, syncs: number, random: Random): Replay {
  const file = blankSectors(2 * (syncs + 2) * BLOCK_BYTES);
  const writer = new JournalRecordWriter(SALT, Buffer.alloc(BLOCK_BYTES));
  for (let first = 0; first <= syncs; first++)
    writer.encode({ first, writes: first === 0 ? [] : [[]] })!.copy(file, first * BLOCK_BYTES);
  const record = { lastRecord: syncs, anyRecord: 1 + nextInteger(random, syncs), tornWrite: syncs + 1 }[
    damage
  ];
  const at = record * BLOCK_BYTES;
  if (random.next() < 0.2) file.fill(0, at, at + BLOCK_BYTES);
  else file[at + nextInteger(random, RECORD_BYTES)]! ^= 1 << nextInteger(random, 8);
  return replayOf(file, SALT, 0);
}
