/**
 * The archives, their pins and the end of the last round, as this node's copy of the system group has them. Methods that
 * return changes leave it to the caller to commit them. The others commit their own, and reject with CoveyError.
 */
import { z } from "zod";
import { CoveyError } from "../../../core/errors.js";
import { formatRequestedTime, formatTime } from "../../../core/format-time.js";
import type { Epoch } from "../../../core/ids.js";
import type { SystemChange, SystemGroup } from "../../../replication/system-group/system-group.js";
import { commitPlan } from "../../../replication/system-group/transact.js";
import type { TableLookup } from "../../tables/table-catalog.js";
import type { TableDefinition } from "../../tables/table-definition.js";
import type { Point } from "../objects/point.js";
import {
  archiveSchema,
  pinSchema,
  pointIn,
  roundSchema,
  scanSchema,
  type Archive,
  type ArchiveSpan,
  type EndReason,
  type Log,
  type Pin,
  type Round,
  type Scan,
  type Span,
} from "./archive-record.js";
import { RecordMap } from "../../../replication/system-group/record-map.js";
import {
  checkCertain,
  historyAfter,
  uncertainPeriods,
  type ClockHistory,
  type Now,
} from "./uncertain-times.js";

const NO_ROUND: Round = { end: 0, isBusy: false, logs: {} };
const NO_LOG: Log = { end: 0, bytes: 0 };

type NamedPin = readonly [name: string, pin: Pin];

/** Seconds that cannot be restored although point-in-time recovery was on. `to` is undefined while the gap lasts. */
export interface Gap {
  readonly from: number;
  readonly to: number | undefined;
  readonly reason: EndReason;
}

export class Archives {
  readonly #group: SystemGroup;
  readonly #tables: TableLookup;
  readonly #lastRecovery: () => Epoch;
  readonly #now: () => Now;
  readonly #round: RecordMap<Round>;
  /** By table id, so that two nodes cannot both open an archive for one table. */
  readonly #open: RecordMap<Archive>;
  /** By archive id. */
  readonly #ended: RecordMap<Archive>;
  /** By archive id. */
  readonly #scans: RecordMap<Scan>;
  readonly #pins: RecordMap<Pin>;
  /** The epoch of the last unsafe recovery after which the pins were read again. */
  readonly #pinsRecovered: RecordMap<Epoch>;
  /** Each of up to 10,000 backups has a pin, and often an ended archive of its own. */
  readonly #pinsByArchive: (archiveId: string) => readonly NamedPin[];
  readonly #endedByTable: (tableId: number) => readonly (readonly [string, Archive])[];

  constructor(group: SystemGroup, tables: TableLookup, lastRecovery: () => Epoch, now: () => Now) {
    this.#now = now;
    this.#group = group;
    this.#tables = tables;
    this.#lastRecovery = lastRecovery;
    this.#round = new RecordMap(group, "archive/round", roundSchema);
    this.#open = new RecordMap(group, "archive/open/", archiveSchema);
    this.#ended = new RecordMap(group, "archive/ended/", archiveSchema);
    this.#scans = new RecordMap(group, "archive/scan/", scanSchema);
    this.#pins = new RecordMap(group, "archive/pin/", pinSchema);
    this.#pinsRecovered = new RecordMap(group, "archive/pins-recovered", z.number());
    this.#pinsByArchive = this.#pins.indexBy(({ archiveId }) => archiveId);
    this.#endedByTable = this.#ended.indexBy(({ tableId }) => tableId);
  }

  /** The last round. It is a new object whenever its record has changed. */
  get round(): Round {
    return this.#round.values.get("") ?? NO_ROUND;
  }

  /** The end of the last round, which is the latest point of every open archive. */
  get end(): number {
    return this.round.end;
  }

