/**
 * Regularly does what a new cluster would do after the loss of this one, short of writing the items (B21). It plans the
 * restore from the store alone, checks that the plan has every table with a window or a backup, and reads all items of one
 * table. The tables take turns.
 */
import { CoveyError } from "../../../core/errors.js";
import { decodeItem } from "../../../core/items/item-codec.js";
import { readAsNewCluster } from "../../backup/as-new-cluster.js";
import type { BackupServices } from "../../backup/backup-services.js";
import { Inspection } from "../../backup/objects/inspection.js";
import { readPoint } from "../../backup/objects/read-point.js";
import { readManifest } from "../../backup/records/manifests.js";
import { pointManifest, pointSecondOf } from "../../backup/records/other-clusters.js";
import { bestBackup } from "../../cluster-restore/table-plan.js";
import type { TableDefinition } from "../../tables/table-definition.js";
import type { Attempt, Job, JobContext, Task } from "../runner/job.js";

const POLL_MS_MAX = 600_000;
/** After a failure, the test is repeated sooner, so that the alert ends soon after a repair. */
const RETRY_MS_MAX = 3_600_000;

type Options = Pick<JobContext, "tables" | "clock" | "logger"> & { readonly backup: BackupServices };

export class RestoreTest implements Job {
  readonly name = "restore-test";
  readonly owner = "firstReplica";
  readonly pollMs: number;
  readonly concurrency = 1;
  readonly retry = "nextPoll";
  readonly #options: Options;

  constructor(options: Options) {
    this.#options = options;
    this.pollMs = Math.min(options.backup.restoreTestIntervalMs || POLL_MS_MAX, POLL_MS_MAX);
  }

  find(): readonly Task[] {
    const { backup, clock } = this.#options;
    const { restoreTestIntervalMs: intervalMs, verifications } = backup;
    const { atMs = 0, problem } = verifications.lastRestoreTest ?? {};
    const isDue = Math.abs(clock.wallMs() - atMs) >= Math.min(intervalMs, problem ? RETRY_MS_MAX : Infinity);
    return intervalMs > 0 && isDue && this.#restorable().length > 0 ? [{ id: "store", partition: 0 }] : [];
  }

  async run(_task: Task, attempt: Attempt): Promise<void> {
    const { backup, clock, logger } = this.#options;
    await backup.group.refresh();
    const last = backup.verifications.lastRestoreTest;
    const expected = this.#restorable();
    // A table that has failed is tested until it passes, or another table's pass would end the alert.
    const isNext = ({ name }: TableDefinition): boolean =>
      name > last!.table || (name === last!.table && last!.problem !== undefined);
    const table = (last && expected.find(isNext)) ?? expected[0];
    if (table === undefined) return;
    const before = this.#promised();
    const problem = await this.#problemWith(table, expected, attempt);
    await backup.group.refresh();
    // The test pins nothing, so it may have missed something that was deleted on purpose.
    const after = new Set(this.#promised());
    if (problem !== undefined && !before.every((id) => after.has(id)))
      throw new CoveyError("ServiceUnavailable", "a backup or a window ended during the restore test");
    if (problem !== undefined) logger.error({ table: table.name, problem }, "the restore test has failed");
    const atMs = Math.floor(clock.wallMs());
    const passedAtMs = problem === undefined ? atMs : last?.passedAtMs;
    await backup.verifications.recordRestoreTest({ atMs, table: table.name, passedAtMs, problem });
  }

  /** Resolves to the first problem, if there is one. Rejects with the store's errors. */
  async #problemWith(
    tested: TableDefinition,
    expected: readonly TableDefinition[],
    { signal, pace }: Attempt,
  ): Promise<string | undefined> {
    const { backup, clock } = this.#options;
    const options = { scratch: backup.scratch, clock, signal };
    await backup.archiver.rounds.storeHead();
    const inspection = new Inspection(await backup.stores.own(signal), options);
    const read = await readAsNewCluster(backup, inspection, signal);
    if (read === undefined) return inspection.findings.problems[0];
    const { cluster, state } = read;
    const { summaries, damaged } = await cluster.backups(signal);
    const lost = { ...state, backups: summaries };
    const definitions = new Map(state.catalog.tables.map((table) => [table.uuid, table]));
    const sourceOf = ({ uuid }: TableDefinition) =>
      definitions.has(uuid) && bestBackup(lost, definitions.get(uuid)!, lost.end);
    const source = sourceOf(tested);
    try {
      if (source) {
        const second = pointSecondOf(source.id, tested);
        const { point } =
          second === undefined
            ? await readManifest(cluster.store, source.id, signal)
            : pointManifest(tested, state.windows.get(tested.uuid)!, second)!;
        for await (const { items } of readPoint(cluster.store, point, options)) {
          await pace();
          for (const json of items) decodeItem(json);
        }
      }
    } catch (error) {
      // A restore would fail too, for example without room to sort the changes.
      if (!(error instanceof CoveyError))
        return `reading the table ${tested.name} failed with ${(error as Error).name}`;
      inspection.report(error);
      await backup.archiver.reportDamage(inspection.lastDamaged!);
    }
    const lacking = expected.find((table) => !sourceOf(table));
    return (
      inspection.findings.problems[0] ??
      damaged.map((name) => `the backup object ${name} is damaged`)[0] ??
      (lacking && `a new cluster would find no backup of the table ${lacking.name}`)
    );
  }

  /** Returns the ids of all that can be restored. */
  #promised(): string[] {
    const { backups, archives } = this.#options.backup;
    return [
      ...backups.all().flatMap(({ backup }) => (backup.state === "available" ? backup.id : [])),
      ...this.#restorable().flatMap((table) => [
        table.uuid,
        ...archives.windowOf(table).map(({ archiveId }) => archiveId),
      ]),
    ];
  }

  /** Returns the tables that have a window or an available backup, by name. */
  #restorable(): TableDefinition[] {
    const { tables, backup } = this.#options;
    const available = backup.backups.all().filter((entry) => entry.backup.state === "available");
    const backedUp = new Set(available.map((entry) => entry.backup.tableUuid));
    return tables
      .all()
      .filter((table) => table.deletedAtMs === undefined)
      .filter((table) => backedUp.has(table.uuid) || backup.archives.windowOf(table).length > 0)
      .sort((a, b) => (a.name < b.name ? -1 : 1));
  }
}
