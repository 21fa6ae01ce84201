/** Runs `dynalite-server.ts` as a child process. Calls reject once that process has exited. */
import { fork } from "node:child_process";
import { once } from "node:events";
import { fileURLToPath } from "node:url";
import type { Rival } from "./contest.js";

export async function startDynalite(): Promise<Rival> {
  const child = fork(fileURLToPath(new URL("dynalite-server.js", import.meta.url)));
  const ended = new AbortController();
  child.once("exit", (code, signal) => ended.abort(new Error(`dynalite exited with ${signal ?? code}`)));
  const respond = async () => (await once(child, "message", { signal: ended.signal }))[0] as number;
  return {
    name: "dynalite",
    httpAddresses: [`127.0.0.1:${await respond()}`],
    grpcAddresses: [],
    cpuMicroseconds() {
      if (child.connected) child.send("cpu");
      return respond();
    },
    async stop() {
      if (child.kill()) await once(child, "exit");
    },
  };
}
