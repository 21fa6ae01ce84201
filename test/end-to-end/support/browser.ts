/**
 * Runs scripts in a real browser (Debian's `chromium`) and reports their results to this process. Each page gets a new
 * browser.
 */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { createServer, type IncomingMessage, type Server } from "node:http";
import {
  connect,
  createServer as createTcpServer,
  type AddressInfo,
  type Server as TcpServer,
} from "node:net";
import { text } from "node:stream/consumers";
import { TemporaryDirectory } from "../../support/guard.js";

const LOCAL = "127.0.0.1";
const PAGE = "/page";

/** A host name controlled by an attacker. */
const FOREIGN_HOST = "evil.example";

export class Browser {
  readonly #pages: Server = createServer(
    (request, response) =>
      void this.#respond(request).then((body) => {
        response.writeHead(200, { "content-type": "text/html", connection: "close" }).end(body);
      }),
  );
  #script = "";
  #reported: (result: unknown) => void = () => undefined;

  async start(): Promise<this> {
    this.#pages.listen(0, LOCAL);
    await once(this.#pages, "listening");
    return this;
  }

  async stop(): Promise<void> {
    this.#pages.closeAllConnections();
    this.#pages.close();
    await once(this.#pages, "close");
  }

  /** Returns the pages' origin for `host`, which must resolve to this machine. */
  origin(host: string): string {
    return `http://${host}:${portOf(this.#pages)}`;
  }

  /** Runs `script`, the body of an async function, on a page of `origin` and resolves to its result. */
  run(origin: string, script: string): Promise<unknown> {
    return this.#visit(`${origin}${PAGE}`, script);
  }

  /**
   * Like `run`, but after DNS rebinding. The page loads from the attacker's server at `http://<host>:<port>`, and
   * then that name points to the local `port`. A relay simulates the address change.
   */
  async runRebound(port: number, script: string, host = FOREIGN_HOST): Promise<unknown> {
    const relay = createTcpServer((client) => {
      client.on("error", () => client.destroy());
      client.once("data", (head) => {
        const target = head.toString("latin1").startsWith(`GET ${PAGE} `) ? portOf(this.#pages) : port;
        const server = connect(target, LOCAL);
        server.on("error", () => client.destroy());
        client.on("close", () => server.destroy());
        server.write(head);
        client.pipe(server).pipe(client);
      });
    });
    relay.listen(0, LOCAL);
    await once(relay, "listening");
    try {
      const rule = `MAP ${host} ${LOCAL}:${portOf(relay)}`;
      return await this.#visit(`http://${host}:${port}${PAGE}`, script, rule);
    } finally {
      relay.close();
      await once(relay, "close");
    }
  }

  async #visit(url: string, script: string, hostRule = ""): Promise<unknown> {
    this.#script = script;
    const reported = new Promise<unknown>((resolve) => (this.#reported = resolve));
    const directory = new TemporaryDirectory("covey-browser-");
    const profile = directory.path;
    const flags = [
      "--headless",
      "--no-sandbox",
      "--disable-gpu",
      "--disable-dev-shm-usage",
      "--no-first-run",
    ];
    const browser = spawn(
      "chromium",
      [...flags, `--user-data-dir=${profile}`, `--host-resolver-rules=${hostRule}`, url],
      // Give the browser its own process group, because it spawns many processes. It writes to HOME and TMPDIR,
      // and is killed before it can clean up, so both point to the profile directory.
      {
        stdio: ["ignore", "ignore", "pipe"],
        detached: true,
        env: { ...process.env, HOME: profile, TMPDIR: profile },
      },
    );
    const kill = (): void => void process.kill(-browser.pid!, "SIGKILL");
    process.once("exit", kill);
    const ended = once(browser, "close");
    const errors = text(browser.stderr);
    try {
      const early = ended.then(async () => {
        throw new Error(`the browser ended before its page reported: ${await errors}`);
      });
      return await Promise.race([reported, early]);
    } finally {
      process.off("exit", kill);
      if (browser.exitCode === null && browser.signalCode === null) kill();
      await ended;
      await directory.remove();
    }
  }

  async #respond(request: IncomingMessage): Promise<string> {
    if (request.method === "POST") {
      this.#reported(JSON.parse(await text(request)));
      return "";
    }
    if (request.url !== PAGE) return "";
    const report = `fetch("${this.origin(LOCAL)}", { method: "POST", mode: "no-cors", body: JSON.stringify(result) })`;
    return `<script type="module">const result = await (async () => { ${this.#script} })(); ${report};</script>`;
  }
}

function portOf(server: Server | TcpServer): number {
  return (server.address() as AddressInfo).port;
}
