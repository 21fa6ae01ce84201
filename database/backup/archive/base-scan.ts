/**
 * Makes a base: a scan of a live table, which the log later corrects (B9, B10). The cursor is saved in the system group
 * after each object, so any node can continue. Of two nodes that scan at once, the one that fails to save stops.
 */
import { nodeStopping } from "../../../core/errors.js";
import type { PartitionId } from "../../../core/ids.js";
import { Semaphore } from "../../../core/async/semaphore.js";
import { followSplits, type Partitions } from "../../../replication/partitions.js";
import type { SystemChange } from "../../../replication/system-group/system-group.js";
import { commitPlan } from "../../../replication/system-group/transact.js";
import { BaseWriter } from "../objects/base-writer.js";
import type { Base } from "../objects/point.js";
import { isDamaged, type Archive, type Scan } from "../records/archive-record.js";
import type { ArchiveContext } from "./archive-context.js";
import type { Rounds } from "./rounds.js";

/** Each scan buffers a few megabytes. Tables take turns after every object, so a large one holds up no other. */
const SCAN_CONCURRENCY = 4;

type Stored = Pick<Base, "list" | "itemCount" | "bytes">;

export class BaseScan {
  readonly #semaphore = new Semaphore(SCAN_CONCURRENCY);
  readonly #context: ArchiveContext;
  readonly #rounds: Rounds;
  readonly #signal: () => AbortSignal;

  constructor(context: ArchiveContext, rounds: Rounds, signal: () => AbortSignal) {
    this.#context = context;
    this.#rounds = rounds;
    this.#signal = signal;
  }

  /**
   * Whether an open archive needs a base. A new base lets old objects be deleted once per recovery period, and keeps a
   * restore from reading more of the log than of the table. It also needs none of the objects before it (B20).
   */
  isDue(archive: Archive): boolean {
    const { archives, tuning } = this.#context;
    const newest = archive.bases.at(-1);
    if (newest === undefined) return true;
    const table = archives.tableOf(archive);
    if (table?.recovery === undefined) return false;
    if (isDamaged(archive)) return true;
    if (table.deletedAtMs !== undefined) return false;
    if (archives.scanOf(archive) !== undefined) return true;
    if (archives.end <= newest.end) return false;
    const logBytes = archives.logOf(archive).bytes - archive.logBytesAtBase;
    const isOld = archives.end - newest.start >= table.recovery.days * tuning.secondsPerDay;
    return isOld || logBytes >= Math.max(newest.bytes, tuning.baseLogBytes);
  }

  /** Returns a value that changes whenever a node saves the scan's cursor. */
  progressOf(archive: Archive): unknown {
    return [archive.bases.at(-1)?.start, this.#context.archives.scanOf(archive)?.written?.itemCount];
  }

  /**
   * Scans until one object is stored, or until the base is complete. A round must have passed the archive's start.
   * Resolves to false if another node got there first. Stops early if `isWanted` returns false. Rejects with CoveyError.
   */
  async continue(archive: Archive, isWanted: () => boolean): Promise<boolean> {
    const { group, archives } = this.#context;
    const scan = archives.scanOf(archive) ?? this.#newScan(archive);
    const removal = archives.scanChange(archive, undefined);
    const result = await this.#semaphore.take(() => this.#scanObject(archive, scan, isWanted));
    if (result === undefined) return true;
    if ("list" in result) return await this.#complete(archive, scan, result, removal);
    const next = { ...archives.scanChange(archive, result), expectedVersion: removal.expectedVersion };
    return await commitPlan(group, () => (this.#isCurrent(archive) ? [] : undefined), [next]);
  }

  /** Resolves to the next cursor, to the whole base, or to undefined if the scan is no longer needed. */
  async #scanObject(
    archive: Archive,
    scan: Scan,
    isWanted: () => boolean,
  ): Promise<Scan | Stored | undefined> {
    const { changes, partitions, stores, newUuid, background } = this.#context;
    const signal = this.#signal();
    const writer = new BaseWriter(await stores.own(signal), archive.id, scan.start, newUuid, scan.written);
    let partition: PartitionId | undefined = scan.partition;
    let after: Uint8Array | undefined =
      scan.after === undefined ? undefined : Buffer.from(scan.after, "base64");
    // The last key stays when the scan moves on, because the next partition may be the upper half of this one.
    const scanPage = async (now: Partitions): Promise<void> => {
      const { items, next } = await changes.at(now).scanItems(partition!, archive.tableId, after);
      for (const item of items) writer.add(item);
      if (next === undefined) partition = now.map.after(partition!);
      else after = next;
    };
    await partitions.catchUp();
    while (partition !== undefined && !writer.isFull) {
      if (signal.aborted) throw nodeStopping();
      if (!this.#isCurrent(archive) || !isWanted()) return undefined;
      await background.step("archive", () => followSplits(partitions, scanPage), signal);
    }
    if (partition === undefined) return await writer.finish(signal);
    const cursor = { partition, ...(after && { after: Buffer.from(after).toString("base64") }) };
    return { start: scan.start, logFrom: scan.logFrom, ...cursor, written: await writer.flush(signal) };
  }

  /** Records the base once the log reaches past everything that the scan can have seen (B10). */
  async #complete(
    archive: Archive,
    { start, logFrom }: Scan,
    stored: Stored,
    removal: SystemChange,
  ): Promise<boolean> {
    const { group, archives } = this.#context;
    const end = await this.#rounds.nextSecond();
    await this.#rounds.untilPassed(end);
    const base = { ...stored, start, end, logFrom, validFrom: archive.bases.length === 0 ? start : end };
    const plan = (): SystemChange[] | undefined => {
      if (!this.#isCurrent(archive)) return undefined;
      const now = archives.openFor(archive.tableId)!;
      return [
        archives.change({ ...now, bases: [...now.bases, base], logBytesAtBase: archives.logOf(now).bytes }),
      ];
    };
    if (!(await commitPlan(group, plan, [removal]))) return false;
    // A new cluster learns of the base only from a head, and the next round may be a minute away.
    await this.#rounds.storeHead();
    return true;
  }

  /** A later base starts at the end of the last round, so no transaction from before its start is unfinished (B9). */
  #newScan(archive: Archive): Scan {
    const { archives, partitions } = this.#context;
    const partition = partitions.current.map.of(0);
    if (archive.bases.length === 0) return { partition, start: archive.start!, logFrom: 0 };
    return { partition, start: archives.end, logFrom: archives.logOf(archive).end };
  }

  /** Whether the archive is still open, and no other node has completed a base since `archive` was read. */
  #isCurrent(archive: Archive): boolean {
    const now = this.#context.archives.openFor(archive.tableId);
    return now?.id === archive.id && now.bases.at(-1)?.start === archive.bases.at(-1)?.start;
  }
}
