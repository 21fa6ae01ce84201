/**
 * Lets a test reach hosts on a test network by forwarding local loopback ports to them. The connections originate from
 * one of the hosts, so faults on that host's links affect them.
 */
import { fork, type ChildProcess } from "node:child_process";
import { createServer, type AddressInfo } from "node:net";
import { join } from "node:path";
import { REPOSITORY } from "../local-nodes.js";
import type { Network } from "./network.js";

/** Uses the compiled file, because it runs as a separate process. */
const PROGRAM = join(REPOSITORY, "dist/test/support/network/gateway-main.js");

export class Gateway {
  readonly #process: ChildProcess;
  readonly #ports = new Map<string, Promise<number>>();

  /** Forwarded connections originate from `host`. */
  constructor(network: Network, host: string) {
    const [program, ...args] = network.command(host);
    // Prefix the command that `fork` would normally run with the host's command.
    this.#process = fork(PROGRAM, [], {
      execPath: program!,
      execArgv: [...args, process.execPath],
      stdio: ["ignore", "inherit", "inherit", "ipc"],
    });
    this.#process.unref();
  }

  /** Returns a local address, such as "127.0.0.1:40123", that forwards to `host` and `port` on the test network. */
  async to(host: string, port: number): Promise<string> {
    const key = `${host}:${port}`;
    const known = this.#ports.get(key) ?? this.#listen(host, port);
    this.#ports.set(key, known);
    return `127.0.0.1:${await known}`;
  }

  close(): void {
    this.#process.kill("SIGKILL");
  }

  async #listen(host: string, port: number): Promise<number> {
    const server = createServer();
    await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
    const { port: local } = server.address() as AddressInfo;
    // The socket stays bound to this namespace's loopback, even though the child accepts its connections.
    await new Promise<void>((resolve, reject) => {
      this.#process.once("exit", (code) => reject(new Error(`the gateway ended with exit code ${code}`)));
      this.#process.send({ host, port }, server, (error) => (error === null ? resolve() : reject(error)));
    });
    server.close();
    return local;
  }
}
