/** Writes docs/commands.md from the definitions of the commands. */
import { Help, type Command, type Option } from "commander";
import { defineNow } from "../../cli/late-definitions.js";
import { createProgram } from "../../cli/program.js";
import { anchorOf } from "../../docs/.vitepress/links.js";
import { flagOf } from "../../node/config/names.js";
import { settingNames } from "../../node/config/settings.js";

const SETTINGS = new Set(settingNames.map(flagOf));
/** These take all settings, which have a reference of their own. */
const NODE_COMMANDS = ["start", "dev"];
/** An option that at least this many commands have is described only once. */
const COMMON_MIN = 5;
/** An example that only fills in the usage, at most with `--yes` or `--output json`. */
const PLAIN_EXAMPLE = /^ {2}covey( \w[\w-]*)+( --yes| --output json)?\n/gm;
/** Common options that usually come together, by the title of their section. */
const OPTION_SETS = {
  "Endpoint options": ["--endpoint", "--profile", "--region", "--cluster-secret-file", "--ca-file"],
  "Admin options": ["--admin", "--cluster-secret-file", "--ca-file"],
};

/** Returns the commands that `covey --help` lists, with all their options. */
export async function topCommands(): Promise<Command[]> {
  const program = createProgram(() => Promise.reject(new Error("no node is started here")));
  const top = program.createHelp().visibleCommands(program);
  for (const command of top) await defineNow(command);
  return top;
}

export async function commandReference(): Promise<string> {
  const top = await topCommands();
  const common = commonOptions(top.flatMap(withSubcommands));
  const inSets = Object.values(OPTION_SETS).flat();
  const groups = [...new Set(top.map((command) => command.helpGroup()))];
  return `${[
    "# Commands",
    "<!-- Generated from the definitions in cli/: npx vitest run test/cli/reference.test.ts -u -->",
    "`covey COMMAND --help` prints the same, with more examples. [The command line](cli.md) is a guide to the most useful commands.",
    ["| topic | commands |", "| --- | --- |", ...groups.map((group) => groupRow(group, top))].join("\n"),
    "## Common options",
    "The commands below only name these options. A subcommand also takes the options of its parent.",
    [...common].flatMap(([flag, line]) => (inSets.includes(flag) ? [] : line)).join("\n"),
    ...Object.entries(OPTION_SETS).flatMap(([title, flags]) => [
      `### ${title}`,
      flags.map((flag) => common.get(flag)!).join("\n"),
    ]),
    ...top.flatMap(withSubcommands).flatMap((command) => describe(command, common)),
  ].join("\n\n")}\n`;
}

/** Returns the line of each common option by its flag. Of several meanings of a flag, only the most frequent is common. */
function commonOptions(commands: readonly Command[]): Map<string, string> {
  const options = commands.flatMap(optionsOf);
  const lines = options.map(optionLine);
  const uses = (option: Option): number => lines.filter((line) => line === optionLine(option)).length;
  const frequent = options.filter((option) => uses(option) >= COMMON_MIN).sort((a, b) => uses(a) - uses(b));
  return new Map(frequent.map((option) => [option.long!, optionLine(option)]));
}

/** Returns the options that every subcommand has, if there are enough to describe them under the parent command. */
function optionsOfAll({ commands }: Command): Option[] {
  if (commands.length < 2) return [];
  const lists = commands.map((command) => optionsOf(command).map(optionLine));
  const shared = optionsOf(commands[0]!).filter((one) =>
    lists.every((list) => list.includes(optionLine(one))),
  );
  return shared.length >= 3 ? shared : [];
}

function describe(command: Command, common: ReadonlyMap<string, string>): string[] {
  const help = command.createHelp();
  const isTop = command.parent!.parent === null;
  const isCommon = (option: Option): boolean => common.get(option.long!) === optionLine(option);
  const inherited = isTop ? [] : optionsOfAll(command.parent!).map(optionLine);
  const ofAll = optionsOfAll(command);
  const options = [...optionsOf(command).filter((one) => !inherited.includes(optionLine(one))), ...ofAll];
  const lines = [
    ...command.registeredArguments
      .filter(({ description, argChoices }) => description !== "" || argChoices !== undefined)
      .map((one) => line(one.name(), help.argumentDescription(one))),
    ...options.filter((option) => !isCommon(option)).map(optionLine),
    ...commonLine(options.filter(isCommon).map(({ long }) => long!)),
    ...(isNodeCommand(command) ? ["- all [settings](configuration.md)"] : []),
  ];
  const usage = command.usage().replace("[options]", "").trim();
  return [
    `${isTop ? "##" : "###"} ${nameOf(command)}`,
    `${escape(command.description().replace(/^./, (first) => first.toUpperCase()))}.`.replace(/\.\.$/, "."),
    command.registeredArguments.length > 0 ? `Usage: \`${nameOf(command)} ${usage}\`` : "",
    ofAll.length > 0 ? "Every subcommand takes:" : "",
    lines.join("\n"),
    afterword(command),
  ].filter((paragraph) => paragraph !== "");
}

function commonLine(flags: readonly string[]): string[] {
  const sets = Object.entries(OPTION_SETS).filter(([, set]) => set.every((flag) => flags.includes(flag)));
  const names = [
    ...sets.map(([title]) => `[${title.toLowerCase()}](#${anchorOf(title)})`),
    ...flags
      .filter((flag) => !sets.some(([, set]) => set.includes(flag)))
      .map((flag) => `[\`${flag}\`](#common-options)`),
  ];
  return names.length > 0 ? [`- ${names.join(", ")}`] : [];
}

/** Returns the text that follows the options in the help. Its indented lines are commands. */
export function helpAfterOptions(command: Command): string {
  let printed = "";
  command.configureOutput({ writeOut: (text) => (printed += text) }).outputHelp();
  return printed.replace(command.helpInformation(), "");
}

function afterword(command: Command): string {
  return helpAfterOptions(command)
    .replace(PLAIN_EXAMPLE, "")
    .replace(/^Examples:\n(?!  )/m, "")
    .split("\n")
    .map((line) => (line.startsWith("  ") ? `- \`${line.trim()}\`` : escape(line)))
    .join("\n")
    .replace(/^(?!- )(.+)\n(?=- )|^(- .+)\n(?!- |\n)/gm, "$1$2\n\n")
    .replace(/^Examples:\n\n- (.+)$(?!\n- )/m, "Example: $1")
    .trim();
}

export function withSubcommands(command: Command): Command[] {
  return [command, ...command.commands.flatMap(withSubcommands)];
}

function isNodeCommand(command: Command): boolean {
  return command.parent!.parent === null && NODE_COMMANDS.includes(command.name());
}

function optionsOf(command: Command): Option[] {
  return command.options.filter(
    (option) => !option.hidden && !(isNodeCommand(command) && SETTINGS.has(option.name())),
  );
}

export function nameOf(command: Command): string {
  return command.parent === null ? command.name() : `${nameOf(command.parent)} ${command.name()}`;
}

function groupRow(group: string, top: readonly Command[]): string {
  const links = top
    .filter((command) => command.helpGroup() === group)
    .map((command) => `[\`${command.name()}\`](#${anchorOf(nameOf(command))})`);
  return `| ${group.replace(/:$/, "")} | ${links.join(", ")} |`;
}

function optionLine(option: Option): string {
  return line(option.flags, new Help().optionDescription(option));
}

function line(term: string, meaning: string): string {
  return `- \`${term}\`: ${escape(meaning).replaceAll("\n", " ")}`;
}

function escape(text: string): string {
  return text.replace(/[<|*]/g, "\\$&");
}
