/**
 * The records of bulk jobs: restores, imports, bulk loads, exports and verifications. Each job has one record in the system group, which holds its
 * request, its cursor and, for 90 days after it has ended, its result. One more record lists the running jobs of all
 * kinds. Every start and end changes it, which makes the limits and the client tokens exact.
 */
import { createHash } from "node:crypto";
import { z } from "zod";
import type { Clock } from "../../../core/clock.js";
import { CoveyError, type ErrorCode } from "../../../core/errors.js";
import {
  parseRecord,
  type SystemChange,
  type SystemGroup,
  type SystemRecord,
} from "../../../replication/system-group/system-group.js";
import { transact } from "../../../replication/system-group/transact.js";
import type { ReferenceTime } from "../../reference-time.js";
import { startRequestSchema, type StartRequest } from "./start-request.js";

/** How many jobs of each group can run at a time, in all and of one user or role (B23). */
const RUNNING_JOBS_MAX = 8;
const JOBS_PER_TENANT_MAX = 4;
const RUNNING_KEY = "bulk-jobs";
const HOUR_MS = 3_600_000;
/** As in DynamoDB, a client token is valid until eight hours after its job has ended. */
const TOKEN_MS = 8 * HOUR_MS;
const HISTORY_MS = 90 * 24 * HOUR_MS;
/** Every node keeps these records in memory, so only this many of each kind remain, and fewer if they are large. */
const HISTORY_MAX = 1_000;
const HISTORY_BYTES_MAX = 4 * 2 ** 20;
/** A start deletes at most this many old records, to keep its log entry small. */
const DELETIONS_MAX = 16;
export const CONFLICT_LIMIT = {
  attemptsMax: 32,
  message: "too many restores, imports and exports at the same time",
};

/** The failure code of a job that an operator has canceled, or whose new table was deleted before it was complete. */
export const CANCELLED = "Cancelled";

export interface JobFailure {
  readonly code: string;
  readonly message: string;
}

/** `State` is what one kind of job needs: its request, cursor and counts. It must be small, and survive JSON. */
export interface BulkJob<State = unknown> {
  /** Ids sort by start time, and have the form of those in DynamoDB's ARNs: `01700000000000-0a1b2c3d`. */
  readonly id: string;
  /** The version of the record, which rises with every change. */
  readonly version: number;
  readonly startedAtMs: number;
  /** Absent while the job is running. */
  readonly endedAtMs?: number;
  readonly failure?: JobFailure;
  /** Set when a client asks the job to stop. It is the only change that leaves the job with its owner. */
  readonly isCanceling?: boolean;
  /** How much of the work is done, from 0 to 1. */
  readonly fraction: number;
  /** Number of items written so far. */
  readonly itemCount: number;
  /** The user or role that started the job. Absent for the operator. */
  readonly tenant?: string;
  /** Absent once the job has ended, and if the administrator's key or release 0.1.0 started it. */
  readonly request?: StartRequest | undefined;
  /** Identifies the process that runs the job. */
  readonly owner?: string;
  /** The number of takeovers without progress, and the progress at the last one (B22). */
  readonly takeovers?:
    | { readonly count: number; readonly fraction: number; readonly itemCount: number }
    | undefined;
  /** The request's client token or operation id, and a digest of its parameters. */
  readonly token?: { readonly value: string; readonly digest: string };
  readonly state: State;
}

export type JobUpdate<State> = Partial<
  Pick<BulkJob<State>, "fraction" | "itemCount" | "state" | "owner" | "takeovers" | "isCanceling">
>;

/** Commits `changes` atomically, possibly with changes of its own. Resolves to false on a conflict. */
export type Commit = (changes: readonly SystemChange[]) => Promise<boolean>;

export interface JobKind<State> {
  readonly name: "restore" | "import" | "bulk-load" | "export" | "verification";
  readonly state: z.ZodType<State>;
  /** The error for a token that was already used with other parameters. */
  readonly conflict: ErrorCode;
}

