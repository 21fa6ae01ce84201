/**
 * The `covey` command line. The flags of `start` are generated from the settings in `node/config`, so help and
 * configuration cannot drift apart.
 */
import { Command, Option } from "commander";
import { SystemClock } from "../core/system.js";
import { isWildcard } from "../node/config/exposure.js";
import { defaultOf, descriptionOf, flagOf, variableOf } from "../node/config/names.js";
import { configurationReference } from "../node/config/reference.js";
import { FILE_VARIABLE, resolveConfig } from "../node/config/resolve.js";
import { settingGroups, settings, type SettingName } from "../node/config/settings.js";
import { createLogger } from "../node/logging.js";
import { EXIT_CANNOT_START, runNodeProcess, type StartNode } from "../node/node-process.js";
import { VERSION } from "../node/version.js";
import { StartError } from "../core/start-error.js";
import { addClusterCommands } from "./commands.js";
import { confirm } from "./confirm.js";
import { acceptLoss } from "./accept-loss.js";
import { addSinkCommand } from "./sink.js";

export function createProgram(startNode: StartNode): Command {
  const program = new Command("covey")
    .description("A masterless key-value cluster that speaks the DynamoDB API")
    .version(VERSION, "--version", "print the version")
    .configureOutput({ outputError: (message, write) => write(oneLine(message)) });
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
    .action(({ data }: { data: string }) =>
      acceptLoss(data).then(
        (line) => void process.stdout.write(`${line}\n`),
        (error: unknown) => {
          if (!(error instanceof StartError)) throw error;
          process.stderr.write(`covey: ${error.message}\n`);
          process.exitCode = EXIT_CANNOT_START;
        },
      ),
    );
  addSinkCommand(program);
  addClusterCommands(program, {
    clock: new SystemClock(),
    adminAddress: localAddress("admin", process.env),
    httpAddress: localAddress("http", process.env),
    print: (text) => void process.stdout.write(text),
    confirm,
    createLog: (name) => {
      const logger = createLogger({ level: "info", node: name });
      return (what, message) => logger.info(what, message);
    },
  });
  return program;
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
  if (isWildcard(host)) return `127.0.0.1:${port}`;
  return host.includes(":") ? `[${host}]:${port}` : `${host}:${port}`;
}

function addStartCommand(program: Command, startNode: StartNode): void {
  const command = program.command("start").description("run a node");
  /** Maps commander's option keys to setting names. */
  const keys = new Map<string, SettingName>();
  for (const [title, names] of Object.entries(settingGroups)) {
    command.optionsGroup(`${title}:`);
    for (const name of names) {
      const option = new Option(`--${flagOf(name)} <${descriptionOf(name).placeholder}>`, helpOf(name));
      keys.set(option.attributeName(), name);
      command.addOption(option);
    }
  }
  command.optionsGroup("Other options:").addHelpOption(new Option("-h, --help", "display help for command"));
  command.addOption(new Option("--config <file>", `JSON file of settings (${FILE_VARIABLE})`));
  command.addOption(
    new Option(
      "--stop-with-parent",
      "stop when standard input closes, so that the node does not outlive its launcher",
    ),
  );
  command.addHelpText(
    "after",
    "\nSizes look like 128MiB, and durations like 10s. `covey settings` explains each setting.",
  );
  command.action((options: Record<string, string | boolean | undefined>) => {
    const flags: Partial<Record<SettingName, string>> = {};
    for (const [key, name] of keys) {
      const value = options[key];
      if (typeof value === "string") flags[name] = value;
    }
    return start(startNode, flags, options.config as string | undefined, options.stopWithParent === true);
  });
}

async function start(
  startNode: StartNode,
  flags: Partial<Record<SettingName, string>>,
  file: string | undefined,
  stopWithParent: boolean,
): Promise<void> {
  let resolved;
  try {
    resolved = resolveConfig({ flags, environment: process.env, file });
  } catch (error) {
    if (!(error instanceof StartError)) throw error;
    process.stderr.write(`covey: ${error.message}\n`);
    process.exitCode = EXIT_CANNOT_START;
    return;
  }
  const { config, warnings } = resolved;
  const logger = createLogger({ level: config.logLevel, node: config.name });
  for (const warning of warnings) logger.warn(warning);
  await runNodeProcess({
    host: process,
    clock: new SystemClock(),
    config,
    logger,
    startNode,
    stopWithParent,
  });
}

function helpOf(name: SettingName): string {
  const standard = defaultOf(name);
  const permission = standard === undefined ? "required" : `default: ${standard}`;
  return `${descriptionOf(name).summary} (${variableOf(name)}; ${permission})`.replaceAll("`", "");
}

/** Joins the lines of an error message, because commander puts its suggestion on a second line. */
function oneLine(message: string): string {
  return `covey: ${message
    .trim()
    .replace(/^error: /, "")
    .replaceAll("\n", " ")}\n`;
}
