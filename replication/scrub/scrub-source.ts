/**
 * One replica's part in a scrub: shows a frozen view of its state exactly at one applied index, as a hash tree and then
 * row by row, and takes what a majority holds where it holds something else.
 */
import { bytesToMapKey, compareBytes } from "../../core/bytes.js";
import { isRecentId, type LogIndex, type NodeId } from "../../core/ids.js";
import type { Family, Reader, Row, Snapshot } from "../../storage/store.js";
import { decodeEntry } from "../consensus/entry.js";
import type { Replica } from "../consensus/replica.js";
import type { ApplyPause } from "./apply-pause.js";
import { holdsLeaf, leafOf, MerkleTree } from "./merkle-tree.js";
import type {
  ScrubAnswer,
  ScrubHeal,
  ScrubQuestion,
  ScrubRequest,
  ScrubRows,
  ScrubRowsRequest,
  ScrubReply,
} from "../messages.js";
import type { NodeContext } from "../context/node-context.js";
import type { Pace } from "../context/pace.js";
import type { LogKeeper } from "../log/log-keeper.js";
import { keyAfter, pagesOf } from "../log/pages.js";
import { APPLIED_KEY, decodeApplied, SCRUBBED_RANGES } from "../log/records.js";
import { sameBytes, type RowPage } from "./row-vote.js";

/** How long a replica may take to apply the asked index. Milliseconds. */
const REACH_MS = 10_000;
const NO_TREE = new Uint8Array();
const PAGE_ROWS = 64;

/** The replica whose state is compared. */
interface ComparedReplica {
  readonly family: Family;
  readonly consensus: Replica;
  readonly log: LogKeeper;
  readonly appliedIndex: LogIndex;
  /** Undefined: the replica is past `index` or cannot pause now. */
  pauseAt(index: LogIndex): ApplyPause | undefined;
  /** Rows were put right; those without bytes were deleted. */
  changed(rows: readonly Row[]): void;
  readFailed(error: unknown): void;
  quarantine(cause: unknown): void;
}

/** The view that one scrub is shown. */
interface View {
  readonly from: NodeId;
  readonly scrubId: number;
  readonly index: LogIndex;
  readonly snapshot: Snapshot;
  usedMs: number;
}

export class ScrubSource {
  readonly #context: NodeContext;
  readonly #replica: ComparedReplica;
  #view: View | undefined;
  /** One thing after another. */
  #work: Promise<void> = Promise.resolve();
  #closed = false;

  constructor(options: { context: NodeContext; replica: ComparedReplica }) {
    this.#context = options.context;
    this.#replica = options.replica;
  }

  /** Messages of another node's scrub; answers are sent. */
  receive(from: NodeId, message: ScrubQuestion | ScrubHeal): void {
    if (message.kind === "scrubHeal") void this.heal(from, message);
    else void this.answer(from, message).then((reply) => this.#context.transport.sendBulk(from, reply));
  }

  answer(from: NodeId, request: ScrubQuestion): Promise<ScrubAnswer> {
    return request.kind === "scrubRequest" ? this.#tree(from, request) : this.#rows(from, request);
  }

  /** Opens a view at the asked index. */
  async #tree(from: NodeId, request: ScrubRequest): Promise<ScrubReply> {
    const { scrubId, appliedIndex } = request;
    const reply = { kind: "scrubReply", ...this.#replica.consensus.header, scrubId } as const;
    const tree = await this.#inTurn(() => this.#openView(from, request));
    return tree === undefined
      ? { ...reply, appliedIndex: this.#replica.appliedIndex, tree: NO_TREE, rowCount: 0 }
      : { ...reply, appliedIndex, tree: tree.leaves(), rowCount: tree.rowCount };
  }

  /** The next rows of the view that fall into the asked leaves. */
  async #rows(from: NodeId, request: ScrubRowsRequest): Promise<ScrubRows> {
    const { scrubId, afterKey } = request;
    const reply = { kind: "scrubRows", ...this.#replica.consensus.header, scrubId, afterKey } as const;
    const found = await this.#inTurn(async () => {
      const view = this.#viewOf(from, scrubId);
      return view && this.#nextRows(view, request);
    });
    return found === undefined
      ? { ...reply, rows: [], last: true, refused: true }
      : { ...reply, ...found, refused: false };
  }

