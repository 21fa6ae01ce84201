/**
 * The commands that run or repair a node. The flags of `covey start` and `covey dev` come from the settings, which are
 * slow to load, so these two commands get their flags and their action only when they are needed.
 */
import type { Command } from "commander";
import { StartError } from "../core/start-error.js";
import type { StartNode } from "../node/node-process.js";
import { CommandError, report } from "./command-context.js";
import { defineLater } from "./late-definitions.js";

export function addNodeCommands(program: Command, startNode: StartNode): void {
  program.commandsGroup("Run a node:");
  defineLater(
    program.command("dev").description("run one node for development and tests, without any setup"),
    async (command) => (await import("./dev/command.js")).defineDev(command, startNode),
  );
  defineLater(program.command("start").description("run a node, or several with --cores"), async (command) =>
    (await import("./start.js")).defineStart(command, startNode),
  );
  program
    .command("settings")
    .description("print all settings with their defaults and costs as Markdown")
    .action(async () => {
      const { configurationReference } = await import("../node/config/reference.js");
      process.stdout.write(configurationReference());
    });
  program
    .command("accept-loss")
    .description(
      "let the store of a stopped node vote again, although it may lack acknowledged writes that no other node has",
    )
    .requiredOption("--data <directory>", "data directory of the node (required)")
    .option("--yes", "do not ask for confirmation; without a terminal, it never asks")
    .action(async ({ data, yes }: { data: string; yes?: true }) => {
      const { acceptLoss, WARNING } = await import("./accept-loss.js");
      const { confirm } = await import("./confirm.js");
      const confirmed = async (): Promise<string> => {
        process.stdout.write(`${WARNING}\n`);
        if (!yes && process.stdin.isTTY && !(await confirm(`Accept the loss in ${data}?`)))
          throw new CommandError("canceled; nothing was changed");
        return await acceptLoss(data);
      };
      await report(
        confirmed().then(
          (line) => void process.stdout.write(`${line}\n`),
          (error: unknown) => {
            throw error instanceof StartError ? new CommandError(error.message) : error;
          },
        ),
      );
    });
}