export interface JobRequest<State> {
  /** The client token or, without one, the operation id. A request that repeats it gets the existing job. */
  readonly token: string | undefined;
  /** The request's parameters, which a repeated token must match. */
  readonly parameters: unknown;
  /** Lets a repeated token get the earlier job although its parameters differ. */
  readonly isRepeatOf?: (earlier: State) => boolean;
  /** See `RequestContext`. */
  readonly tenant?: string | undefined;
  /** A job that reads or writes items for a caller must have it (B27). */
  readonly request?: StartRequest | undefined;
  /**
   * Checks the request against fresh records and returns the job's first state, or throws CoveyError. `commit` can add
   * a pin or a table to the write that creates the job. Called again after a conflict, and never for a repeated token.
   */
  readonly prepare: (id: string) => Prepared<State> | Promise<Prepared<State>>;
}

interface Prepared<State> {
  readonly state: State;
  readonly commit?: Commit;
}

export interface BulkJobsOptions {
  readonly group: SystemGroup;
  readonly clock: Clock;
  readonly time: ReferenceTime;
  readonly newUuid: () => string;
}

const runningSchema = z.array(z.string());
const jobSchema = z.looseObject({
  startedAtMs: z.number(),
  endedAtMs: z.number().exactOptional(),
  failure: z.object({ code: z.string(), message: z.string() }).exactOptional(),
  fraction: z.number(),
  itemCount: z.number(),
  isCanceling: z.boolean().exactOptional(),
  tenant: z.string().exactOptional(),
  request: startRequestSchema.optional(),
  owner: z.string().exactOptional(),
  takeovers: z.object({ count: z.number(), fraction: z.number(), itemCount: z.number() }).optional(),
  token: z.object({ value: z.string(), digest: z.string() }).exactOptional(),
});

/** The jobs of one kind. Reads use this node's copy of the system group. */
export class BulkJobs<State> {
  /** Called after this node has created a job. */
  onOwnStart: ((job: BulkJob<State>) => void) | undefined;
  readonly #kind: JobKind<State>;
  readonly #options: BulkJobsOptions;
  readonly #prefix: string;
  readonly #schema: z.ZodType<Omit<BulkJob<State>, "id" | "version">>;

  constructor(kind: JobKind<State>, options: BulkJobsOptions) {
    this.#kind = kind;
    this.#options = options;
    this.#prefix = `bulk-job/${kind.name}/`;
    this.#schema = jobSchema.extend({ state: kind.state });
  }

  get(id: string): BulkJob<State> | undefined {
    const record = this.#options.group.get(this.#prefix + id);
    const job = record && this.#decode(record);
    return job === undefined || this.#endedBefore(job, HISTORY_MS) ? undefined : job;
  }

  /** Returns the running jobs and those that ended in the last 90 days, newest first. */
  list(): readonly BulkJob<State>[] {
    return this.#all().filter((job) => !this.#endedBefore(job, HISTORY_MS));
  }

