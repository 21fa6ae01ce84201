/**
 * Checks once a day that every object of every backup and window exists. It mostly lists names, so it costs far less than
 * a verification, but it does not notice altered objects.
 *
 * It pins nothing. Instead it ignores problems with anything that was given up while it was looking.
 */
import { readAsNewCluster } from "../../backup/as-new-cluster.js";
import type { BackupServices } from "../../backup/backup-services.js";
import { Inspection, mergeFindings, NO_FINDINGS, type Findings } from "../../backup/objects/inspection.js";
import type { Point } from "../../backup/objects/point.js";
import { pointIn, pointsCovering } from "../../backup/records/archive-record.js";
import { pinNameOf } from "../../backup/records/backup-record.js";
import { manifestName } from "../../backup/records/manifests.js";
import type { Attempt, Job, JobContext, Task } from "../runner/job.js";

const HOUR_MS = 3_600_000;
const INTERVAL_MS = 24 * HOUR_MS;
/** After a problem, check more often, so that the alert ends soon after a repair. */
const INTERVAL_AFTER_PROBLEM_MS = HOUR_MS / 4;

type Options = Pick<JobContext, "clock" | "logger"> & { readonly backup: BackupServices };

export class BackupCheck implements Job {
  readonly name = "backup-check";
  readonly owner = "firstReplica";
  readonly pollMs = 600_000;
  readonly concurrency = 1;
  readonly retry = "nextPoll";
  readonly #options: Options;

  constructor(options: Options) {
    this.#options = options;
  }

  find(): readonly Task[] {
    const { backup, clock } = this.#options;
    const { atMs = 0, problemCount = 0 } = backup.verifications.lastCheck ?? {};
    const hasWork = problemCount > 0 || backup.archives.hasOpen || backup.archives.ended().length > 0;
    const isDue =
      Math.abs(clock.wallMs() - atMs) >= (problemCount > 0 ? INTERVAL_AFTER_PROBLEM_MS : INTERVAL_MS);
    return hasWork && isDue ? [{ id: "store", partition: 0 }] : [];
  }

  async run(_task: Task, { signal }: Attempt): Promise<void> {
    const { backup, clock, logger } = this.#options;
    const { group, archives, backups, scratch } = backup;
    const store = await backup.stores.own(signal);
    await group.refresh();
    let findings: Findings = NO_FINDINGS;
    const check = async (
      look: (inspection: Inspection) => Promise<unknown>,
      isStillNeeded: () => boolean,
    ) => {
      const inspection = new Inspection(store, { scratch, clock, signal });
      await look(inspection);
      if (inspection.findings.problemCount === 0) return;
      await backup.archiver.reportDamage(inspection.lastDamaged!);
      await group.refresh();
      if (isStillNeeded()) findings = mergeFindings(findings, inspection.findings);
    };
    /** The lists of the bases that are complete. Many backups may share one. */
    const foundBases = new Set<string>();
    const findPoint = async (inspection: Inspection, point: Point): Promise<void> => {
      const { problemCount } = inspection.findings;
      if (!foundBases.has(point.base.list)) await inspection.findBase(point);
      if (inspection.findings.problemCount === problemCount) foundBases.add(point.base.list);
      await inspection.findLog(point);
    };

    for (const point of this.#windowPoints())
      await check(
        (inspection) => findPoint(inspection, point),
        () => this.#windowPoints().some(({ base }) => base.list === point.base.list),
      );
    if (this.#windowPoints().length > 0)
      await check(
        (inspection) => readAsNewCluster(backup, inspection, signal),
        () => true,
      );
    for (const { backup: record } of backups.all()) {
      const isAvailable = (): boolean => backups.byId(record.id)?.backup.state === "available";
      const point = archives.pointOf(pinNameOf(record));
      if (!isAvailable() || typeof point !== "object") continue;
      await check(async (inspection) => {
        await inspection.find(manifestName(record.id));
        await findPoint(inspection, point);
      }, isAvailable);
    }

    const { problems, problemCount } = findings;
    if (problemCount > 0)
      logger.error({ problems, problemCount }, "objects of backups are missing or damaged");
    await backup.verifications.recordCheck({ atMs: Math.floor(clock.wallMs()), problems, problemCount });
  }

  #windowPoints(): Point[] {
    const { archives } = this.#options.backup;
    const spans = [...archives.ended(), ...archives.open()].flatMap(
      (archive) => archives.spanOf(archive) ?? [],
    );
    return spans.flatMap((span) => pointsCovering(span.bases, pointIn([span], span)!));
  }
}
