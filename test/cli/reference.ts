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
const COMMON_MIN = 12;

/** Returns the commands that `covey --help` lists, with all their options. */
export async function topCommands(): Promise<Command[]> {
  const program = createProgram(() => Promise.reject(new Error("no node is started here")));
  const top = program.createHelp().visibleCommands(program);
  for (const command of top) await defineNow(command);
  return top;
}

export async function commandReference(): Promise<string> {
  const top = await topCommands();
  const rows = top.flatMap(withSubcommands).flatMap((command) => optionsOf(command).map(optionRow));
  const common = new Set(rows.filter((row) => rows.filter((other) => other === row).length >= COMMON_MIN));
  const groups = [...new Set(top.map((command) => command.helpGroup()))];
  return `${[
    "# Commands",
    "<!-- Generated from the definitions in cli/: npx vitest run test/cli/reference.test.ts -u -->",
    "`covey COMMAND --help` prints the same text. [The command line](cli.md) is a guide to the most useful commands.",
    ...groups.flatMap((group) => [
      `**${group.replace(/:$/, "")}**`,
      table("command | what it does", top.filter((command) => command.helpGroup() === group).map(summaryRow)),
    ]),
    "## Common options",
    table("option | meaning", [...common]),
    ...top.flatMap(withSubcommands).flatMap((command) => describe(command, common)),
  ].join("\n\n")}\n`;
}

function describe(command: Command, common: ReadonlySet<string>): string[] {
  const help = command.createHelp();
  const options = optionsOf(command);
  const shared = options.filter((option) => common.has(optionRow(option)));
  const rows = [
    ...command.registeredArguments
      .filter(({ description }) => description !== "")
      .map((one) => row(one.name(), help.argumentDescription(one))),
    ...options.filter((option) => !shared.includes(option)).map(optionRow),
  ];
  return [
    `${command.parent!.parent === null ? "##" : "###"} ${nameOf(command)}`,
    `${escape(command.description().replace(/^./, (first) => first.toUpperCase()))}.`.replace(/\.\.$/, "."),
    `Usage: \`${nameOf(command)} ${command.usage()}\``,
    rows.length > 0 ? table("argument or option | meaning", rows) : "",
    shared.length > 0
      ? `[Common options](#common-options): ${shared.map(({ long }) => `\`${long!}\``).join(", ")}.`
      : "",
    isNodeCommand(command) ? "It also takes [the settings](configuration.md) as options." : "",
    afterword(command),
  ].filter((paragraph) => paragraph !== "");
}

/** Returns the text that follows the options in the help. Its indented lines are commands. */
function afterword(command: Command): string {
  let printed = "";
  command.configureOutput({ writeOut: (text) => (printed += text) }).outputHelp();
  return printed
    .replace(command.helpInformation(), "")
    .split("\n")
    .map((line) => (line.startsWith("  ") ? `- \`${line.trim()}\`` : escape(line)))
    .join("\n")
    .replace(/^(?!- )(.+)\n(?=- )|^(- .+)\n(?!- |\n)/gm, "$1$2\n\n")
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

function summaryRow(command: Command): string {
  return `| [\`${command.name()}\`](#${anchorOf(nameOf(command))}) | ${escape(command.summary() || command.description())} |`;
}

function optionRow(option: Option): string {
  return row(option.flags, new Help().optionDescription(option));
}

function row(term: string, meaning: string): string {
  return `| \`${term.replaceAll("|", "\\|")}\` | ${escape(meaning).replaceAll("\n", " ")} |`;
}

function table(heading: string, rows: readonly string[]): string {
  return [`| ${heading} |`, "| --- | --- |", ...rows].join("\n");
}

function escape(text: string): string {
  return text.replace(/[<|*]/g, "\\$&");
}
