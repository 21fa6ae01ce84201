/** dynalite in memory. It sends its parent its port, then answers every message with its CPU time in microseconds. */
import type { Server } from "node:http";
import { createRequire } from "node:module";
import type { AddressInfo } from "node:net";

const dynalite = createRequire(import.meta.url)("dynalite") as (options: object) => Server;
const server = dynalite({ createTableMs: 0 });
// Its connections are idle while Covey has its turn.
server.keepAliveTimeout = 0;
server.listen(0, "127.0.0.1", () => process.send!((server.address() as AddressInfo).port));
process.on("message", () => {
  const { user, system } = process.cpuUsage();
  process.send!(user + system);
});
process.once("disconnect", () => process.exit(0));
