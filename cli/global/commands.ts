/** The arguments, options and examples of `covey region` and `covey global` (docs/global-tables.md). */
import { InvalidArgumentError, type Command } from "commander";
import { adderOf } from "../cluster/commands.js";
import { report } from "../command-context.js";
import {
  add as addDataCommand,
  endpointOption,
  outputOption,
  typedOption,
  yesOption,
} from "../data/flags.js";
import { durationOption } from "../duration.js";
import { withOutputOption } from "../inspect/commands.js";
import type * as handlers from "./handlers.js";
import type { GlobalContext } from "./options.js";

const PEER_KEY = `
Without the other cluster's secret, pass --peer-ca-file, and set
COVEY_PEER_ACCESS_KEY_ID and COVEY_PEER_SECRET_ACCESS_KEY.`;
const LINK = `
It must act as the administrator of both clusters. In each, it creates a user
for the other, and then it checks both directions. Repeat the whole command to
replace keys, URLs, authorities and permissions while replication continues.`;

export function addGlobalCommands(program: Command, context: GlobalContext): void {
  program.commandsGroup("Replicate between regions:");
  addRegionCommands(
    program.command("region").description("link this cluster to those of other regions"),
    context,
  );
  addTableCommands(
    program.command("global").description("watch, fail over and repair global tables"),
    context,
  );
}

function addRegionCommands(region: Command, context: GlobalContext): void {
  const add = adderOf(region, context);
  const link = add("link", "link two clusters, so that their tables can have replicas in each other", [])
    .addHelpText("after", LINK)
    .requiredOption(
      "--tables <name,...>",
      "the tables that may be replicated; * matches anything (required)",
      tablePatterns,
    )
    .option(
      "--manage",
      "let each region change and delete the other's replicas, as Terraform and --remove-replica do",
    );
  link
    .addOption(endpointOption())
    .option(
      "--url <url,...>",
      "where the other cluster's nodes reach this one; default: the endpoint",
      commaList,
    )
    .option(
      "--url-ca <file>",
      'the authorities that they trust there, or "system"; default: those that this command trusts',
    )
    .option(
      "--server-name <name>",
      "the name that they expect in your own certificate; default: the URL's host",
    );
  withPeer(link)
    .option("--peer-url <url,...>", "like --url", commaList)
    .option("--peer-url-ca <file>", "like --url-ca")
    .option("--peer-server-name <name>", "like --server-name")
    .action(action("link", context));

  withOutputOption(add("list", "list this cluster's links, and check each", ["covey region list"])).action(
    action("list", context),
  );
  add("unlink <region>", "delete a link and its user, in this cluster only", [
    "covey region unlink eu-west-1 --yes",
  ])
    .addOption(endpointOption())
    .option("--force", "also remove the region from all tables, and give up the writes that it has not sent")
    .addOption(yesOption())
    .action(action("unlink", context));
}

function addTableCommands(global: Command, context: GlobalContext): void {
  const add = adderOf(global, context);
  const timeout = () => durationOption("--timeout", "how long to wait for a region", { defaultMs: 600_000 });
  withOutputOption(
    add("status [table]", "show each table's regions, watermarks and problems", ["covey global status"]),
  ).action(action("status", context));
  add("wait <table> [region]", "wait until other regions have all writes that this one has acknowledged", [
    "covey global wait orders",
  ])
    .addOption(timeout())
    .action(action("wait", context));
  add("freeze <table>", "make this region refuse clients' writes", ["covey global freeze orders"]).action(
    action("freeze", context),
  );
  add("thaw <table>", "make this region accept writes again", ["covey global thaw orders"])
    .alias("unfreeze")
    .action(action("thaw", context));
  addDataCommand(global, "conflicts <table>", "print this region's writes that lost to another region's", [
    "covey global conflicts orders --since 1h --output jsonl",
  ])
    .addOption(
      durationOption("--since", "how far to look back; the stream keeps a day", { defaultMs: 86_400_000 }),
    )
    .addOption(outputOption())
    .addOption(typedOption())
    .action(action("conflicts", context));
  const verify = add("verify <table>", "compare all items in two regions, also while they are written", [
    "covey global verify orders --peer-admin 127.0.0.1:8090 --peer-endpoint 127.0.0.1:8010",
  ]);
  withPeer(verify.addOption(endpointOption()).addOption(timeout())).action(action("verify", context));
  add("resync <table>", "end a gap: all regions send all items again, and deleted items can come back", [
    "covey global resync orders --yes",
  ])
    .addOption(yesOption())
    .action(action("resync", context));
  add("remove <table> <region>", "give up a lost region, and the writes that it has not sent", [
    "covey global remove orders eu-west-1 --yes",
  ])
    .addOption(yesOption())
    .action(action("remove", context));
}

/** A handler takes the context, the command's arguments and its options. */
function action(name: keyof typeof handlers, context: GlobalContext) {
  return async (...given: unknown[]): Promise<void> => {
    const handler: (context: GlobalContext, ...given: never[]) => Promise<void> = (
      await import("./handlers.js")
    )[name];
    await report(handler(context, ...(given as never[])));
  };
}

function withPeer(command: Command): Command {
  return command
    .addHelpText("after", PEER_KEY)
    .optionsGroup("The other cluster:")
    .requiredOption("--peer-admin <host:port>", "admin port of any node (required)")
    .requiredOption("--peer-endpoint <host:port>", "DynamoDB endpoint of any node, or its URL (required)")
    .option("--peer-cluster-secret-file <file>", "act as its administrator")
    .option("--peer-ca-file <file>", 'use TLS and trust these authorities, as printed by "covey ca"');
}

function commaList(text: string, earlier: readonly string[] = []): string[] {
  return [...earlier, ...text.split(",").map((one) => one.trim())];
}

function tablePatterns(text: string, earlier?: readonly string[]): string[] {
  const patterns = commaList(text, earlier);
  if (patterns.every((one) => /^[\w.*-]{1,255}$/.test(one))) return patterns;
  throw new InvalidArgumentError("It must be table names, such as orders,app-*.");
}
