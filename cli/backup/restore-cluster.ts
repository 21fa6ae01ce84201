/**
 * `covey restore` without a table: brings back a lost cluster from the object store. It keeps no state. Each run asks
 * the node what is still missing, so it can be interrupted and run again.
 */
import { forEachBounded } from "../../core/async/for-each-bounded.js";
import { formatTime } from "../../core/format-time.js";
import type { RouteOutput } from "../../node/admin/api/routes.js";
import { AdminError } from "../admin/admin-client.js";
import { CommandError } from "../command-context.js";
import type { DataContext } from "../data/context.js";
import { print } from "../data/output.js";
import { counted, escapeControls, formatDuration, table as formatTable } from "../format.js";
import { ProgressBar } from "../progress-bar.js";
import { poll } from "./backups.js";
import { RetryingAdmin } from "./retrying-admin.js";
import type { RestoreOptions } from "./restore-table.js";
import { parseTime } from "./time.js";

/** As many as a cluster runs at once. If other jobs are running, a table waits for its turn. */
const TABLE_CONCURRENCY = 8;
/** These can deny access, so they come before the identities. */
const GUARDS = ["tags", "policy"];
const TRIGGER_FAILURES = /^trigger-.*-dead-letters$/;

type Plan = NonNullable<RouteOutput<"planRestore">["plan"]>;
type Table = Plan["tables"][number];

export async function restoreCluster(context: DataContext, options: RestoreOptions): Promise<void> {
  for (const flag of ["to", "backup", "endpoint", "profile"] as const)
    if (options[flag] !== undefined)
      throw new CommandError(`--${flag} is for one table; name the table, or see "covey restore --help"`);
  const second = options.time === undefined ? undefined : parseTime(options.time, context.clock.wallMs());
  const admin = new RetryingAdmin(context, options);
  const { clusters, plan: whole } = await admin.call("planRestore", { cluster: options.cluster, second });
  if (clusters.length > 1 || whole === undefined) await print(context, [clustersText(clusters)]);
  if (whole === undefined) throw new CommandError(whyNoPlan(clusters));

  const plan = options.access ? whole : withoutAccess(whole);
  await print(context, [planText(plan, context.clock.wallMs())]);
  if (options.access && plan.accessProblem !== undefined)
    throw new CommandError(
      `${plan.accessProblem}, or pass --no-access to restore without identities and policies`,
    );
  if (options.dryRun) return;
  const hasWork =
    plan.identities.missing > 0 || plan.tables.some((one) => needsItems(one) || one.settings.length > 0);
  if (
    hasWork &&
    !options.yes &&
    !(await context.confirm(`Restore this into the cluster at ${options.admin}?`))
  )
    throw new CommandError("canceled; nothing was changed");

  const bar = new ProgressBar(context.clock);
  const note = (line: string): void => {
    bar.clear();
    context.note(escapeControls(line));
  };
  const restore = new Restore(plan, admin, { ...context, note }, bar);
  try {
    await restore.run();
  } catch (error) {
    if (!(error instanceof CommandError)) throw error;
    throw new CommandError(`${error.message}; run the command again to continue`, error.exitCode);
  } finally {
    bar.clear();
  }
  const { problems, tables } = restore;
  for (const problem of problems) note(problem);
  const without = plan.tables.filter(({ state }) => state === "noBackup").length;
  const summary = `${tables.length} of ${counted(plan.tables.length, "table")} restored${without > 0 ? ` (${without} had no backup)` : ""}`;
  if (problems.length > 0)
    throw new CommandError(`${summary}, with the ${counted(problems.length, "problem")} above`);
  note(hasWork ? `done: ${summary}` : `nothing to do: ${summary}`);
}

/** One run of a plan. A table that the node refuses or fails to restore does not stop the others. */
class Restore {
  readonly problems: string[];
  /** The tables whose items are all there. */
  readonly tables: Table[];
  readonly #plan: Plan;
  readonly #admin: RetryingAdmin;
  readonly #context: DataContext;
  readonly #bar: ProgressBar;
  readonly #progress = new Map<Table, RouteOutput<"restoreProgress">>();
  #lastStart: Promise<unknown> = Promise.resolve();

