/**
 * Runs dynalite in memory. Sends its port to the parent, then replies to every message with its CPU time in
 * microseconds.
 */
import type { Server } from "node:http";
import { createRequire } from "node:module";
import type { AddressInfo } from "node:net";

const dynalite = createRequire(import.meta.url)("dynalite") as (options: object) => Server;
const server = dynalite({ createTableMs: 0 });
// Disable the timeout, because connections sit idle during Covey's windows.
server.keepAliveTimeout = 0;
server.listen(0, "127.0.0.1", () => process.send!((server.address() as AddressInfo).port));
process.on("message", () => {
  const { user, system } = process.cpuUsage();
  process.send!(user + system);
});
process.once("disconnect", () => process.exit(0));
