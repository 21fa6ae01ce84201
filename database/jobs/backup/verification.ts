/**
 * Verifies a backup or a table's window: it opens every object that a restore could need, and checks that the segments
 * cover every second (B14). For a window, it also reads one second from each of the two newest bases and compares the
 * items, which would show a change that the log has missed.
 */
import { readAsNewCluster } from "../../backup/as-new-cluster.js";
import type { BackupServices } from "../../backup/backup-services.js";
import { Inspection } from "../../backup/objects/inspection.js";
import type { Point } from "../../backup/objects/point.js";
import { pointsCovering } from "../../backup/records/archive-record.js";
import type { VerificationState } from "../../backup/records/verifications.js";
import type { BackupStore } from "../../backup/store/backup-store.js";
import type { JobContext } from "../runner/job.js";
import type { BulkRun, BulkWork } from "../bulk/bulk-job-driver.js";

const SAVE_MS = 1_000;

type Options = Pick<JobContext, "clock" | "logger"> & { readonly backup: BackupServices };

/** A step yields how much of it is done. After a takeover, the step that was under way starts again. */
type Step = (inspection: Inspection) => AsyncIterable<number>;

interface Plan {
  readonly store: BackupStore;
  readonly steps: readonly Step[];
  readonly comparedAt?: number | undefined;
}

export function verificationWork(options: Options): BulkWork<VerificationState> {
  const { backup, logger } = options;
  const fail: BulkWork<VerificationState>["fail"] = async (job, failure) => {
    if (!(await backup.verifications.end(job, failure))) return false;
    const { target, shown } = job.state;
    logger.error(
      { ...target, reason: failure.message, problems: shown.problems },
      "a verification has failed",
    );
    return true;
  };
  return {
    name: "verification",
    jobs: backup.verifications.jobs,
    async perform(run) {
      if (!run.job.state.isFinished) await verify(options, run);
      const [message] = run.job.state.shown.problems;
      return await (message === undefined
        ? backup.verifications.end(run.job, undefined)
        : fail(run.job, { code: "DamagedObject", message }));
    },
    fail,
  };
}

async function verify({ backup, clock }: Options, run: BulkRun<VerificationState>): Promise<void> {
  const { signal } = run;
  const { target, findings } = run.job.state;
  const save = (update: Partial<VerificationState>, fraction = run.job.fraction) =>
    run.save({ fraction, state: { ...run.job.state, ...update } });
  const { store, steps, comparedAt } =
    "table" in target
      ? await planForWindow(backup, run)
      : await planForBackup(backup, target.backupArn, signal);
  const inspection = new Inspection(store, { scratch: backup.scratch, clock, signal }, findings);
  let savedAtMs = clock.monotonicMs();
  for (let { step } = run.job.state; step < steps.length; step++) {
    const before = inspection.findings;
    for await (const fraction of steps[step]!(inspection)) {
      await run.pace();
      if (clock.monotonicMs() - savedAtMs < SAVE_MS) continue;
      savedAtMs = clock.monotonicMs();
      await save({ step, findings: before, shown: inspection.findings }, (step + fraction) / steps.length);
    }
    if (inspection.lastDamaged !== undefined) await backup.archiver.reportDamage(inspection.lastDamaged);
  }
  await save({ shown: inspection.findings, comparedAt, isFinished: true });
}

async function planForBackup({ backups }: BackupServices, arn: string, signal: AbortSignal): Promise<Plan> {
  const { store, point } = await backups.find(arn, signal);
  return { store, steps: stepsFor(point) };
}

async function planForWindow(
  backup: BackupServices,
  { job, signal }: BulkRun<VerificationState>,
): Promise<Plan> {
  const { stores, archives, verifications } = backup;
  const store = await stores.own(signal);
  const points = verifications
    .pinnedPoints(job)
    .flatMap((last) => pointsCovering(archives.byId(last.archiveId)!.bases, last));
  const steps = points.flatMap(stepsFor);
  steps.push(async function* (inspection) {
    await readAsNewCluster(backup, inspection, signal);
    yield 1;
  });
  const [older, newest] = points.slice(-2);
  if (newest === undefined || older!.archiveId !== newest.archiveId) return { store, steps };
  const second = newest.base.validFrom;
  steps.push((inspection) => inspection.compare({ ...older!, second }, { ...newest, second }));
  return { store, steps, comparedAt: second };
}

function stepsFor(point: Point): Step[] {
  return [(inspection) => inspection.openBase(point), (inspection) => inspection.openLog(point)];
}
