/**
 * Loads vector indexes without a `HASH` attribute before they are searched (V11), and keeps all loaded groups up to date.
 * There is a group for each index and partition, so it visits only those that something has happened to.
 */
import { CoveyError } from "../../core/errors.js";
import type { Scheduler, TimeSlice } from "../../core/scheduler.js";
import { globalIndexRows } from "../records/derived-key.js";
import { vectorIndexesOf } from "../tables/derived-data.js";
import { vectorIndexAt } from "../vectors/candidates-read.js";
import { BATCH_ROWS, type GroupSource } from "../vectors/group-rows.js";
import type { Group } from "../vectors/group.js";
import type { VectorCache } from "../vectors/vector-cache.js";
import type { Attempt, Job, JobContext, Task } from "./runner/job.js";

/** Loading can take minutes, so it has its own task. Otherwise it would delay the updates of loaded groups. */
const LOADS: Task = { id: "loads", partition: 0 };
const UPDATES: Task = { id: "updates", partition: 0 };

export interface VectorLoaderOptions extends JobContext {
  readonly vectors: VectorCache;
  readonly scheduler: Scheduler;
}

export class VectorLoader implements Job {
  readonly name = "vector-load";
  readonly owner = "anyNode";
  readonly pollMs = 500;
  readonly jitter = false;
  readonly concurrency = 2;
  readonly retry = "nextPoll";
  readonly #options: VectorLoaderOptions;
  readonly #slice: TimeSlice;
  /** The indexes to load, as of one generation of the catalog. */
  #wanted: readonly Omit<GroupSource, "view">[] = [];
  #generation: number | undefined;
  /** Everything but writes that decides which groups there should be, as of the last poll. */
  #inputs: readonly unknown[] = [];
  #mayLackGroups = false;

  constructor(options: VectorLoaderOptions) {
    this.#options = options;
    this.#slice = options.scheduler.ownSlice("vectors");
  }

  find(): readonly Task[] {
    const { vectors } = this.#options;
    if (this.#indexes().length === 0 && vectors.usedBytes === 0) return [];
    this.#noticeChanges();
    return vectors.due.size > 0 || this.#mustPreload ? [LOADS, UPDATES] : [];
  }

  async run(task: Task, attempt: Attempt): Promise<void> {
    const { vectors } = this.#options;
    if (task === LOADS && this.#mustPreload) await this.#preload();
    for (const group of [...vectors.due].filter(({ isLoading }) => isLoading === (task === LOADS))) {
      const source = await this.#slice.run(() => this.#sourceOf(group));
      if (source === undefined) vectors.drop(group);
      else if (!attempt.signal.aborted) await this.#update(group, source, attempt);
    }
  }

  get #mustPreload(): boolean {
    return this.#mayLackGroups && this.#options.vectors.hasSpareMemory;
  }

  /** Has all groups checked again if a table or a replica has changed, or a group that should be there is gone. */
  #noticeChanges(): void {
    const { local, tables, vectors } = this.#options;
    const before = this.#inputs;
    const now: unknown[] = [tables.generation, vectors.wholeIndexDrops];
    for (const { view } of local.localPartitions()) now.push(view, view.range.depth);
    if (now.length === before.length && now.every((one, i) => one === before[i])) return;
    this.#inputs = now;
    this.#mayLackGroups = true;
    for (const group of vectors.groups()) vectors.due.add(group);
  }

  async #preload(): Promise<void> {
    const { local, vectors } = this.#options;
    this.#mayLackGroups = false;
    for (const wanted of this.#indexes())
      await this.#slice.run(() => {
        for (const { view } of local.localPartitions()) vectors.preload({ ...wanted, view });
        this.#mayLackGroups ||= !vectors.hasSpareMemory;
      });
  }

  /** The group stays due if this fails, or if something changes meanwhile. */
  async #update(group: Group, source: GroupSource, { step, deferFailure }: Attempt): Promise<void> {
    const { local, vectors } = this.#options;
    const [{ lastChange }, inputs] = [group, this.#inputs];
    try {
      while (group.isBehind(lastChange)) await step(() => group.advance(source));
      // Drop small groups: each wastes most of a page, and reloading it takes only one read.
      if (source.index.partition.length > 0 && (group.codes?.count ?? 0) < BATCH_ROWS) vectors.drop(group);
      else await this.#slice.run(() => vectors.checkCenter(group, source));
      if (group.lastChange === lastChange && this.#inputs === inputs) vectors.due.delete(group);
    } catch (error) {
      if (error instanceof CoveyError) deferFailure(error);
      else if (error instanceof RangeError || error instanceof TypeError) {
        // The store never throws these. A bug in a cache must not stop the node again after every restart.
        vectors.drop(group);
        deferFailure(
          new CoveyError("InternalServerError", `loading vectors failed: ${error.message}`, { cause: error }),
        );
      } else local.localPartition(group.range.partition)?.readFailed(error);
    }
  }

  /** Returns undefined if the index or the replica is gone, or the partition has split. */
  #sourceOf({ prefix, range }: Group): GroupSource | undefined {
    const view = this.#options.local.localPartition(range.partition)?.view;
    const index = vectorIndexAt(this.#options.tables, prefix);
    if (index === undefined || index.state === "closing" || view?.range.depth !== range.depth)
      return undefined;
    return { view, index, prefix, slice: this.#slice };
  }

  #indexes(): readonly Omit<GroupSource, "view">[] {
    const { tables } = this.#options;
    if (this.#generation === tables.generation) return this.#wanted;
    this.#generation = tables.generation;
    return (this.#wanted = tables.all().flatMap((table) =>
      vectorIndexesOf(table)
        .filter(({ state, partition }) => state !== "closing" && partition.length === 0)
        .map((index) => ({ index, slice: this.#slice, prefix: globalIndexRows(table.id, index.id) })),
    ));
  }
}
