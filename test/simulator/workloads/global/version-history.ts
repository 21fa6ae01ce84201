/**
 * Reads from the regions' logs every version that they have stored, and checks them. Nothing is decrypted: an item's sort key
 * names it, and every put has a size of its own.
 */
import { bytesToMapKey, compareBytes } from "../../../../core/bytes.js";
import { RecordKind } from "../../../../core/record-kind.js";
import {
  addressOfQueueKey,
  partOfStreamKey,
  QUEUE_TOKEN_AT,
  VERSION_TOKEN_AT,
} from "../../../../database/records/derived-key.js";
import { addressOfItemKey, tableIdOfItemKey } from "../../../../database/records/record-key.js";
import { sizeOfStored } from "../../../../database/records/stored-item.js";
import { decodeStreamRecordHead } from "../../../../database/records/stream-record.js";
import { tableLock } from "../../../../database/records/table-lock.js";
import {
  compareVersions,
  decodeQueueRow,
  decodeVersionRow,
  type Version,
} from "../../../../database/records/version-record.js";
import { decodeEntry } from "../../../../replication/consensus/entry.js";
import { decodeLogEntry, logKey } from "../../../../replication/log/records.js";
import type { Effect } from "../../../../replication/machine.js";
import { InvariantViolation } from "../../../checkers/violation.js";
import type { SimulatedRegion } from "./region-network.js";

export interface Stored {
  readonly region: SimulatedRegion;
  readonly key: string;
  readonly version: Version;
  /** The item's size, or 0 for a tombstone. */
  readonly size: number;
  readonly isMerged: boolean;
  readonly wasLocked: boolean;
  readonly isConflict: boolean;
  /** What the region stored for the item before. */
  readonly before: Stored | undefined;
  isCollected: boolean;
}

/** Returns the versions in order for each item. */
export function storedIn(region: SimulatedRegion): Stored[] {
  const all: Stored[] = [];
  const sizes = new Map<string, number>();
  const locked = new Set<string>();
  const nameOf = (itemKey: Uint8Array): string => Buffer.from(addressOfItemKey(itemKey).sortKey).toString();
  const lastOf = (key: string): Stored | undefined => all.findLast((stored) => stored.key === key);
  for (const effects of writesIn(region)) {
    const ofKind = (kind: number): Effect[] => effects.filter(({ key }) => key[0] === kind);
    const records = ofKind(RecordKind.stream).flatMap(({ key, value }) =>
      value && partOfStreamKey(key).part === 0 ? decodeStreamRecordHead(value) : [],
    );
    const versions = new Map(
      ofKind(RecordKind.version).map(({ key, value }) => [
        bytesToMapKey(key.subarray(VERSION_TOKEN_AT)),
        value,
      ]),
    );
    for (const { key, value } of ofKind(RecordKind.item))
      if (value) sizes.set(nameOf(key), sizeOfStored(value));
    for (const { key, value } of ofKind(RecordKind.lock))
      if (compareBytes(key, tableLock(tableIdOfItemKey(key)).key) !== 0)
        locked[value ? "add" : "delete"](nameOf(key));
    for (const queued of ofKind(RecordKind.queue)) {
      const tail = bytesToMapKey(queued.key.subarray(QUEUE_TOKEN_AT));
      if (!versions.has(tail)) continue;
      const [key, row] = [nameOf(addressOfQueueKey(queued.key).itemKey), versions.get(tail)];
      const before = lastOf(key);
      if (row === undefined && before?.size === 0) before.isCollected = true;
      if (row === undefined || queued.value === undefined) continue;
      const version = decodeVersionRow(row);
      all.push({
        ...{ region, key, version, before, isCollected: false },
        size: version.isDeleted ? 0 : sizes.get(key)!,
        isMerged: decodeQueueRow(queued.value).source !== 0,
        wasLocked: locked.has(key),
        isConflict: records.some(({ itemKey, origin }) => nameOf(itemKey) === key && origin?.conflict),
      });
    }
  }
  return all;
}

/** Yields the table's effects of each entry. A parent comes before its children. */
function* writesIn({ logs, tableIds }: SimulatedRegion): Generator<readonly Effect[]> {
  for (const { entries, inherited } of logs.eras.at(-1)!)
    for (let index = inherited + 1; index <= entries.length; index++) {
      const entry = decodeEntry(decodeLogEntry(logKey(index), entries[index - 1]!).bytes);
      if (entry.kind === "write")
        yield entry.effects.filter(({ key }) => tableIds.has(tableIdOfItemKey(key)));
    }
}

export function versionName(
  key: string,
  { timeMicros, region, recoveryEpoch, isExpired }: Omit<Version, "seen">,
): string {
  return `${key}@${timeMicros}.${region}.${recoveryEpoch}${isExpired ? " expired" : ""}`;
}

/** `isLossy` is true after a gap or an unsafe recovery, when deleted items may come back. */
export function checkVersions(all: readonly Stored[], isLossy: boolean): void {
  const nameOf = ({ key, version }: Stored): string => versionName(key, version);
  const originals = new Map(
    all.filter(({ isMerged }) => !isMerged).map((stored) => [nameOf(stored), stored]),
  );
  const descends = (stored: Stored | undefined, from: Stored): boolean =>
    stored !== undefined &&
    (nameOf(stored) === nameOf(from) || descends(originals.get(nameOf(stored))?.before, from));
  for (const stored of all) {
    const { region, version, size, before, isMerged } = stored;
    const must = (rule: string, holds: boolean, problem: string): void => {
      if (!holds) throw new InvariantViolation(rule, `${nameOf(stored)} in ${region.name} ${problem}`);
    };
    must("G7", size === (originals.get(nameOf(stored))?.size ?? size), "has the value of another version");
    if (isLossy || before === undefined) continue;
    must("G5", !isMerged || !stored.wasLocked, "is merged under a transaction's lock");
    if (compareVersions(version, before.version) <= 0) {
      must("G1", isMerged, `does not win over ${nameOf(before)}, which it replaces`);
      must("G4", before.isCollected, `replaces ${nameOf(before)}`);
      must("G11", size === 0, `comes back after ${nameOf(before)} was collected`);
    }
    if (!isMerged || before.size === 0) continue;
    const isConflict = !before.isMerged && size !== before.size && !descends(stored, before);
    must(
      "G6",
      stored.isConflict === isConflict,
      `${isConflict ? "hides" : "invents"} a conflict with ${nameOf(before)}`,
    );
  }
}
