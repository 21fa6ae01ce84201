/** A TCP proxy that simulates a network partition by keeping connections open without forwarding data. */
import { connect, createServer, type AddressInfo, type Server, type Socket } from "node:net";

export class CutProxy {
  readonly #server: Server;
  readonly #pairs = new Set<{ client: Socket; upstream: Socket }>();
  /** Connections accepted so far. */
  connections = 0;

  static async start(targetAddress: string): Promise<CutProxy> {
    const proxy = new CutProxy(Number(targetAddress.split(":")[1]));
    await new Promise<void>((resolve) => proxy.#server.listen(0, "127.0.0.1", resolve));
    return proxy;
  }

  private constructor(targetPort: number) {
    this.#server = createServer((client) => {
      this.connections++;
      const pair = { client, upstream: connect(targetPort, "127.0.0.1") };
      this.#pairs.add(pair);
      pair.client.pipe(pair.upstream).pipe(pair.client);
      for (const socket of [pair.client, pair.upstream]) {
        socket.on("error", () => socket.destroy());
      }
    });
  }

  get address(): string {
    return `127.0.0.1:${(this.#server.address() as AddressInfo).port}`;
  }

  /** Stops forwarding on existing connections from index `from` on, but keeps them open. New connections still work. */
  hang(from = 0): void {
    for (const { client, upstream } of [...this.#pairs].slice(from)) {
      client.unpipe();
      upstream.unpipe();
      client.pause();
      upstream.pause();
    }
  }

  /** Closes the dialing side's connections. The other side's stay open and go silent. */
  dropClients(): void {
    for (const { client, upstream } of this.#pairs) {
      client.unpipe();
      upstream.unpipe();
      client.destroy();
    }
  }

  /** Closes both sides' connections, as when a process is killed. */
  drop(): void {
    for (const { client, upstream } of this.#pairs) {
      client.destroy();
      upstream.destroy();
    }
    this.#pairs.clear();
  }

  async stop(): Promise<void> {
    this.drop();
    await new Promise((resolve) => this.#server.close(resolve));
  }
}
