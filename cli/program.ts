/** The `covey` command line. */
import { Command } from "commander";
import { SystemClock } from "../core/system.js";
import { localAddressOf } from "../node/config/exposure.js";
import { variableOf } from "../node/config/names.js";
import { configurationReference } from "../node/config/reference.js";
import { settings } from "../node/config/settings.js";
import { createLogger } from "../node/logging.js";
import { EXIT_CANNOT_START, type StartNode } from "../node/node-process.js";
import { VERSION } from "../node/version.js";
import { StartError } from "../core/start-error.js";
import { addClusterCommands, report } from "./commands.js";
import { confirm } from "./confirm.js";
import { addDataCommands } from "./data/commands.js";
import { addDevCommand } from "./dev/command.js";
import { addSinkCommand } from "./sink.js";
import { addStartCommand } from "./start.js";

export function createProgram(startNode: StartNode): Command {
  const program = new Command("covey")
    .description("A masterless key-value cluster that speaks the DynamoDB API")
    .version(VERSION, "--version", "print the version")
    .configureOutput({ outputError: (message, write) => write(oneLine(message)) });
  program.commandsGroup("Run a node:");
  addDevCommand(program, startNode);
  addStartCommand(program, startNode);
  program
    .command("settings")
    .description("print all settings with their defaults and costs as Markdown")
    .action(() => void process.stdout.write(configurationReference()));
  program
    .command("accept-loss")
    .description(
      "let the store of a stopped node vote again, although it may lack acknowledged writes that no other node has",
    )
    .requiredOption("--data <directory>", "data directory of the node (required)")
    .action(async ({ data }: { data: string }) =>
      (await import("./accept-loss.js")).acceptLoss(data).then(
        (line) => void process.stdout.write(`${line}\n`),
        (error: unknown) => {
          if (!(error instanceof StartError)) throw error;
          process.stderr.write(`covey: ${error.message}\n`);
          process.exitCode = EXIT_CANNOT_START;
        },
      ),
    );
  const shared = { clock: new SystemClock(), httpAddress: localAddress("http", process.env), confirm };
  const streams = {
    stdin: () => process.stdin,
    stdout: () => process.stdout,
    note: (line: string) => void process.stderr.write(`${line}\n`),
  };
  addDataCommands(program, { ...shared, ...streams }, report);
  addClusterCommands(program, {
    ...shared,
    adminAddress: localAddress("admin", process.env),
    print: (text) => void process.stdout.write(text),
    createLog: (name) => {
      const logger = createLogger({ level: "info", node: name });
      return (what, message) => logger.info(what, message);
    },
  });
  program.commandsGroup("Other commands:");
  addSinkCommand(program);
  // List only the names. With their arguments, the descriptions would not fit into 80 columns.
  return program.helpCommand(true).configureHelp({ subcommandTerm: (command) => command.name() });
}

/**
 * Returns the address that a node started with the same environment variables would listen on, such as a node in the
 * same container.
 */
function localAddress(listener: "admin" | "http", environment: NodeJS.ProcessEnv): string {
  const host =
    environment[variableOf(`${listener}Host`)] ||
    environment[variableOf("host")] ||
    settings.shape.host.parse(undefined);
  const port =
    environment[variableOf(`${listener}Port`)] || settings.shape[`${listener}Port`].parse(undefined);
  return localAddressOf(host, port);
}

/** Joins the lines of an error message, because commander puts its suggestion on a second line. */
function oneLine(message: string): string {
  return `covey: ${message
    .trim()
    .replace(/^error: /, "")
    .replaceAll("\n", " ")}\n`;
}
