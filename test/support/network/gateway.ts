/**
 * Lets a test reach hosts on a test network by forwarding local loopback ports to them. The connections originate from
 * one of the hosts, so faults on that host's links affect them.
 */
import { fork, type ChildProcess } from "node:child_process";
import { once } from "node:events";
import { createServer, type AddressInfo } from "node:net";
import { join } from "node:path";
import { REPOSITORY } from "../repository.js";
import type { Network } from "./network.js";

/** Path of the gateway program. It runs as a separate process, so this must be the compiled file. */
const PROGRAM = join(REPOSITORY, "dist/test/support/network/gateway-main.js");

export class Gateway {
  readonly #process: ChildProcess;
  readonly #ports = new Map<string, Promise<number>>();

  /** Forwarded connections originate from `host`. */
  constructor(network: Network, host: string) {
    const [program, ...args] = network.command(host);
    // Run the child on `host` by putting the host's command prefix in front of the usual Node.js command.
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

  /** Forwards a local port to the same port of `host`, by default the gateway's own. Rejects if it is in use. */
  async mirror(port: number, host = "127.0.0.1"): Promise<void> {
    await this.#listen(host, port, port);
  }

  close(): void {
    this.#process.kill("SIGKILL");
  }

  async #listen(host: string, port: number, localPort = 0): Promise<number> {
    const server = createServer();
    await once(server.listen(localPort, "127.0.0.1"), "listening");
    const { port: local } = server.address() as AddressInfo;
    // Hand the listening socket to the child. It stays bound to this process's loopback interface, even though the
    // child runs in another network namespace.
    await new Promise<void>((resolve, reject) => {
      this.#process.once("exit", (code) => reject(new Error(`the gateway ended with exit code ${code}`)));
      this.#process.send({ host, port }, server, (error) => (error === null ? resolve() : reject(error)));
    });
    server.close();
    return local;
  }
}
