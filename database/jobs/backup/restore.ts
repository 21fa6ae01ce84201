/** Restores a backup or a point in time: reads the point's items from the object store and loads them. */
import { decodeItem } from "../../../core/items/item-codec.js";
import { itemSize } from "../../../core/items/item-size.js";
import type { Point } from "../../backup/objects/point.js";
import { readPoint } from "../../backup/objects/read-point.js";
import type { Commit, JobUpdate } from "../../backup/records/bulk-jobs.js";
import { restorePinName, type RestoreState } from "../../backup/records/load-jobs.js";
import { DamagedObjectError } from "../../backup/store/backup-store.js";
import type { TableDefinition } from "../../tables/table-definition.js";
import type { BulkRun, BulkWork } from "./bulk-job-driver.js";
import { LoadFailure, LoadRun, type ItemSink, type LoadOptions, type LoadSource } from "./load-run.js";

const CURSOR_CONTEXT = Buffer.from("restore cursor");

export function restoreWork(options: LoadOptions): BulkWork<RestoreState> {
  return {
    name: "restore",
    jobs: options.backup.restores,
    perform: (run) => new LoadRun(run, new RestoreSource(run, options), options).perform(),
  };
}

class RestoreSource implements LoadSource<RestoreState> {
  readonly #run: BulkRun<RestoreState>;
  readonly #options: LoadOptions;

  constructor(run: BulkRun<RestoreState>, options: LoadOptions) {
    this.#run = run;
    this.#options = options;
  }

  async read(sink: ItemSink<RestoreState>): Promise<JobUpdate<RestoreState> & { state: RestoreState }> {
    const { backup, clock } = this.#options;
    const { job, signal, pace } = this.#run;
    const { cursor: saved, ...state } = job.state;
    const after = saved === undefined ? undefined : openCursor(sink.table, saved);
    let { itemCount } = job;
    try {
      const store = await backup.stores.of(state.backup?.clusterId ?? backup.clusterId, signal);
      for await (const page of readPoint(store, this.#point(), { ...backup, clock, signal, after })) {
        await pace();
        for (const json of page.items)
          await sink.step((loader) => {
            const item = decodeItem(json);
            loader.add({ item, json, size: itemSize(item) });
          });
        itemCount += page.items.length;
        await sink.checkpoint(() => ({
          itemCount,
          fraction: page.fraction,
          state: { ...state, cursor: sealCursor(sink.table, page.cursor) },
        }));
      }
    } catch (error) {
      if (!(error instanceof DamagedObjectError)) throw error;
      await backup.archiver.reportDamage(error.objectName);
      throw new LoadFailure("DamagedObject", error.message);
    }
    return { itemCount, fraction: 1, state };
  }

  readonly commit: Commit = async (changes) => {
    const { archives, backups, group } = this.#options.backup;
    const { id, state } = this.#run.job;
    if (state.backup === undefined) return await archives.unpin(restorePinName(id), changes);
    const release = backups.release(state.backup.arn, restorePinName(id));
    return (await group.compareAndSet([...changes, ...release])) !== undefined;
  };

  #point(): Point {
    const { id, state } = this.#run.job;
    // The pinned second was restorable, so the point is never pending.
    const point = state.backup?.point ?? this.#options.backup.archives.pointOf(restorePinName(id));
    if (typeof point === "object") return point;
    throw new LoadFailure("PointLost", "The point in time is no longer in the table's archive");
  }
}

function sealCursor({ keyring }: TableDefinition, cursor: string): string {
  const bytes = Buffer.from(cursor);
  return (keyring?.seal(bytes, CURSOR_CONTEXT) ?? bytes).toString("base64");
}

function openCursor({ keyring }: TableDefinition, sealed: string): string {
  const bytes = Buffer.from(sealed, "base64");
  return Buffer.from(keyring?.open(bytes, CURSOR_CONTEXT) ?? bytes).toString();
}
