/** The arguments, options and examples of `covey backup` and `covey restore` (docs/backup.md). */
import { Argument, Option, type Command } from "commander";
import type { DataContext, DataOptions } from "../data/context.js";
import { add, outputOption, wholeNumber, yesOption } from "../data/flags.js";
import type { Session } from "../data/session.js";
import { durationOption } from "../duration.js";
import type { JobOptions } from "../data/transfer/job.js";
import type { AdoptOptions } from "./adopt-store.js";
import type { PitrOptions } from "./backups.js";
import type * as handlers from "./handlers.js";
import type { RestoreOptions } from "./restore-table.js";
import type { VerifyOptions } from "./verify.js";

const RECOVERY_DAYS_MAX = 35;

const RESTORE_HELP = `
With a table, it restores that table as a new one: from its point-in-time
recovery or, if the table no longer exists, from this cluster's newest backup.

Without a table, it restores a lost cluster from the object store into this one:
tables, tags, policies, identities and settings. It shows its plan first, leaves
alone whatever exists, and can be run again. This uses only the admin port.`;

type Run = (
  options: DataOptions,
  work: (loaded: typeof handlers, session: Session) => Promise<void>,
) => Promise<void>;

export function addBackupCommands(
  program: Command,
  context: DataContext & { readonly adminAddress: string },
  report: (done: Promise<void>) => Promise<void>,
): void {
  const run: Run = (options, work) =>
    report(
      import("./handlers.js").then((loaded) =>
        loaded.withSession(options, context, (session) => work(loaded, session)),
      ),
    );
  const adminOption = (): Option =>
    new Option("--admin <host:port>", "admin port of the node")
      .default(context.adminAddress)
      .helpGroup("Connection:");

  program.commandsGroup("Back up and restore:");
  const backup = program.command("backup").description("create, list, describe, verify and delete backups");
  addBackupSubcommands(backup, run, adminOption);
  addAdminOnly(backup, "jobs", "list the running backups, restores, imports, exports and verifications", [
    "covey backup jobs",
  ])
    .addOption(outputOption())
    .addOption(adminOption())
    .action((options: AdoptOptions) =>
      report(import("./handlers.js").then(({ listJobs }) => listJobs(context, options))),
    );
  addAdminOnly(backup, "cancel <id>", "cancel one of those jobs, by its id or its ARN", [
    "covey backup cancel 01893456000000-0a1b2c3d",
  ])
    .addOption(yesOption())
    .addOption(adminOption())
    .action((id: string, options: AdoptOptions) =>
      report(import("./handlers.js").then(({ cancelJob }) => cancelJob(context, id, options))),
    );
  addAdminOnly(backup, "adopt-store", "forget all backups, and continue with a new, empty object store", [
    "covey backup adopt-store --yes",
  ])
    .addOption(yesOption())
    .addOption(adminOption())
    .action((options: AdoptOptions) =>
      report(import("./handlers.js").then(({ adoptStore }) => adoptStore(context, options))),
    );
  addAdminOnly(backup, "skip-last <table>", "finish deleting a table without waiting for its last backup", [
    "covey backup skip-last orders",
  ])
    .addOption(yesOption())
    .addOption(adminOption())
    .action((table: string, options: AdoptOptions) =>
      report(import("./handlers.js").then(({ skipLast }) => skipLast(context, table, options))),
    );

  add(program, "restore [table]", "restore one table, or everything of a lost cluster", [
    "covey restore orders --to orders-before --time '10m ago'",
    "covey restore orders --to orders-old --backup before-upgrade",
    "covey restore --dry-run",
    "covey restore --yes",
  ])
    .addHelpText("after", RESTORE_HELP)
    .option("--time <time>", 'such as 2030-01-31T14:05:00Z or "10m ago"; default: the latest')
    .option("--to <name>", "for one table: the name of the new table; default: the same name")
    .option("--backup <backup>", "for one table: the name, id or ARN of a backup")
    .option("--cluster <id>", "restore from this other cluster in the object store")
    .option("--dry-run", "only show the plan for a lost cluster")
    .option("--no-access", "leave out the lost cluster's identities and policies")
    .addOption(yesOption())
    .addOption(timeoutOption())
    .addOption(adminOption())
    .action((table: string | undefined, options: RestoreOptions) =>
      table === undefined
        ? report(import("./handlers.js").then(({ restoreCluster }) => restoreCluster(context, options)))
        : run(options, ({ restoreTable }, session) => restoreTable(session, table, options)),
    );
}

function addBackupSubcommands(backup: Command, run: Run, adminOption: () => Option): void {
  const which = ["<backup>", "the backup's name, id or ARN"] as const;

  add(backup, "pitr <table>", "show or switch a table's point-in-time recovery", [
    "covey backup pitr orders on --days 7",
    "covey backup pitr orders",
    "covey backup pitr orders off --yes",
  ])
    .addArgument(new Argument("[state]").choices(["on", "off"]))
    .option("--days <days>", "how far back it reaches; default: 35", wholeNumber(RECOVERY_DAYS_MAX))
    .addOption(outputOption())
    .addOption(yesOption())
    .addOption(timeoutOption())
    .action((table: string, state: "on" | "off" | undefined, options: PitrOptions) =>
      run(options, ({ backups }, session) => backups.pitr(session, table, state, options)),
    );

  add(backup, "create <table> [name]", "back up a table and wait until the backup is available", [
    "covey backup create orders before-upgrade",
  ])
    .addOption(timeoutOption())
    .action((table: string, name: string | undefined, options: JobOptions) =>
      run(options, ({ backups }, session) => backups.create(session, table, name, options)),
    );

  add(backup, "list [table]", "list the backups, also those of other clusters in the store", [
    "covey backup list",
    "covey backup list orders --output json",
  ])
    .addOption(outputOption())
    .action((table: string | undefined, options: DataOptions) =>
      run(options, ({ backups }, session) => backups.list(session, table, options)),
    );

  add(backup, "describe <table>", "show a backup, and its table's key and indexes", [
    "covey backup describe orders before-upgrade",
  ])
    .argument(...which)
    .addOption(outputOption())
    .action((table: string, name: string, options: DataOptions) =>
      run(options, ({ backups }, session) => backups.describe(session, table, name, options)),
    );

  add(backup, "verify <table>", "check that a backup or a point-in-time window can be restored", [
    "covey backup verify orders",
    "covey backup verify orders before-upgrade --drill",
  ])
    .argument("[backup]", `${which[1]}; default: the table's window`)
    .option("--drill", "also restore it into a scratch table, read that table and delete it")
    .addOption(timeoutOption())
    .addOption(adminOption())
    .action((table: string, name: string | undefined, options: VerifyOptions) =>
      run(options, ({ verify }, session) => verify(session, table, name, options)),
    );

  add(backup, "delete <table>", "delete a backup", ["covey backup delete orders before-upgrade --yes"])
    .argument(...which)
    .addOption(yesOption())
    .action((table: string, name: string, options: DataOptions) =>
      run(options, ({ backups }, session) => backups.remove(session, table, name, options)),
    );
}

/** Keeps the options of the DynamoDB endpoint out of the help. `adminOnly` explains them to anyone who passes one. */
function addAdminOnly(...definition: Parameters<typeof add>): Command {
  const command = add(...definition);
  for (const option of command.options) option.hideHelp(/^--(endpoint|profile|region)$/.test(option.long!));
  return command;
}

function timeoutOption(): Option {
  return durationOption("--timeout", "how long to keep trying when requests fail", { defaultMs: 120_000 });
}
