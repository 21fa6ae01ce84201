/** A TCP proxy that can hold its traffic, so that a test can stop a command at a known point on a machine of any speed. */
import { once } from "node:events";
import { connect, createServer, type AddressInfo, type Socket } from "node:net";

export class Gate {
  readonly #server = createServer((socket) => this.#accept(socket));
  readonly #sockets = new Set<Socket>();
  readonly #target: URL;
  #bytesLeft = Infinity;
  #onHold = (): void => undefined;

  static async start(endpoint: string): Promise<Gate> {
    const gate = new Gate(new URL(endpoint));
    await once(gate.#server.listen(0, "127.0.0.1"), "listening");
    return gate;
  }

  private constructor(target: URL) {
    this.#target = target;
  }

  get endpoint(): string {
    return `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}`;
  }

  /** Lets about this many more bytes through, counting both directions. Resolves when it holds the rest. */
  pass(bytes: number): Promise<void> {
    this.#bytesLeft = bytes;
    for (const socket of this.#sockets) socket.resume();
    return new Promise((resolve) => (this.#onHold = resolve));
  }

  open(): void {
    void this.pass(Infinity);
  }

  /** Drops the connections with what it holds of them, and opens. */
  reset(): void {
    for (const socket of this.#sockets) socket.destroy();
    this.open();
  }

  close(): void {
    this.reset();
    this.#server.close();
  }

  #accept(client: Socket): void {
    const server = connect(Number(this.#target.port), this.#target.hostname);
    for (const [from, to] of [
      [client, server],
      [server, client],
    ] as const) {
      this.#sockets.add(from.setNoDelay());
      from.on("error", () => undefined);
      from.on("close", () => {
        this.#sockets.delete(from);
        to.destroy();
      });
      from.on("data", (chunk: Buffer) => {
        to.write(chunk);
        if ((this.#bytesLeft -= chunk.length) > 0) return;
        for (const socket of this.#sockets) socket.pause();
        this.#onHold();
      });
      if (this.#bytesLeft <= 0) from.pause();
    }
  }
}
