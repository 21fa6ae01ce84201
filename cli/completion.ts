/**
 * `covey completion`. The script for each shell passes the line that is being typed back to this command, which finds
 * the candidates in the command definitions, and asks the cluster for the names of tables and nodes.
 */
import type { Argument, Command, Option } from "commander";
import type { DataContext, DataOptions } from "./data/context.js";
import { defineNow } from "./late-definitions.js";

/** No script evaluates what the command prints. If it prints nothing, the shell completes file names. */
export const SCRIPTS = {
  bash: `_covey() {
  local word
  COMPREPLY=()
  while IFS= read -r word; do COMPREPLY+=("$word"); done < <(covey completion bash --line="\${COMP_LINE:0:COMP_POINT}" 2>/dev/null)
}
complete -o default -F _covey covey
`,
  zsh: `#compdef covey
_covey() {
  local -a candidates
  candidates=(\${(f)"$(covey completion zsh --line="\${(j: :)words[1,CURRENT-1]} $PREFIX" 2>/dev/null)"})
  if (( $#candidates )); then compadd -a candidates; else _files; fi
}
if [[ $funcstack[1] == _covey ]]; then _covey "$@"; else compdef _covey covey; fi
`,
  fish: `function __covey_complete
  set -g __covey_candidates (covey completion fish --line=(commandline -cp | string collect) 2>/dev/null)
  test (count $__covey_candidates) -gt 0
end
complete -c covey -f -n __covey_complete -a '$__covey_candidates'
`,
};

/** Someone is waiting with a finger on the Tab key. */
const TIMEOUT_MS = 1_500;
/** Every valid table or node name matches. Anything else from a server is dropped, because a shell might act on it. */
const HARMLESS = /^[\w.-]+$/;

/** The values of the options on the line, by their names in `Command.opts()`. */
type Given = DataOptions & { readonly admin?: string };
export type NamesOf = (kind: "table" | "node", given: Given) => Promise<readonly string[]>;

/** Returns the candidates for the last word of `line`, which ends at the cursor and starts with the program's name. */
export async function complete(program: Command, line: string, namesOf: NamesOf): Promise<string[]> {
  const words = (line.match(/(?:'[^']*'?|"[^"]*"?|[^\s'"])+/g) ?? []).map((word) =>
    word.replace(/['"]/g, ""),
  );
  const begun = /\s$/.test(line) ? "" : (words.pop() ?? "");
  const given: Record<string, string> = {};
  let command = program;
  let argumentCount = 0;
  let awaited: Option | undefined;
  for (const word of words.slice(words[1] === "help" ? 2 : 1)) {
    const subcommand = command.commands.find((one) => one.name() === word);
    if (awaited !== undefined) {
      given[awaited.attributeName()] = word;
      awaited = undefined;
    } else if (word.startsWith("--")) {
      const [flag, value] = word.split(/=(.*)/);
      const option = command.options.find(
        ({ long, short, required }) => required && (long === flag || short === flag),
      );
      if (value === undefined) awaited = option;
      else if (option !== undefined) given[option.attributeName()] = value;
    } else if (subcommand !== undefined) await defineNow((command = subcommand));
    else argumentCount++;
  }

  const help = command.createHelp();
  const valuesOf = async (slot: Argument | Option | undefined): Promise<readonly string[]> => {
    const name = slot?.name();
    if (name === "node" || (name === "table" && command.name() !== "create"))
      return await namesOf(name, given);
    return slot?.argChoices ?? [];
  };
  let candidates: readonly string[];
  if (awaited !== undefined) candidates = await valuesOf(awaited);
  else if (begun.startsWith("-"))
    candidates = help.visibleOptions(command).flatMap(({ flags }) => flags.match(/--[\w-]+/g) ?? []);
  else if (command.commands.length > 0) candidates = help.visibleCommands(command).map((one) => one.name());
  else candidates = await valuesOf(command.registeredArguments[argumentCount]);
  return candidates.filter((word) => word.startsWith(begun) && HARMLESS.test(word));
}

/** Prints the candidates, one per line. If the cluster does not respond in time, it prints nothing and ends the process. */
export async function printCandidates(
  program: Command,
  line: string,
  context: DataContext & { readonly adminAddress: string },
): Promise<void> {
  const candidates = await complete(program, line, (kind, given) => {
    const names =
      kind === "table" ? tableNames(given, context) : nodeNames(given.admin ?? context.adminAddress, given);
    // The shell has nowhere to show an error. The command itself will explain it.
    return names.catch(() => []);
  });
  context.stdout().write(candidates.map((word) => `${word}\n`).join(""));
}

/** Ends the process, because a connection attempt or a credential helper could keep it, and so the shell, waiting. */
function startTimeout(): void {
  setTimeout(() => process.exit(), TIMEOUT_MS).unref();
}

async function tableNames(given: Given, context: DataContext): Promise<readonly string[]> {
  const { listTables, withSession } = await import("./data/handlers.js");
  startTimeout();
  let names: readonly string[] = [];
  await withSession(given, context, async ({ api }) => void (names = await listTables(api)));
  return names;
}

async function nodeNames(address: string, given: Given): Promise<readonly string[]> {
  const { AdminClient } = await import("./admin/admin-client.js");
  const { Connection } = await import("./connection.js");
  startTimeout();
  const { members } = await new AdminClient(address, Connection.of(given)).call("topology");
  return members.map(({ name }) => name);
}
