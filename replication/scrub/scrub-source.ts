/**
 * One replica's side of a scrub. It takes a snapshot at exactly one applied index and serves it, first as a Merkle tree
 * and then row by row. It then replaces any rows that differ from the majority's.
 */
import { bytesToMapKey, compareBytes, keyAfter } from "../../core/bytes.js";
import { isRecentId, type LogIndex, type NodeId } from "../../core/ids.js";
import type { Family, Reader, Row, Snapshot } from "../../storage/store.js";
import { decodeEntry } from "../consensus/entry.js";
import type { Replica } from "../consensus/replica.js";
import type { ApplyPause } from "./apply-pause.js";
import { holdsLeaf, leafOf, MerkleTree } from "./merkle-tree.js";
import type {
  AnyScrubReply,
  ScrubHeal,
  AnyScrubRequest,
  ScrubRequest,
  ScrubRows,
  ScrubRowsRequest,
  ScrubReply,
} from "../messages.js";
import type { NodeContext } from "../context/node-context.js";
import type { LogRetention } from "../log/log-retention.js";
import { pagesOf } from "../log/pages.js";
import { APPLIED_KEY, decodeApplied, SCRUBBED_RANGES } from "../log/records.js";
import { sameBytes, type RowPage } from "./row-vote.js";

/** How long a replica may take to apply the requested index. */
const REACH_MS = 10_000;
const NO_TREE = new Uint8Array();
const PAGE_ROWS = 64;

/** The replica whose state is compared. */
interface ComparedReplica {
  readonly family: Family;
  readonly consensus: Replica;
  readonly log: LogRetention;
  readonly appliedIndex: LogIndex;
  /** Returns undefined if the replica is past `index` or cannot pause now. */
  pauseAt(index: LogIndex): ApplyPause | undefined;
  /** Called after rows were repaired. An empty value means that the row was deleted. */
  changed(rows: readonly Row[]): void;
  readFailed(error: unknown): void;
  readonly recovery: { quarantine(cause: unknown): void };
}

