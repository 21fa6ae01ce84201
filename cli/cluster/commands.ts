/** Commands for a running cluster. They call the admin port of any node, as an operator would with curl. */
import { InvalidArgumentError, type Command } from "commander";
import { report, type CommandContext } from "../command-context.js";
import { withConnectionOptions } from "../connection-flags.js";
import type { ConsoleOptions } from "./console-link.js";
import type { DrainOptions } from "./drain.js";
import { durationOption } from "../duration.js";
import { examplesText } from "../examples.js";
import type * as handlers from "./handlers.js";
import { addInspectCommands, groupingOption, withOutputOption } from "../inspect/commands.js";
import type { InspectOptions } from "../inspect/options.js";
import type { ChangeOptions } from "./member-change.js";
import type { SplitOptions } from "./split.js";

const DAY_MS = 24 * 3_600_000;

export function addClusterCommands(program: Command, context: CommandContext): void {
  const add = adderOf(program, context);

  program.commandsGroup("Operate a cluster:");
  addInspectCommands(add, context, report);

  add("console", "print a link to the web console; for a secured cluster, it signs you in", [
    "covey console",
    "covey console --duration 15m",
  ])
    .summary("print a link to the web console")
    .addOption(
      durationOption("--duration", "how long you stay signed in, from 15m to 12h", {
        defaultMs: 3_600_000,
        minMs: 900_000,
      }),
    )
    .option("--open", "also open it in a browser")
    .option("--end-links", "instead, end all of the administrator's links")
    .action((options: ConsoleOptions) => run(({ showConsoleLink }) => showConsoleLink(options, context)));

  add("drain", "prepare a node to stop: other nodes take over as leaders, and it reports not ready", [
    "covey drain --timeout 60s",
  ])
    .addOption(durationOption("--timeout", "how long to wait for the handover", { defaultMs: 60_000 }))
    .addOption(
      durationOption("--linger", "wait at least this long, for load balancers to notice", { defaultMs: 0 }),
    )
    .option("--force", "drain even if the stop should wait, for example because another node is down")
    .action((options: DrainOptions) => run(({ drain }) => drain(options, context)));

  add("undrain", "return a drained node to service", ["covey undrain"]).action((options: { admin: string }) =>
    run(({ undrain }) => undrain(options, context)),
  );

  add("admin <path> [json]", "print a page of the admin port, such as /topology, or post JSON to it", [
    "covey admin /topology",
  ]).action((path: string, json: string | undefined, options: { admin: string }) =>
    run(({ printPage }) => printPage({ path, json }, options, context)),
  );

  const addChange = (usage: string, description: string, examples: readonly string[] = []): Command =>
    add(usage, `${description}; shows the plan first, and waits until all partitions have moved`, examples)
      .summary(description)
      .option("--yes", "commit the plan without asking")
      .addOption(durationOption("--timeout", "how long to wait for the moves", { defaultMs: DAY_MS }));
  const changeNode =
    (change: "decommission" | "recommission") =>
    (node: string, options: ChangeOptions): Promise<void> =>
      run(({ changeMembers }) => changeMembers({ change, node }, options, context));
  addChange(
    "decommission <node>",
    "move all data of a node or machine to others, and remove it from the cluster",
    ["covey decommission node-4 --yes"],
  ).action(changeNode("decommission"));
  addChange("recommission <node>", "cancel the decommission of a node").action(changeNode("recommission"));
  addChange("rebalance", "give every node its share of the partitions", ["covey rebalance --yes"]).action(
    (options: ChangeOptions) =>
      run(({ changeMembers }) => changeMembers({ change: "rebalance" }, options, context)),
  );
  addChange("set-replication-factor", "change how many replicas each partition has", [
    "covey set-replication-factor 3 --yes",
  ])
    .argument("<replicas>", "with 3, one node may fail; with 5, two", parseReplicas)
    .action((replicationFactor: number, options: ChangeOptions) =>
      run(({ changeMembers }) =>
        changeMembers({ change: "setReplicationFactor", replicationFactor }, options, context),
      ),
    );
  addChange(
    "update-members",
    "apply the names, zones and machines that the nodes were restarted with",
  ).action((options: ChangeOptions) =>
    run(({ changeMembers }) => changeMembers({ change: "updateMembers" }, options, context)),
  );
  add(
    "split",
    "double the number of partitions; shows the plan first, and waits until the split and its rebalance are done. If a split is under way, follows that one",
    [],
  )
    .summary("double the number of partitions")
    .option("--yes", "start the split without asking")
    .option("--cancel", "stop the split that is under way; partitions that have split stay split")
    .addOption(durationOption("--timeout", "how long to wait for the split", { defaultMs: DAY_MS }))
    .action((options: SplitOptions) => run(({ split }) => split(options, context)));

  addBalancingCommands(program, context);
  addUpgradeCommands(program, context);
}

function addBalancingCommands(program: Command, context: CommandContext): void {
  const balancing = program
    .command("balancing")
    .description("see, pause or resume how leaders follow the load");
  const add = adderOf(balancing, context);
  withOutputOption(
    add("status", "show the latest moves with their reasons, and what no move can help", []),
  ).action((options: InspectOptions) => run(({ showBalancing }) => showBalancing(options, context)));
  add("pause", "begin no further move for the load, also after a restart", []).action(
    (options: InspectOptions) => run(({ pauseBalancing }) => pauseBalancing(options, context)),
  );
  add("resume", "let leaders and replicas follow the load again", []).action((options: InspectOptions) =>
    run(({ resumeBalancing }) => resumeBalancing(options, context)),
  );
}

function addUpgradeCommands(program: Command, context: CommandContext): void {
  const upgrade = program
    .command("upgrade")
    .description("check and finish a rolling upgrade")
    .addHelpText("after", examplesText(["covey upgrade status", "covey upgrade finish --yes"]));
  const add = adderOf(upgrade, context);
  withOutputOption(add("status", "show which release each node runs, and what to do next", []))
    .addOption(groupingOption())
    .action((options: InspectOptions) => run(({ showUpgrade }) => showUpgrade(options, context)));
  add("finish", "raise the cluster version once all nodes run the new release; this cannot be undone", [])
    .option("--yes", "finish without asking")
    .action((options: InspectOptions) => run(({ finishUpgrade }) => finishUpgrade(options, context)));
}

/** Returns a function that adds a subcommand with the options for reaching an admin port. */
export function adderOf(parent: Command, context: CommandContext) {
  return (usage: string, description: string, examples: readonly string[]): Command =>
    withConnectionOptions(parent.command(usage))
      .description(description)
      .option("--admin <host:port>", "admin port of the node", context.adminAddress)
      .addHelpText("after", examples.length > 0 ? examplesText(examples) : "");
}

/** Loads the handlers, runs one of them and reports its failure. */
function run(work: (loaded: typeof handlers) => Promise<void>): Promise<void> {
  return report(import("./handlers.js").then(work));
}

/** Parses a replica count. The range is validated later, by the node. */
function parseReplicas(text: string): number {
  if (!/^\d{1,9}$/.test(text)) throw new InvalidArgumentError("It must be a whole number.");
  return Number(text);
}
