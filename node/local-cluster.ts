#!/usr/bin/env node
/**
 * The program behind `npm start`, which runs a whole cluster on this machine. It requires a build, because each node is
 * a separate process.
 */
import { fileURLToPath } from "node:url";
import { launch } from "../cli/local-cluster/launch.js";
import { createLauncherProgram } from "../cli/local-cluster/options.js";
import { EXIT_CANNOT_START } from "./node-process.js";
import { StartError } from "../core/start-error.js";
import { V8_FLAGS } from "./v8-flags.js";

const main = fileURLToPath(new URL("../covey/covey.cjs", import.meta.url));

// The nodes inherit this default. People test applications against this cluster, and tests read what they just wrote.
process.env["COVEY_INDEXES"] ??= "synchronous";
// A laptop is often off or asleep, and its items should expire again soon afterwards.
process.env["COVEY_CLOCK_STEP_DELAY"] ??= "5m";

// Ignore write errors, so that the nodes are still stopped after the terminal has closed.
process.stdout.on("error", () => undefined);

await createLauncherProgram(async (options) => {
  try {
    process.exitCode = await launch(options, [process.execPath, ...V8_FLAGS, main], {
      line: (text) => console.log(text),
      onStopSignal: (callback) => {
        for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"]) process.on(signal, callback);
      },
    });
  } catch (error) {
    if (!(error instanceof StartError)) throw error;
    console.error(`covey: ${error.message}`);
    process.exitCode = EXIT_CANNOT_START;
  }
}).parseAsync();
