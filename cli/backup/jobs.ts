/** `covey backup jobs` and `covey backup cancel`: the running backups, restores, imports, exports and verifications (B22). */
import { formatTime } from "../../core/format-time.js";
import { CommandError } from "../command-context.js";
import type { DataContext } from "../data/context.js";
import { printRows } from "../data/output.js";
import { adminOnly, type AdoptOptions } from "./adopt-store.js";

export async function listJobs(context: DataContext, options: AdoptOptions): Promise<void> {
  const { running } = await adminOnly(options).call("backupStatus");
  const rows = running.map(({ id, kind, table, startedAtMs, fraction = 0, startedBy = "" }) => ({
    id,
    kind,
    table,
    started: formatTime(Math.floor(startedAtMs / 1_000)),
    percent: Math.floor(100 * fraction),
    by: startedBy,
  }));
  await printRows(context, [rows], { output: options.output, columns: Object.keys(rows[0] ?? {}) });
}

export async function cancelJob(context: DataContext, idOrArn: string, options: AdoptOptions): Promise<void> {
  const admin = adminOnly(options);
  const { running } = await admin.call("backupStatus");
  const job = running.find(
    ({ id, kind, table }) => idOrArn === id || idOrArn.endsWith(`:table/${table}/${kind}/${id}`),
  );
  if (job === undefined)
    throw new CommandError(`no job "${idOrArn}" is running; "covey backup jobs" shows the jobs`);
  const what = `the ${job.kind} of table "${job.table}"`;
  const loss = job.kind === "restore" || job.kind === "import" ? ", and delete that incomplete table" : "";
  if (!options.yes && !(await context.confirm(`Cancel ${what}${loss}?`)))
    throw new CommandError("the job continues; nothing was changed");
  await admin.call("cancelJob", { id: job.id });
  context.note(`canceled ${what}`);
}
