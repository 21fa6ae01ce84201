/** The options of `covey autoscale`. */
import { type Command, InvalidArgumentError } from "commander";
import type { CommandContext } from "../command-context.js";
import { withConnectionOptions } from "../connection-flags.js";
import { durationOption } from "../duration.js";
import type { AutoscaleOptions } from "./main-loop.js";

/** Registers `covey autoscale`. `run` awaits the command and reports any failure. */
export function addAutoscaleCommand(
  program: Command,
  context: CommandContext,
  run: (running: Promise<void>) => Promise<void>,
): void {
  withConnectionOptions(program.command("autoscale"))
    .description("scale a Kubernetes StatefulSet of nodes with the load; runs until stopped")
    .requiredOption("--admin <host:port,…>", "admin address of the nodes or their service (required)")
    .requiredOption("--max <nodes>", "maximum number of nodes (required)", wholeNumber)
    .option("--min <nodes>", "minimum number of nodes; never below the number of replicas", wholeNumber, 3)
    .option("--statefulset <name>", "name of the StatefulSet", "covey")
    .option("--namespace <name>", "its namespace; default: this pod's namespace")
    .option("--target-cpu <percent>", "add a node when average CPU use exceeds this", percentage, 60)
    .option(
      "--target-disk <percent>",
      "add a node when disk use exceeds this; 100 ignores disks",
      percentage,
      70,
    )
    .addOption(durationOption("--up-after", "time over which CPU use is averaged", { defaultMs: 60_000 }))
    .addOption(
      durationOption("--down-after", "how long load must stay low before a node is removed", {
        defaultMs: 900_000,
      }),
    )
    .addOption(durationOption("--interval", "time between checks of the cluster", { defaultMs: 10_000 }))
    .option("--api-server <url>", "Kubernetes API server, such as kubectl proxy; default: the in-cluster one")
    .option("--dry-run", "log what would be done, and change nothing")
    .action((options: AutoscaleOptions) =>
      run(import("../handlers.js").then(({ autoscale }) => autoscale(options, context))),
    );
}

function wholeNumber(text: string): number {
  const number = Number(text);
  if (Number.isInteger(number) && number > 0 && number <= 1_000) return number;
  throw new InvalidArgumentError("It must be a whole number from 1 to 1000.");
}

function percentage(text: string): number {
  const number = Number(text);
  if (number > 0 && number <= 100) return number;
  throw new InvalidArgumentError("It must be above 0 and at most 100.");
}
