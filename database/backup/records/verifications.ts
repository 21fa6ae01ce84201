/** The records of verifications, which an operator starts, and the results of the daily check and of the restore test. */
import { z } from "zod";
import { CoveyError, validationError } from "../../../core/errors.js";
import type { SystemChange, SystemGroup } from "../../../replication/system-group/system-group.js";
import { commitPlan } from "../../../replication/system-group/transact.js";
import type { TableCatalog } from "../../tables/table-catalog.js";
import { NO_FINDINGS } from "../objects/inspection.js";
import type { Point } from "../objects/point.js";
import { pointIn } from "./archive-record.js";
import type { Archives } from "./archives.js";
import type { Backups } from "./backups.js";
import { BulkJobs, type BulkJob, type BulkJobsOptions, type JobFailure } from "../../jobs/bulk/bulk-jobs.js";
import { RecordMap } from "../../../replication/system-group/record-map.js";

const findingsSchema = z.object({
  objects: z.number(),
  bytes: z.number(),
  problems: z.array(z.string()).readonly(),
  problemCount: z.number(),
});

const stateSchema = z.object({
  target: z.union([z.object({ backupArn: z.string() }), z.object({ table: z.string() })]),
  /** A table has one pin for each part of its window. */
  pinCount: z.number(),
  /** How many steps are done. `findings` covers those, and `shown` also the step under way. */
  step: z.number(),
  findings: findingsSchema,
  shown: findingsSchema,
  /** The second at which two bases were compared. */
  comparedAt: z.number().optional(),
  isFinished: z.boolean(),
});

const checkSchema = findingsSchema.pick({ problems: true, problemCount: true }).extend({ atMs: z.number() });

const restoreTestSchema = z.object({
  atMs: z.number(),
  /** The table whose items were read. */
  table: z.string(),
  /** Absent if it passed. */
  problem: z.string().optional(),
  /** When a test last passed. */
  passedAtMs: z.number().optional(),
});

export type RestoreTestResult = z.infer<typeof restoreTestSchema>;
export type VerificationState = z.infer<typeof stateSchema>;
export type VerificationTarget = VerificationState["target"];
export type Check = z.infer<typeof checkSchema>;

export interface VerificationReport {
  readonly id: string;
  readonly state: "running" | "passed" | "failed";
  readonly fraction: number;
  readonly objects: number;
  readonly bytes: number;
  readonly comparedAt: number | undefined;
  readonly problems: readonly string[];
  readonly problemCount: number;
}

interface Options extends BulkJobsOptions {
  readonly group: SystemGroup;
  readonly tables: Pick<TableCatalog, "byName">;
  readonly archives: Archives;
  readonly backups: Backups;
}

/** Names the verification as a backup's reader, or one of its pins. */
const nameOf = (id: string, index = 0): string => `verification/${id}/${index}`;

/** Methods reject with CoveyError. */
export class Verifications {
  readonly jobs: BulkJobs<VerificationState>;
  readonly #options: Options;
  readonly #check: RecordMap<Check>;
  readonly #restoreTest: RecordMap<RestoreTestResult>;

  constructor(options: Options) {
    this.#options = options;
    this.jobs = new BulkJobs(
      { name: "verification", state: stateSchema, conflict: "ValidationException" },
      options,
    );
    this.#check = new RecordMap(options.group, "backup-check", checkSchema);
    this.#restoreTest = new RecordMap(options.group, "restore-test", restoreTestSchema);
  }

  get lastRestoreTest(): RestoreTestResult | undefined {
    return this.#restoreTest.values.get("");
  }