  /** Resolves when it is done. */
  async heal(from: NodeId, message: ScrubHeal): Promise<void> {
    await this.#inTurn(async () => {
      const view = this.#viewOf(from, message.scrubId);
      if (view === undefined) return;
      if (message.rows.length > 0) await this.#takeRows(view, message.rows);
      if (message.quarantine) this.#replica.quarantine(new Error("replicas differ and no majority agrees"));
      if (message.last) await this.#closeView();
    });
  }

  /** Looked at about once a second. */
  maintain(nowMs: number): void {
    const view = this.#view;
    if (view === undefined) return;
    const { self, transport, settings } = this.#context;
    const gone = view.from !== self && !transport.isLinked(view.from);
    if (gone || nowMs - view.usedMs > 2 * settings.scrubAnswerMs) void this.#inTurn(() => this.#closeView());
  }

  /** Resolves when nothing is read any more. */
  async close(): Promise<void> {
    this.#closed = true;
    await this.#work;
    await this.#closeView();
  }

  /** Runs `work` after what came before; undefined when this replica can do no more, or could not. */
  #inTurn<T>(work: () => Promise<T | undefined>): Promise<T | undefined> {
    const done = this.#work
      .then(() => (this.#closed ? undefined : work()))
      .catch((error: unknown) => {
        this.#replica.readFailed(error);
        return undefined;
      });
    this.#work = done.then(() => undefined);
    return done;
  }

  #viewOf(from: NodeId, scrubId: number): View | undefined {
    const view = this.#view;
    if (view?.from !== from || view.scrubId !== scrubId) return undefined;
    view.usedMs = this.#context.clock.monotonicMs();
    return view;
  }

  async #closeView(): Promise<void> {
    const view = this.#view;
    this.#view = undefined;
    await view?.snapshot.close();
  }

  async #openView(from: NodeId, { scrubId, appliedIndex }: ScrubRequest): Promise<MerkleTree | undefined> {
    if (this.#view !== undefined) {
      if (!this.#givesWay(this.#view, from, scrubId)) return undefined;
      await this.#closeView();
    }
    const { clock, counters, scrubPace: pace } = this.#context;
    const snapshot = await this.#snapshotAt(appliedIndex);
    if (snapshot === undefined) return undefined;
    this.#view = { from, scrubId, index: appliedIndex, snapshot, usedMs: clock.monotonicMs() };
    const { family } = this.#replica;
    const shown = decodeApplied(await snapshot.get(family, APPLIED_KEY));
    if (shown.index !== appliedIndex)
      throw new Error(`view at applied index ${appliedIndex} shows ${shown.index}`);
    const tree = new MerkleTree();
    for await (const rows of scrubbedPages(snapshot, family, pace)) {
      if (this.#closed) return undefined;
      for (const { key, value } of rows) tree.add(key, value);
    }
    counters.rowsHashed += tree.rowCount;
    return tree;
  }

  /**
   * An older scrub of the same node has been given up. Another node's goes on if that node is the proposer, who asks as
   * long as there is one; otherwise its end may have been lost on the way, or it never learns that it leads no more.
   */
  #givesWay(view: View, from: NodeId, scrubId: number): boolean {
    if (view.from === from) return !isRecentId(scrubId, view.scrubId);
    return this.#replica.consensus.proposer !== view.from;
  }

  /** A frozen view of everything up to `index` and nothing above; undefined when that is not to be had. */
  async #snapshotAt(index: LogIndex): Promise<Snapshot | undefined> {
    const pause = this.#replica.pauseAt(index);
    if (pause === undefined) return undefined;
    const cancel = this.#context.clock.after(REACH_MS, () => pause.end());
    const reached = await pause.reached;
    cancel();
    const snapshot = reached && !pause.ended ? this.#context.store.snapshot() : undefined;
    pause.end();
    return snapshot;
  }

  /** Undefined when the replica is closed meanwhile: a short page would vote that the other rows are absent. */
  async #nextRows(view: View, { leaves, afterKey }: ScrubRowsRequest): Promise<RowPage | undefined> {
    const { scrubPace: pace, settings } = this.#context;
    const rows: Row[] = [];
    let bytes = 0;
    for await (const page of scrubbedPages(view.snapshot, this.#replica.family, pace, afterKey)) {
      if (this.#closed) return undefined;
      for (const row of page) {
        if (!holdsLeaf(leaves, leafOf(row.key))) continue;
        rows.push(row);
        bytes += row.key.length + row.value.length;
        if (bytes >= settings.chunkBytesMax) return { rows, last: false };
      }
    }
    return { rows, last: true };
  }

  /**
   * Writes what the majority holds, but for rows that entries after the view's index have written: those are right
   * again. Nothing is applied in between, so a row that still is what was compared is replaced before anything follows.
   */
  async #takeRows(view: View, rows: readonly Row[]): Promise<void> {
    const { counters, store } = this.#context;
    const { family } = this.#replica;
    const pause = this.#replica.pauseAt(this.#replica.appliedIndex);
    if (pause === undefined) return;
    try {
      if (!(await pause.reached)) return;
      const isTouched = await this.#touchedAfter(view.index, pause.index);
      if (isTouched === undefined) return;
      const keys = rows.map(({ key }) => key);
      const compared = await view.snapshot.getMany(family, keys);
      // From the disk: memory may still have a row as it was before it went bad there.
      const disk = store.snapshot();
      const present = await disk.getMany(family, keys).finally(() => disk.close());
      const wrong = rows.filter(
        ({ key }, i) => isScrubbed(key) && !isTouched(key) && sameBytes(compared[i], present[i]),
      );
      // A transfer that began meanwhile replaces everything.
      if (pause.ended || wrong.length === 0) return;
      await store.write(
        wrong.map(({ key, value }) => (value.length > 0 ? { family, key, value } : { family, key })),
        { sync: "group" },
      );
      counters.rowsHealed += wrong.length;
      this.#replica.changed(wrong);
    } finally {
      pause.end();
    }
  }

  /** Says which keys the entries (`from`, `to`] write or delete; undefined when they were trimmed. */
  async #touchedAfter(from: LogIndex, to: LogIndex): Promise<((key: Uint8Array) => boolean) | undefined> {
    const keys = new Set<string>();
    const ranges: { start: Uint8Array; end: Uint8Array }[] = [];
    for (let next = from + 1; next <= to;) {
      const { entries } = await this.#replica.log.read(next);
      if (entries.length === 0) return undefined;
      for (const { index, bytes } of entries) {
        next = index + 1;
        const entry = decodeEntry(bytes);
        if (index > to || entry.kind !== "write") continue;
        for (const { key, end } of entry.effects) {
          if (end === undefined) keys.add(bytesToMapKey(key));
          else ranges.push({ start: key, end });
        }
      }
    }
    return (key) =>
      keys.has(bytesToMapKey(key)) ||
      ranges.some(({ start, end }) => compareBytes(key, start) >= 0 && compareBytes(key, end) < 0);
  }
}

/**
 * The rows that all replicas must agree on, in key order, a page at a time: from the first one after `afterKey` on, or from
 * the very first.
 */
async function* scrubbedPages(
  reader: Reader,
  family: Family,
  pace: Pace,
  afterKey?: Uint8Array,
): AsyncGenerator<readonly Row[]> {
  const from = afterKey === undefined ? undefined : keyAfter(afterKey);
  for (const range of SCRUBBED_RANGES) {
    if (from !== undefined && compareBytes(from, range.lt) >= 0) continue;
    const gte = from !== undefined && compareBytes(from, range.gte) > 0 ? from : range.gte;
    for await (const rows of pagesOf(reader, family, { gte, lt: range.lt, limit: PAGE_ROWS })) {
      await pace.spent(rows.reduce((bytes, { key, value }) => bytes + key.length + value.length, 0));
      yield rows;
    }
  }
}

/** Whatever a peer says, a heal changes nothing but rows that replicas hold alike. */
function isScrubbed(key: Uint8Array): boolean {
  return SCRUBBED_RANGES.some(({ gte, lt }) => compareBytes(key, gte) >= 0 && compareBytes(key, lt) < 0);
}