  /** Returns the running jobs. Cheap, however many have ended. */
  running(): readonly BulkJob<State>[] {
    return this.#runningList()
      .keys.filter((key) => key.startsWith(this.#prefix))
      .flatMap((key) => this.get(key.slice(this.#prefix.length)) ?? []);
  }

  /** Waits until this node has every change that was committed before the call. */
  async refresh(): Promise<void> {
    await this.#options.group.refresh();
  }

  /**
   * Creates a job, or returns the one that has the request's token. Throws LimitExceededException if too many jobs are
   * running, the kind's `conflict` error, or the error of `prepare`.
   */
  async start({
    token: value,
    parameters,
    isRepeatOf,
    tenant,
    request,
    prepare,
  }: JobRequest<State>): Promise<BulkJob<State>> {
    const { group, clock, newUuid } = this.#options;
    const digest = createHash("sha256").update(JSON.stringify(parameters)).digest("base64");
    const token = value === undefined ? undefined : { value, digest };
    const startedAtMs = Math.floor(clock.wallMs());
    const id = `${String(startedAtMs).padStart(14, "0")}-${newUuid().slice(-8)}`;
    const key = this.#prefix + id;
    return await transact(group, CONFLICT_LIMIT, async () => {
      const running = this.#runningList();
      const all = this.#all();
      const earlier = token && this.#withToken(all, token, isRepeatOf);
      if (earlier !== undefined) return earlier;
      let prepared: Prepared<State>;
      try {
        prepared = await prepare(id);
      } catch (error) {
        // Another attempt of this request may have just succeeded, and taken the table's name.
        if (error instanceof CoveyError && this.#runningList().version !== running.version) return undefined;
        throw error;
      }
      const { state, commit = this.#commit } = prepared;
      this.#checkRoom(running.keys, tenant);
      const job = {
        startedAtMs,
        fraction: 0,
        itemCount: 0,
        ...(token && { token }),
        ...(tenant !== undefined && { tenant }),
        request,
        state,
      };
      const changes = [
        { key, expectedVersion: 0, value: this.#encode(job) },
        { key: RUNNING_KEY, expectedVersion: running.version, value: encodeJson([...running.keys, key]) },
        ...this.#oldRecords(all),
      ];
      if (!(await commit(changes))) return undefined;
      const started = this.#decode(group.get(key)!);
      this.onOwnStart?.(started);
      return started;
    });
  }

  /** Changes a running job. Resolves to undefined if it has changed since, other than by `isCanceling`. */
  async update(job: BulkJob<State>, update: JobUpdate<State>): Promise<BulkJob<State> | undefined> {
    const next = { ...job, ...update };
    const version = await this.#options.group.compareAndSet([this.#replace(next)]);
    if (version !== undefined) return { ...next, version };
    if (job.isCanceling === true) return undefined;
    await this.refresh();
    const now = this.get(job.id);
    const isOnlyCanceled =
      now?.isCanceling === true && now.owner === job.owner && now.endedAtMs === undefined;
    return isOnlyCanceled ? await this.update(now, update) : undefined;
  }

  /**
   * Ends a job, successfully unless `result` has a failure. Resolves to false if its record is no longer at
   * `job.version`. `alongWith` returns other changes, such as releasing a pin; it is called again after a conflict.
   */
  async end(
    job: BulkJob<State>,
    result: JobUpdate<State> & { readonly failure?: JobFailure },
    alongWith: () => readonly SystemChange[],
  ): Promise<boolean> {
    const { group, clock, time } = this.#options;
    const endedAtMs = Math.floor(time.latest(clock.wallMs()));
    const ended = this.#replace({
      ...job,
      ...(!result.failure && { fraction: 1 }),
      ...result,
      endedAtMs,
      request: undefined,
    });
    return await transact(group, CONFLICT_LIMIT, async () => {
      if (this.get(job.id)?.version !== job.version) return false;
      const { keys, version } = this.#runningList();
      const value = encodeJson(keys.filter((key) => key !== ended.key));
      const running = { key: RUNNING_KEY, expectedVersion: version, value };
      return (await this.#commit([ended, running, ...alongWith()])) ? true : undefined;
    });
  }

  readonly #commit: Commit = async (changes) =>
    (await this.#options.group.compareAndSet(changes)) !== undefined;

  #all(): readonly BulkJob<State>[] {
    return this.#options.group
      .list(this.#prefix)
      .map((record) => this.#decode(record))
      .reverse();
  }

  #runningList(): { readonly keys: readonly string[]; readonly version: number } {
    const record = this.#options.group.get(RUNNING_KEY);
    return { keys: record ? parseRecord(runningSchema, record) : [], version: record?.version ?? 0 };
  }

  /** Throws LimitExceededException unless the tenant can start a job beside the running ones. */
  #checkRoom(runningKeys: readonly string[], tenant: string | undefined): void {
    const wanted = groupOf(this.#kind.name, tenant);
    const tenants = runningKeys.flatMap((key) => {
      // The job may have ended since the list was read, and then the start conflicts.
      const record = this.#options.group.get(key);
      const other = record && parseRecord(jobSchema, record).tenant;
      return groupOf(key.split("/")[1]!, other) === wanted ? [other] : [];
    });
    if (tenants.length >= RUNNING_JOBS_MAX) throw tooManyJobs(`${RUNNING_JOBS_MAX} ${wanted}`);
    if (tenant !== undefined && tenants.filter((one) => one === tenant).length >= JOBS_PER_TENANT_MAX)
      throw tooManyJobs(`${JOBS_PER_TENANT_MAX} ${wanted} of one user or role`);
  }

  #withToken(
    all: readonly BulkJob<State>[],
    { value, digest }: NonNullable<BulkJob["token"]>,
    isRepeatOf: JobRequest<State>["isRepeatOf"],
  ): BulkJob<State> | undefined {
    const job = all.find((one) => one.token?.value === value && !this.#endedBefore(one, TOKEN_MS));
    if (job === undefined || job.token!.digest === digest || isRepeatOf?.(job.state) === true) return job;
    const { conflict, name } = this.#kind;
    const kind = name.charAt(0).toUpperCase() + name.slice(1);
    throw new CoveyError(
      conflict,
      `${kind} conflict: Duplicate request detected with conflicting parameters`,
    );
  }

  /** Returns the changes that delete expired records, and the oldest ones if there are too many. */
  #oldRecords(all: readonly BulkJob<State>[]): readonly SystemChange[] {
    let bytes = 0;
    const isSurplus = ({ id }: BulkJob<State>, place: number): boolean => {
      bytes += this.#options.group.get(this.#prefix + id)?.value.length ?? 0;
      return bytes > HISTORY_BYTES_MAX || place >= HISTORY_MAX - 1;
    };
    return all
      .filter(({ endedAtMs }) => endedAtMs !== undefined)
      .filter((job, place) => isSurplus(job, place) || this.#endedBefore(job, HISTORY_MS))
      .slice(-DELETIONS_MAX)
      .map(({ id, version }) => ({ key: this.#prefix + id, expectedVersion: version }));
  }

  #endedBefore({ endedAtMs = Infinity }: BulkJob<State>, ageMs: number): boolean {
    const { clock, time } = this.#options;
    return time.earliest(clock.wallMs()) - endedAtMs > ageMs;
  }

  #replace({ id, version, ...job }: BulkJob<State>): SystemChange {
    return { key: this.#prefix + id, expectedVersion: version, value: this.#encode(job) };
  }

  /** Throws FormatError if `#decode` would, because committing such a record would stop every node. */
  #encode(job: Omit<BulkJob<State>, "id" | "version">): Uint8Array {
    const value = encodeJson(job);
    parseRecord(this.#schema, { key: this.#prefix, value });
    return value;
  }

  #decode(record: SystemRecord): BulkJob<State> {
    const id = record.key.slice(this.#prefix.length);
    return { ...parseRecord(this.#schema, record), id, version: record.version };
  }
}

function encodeJson(value: unknown): Uint8Array {
  return Buffer.from(JSON.stringify(value), "utf8");
}

function groupOf(kind: string, tenant: string | undefined): string {
  if (kind === "bulk-load") return "bulk loads";
  if (kind === "import" || kind === "export") return "imports and exports";
  return tenant === undefined ? "restores and verifications of the administrator" : "restores";
}

function tooManyJobs(limit: string): CoveyError {
  return new CoveyError(
    "LimitExceededException",
    `Subscriber limit exceeded: only ${limit} can run at the same time`,
  );
}
