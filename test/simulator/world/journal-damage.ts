/**
 * Damage to a simulated disk's journal. The disk keeps no journal while it runs. When it is damaged, its latest syncs are
 * encoded as real records, and the real recovery code decides what is left and what it reports.
 */
import { nextInteger, type Random } from "../../../core/random.js";
import { BLOCK_BYTES, JournalRecordWriter } from "../../../storage/journal/journal-record.js";
import { replayOf, type Replay } from "../../../storage/journal/journal.js";
import { blankSectors } from "../../../storage/journal/sectors.js";

/**
 * - `lastRecord`, `anyRecord`: a bit flips in a record that was synced, or the record is zeroed.
 * - `tornWrite`: the power cut ruins a sector of the next record, which was never acknowledged.
 */
export type JournalDamage = "lastRecord" | "anyRecord" | "tornWrite";

const SALT = Buffer.from("the salt");
/** A record with one empty write. */
const RECORD_BYTES = 23;

/** Recovers a journal of `syncs` records after the damage. The replay has one write for each record that survives. */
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