/** The snapshot that is open for one scrub. */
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
  /** Serializes the work on the snapshot. */
  #work: Promise<void> = Promise.resolve();
  #closed = false;

  constructor(options: { context: NodeContext; replica: ComparedReplica }) {
    this.#context = options.context;
    this.#replica = options.replica;
  }

  /** Handles a message from another node's scrub and sends the reply, if any. */
  receive(from: NodeId, message: AnyScrubRequest | ScrubHeal): void {
    if (message.kind === "scrubHeal") void this.heal(from, message);
    else void this.reply(from, message).then((reply) => this.#context.transport.sendBulk(from, reply));
  }

  reply(from: NodeId, request: AnyScrubRequest): Promise<AnyScrubReply> {
    return request.kind === "scrubRequest" ? this.#tree(from, request) : this.#rows(from, request);
  }

  /** Opens a snapshot at the requested index and returns its tree. */
  async #tree(from: NodeId, request: ScrubRequest): Promise<ScrubReply> {
    const { scrubId, appliedIndex } = request;
    const reply = { kind: "scrubReply", ...this.#replica.consensus.header, scrubId } as const;
    const tree = await this.#enqueue(() => this.#openView(from, request));
    return tree === undefined
      ? { ...reply, appliedIndex: this.#replica.appliedIndex, tree: NO_TREE, rowCount: 0 }
      : { ...reply, appliedIndex, tree: tree.leaves(), rowCount: tree.rowCount };
  }

  /** Returns the snapshot's next page of rows in the requested leaves. */
  async #rows(from: NodeId, request: ScrubRowsRequest): Promise<ScrubRows> {
    const { scrubId, afterKey } = request;
    const reply = { kind: "scrubRows", ...this.#replica.consensus.header, scrubId, afterKey } as const;
    const found = await this.#enqueue(async () => {
      const view = this.#viewOf(from, scrubId);
      return view && this.#nextRows(view, request);
    });
    return found === undefined
      ? { ...reply, rows: [], last: true, refused: true }
      : { ...reply, ...found, refused: false };
  }

  /** Applies the repairs in the message, and quarantines the replica or closes the snapshot if requested. */
  async heal(from: NodeId, message: ScrubHeal): Promise<void> {
    await this.#enqueue(async () => {
      const view = this.#viewOf(from, message.scrubId);
      if (view === undefined) return;
      if (message.rows.length > 0) await this.#repairRows(view, message.rows);
      if (message.quarantine)
        this.#replica.recovery.quarantine(new Error("replicas differ and no majority agrees"));
      if (message.last) await this.#closeView();
    });
  }

  /** Closes an abandoned snapshot. Called about once a second. */
  maintain(nowMs: number): void {
    const view = this.#view;
    if (view === undefined) return;
    const { self, transport, settings } = this.#context;
    const gone = view.from !== self && !transport.isLinked(view.from);
    if (gone || nowMs - view.usedMs > 2 * settings.scrubReplyTimeoutMs)
      void this.#enqueue(() => this.#closeView());
  }

  /** Resolves when all reads have finished. */
  async close(): Promise<void> {
    this.#closed = true;
    await this.#work;
    await this.#closeView();
  }

  /** Runs `work` after all earlier work. Resolves to undefined if the replica is closed or `work` fails. */
  #enqueue<T>(work: () => Promise<T | undefined>): Promise<T | undefined> {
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
      if (!this.#isSuperseded(this.#view, from, scrubId)) return undefined;
      await this.#closeView();
    }
    const { clock, counters } = this.#context;
    const snapshot = await this.#snapshotAt(appliedIndex);
    if (snapshot === undefined) return undefined;
    this.#view = { from, scrubId, index: appliedIndex, snapshot, usedMs: clock.monotonicMs() };
    const { family } = this.#replica;
    const shown = decodeApplied(await snapshot.get(family, APPLIED_KEY));
    if (shown.index !== appliedIndex)
      throw new Error(`view at applied index ${appliedIndex} shows ${shown.index}`);
    const tree = new MerkleTree();
    for await (const rows of scrubbedPages(snapshot, family, this.#context)) {
      if (this.#closed) return undefined;
      for (const { key, value } of rows) tree.add(key, value);
    }
    counters.rowsHashed += tree.rowCount;
    return tree;
  }

  /**
   * Whether the open snapshot should be closed for a new scrub. A node's newer scrub always replaces its older one. A
   * different node's snapshot is kept only if that node is the leader, since scrubs are the leader's job. A snapshot
   * held for any other node may be stale: its final message may have been lost, or the node may not know that it is no
   * longer the leader.
   */
  #isSuperseded(view: View, from: NodeId, scrubId: number): boolean {
    if (view.from === from) return !isRecentId(scrubId, view.scrubId);
    return this.#replica.consensus.leader !== view.from;
  }

  /** Returns a snapshot at exactly `index`, or undefined if the replica cannot pause there. */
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

  /**
   * Reads the next page of rows in the requested leaves. Returns undefined if the replica is closed meanwhile, because
   * a short page would wrongly suggest that the remaining rows do not exist.
   */
  async #nextRows(view: View, { leaves, afterKey }: ScrubRowsRequest): Promise<RowPage | undefined> {
    const { settings } = this.#context;
    const rows: Row[] = [];
    let bytes = 0;
    for await (const page of scrubbedPages(view.snapshot, this.#replica.family, this.#context, afterKey)) {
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
   * Writes the majority's rows, except those overwritten since the snapshot, which are already correct again. Applying
   * is paused meanwhile, so no entry can change a row between the check and the repair.
   */
  async #repairRows(view: View, rows: readonly Row[]): Promise<void> {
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
      // Read from disk, because the cache may still hold the row from before it was corrupted.
      const disk = store.snapshot();
      const present = await disk.getMany(family, keys).finally(() => disk.close());
      const wrong = rows.filter(
        ({ key }, i) => isScrubbed(key) && !isTouched(key) && sameBytes(compared[i], present[i]),
      );
      // Skip the repair if a transfer has started meanwhile, because it replaces all rows anyway.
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

  /**
   * Returns a predicate for the keys that the entries in (`from`, `to`] write or delete, or undefined if those entries
   * were trimmed.
   */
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

/** Yields pages of the rows that all replicas must agree on, in key order, starting after `afterKey` if it is given. */
async function* scrubbedPages(
  reader: Reader,
  family: Family,
  { background, clock, settings }: NodeContext,
  afterKey?: Uint8Array,
): AsyncGenerator<readonly Row[]> {
  const from = afterKey === undefined ? undefined : keyAfter(afterKey);
  const pace = background.pacer("scrub");
  // Yield to clients for only half of the timeout. Otherwise a large partition on a busy node would never be compared.
  const yieldUntilMs = clock.monotonicMs() + settings.scrubReplyTimeoutMs / 2;
  for (const range of SCRUBBED_RANGES) {
    if (from !== undefined && compareBytes(from, range.lt) >= 0) continue;
    const gte = from !== undefined && compareBytes(from, range.gte) > 0 ? from : range.gte;
    for await (const rows of pagesOf(reader, family, { gte, lt: range.lt, limit: PAGE_ROWS })) {
      if (clock.monotonicMs() < yieldUntilMs) await pace();
      yield rows;
    }
  }
}

/** Whether the key is in a scrubbed range. Repairs from a peer are ignored for any other key. */
function isScrubbed(key: Uint8Array): boolean {
  return SCRUBBED_RANGES.some(({ gte, lt }) => compareBytes(key, gte) >= 0 && compareBytes(key, lt) < 0);
}