  constructor(plan: Plan, admin: RetryingAdmin, context: DataContext, bar: ProgressBar) {
    [this.#plan, this.#admin, this.#context, this.#bar] = [plan, admin, context, bar];
    this.tables = plan.tables.filter(({ state }) => state === "restored");
    const taken = plan.tables.filter(({ state }) => state === "taken");
    this.problems = [
      ...(plan.problems ?? []),
      ...taken.map(({ name }) => `table "${name}" was not restored: this cluster has another of that name`),
      ...plan.identities.problems,
    ];
  }

  async run(): Promise<void> {
    const { cluster, tables, identities } = this.#plan;
    // Running restores come first, because they already count against the limit. Then the largest, which take longest.
    const waiting = tables
      .filter(needsItems)
      .sort(
        (a, b) => Number(a.state === "missing") - Number(b.state === "missing") || weightOf(b) - weightOf(a),
      );
    // The restore of a table adds to the failures of its triggers, so their tables must be there before.
    const first = waiting.filter(({ name }) => TRIGGER_FAILURES.test(name));
    for (const group of [first, waiting.filter((table) => !first.includes(table))])
      await forEachBounded(group, TABLE_CONCURRENCY, (table) => this.#restoreItems(table, waiting));

    const areGuarded = await this.#restoreSettings((name) => GUARDS.includes(name));
    if (identities.missing > 0 && !areGuarded)
      this.problems.push("no identity was restored, because a table lacks its tags or policy");
    else if (identities.missing > 0) {
      const { restored } = await this.#admin.call("restoreIdentities", { cluster });
      this.#context.note(`restored ${restored} of ${identities.total} users, groups, roles and policies`);
    }
    await this.#restoreSettings((name) => !GUARDS.includes(name));
    for (const { name, backup } of this.tables.filter(({ settings }) => settings.includes("triggers")))
      this.#context.note(
        isPoint(backup!)
          ? `changes that the triggers of table "${name}" had not handled are among their failures, unless older than the last gap in its point-in-time recovery: see "covey trigger list"`
          : `table "${name}" had no point-in-time recovery, so its triggers never get the changes that they had not handled`,
      );
  }

  async #restoreItems(table: Table, all: readonly Table[]): Promise<void> {
    const { name } = table;
    const total = all.reduce((sum, one) => sum + weightOf(one), 0);
    await this.#attempt(`table "${name}" was not restored`, async () => {
      await this.#start(table);
      const { failure, items } = await poll(this.#context, undefined, async () => {
        const progress = await this.#admin.call("restoreProgress", { table: name });
        this.#progress.set(table, progress);
        let [items, done, ended] = [0, 0, 0];
        for (const [one, { items: count, fraction, state }] of this.#progress) {
          items += count;
          done += weightOf(one) * (state === "running" ? fraction : 1);
          ended += Number(state !== "running");
        }
        this.#bar.show(
          `${ended} of ${counted(all.length, "table")}, ${counted(items, "item")}`,
          done / total,
        );
        return progress.state === "running" ? undefined : progress;
      });
      if (failure !== undefined) throw new AdminError(failure);
      this.tables.push(table);
      this.#context.note(`restored table "${name}", ${counted(items, "item")}`);
    });
  }

  /** Starts one table at a time, because concurrent starts would conflict and repeat their reads of the store. */
  #start({ name, backup }: Table): Promise<unknown> {
    const start = () =>
      this.#admin.call("restoreItems", { table: name, backupArn: backup!.arn }).catch((error: Error) => {
        if (error instanceof AdminError && error.code === "LimitExceededException") return undefined;
        throw error;
      });
    const turn = this.#lastStart.then(() => poll(this.#context, undefined, start));
    // After a refusal the next table is tried, but not after the node has stopped responding.
    this.#lastStart = turn.catch((error: Error) => error instanceof AdminError || Promise.reject(error));
    return this.#lastStart.then(() => turn);
  }

  /** Resolves to false if the node refused any. */
  async #restoreSettings(isDue: (name: string) => boolean): Promise<boolean> {
    const results = await forEachBounded(this.tables, TABLE_CONCURRENCY, async ({ name, settings: all }) => {
      const settings = all.filter(isDue);
      if (settings.length === 0) return true;
      return await this.#attempt(`table "${name}" may lack its ${settings.join(", ")}`, async () => {
        await this.#admin.call("restoreSettings", { cluster: this.#plan.cluster, table: name, settings });
        this.#context.note(`restored ${settings.join(", ")} of table "${name}"`);
      });
    });
    return results.every(Boolean);
  }

  /** Records a refusal as a problem, and resolves to false after one. */
  async #attempt(consequence: string, work: () => Promise<void>): Promise<boolean> {
    try {
      await work();
      return true;
    } catch (error) {
      if (!(error instanceof AdminError)) throw error;
      this.problems.push(`${consequence}: ${error.message}`);
      return false;
    }
  }
}

