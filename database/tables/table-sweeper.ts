/**
 * Finishes what DeleteTable began: deletes the rows of a table in every partition, closes it there for good, and forgets
 * its definition. Every step may be repeated, and by any node, so a sweep that a crash interrupted is simply begun again:
 * each node looks from time to time for tables that have been deleted for longer than a sweep by the node that was
 * asked should take.
 *
 * Order matters: partitions are closed first, so that no late write can add a row behind the sweep. The name is freed
 * last, so that every partition refuses the old table before a new one exists (F1).
 */
import type { Clock } from "../../core/clock.js";
import { CoveyError } from "../../core/errors.js";
import { forEachBounded } from "../../core/for-each-bounded.js";
import { nextBetween, type Random } from "../../core/random.js";
import type { Partitions } from "../../replication/partitions.js";
import { rangesOfTable } from "../records/attachment-key.js";
import { sweepRange } from "./range-sweep.js";
import type { TableCatalog } from "./table-catalog.js";
import { TableCloser } from "./table-closer.js";
import type { TableDefinition } from "./table-definition.js";

const PARTITIONS_AT_ONCE = 8;
/** How often a node looks for sweeps that were left behind; jittered by as much again. */
const CHECK_INTERVAL_MS = 15_000;
/** A sweep is taken over from the node that began it after this long. */
const TAKE_OVER_MS = 30_000;
/** How long after a failure the node that was asked tries again; jittered by as much again. */
const RETRY_DELAY_MS = 500;

export class TableSweeper {
  readonly #partitions: Partitions;
  readonly #tables: TableCatalog;
  readonly #clock: Clock;
  readonly #random: Random;
  readonly #sweeps = new Map<number, Promise<void>>();
  /** By table id, how to cancel its next attempt. */
  readonly #retries = new Map<number, () => void>();
  readonly #closer: TableCloser;
  #cancelCheck: (() => void) | undefined;

  constructor(dependencies: {
    readonly partitions: Partitions;
    readonly tables: TableCatalog;
    readonly clock: Clock;
    readonly random: Random;
  }) {
    this.#partitions = dependencies.partitions;
    this.#tables = dependencies.tables;
    this.#clock = dependencies.clock;
    this.#random = dependencies.random;
    this.#closer = new TableCloser(dependencies.partitions);
  }

  start(): void {
    this.#checkLater();
  }

  /** Resolves when no sweep is under way here any more. */
  async stop(): Promise<void> {
    this.#cancelCheck?.();
    this.#cancelCheck = undefined;
    for (const cancel of this.#retries.values()) cancel();
    this.#retries.clear();
    await Promise.all(this.#sweeps.values());
  }

  /** Sweeps a deleted table now, unless that is under way, and again after a failure until this node stops. */
  sweep(table: TableDefinition): void {
    if (this.#sweeps.has(table.id)) return;
    const sweep = this.#sweep(table)
      .catch((error: unknown) => {
        if (!(error instanceof CoveyError)) throw error;
        this.#retryLater(table);
      })
      .finally(() => this.#sweeps.delete(table.id));
    this.#sweeps.set(table.id, sweep);
  }

  #retryLater(table: TableDefinition): void {
    const isStopped = this.#cancelCheck === undefined;
    if (isStopped) return;
    this.#retries.get(table.id)?.();
    const delayMs = nextBetween(this.#random, RETRY_DELAY_MS, 2 * RETRY_DELAY_MS);
    const cancel = this.#clock.after(delayMs, () => {
      this.#retries.delete(table.id);
      // Another node may have finished it.
      if (this.#tables.byId(table.id) !== undefined) this.sweep(table);
    });
    this.#retries.set(table.id, cancel);
  }

  #checkLater(): void {
    const delayMs = nextBetween(this.#random, CHECK_INTERVAL_MS, 2 * CHECK_INTERVAL_MS);
    this.#cancelCheck = this.#clock.after(delayMs, () => {
      const nowMs = this.#clock.wallMs();
      for (const table of this.#tables.deleted()) {
        if (nowMs - table.deletedAtMs! > TAKE_OVER_MS) this.sweep(table);
      }
      this.#checkLater();
    });
  }

  async #sweep(table: TableDefinition): Promise<void> {
    const partitions = await this.#closer.close(table.id);
    const ranges = rangesOfTable(table.id, table.attachments !== undefined);
    await forEachBounded(partitions, PARTITIONS_AT_ONCE, async (partition) => {
      for (const range of ranges) await sweepRange(this.#partitions, partition, range);
    });
    await this.#tables.forget(table);
  }
}