  /** Returns what a round that ends at `end` records about the clocks (B19). */
  historyUntil(end: number): ClockHistory {
    return historyAfter(this.round, end, this.#now());
  }

  /** The periods to which no table can be restored, because the clocks were wrong (B19). */
  get uncertain(): Span[] {
    return uncertainPeriods(this.round, this.#now());
  }

  get hasOpen(): boolean {
    return this.#open.values.size > 0;
  }

  open(): Archive[] {
    return [...this.#open.values.values()];
  }

  ended(): Archive[] {
    return [...this.#ended.values.values()];
  }

  endedFor(tableId: number): Archive[] {
    return this.#endedByTable(tableId).map(([, archive]) => archive);
  }

  openFor(tableId: number): Archive | undefined {
    return this.#open.values.get(String(tableId));
  }

  byId(id: string): Archive | undefined {
    return this.#ended.values.get(id) ?? this.open().find((archive) => archive.id === id);
  }

  /** Returns the latest point that the archive's log reaches. */
  endOf(archive: Archive): number {
    return archive.ended?.second ?? this.end;
  }

  /** Returns the log of an open archive. */
  logOf({ id }: Archive): Log {
    return this.round.logs[id] ?? NO_LOG;
  }

  scanOf({ id }: Archive): Scan | undefined {
    return this.#scans.values.get(id);
  }

  /** Returns the archive's part of its table's window, if the table has point-in-time recovery. */
  spanOf(archive: Archive): ArchiveSpan | undefined {
    const { id: archiveId, tableUuid, bases, floor } = archive;
    const recovery = this.tableOf(archive)?.recovery;
    if (recovery === undefined || bases[0] === undefined) return undefined;
    const from = Math.max(floor, recovery.since, bases[0].validFrom);
    const to = this.endOf(archive);
    return from > to ? undefined : { archiveId, tableUuid, from, to, logEnd: this.#logEndOf(archive), bases };
  }

  /** Returns the archive's table, unless it is gone. */
  tableOf({ tableId, tableUuid }: Archive): TableDefinition | undefined {
    const table = this.#tables.byId(tableId);
    return table?.uuid === tableUuid ? table : undefined;
  }

  /** Returns the seconds to which a table can be restored, oldest first. */
  windowOf(table: Pick<TableDefinition, "id">): ArchiveSpan[] {
    return this.#archivesOf(table).flatMap((archive) => this.spanOf(archive) ?? []);
  }

  /** Returns the gaps in a table's window and at its ends, oldest first. */
  gapsOf(table: TableDefinition): Gap[] {
    const { recovery } = table;
    if (recovery === undefined) return [];
    const gaps: Gap[] = [];
    let gap: Gap | undefined;
    for (const archive of this.#archivesOf(table)) {
      const span = this.spanOf(archive);
      if (gap !== undefined && span !== undefined) {
        if (gap.from < span.from) gaps.push({ ...gap, to: span.from - 1 });
        gap = undefined;
      }
      const { ended } = archive;
      if (ended === undefined || ended.reason === "unneeded" || span === undefined) continue;
      gap = { from: ended.second + 1, to: undefined, reason: ended.reason };
    }
    return gap === undefined ? gaps : [...gaps, gap];
  }

  pinNamed(name: string): Pin | undefined {
    return this.#pins.values.get(name);
  }

  /** Returns an archive's pins with their names. */
  pinsOf({ id }: Archive): readonly NamedPin[] {
    return this.#pinsByArchive(id);
  }

  /** Returns the pins that wait for their second, a round or the first base. */
  pendingPinsOf(archive: Archive): NamedPin[] {
    return this.pinsOf(archive).filter(([, pin]) => this.#resolve(pin, archive) === "pending");
  }

  /** Whether a pin of an open archive waits for a round. */
  isRoundAwaited(): boolean {
    const openIds = new Set(this.open().map(({ id }) => id));
    for (const { archiveId, at } of this.#pins.values.values())
      if (at !== undefined && at.second > this.end && openIds.has(archiveId)) return true;
    return false;
  }

  /** Returns a pin's point. It is "lost" if the archive ended before it had the point, or if there is no such pin. */
  pointOf(name: string): Point | "pending" | "lost" {
    const pin = this.pinNamed(name);
    const archive = pin && this.byId(pin.archiveId);
    return archive === undefined ? "lost" : this.#resolve(pin!, archive);
  }

  /**
   * Pins the seconds from `from` to `to` of a table's window (B13). Resolves to false if `alongWith` conflicts. Throws
   * InvalidRestoreTimeException unless one archive covers all these seconds, or if one of the two ends is uncertain (B19).
   * Seconds that lack only the first base can be pinned too, and their point is pending until then.
   */
  pin(
    name: string,
    table: TableDefinition,
    span: Span,
    alongWith: readonly SystemChange[] = [],
  ): Promise<boolean> {
    const plan = (): SystemChange[] => {
      const window = this.windowOf(table);
      const source = pointIn(window, span) ?? this.#awaitedBase(table, span);
      if (source === undefined) throw outsideWindow(table, span, window);
      const latest = window.at(-1)?.to ?? this.end;
      for (const second of [span.from, span.to])
        if (second !== latest) checkCertain(this.round, second, this.#now());
      const at = { baseStart: source.base.start, second: span.to };
      return this.pinChanges(name, this.byId(source.archiveId)!, at);
    };
    return commitPlan(this.#group, plan, alongWith);
  }

  /** Removes a pin, if it exists. Resolves to false if `alongWith` conflicts. */
  unpin(name: string, alongWith: readonly SystemChange[] = []): Promise<boolean> {
    return commitPlan(this.#group, () => this.unpinChanges(name), alongWith);
  }

  unpinChanges(name: string): SystemChange[] {
    return this.pinNamed(name) ? [this.#pins.change(name, undefined)] : [];
  }

  /** Whether the pins are known to be complete. Until they are, nothing may be deleted from the store (B16). */
  get arePinsRecovered(): boolean {
    return (this.#pinsRecovered.values.get("") ?? 0) >= this.#lastRecovery();
  }

  /** Brings back the pins of all stored backups, whose manifests were read after the unsafe recovery `epoch` (B16). */
  async recoverPins(epoch: Epoch, pins: readonly { name: string; point: Point }[]): Promise<void> {
    for (const { name, point } of pins) {
      if (typeof this.pointOf(name) === "object") continue;
      const { archiveId: id, base, second, logEnd } = point;
      const ended = { second, logEnd, reason: "recovery", isCleared: true } as const;
      const unknown = { tableId: 0, tableUuid: "", recoveryEpoch: 0, floor: second + 1, logBytesAtBase: 0 };
      await commitPlan(this.#group, () => [
        this.change(this.byId(id) ?? { ...unknown, id, bases: [base], ended }),
        this.#pins.change(name, { archiveId: id, recovered: point }),
      ]);
    }
    await commitPlan(this.#group, () => [
      this.#pinsRecovered.change("", Math.max(epoch, this.#pinsRecovered.values.get("") ?? 0)),
    ]);
  }

  /** Returns the change that writes an archive's record. Use `roundChanges` to end an archive. */
  change(archive: Archive): SystemChange {
    return archive.ended === undefined
      ? this.#open.change(String(archive.tableId), archive)
      : this.#ended.change(archive.id, archive);
  }

  /** Returns the change that saves or deletes the cursor of an archive's next base. */
  scanChange({ id }: Archive, scan: Scan | undefined): SystemChange {
    return this.#scans.change(id, scan);
  }

  /** Returns the change that removes an ended archive. */
  removal({ id }: Archive): SystemChange {
    return this.#ended.change(id, undefined);
  }

  /** The archive's record is rewritten with the pin, so that raising its floor or ending it conflicts (B13). */
  pinChanges(name: string, archive: Archive, at: Pin["at"]): SystemChange[] {
    return [this.change(archive), this.#pins.change(name, { archiveId: archive.id, ...(at && { at }) })];
  }

  /** Returns the changes that end open archives at the last round, and then replace that round with `next`. */
  roundChanges(next: Round, endings: ReadonlyMap<Archive, EndReason> = new Map()): SystemChange[] {
    const changes: SystemChange[] = [];
    const logs = new Map(Object.entries(next.logs));
    for (const [archive, reason] of endings) {
      const ended = { second: this.end, logEnd: this.logOf(archive).end, reason, isCleared: false };
      changes.push(this.#open.change(String(archive.tableId), undefined), this.change({ ...archive, ended }));
      changes.push(this.scanChange(archive, undefined));
      logs.delete(archive.id);
    }
    return [...changes, this.#round.change("", { ...next, logs: Object.fromEntries(logs) })];
  }

  /** Names the table's unfinished first base, if the seconds will be in the window as soon as that is complete (B13). */
  #awaitedBase({ id }: TableDefinition, { from, to }: Span) {
    const archive = this.openFor(id);
    const recovery = archive && this.tableOf(archive)?.recovery;
    if (archive?.start === undefined || archive.bases.length > 0 || recovery === undefined) return undefined;
    const isLogged = Math.max(archive.start, archive.floor, recovery.since) <= from && to <= this.end;
    return isLogged ? { archiveId: archive.id, base: { start: archive.start } } : undefined;
  }

  #archivesOf({ id }: Pick<TableDefinition, "id">): Archive[] {
    const ended = this.endedFor(id);
    const open = this.openFor(id);
    return [...ended.sort((a, b) => this.endOf(a) - this.endOf(b)), ...(open ? [open] : [])];
  }

  #logEndOf(archive: Archive): number {
    return archive.ended?.logEnd ?? this.logOf(archive).end;
  }

  #resolve({ at, recovered }: Pin, archive: Archive): Point | "pending" | "lost" {
    if (recovered !== undefined) return recovered;
    const base = archive.bases.find(({ start }) => start === at?.baseStart);
    if (at !== undefined && base !== undefined && at.second <= this.endOf(archive))
      return { archiveId: archive.id, base, second: at.second, logEnd: this.#logEndOf(archive) };
    return archive.ended === undefined ? "pending" : "lost";
  }
}

/** The requested time is outside a window that has no gap. The message is DynamoDB's. */
export class OutsideWindowError extends CoveyError {
  constructor(tableName: string, second: number, window: Span) {
    super(
      "InvalidRestoreTimeException",
      `RestoreDateTime '${formatRequestedTime(second)}' must be within EarliestRestorableDateTime '${formatTime(window.from)}' and LatestRestorableDateTime '${formatTime(window.to)}' for table '${tableName}'`,
    );
  }
}

function outsideWindow({ name }: TableDefinition, wanted: Span, window: readonly Span[]): CoveyError {
  if (window.length === 1) return new OutsideWindowError(name, wanted.from, window[0]!);
  const spans = window.map(({ from, to }) => `from ${formatTime(from)} to ${formatTime(to)}`).join(", and ");
  const what = wanted.from === wanted.to ? "that time" : "that period";
  return new CoveyError(
    "InvalidRestoreTimeException",
    `Table ${name} has no backup of ${what}. ${spans === "" ? "It has no restorable time yet" : `It can be restored ${spans}`}`,
  );
}