function isPoint({ name }: NonNullable<Table["backup"]>): boolean {
  return name.endsWith("$LastPoint");
}

function needsItems({ state }: Table): boolean {
  return state === "missing" || state === "restoring";
}

/** An empty table counts a little too. */
function weightOf({ backup }: Table): number {
  return backup!.bytes + 1_000;
}

function withoutAccess(plan: Plan): Plan {
  const tables = plan.tables.map((one) => ({
    ...one,
    settings: one.settings.filter((name) => !name.endsWith("policy")),
  }));
  return { ...plan, tables, identities: { total: 0, missing: 0, problems: [] } };
}

function whyNoPlan(clusters: RouteOutput<"planRestore">["clusters"]): string {
  if (clusters.length === 0)
    return "the object store has no backups of another cluster: check the settings objectStore and backupBucket, or name a table to restore";
  if (clusters.every(({ problem }) => problem !== undefined))
    return "this cluster cannot read any of these backups";
  return "the object store has the backups of several clusters; choose one with --cluster";
}

function clustersText(clusters: RouteOutput<"planRestore">["clusters"]): string {
  if (clusters.length === 0) return "";
  const rows = clusters.map(({ id, second, tables, problem }) =>
    second === undefined ? [id, "?", "?", problem ?? ""] : [id, formatTime(second), String(tables), ""],
  );
  return `${formatTable([["cluster", "last backup", "tables", ""], ...rows].map((row) => row.map(escapeControls)))}\n`;
}

function planText(
  { cluster, second, damaged, problems = [], tables, identities }: Plan,
  nowMs: number,
): string {
  const actions = {
    missing: "restore",
    restoring: "continue",
    restored: "already restored",
    taken: "skip: the name is taken",
    noBackup: "skip: it has no backup",
  };
  const rows = tables.map(({ name, state, backup, settings }) => [
    name,
    actions[state],
    backup === undefined ? "" : isPoint(backup) ? "PITR" : `backup ${backup.name}`,
    backup === undefined ? "" : formatTime(backup.second),
    settings.join(", "),
  ]);
  const age = formatDuration(Math.max(nowMs - second * 1_000, 0));
  const lines = [
    `Cluster ${cluster} as of ${formatTime(second)}, ${age} ago. Later writes are not restored.`,
    ...damaged.map(
      (name) => `The object ${escapeControls(name)} is damaged, so the plan may use an older one.`,
    ),
    ...problems.map((problem) => `Damage: ${escapeControls(problem)}.`),
    "",
    formatTable([["table", "action", "from", "time", "then"], ...rows].map((row) => row.map(escapeControls))),
    ...(identities.total > 0
      ? [`Users, groups, roles and policies: ${identities.missing} of ${identities.total} to restore.`]
      : []),
    ...identities.problems.map((problem) => `  ${escapeControls(problem)}`),
  ];
  return `${lines.join("\n").trimEnd()}\n`;
}