  async recordRestoreTest(result: RestoreTestResult): Promise<void> {
    await commitPlan(this.#options.group, () => [this.#restoreTest.change("", result)]);
  }

  /** The result of the last daily check, on whichever node it ran. */
  get lastCheck(): Check | undefined {
    return this.#check.values.get("");
  }

  async recordCheck(check: Check): Promise<void> {
    await commitPlan(this.#options.group, () => [this.#check.change("", check)]);
  }

  /**
   * Starts a verification, unless one of the same target is running. What it reads stays until it has ended (B13).
   * `tableId` keeps a caller from verifying another cluster's table of the same name.
   */
  async start(
    { tableId, ...target }: VerificationTarget & { readonly tableId?: string | undefined },
    signal: AbortSignal,
  ): Promise<VerificationReport> {
    await this.jobs.refresh();
    if (
      tableId !== undefined &&
      "table" in target &&
      this.#options.tables.byName(target.table)?.table.uuid !== tableId
    )
      throw validationError(
        `the admin port belongs to a cluster that has no table ${target.table} with this id: check --admin`,
      );
    const running = this.jobs
      .running()
      .find(({ state }) => JSON.stringify(state.target) === JSON.stringify(target));
    if (running !== undefined) return reportOf(running);
    const prepare = async (id: string) => {
      const { changes, pinCount } =
        "table" in target
          ? this.#pinWindow(id, target.table)
          : await this.#hold(id, target.backupArn, signal);
      return {
        state: { target, pinCount, step: 0, findings: NO_FINDINGS, shown: NO_FINDINGS, isFinished: false },
        commit: async (own: readonly SystemChange[]) =>
          (await this.#options.group.compareAndSet([...own, ...changes])) !== undefined,
      };
    };
    return reportOf(await this.jobs.start({ token: undefined, parameters: target, prepare }));
  }

  async report(id: string): Promise<VerificationReport> {
    await this.jobs.refresh();
    const job = this.jobs.get(id);
    if (job === undefined)
      throw new CoveyError("ResourceNotFoundException", `there is no verification ${id}`);
    return reportOf(job);
  }

  /** Returns the end of each pinned part of a table's window, read from that part's oldest base. */
  pinnedPoints({ id, state }: BulkJob<VerificationState>): Point[] {
    const points = Array.from({ length: state.pinCount }, (_, i) =>
      this.#options.archives.pointOf(nameOf(id, i)),
    );
    return points.filter((point) => typeof point === "object");
  }

  /** Ends a verification, and gives up its pins or its hold on a backup. Resolves like `BulkJobs.end`. */
  end(job: BulkJob<VerificationState>, failure: JobFailure | undefined): Promise<boolean> {
    const { archives, backups } = this.#options;
    const { id, state } = job;
    const { target, pinCount } = state;
    let { shown } = state;
    // A report counts as failed only if it lists a problem.
    if (failure !== undefined && !shown.problems.includes(failure.message))
      shown = {
        ...shown,
        problems: [...shown.problems, failure.message],
        problemCount: shown.problemCount + 1,
      };
    const result = { state: { ...state, shown }, fraction: 1, ...(failure && { failure }) };
    return this.jobs.end(job, result, () =>
      "backupArn" in target
        ? backups.release(target.backupArn, nameOf(id))
        : Array.from({ length: pinCount }, (_, i) => archives.unpinChanges(nameOf(id, i))).flat(),
    );
  }

  #pinWindow(id: string, name: string): { changes: SystemChange[]; pinCount: number } {
    const { tables, archives } = this.#options;
    const table = tables.byName(name)?.table;
    if (table === undefined) throw new CoveyError("TableNotFoundException", `Table not found: ${name}`);
    const window = archives.windowOf(table);
    if (window.length === 0) {
      const why =
        table.recovery === undefined ? "does not have point-in-time recovery" : "has no restorable time yet";
      throw new CoveyError("PointInTimeRecoveryUnavailableException", `table ${name} ${why}`);
    }
    const changes = window.flatMap((span, i) => {
      const at = { baseStart: pointIn([span], span)!.base.start, second: span.to };
      return archives.pinChanges(nameOf(id, i), archives.byId(span.archiveId)!, at);
    });
    return { changes, pinCount: window.length };
  }

  async #hold(
    id: string,
    arn: string,
    signal: AbortSignal,
  ): Promise<{ changes: SystemChange[]; pinCount: number }> {
    const { backups } = this.#options;
    // The job reads the manifest of one of this cluster's backups, so that it can report a damaged one.
    if (backups.byArn(arn) !== undefined) return { changes: [backups.hold(arn, nameOf(id))], pinCount: 0 };
    await backups.find(arn, signal);
    return { changes: [], pinCount: 0 };
  }
}

function reportOf({
  id,
  endedAtMs,
  fraction,
  state: { shown, comparedAt },
}: BulkJob<VerificationState>): VerificationReport {
  const result = shown.problemCount === 0 ? "passed" : "failed";
  return { id, state: endedAtMs === undefined ? "running" : result, fraction, comparedAt, ...shown };
}
