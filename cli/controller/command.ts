/** The options of `covey controller`. */
import { type Command, InvalidArgumentError } from "commander";
import type { CommandContext } from "../command-context.js";
import { withConnectionOptions } from "../connection-flags.js";
import { durationOption } from "../duration.js";
import type { ControllerFlags } from "./main-loop.js";

/** Registers `covey controller`. `run` awaits the command and reports any failure. */
export function addControllerCommand(
  program: Command,
  context: CommandContext,
  run: (running: Promise<void>) => Promise<void>,
): void {
  withConnectionOptions(program.command("controller"))
    .description("resize, restart and repair a Kubernetes StatefulSet of nodes; runs until stopped")
    .requiredOption("--admin <host:port>", "admin address of the nodes' headless service (required)")
    .option("--statefulset <name>", "name of the StatefulSet, whose annotations say what to do", "covey")
    .option("--namespace <name>", "its namespace; default: this pod's namespace")
    .option("--key-file <file>", 'sign with the key that "covey provision controller-key" keeps here')
    .option(
      "--health-port <port>",
      "port of /readyz, which succeeds while there is nothing to do",
      port,
      8081,
    )
    .addOption(durationOption("--interval", "time between checks", { defaultMs: 5_000, minMs: 1_000 }))
    .option("--api-server <url>", "Kubernetes API server, such as kubectl proxy; default: the in-cluster one")
    .action((options: ControllerFlags) =>
      run(import("./main-loop.js").then(({ control }) => control(options, context))),
    );
}

function port(text: string): number {
  if (/^\d+$/.test(text) && Number(text) <= 65_535) return Number(text);
  throw new InvalidArgumentError("It must be a whole number from 0 to 65535.");
}
