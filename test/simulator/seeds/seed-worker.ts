/** Worker thread that runs the seeds sent by `SeedPool`. */
import { parentPort } from "node:worker_threads";
import { runSeed, type SeedTask } from "./seed-run.js";

if (parentPort === null) throw new Error("this file is a worker thread");
const port = parentPort;
port.on("message", (task: SeedTask) => {
  // runSeed returns failures as values. Any other error ends the thread, which SeedPool reports.
  void runSeed(task).then((outcome) => port.postMessage(outcome));
});
