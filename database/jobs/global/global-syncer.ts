/** Syncs with each other region of each table, waits for it, and tells it the watermark (G10, G14, G15). */
import { abridged, CoveyError } from "../../../core/errors.js";
import { unlessStale } from "../../commands/global-commands.js";
import { isGlobal, peersOf, selfOf, withGlobal, type GlobalTable } from "../../global/global-table.js";
import type { PeerReport } from "../../global/peer-reports.js";
import { describeGap } from "../../global/replica-description.js";
import { sync } from "../../global/sync.js";
import { Wait } from "../../global/wait.js";
import type { Region } from "../../tables/shared-record.js";
import type { Attempt, Job } from "../runner/job.js";
import { globalTask, type GlobalJobContext, type GlobalTask } from "./global-task.js";

const PROBLEM_LENGTH_MAX = 600;

interface PeerTask extends GlobalTask {
  readonly peer: Region;
}

/** What this node remembers between its runs for one table and peer. */
interface Progress {
  /** The monotonic time and the revision at which the last run began. */
  startMs: number;
  revision: number;
  /** True if the last wait had nothing to wait for, and this node has seen no change since. */
  isIdle: boolean;
  /** Whether the peer knows this region, and had no gap when it learned of it (G12, G14). */
  isAnnounced: boolean;
  wait?: Wait | undefined;
}

export class GlobalSyncer implements Job<PeerTask> {
  readonly name = "global-sync";
  readonly owner = "firstReplica";
  readonly pollMs = 500;
  readonly jitter = false;
  /** Unlimited, so that a region that does not respond delays no other. */
  readonly concurrency = Infinity;
  readonly retry = "nextPoll";
  readonly #context: GlobalJobContext;
  /** Keyed by table id and peer id. */
  readonly #progress = new Map<number, Map<number, Progress>>();

  constructor(context: GlobalJobContext) {
    this.#context = context;
  }

  /** Called when a local replica has new queue rows of this table. */
  notice(tableId: number): void {
    for (const progress of this.#progress.get(tableId)?.values() ?? []) progress.isIdle = false;
  }

  find(): readonly PeerTask[] {
    const { regions, tables, clock } = this.#context;
    const { syncMs, idleSyncMs } = regions.tuning;
    for (const tableId of this.#progress.keys())
      if (!isGlobal(tables.byId(tableId))) this.#progress.delete(tableId);
    return regions.all().flatMap((table) =>
      peersOf(table).flatMap((peer) => {
        const { startMs, revision, isIdle } = this.#progressOf(table, peer);
        if (
          revision === table.derived.revision &&
          clock.monotonicMs() < startMs + (isIdle ? idleSyncMs : syncMs)
        )
          return [];
        const task = globalTask(table, this.#context);
        return { ...task, id: `${task.id} with ${peer.name} (id ${peer.id})`, peer };
      }),
    );
  }

  async run({ table, peer }: PeerTask, attempt: Attempt): Promise<void> {
    const { regions, clock } = this.#context;
    Object.assign(this.#progressOf(table, peer), {
      startMs: clock.monotonicMs(),
      revision: table.derived.revision,
      isIdle: false,
    });
    const hasLeft = selfOf(table).state === "removed";
    let report: PeerReport | undefined;
    try {
      report = await unlessStale(
        hasLeft ? this.#sayRemoved(table, peer, attempt) : this.#syncAndWait(table, peer, attempt),
      );
    } catch (error) {
      attempt.deferFailure(error);
      report = { problem: abridged((error as CoveyError).message, PROBLEM_LENGTH_MAX) };
    }
    if (report !== undefined && !attempt.signal.aborted) await regions.reports.update(table, peer, report);
  }

  async #sayRemoved(table: GlobalTable, peer: Region, { signal }: Attempt): Promise<PeerReport> {
    const { regions } = this.#context;
    await sync(regions, table, peer, signal).catch((error: unknown) => {
      // A peer that has no replica any more does not need to be told, and a skipped one gets only one attempt.
      const { isSkipped = false } = regions.reports.of(table, peer);
      if (!(error instanceof CoveyError && (isSkipped || error.code === "ResourceNotFoundException")))
        throw error;
    });
    return { knowsRemoval: true, problem: undefined };
  }

  async #syncAndWait(table: GlobalTable, peer: Region, { signal }: Attempt): Promise<PeerReport> {
    const { regions } = this.#context;
    const progress = this.#progressOf(table, peer);
    const { self, joining, leaving } = table.derived.global;
    const { ticket, gaps, clock } = await sync(regions, table, peer, signal);
    const leavingAtMs =
      leaving && Math.min(clock.timeMs, regions.reports.of(table, peer).leavingAtMs ?? Infinity);
    const report = {
      clock,
      leavingAtMs,
      problem: gaps.includes(self) ? describeGap(selfOf(table), peer) : undefined,
    };
    if (joining === "announcing") {
      progress.isAnnounced ||= gaps.length === 0;
      if (!progress.isAnnounced)
        return {
          clock,
          problem: `no region can join while ${peer.name} has a gap: see "covey global status" there`,
        };
      await regions.change(table, (now) => this.#announced(now));
    }
    if (joining !== undefined || (ticket === undefined && peer.state !== "creating")) return report;

    if (progress.wait?.current() === undefined) progress.wait = new Wait(regions, table, peer);
    const { wait } = progress;
    if (!(await wait.continue(regions.tuning.syncMs, signal)))
      return { ...report, problem: report.problem ?? wait.problem() };
    progress.wait = undefined;
    progress.isIdle = wait.polls === 1 && peer.state === "active";
    const began = wait.table.derived.global;
    return {
      ...report,
      sent: { timeMs: wait.startMs, pass: began.pass },
      isFinal: began.leaving !== undefined,
    };
  }

  #announced(table: GlobalTable): GlobalTable {
    const isKnown = peersOf(table).every((peer) => this.#progressOf(table, peer).isAnnounced);
    return isKnown && table.derived.global.joining === "announcing"
      ? withGlobal(table, { joining: "copying" })
      : table;
  }

  #progressOf(table: GlobalTable, peer: Region): Progress {
    if (!this.#progress.has(table.id)) this.#progress.set(table.id, new Map());
    const peers = this.#progress.get(table.id)!;
    if (!peers.has(peer.id))
      peers.set(peer.id, { startMs: 0, revision: 0, isIdle: false, isAnnounced: false });
    return peers.get(peer.id)!;
  }
}
