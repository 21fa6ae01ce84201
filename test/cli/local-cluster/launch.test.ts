import { createSocket } from "node:dgram";
import { once } from "node:events";
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { createServer, type Server } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { launch, type LauncherHost } from "../../../cli/local-cluster/launch.js";
import type { LocalClusterOptions } from "../../../cli/local-cluster/options.js";
import { StartError } from "../../../core/start-error.js";
import { freePlacement } from "../../support/free-placement.js";

const FAKE_NODE = fileURLToPath(new URL("fake-node.js", import.meta.url));

let directory: string;

beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), "covey-launch-"));
});

afterEach(() => rmSync(directory, { recursive: true, force: true }));

/** A fake terminal that records output and can simulate Ctrl-C. */
class FakeHost implements LauncherHost {
  readonly lines: string[] = [];
  #stopCallbacks: (() => void)[] = [];
  #waiting: { readonly pattern: RegExp; readonly resolve: (line: string) => void }[] = [];

  line(text: string): void {
    this.lines.push(text);
    this.#waiting = this.#waiting.filter(({ pattern, resolve }) => {
      if (pattern.test(text)) resolve(text);
      return !pattern.test(text);
    });
  }

  onStopSignal(callback: () => void): void {
    this.#stopCallbacks.push(callback);
  }

  pressCtrlC(): void {
    for (const callback of this.#stopCallbacks) callback();
  }

  /** Resolves to the first matching line, waiting for it if necessary. */
  shown(pattern: RegExp): Promise<string> {
    const line = this.lines.find((each) => pattern.test(each));
    if (line !== undefined) return Promise.resolve(line);
    return new Promise((resolve) => this.#waiting.push({ pattern, resolve }));
  }
}

async function options(more: Partial<LocalClusterOptions> = {}): Promise<LocalClusterOptions> {
  return {
    nodes: 2,
    ...(await freePlacement(join(directory, "cluster"), 4)),
    readyTimeoutMs: 180_000,
    verbose: false,
    ...more,
  };
}

function run(opts: LocalClusterOptions, how = "well", who = "-") {
  const host = new FakeHost();
  return { host, exitCode: launch(opts, [process.execPath, FAKE_NODE, how, who], host) };
}

/** The process ids that the fake nodes logged. */
function pids(opts: LocalClusterOptions): number[] {
  return readdirSync(opts.data)
    .filter((name) => name.startsWith("node-"))
    .flatMap((name) => [...readFileSync(join(opts.data, name, "log"), "utf8").matchAll(/started (\d+)/g)])
    .map((match) => Number(match[1]));
}

function alive(pid: number): boolean {
  try {
    process.kill(pid, 0);
    return true;
  } catch {
    return false;
  }
}

describe("a local cluster that starts successfully", () => {
  it("shows its addresses, then that it is ready, and stops every node on Ctrl-C", async () => {
    const opts = await options();
    const { host, exitCode } = run(opts);
    await host.shown(/^covey ready/);
    expect(host.lines.at(-1)).toContain(`http://127.0.0.1:${opts.httpPort}`);
    expect(host.lines.at(-2)).toMatch(/npm pack && npm install -g \.\/covey-\d+\.\d+\.\d+.*\.tgz$/);
    expect(host.lines).toContain(`the console is at http://127.0.0.1:${opts.adminPort}/`);
    expect(host.lines.find((line) => line.startsWith("node-2"))).toMatch(
      new RegExp(`http://127.0.0.1:${opts.httpPort + 1} .*127.0.0.1:${opts.grpcPort + 1} `),
    );
    expect(pids(opts).map(alive)).toEqual([true, true]);
    host.pressCtrlC();
    host.pressCtrlC(); // npm forwards the signal, so it arrives twice.
    expect(await exitCode).toBe(0);
    expect(pids(opts).map(alive)).toEqual([false, false]);
  });

  it("restarts on the same directory with the same number of nodes, whether or not that number is given", async () => {
    const opts = await options({ nodes: 1 });
    for (const nodes of [1, undefined, 1]) {
      const { host, exitCode } = run({ ...opts, nodes });
      await host.shown(/^covey ready/);
      expect(host.lines.filter((line) => /^node-\d/.test(line))).toHaveLength(1);
      host.pressCtrlC();
      expect(await exitCode).toBe(0);
    }
  });

  it("grows by adding nodes that join instead of bootstrapping, and keeps its new size", async () => {
    const opts = await options({ nodes: 1 });
    for (const [nodes, lines] of [
      [1, 1],
      [2, 2],
      [undefined, 2],
    ] as const) {
      const { host, exitCode } = run({ ...opts, nodes });
      await host.shown(/^covey ready/);
      expect(host.lines.filter((line) => /^node-\d +http/.test(line))).toHaveLength(lines);
      const said = host.lines.filter((line) => line.startsWith("growing "));
      expect(said).toEqual(nodes === 2 ? ["growing from 1 to 2 nodes: node-2 will join"] : []);
      host.pressCtrlC();
      expect(await exitCode).toBe(0);
    }
    const marker = readFileSync(join(opts.data, "local-cluster.json"), "utf8");
    expect(JSON.parse(marker)).toEqual({ format: 1, nodes: 2, initialMembers: 1 });
  });

  it("may have a different size than before once all its nodes' data directories are deleted", async () => {
    const opts = await options();
    mkdirSync(opts.data);
    writeFileSync(join(opts.data, "local-cluster.json"), '{"format":1,"nodes":1}');
    const { host, exitCode } = run({ ...opts, nodes: 2 });
    await host.shown(/^covey ready/);
    host.pressCtrlC();
    expect(await exitCode).toBe(0);
    const marker = readFileSync(join(opts.data, "local-cluster.json"), "utf8");
    expect(JSON.parse(marker)).toEqual({ format: 1, nodes: 2, initialMembers: 2 });
  });

  it("prints the nodes' logs when asked to", async () => {
    const { host, exitCode } = run(await options({ verbose: true }));
    await host.shown(/^node-1 .*started/);
    await host.shown(/^node-2 .*started/);
    host.pressCtrlC();
    expect(await exitCode).toBe(0);
  });
});

describe("a node of a local cluster that exits", () => {
  it("during startup stops the other nodes, and its error message is shown", async () => {
    const opts = await options();
    await expect(run(opts, "fails", "node-2").exitCode).rejects.toThrow(
      /^node-2 could not start: the directory is locked by another process \(exit code 1; its log is .*node-2.log\)$/,
    );
    expect(pids(opts).some(alive)).toBe(false);
  });

  it("during startup because of a bug has its logged error shown by the launcher", async () => {
    await expect(run(await options(), "breaks", "node-1").exitCode).rejects.toThrow(
      /^node-1 could not start: unhandled error during startup: broken \(exit code 70; /,
    );
  });

  it("after startup is reported, and the other nodes keep running", async () => {
    const opts = await options();
    const { host, exitCode } = run(opts, "dies", "node-2");
    await host.shown(/^covey ready/);
    const response = fetch(`http://127.0.0.1:${opts.adminPort + 1}/die`);
    await expect(response).rejects.toThrow();
    await host.shown(/^node-2 exited \(exit code 3\)\. /);
    expect(await host.shown(/^ {2}.* start .*--name node-2/)).toContain(`--http-port ${opts.httpPort + 1}`);
    expect((await fetch(`http://127.0.0.1:${opts.adminPort}/readyz`)).status).toBe(200);
    host.pressCtrlC();
    expect(await exitCode).toBe(0);
  });

  it("makes the launcher exit too if no other node is still running", async () => {
    const opts = await options({ nodes: 1 });
    const { host, exitCode } = run(opts);
    await host.shown(/^covey ready/);
    process.kill(pids(opts)[0]!, "SIGKILL");
    expect(await exitCode).toBe(1);
    expect(host.lines.join("\n")).toContain("node-1 exited (signal SIGKILL)");
  });
});

describe("a local cluster that does not become ready", () => {
  it("is stopped after the timeout, with a message that says what it was waiting for", async () => {
    const opts = await options({ readyTimeoutMs: 5_000 });
    await expect(run(opts, "waits", "node-2").exitCode).rejects.toThrow(
      /^node-2 was not ready after 5000 ms: waiting for 2 of 3 nodes; its log is /,
    );
    expect(pids(opts).some(alive)).toBe(false);
  });

  it("stops all its nodes and exits cleanly on Ctrl-C", async () => {
    const opts = await options();
    const { host, exitCode } = run(opts, "waits", "node-2");
    await expect.poll(() => existsSync(opts.data) && pids(opts).length).toBe(2);
    host.pressCtrlC();
    expect(await exitCode).toBe(0);
    expect(host.lines.some((line) => line.startsWith("covey ready"))).toBe(false);
    expect(pids(opts).some(alive)).toBe(false);
  });
});

describe("the checks before a local cluster starts", () => {
  async function expectRefused(opts: LocalClusterOptions, message: RegExp): Promise<void> {
    const error: unknown = await run(opts).exitCode.catch((thrown: unknown) => thrown);
    expect(error).toBeInstanceOf(StartError);
    expect((error as StartError).message).toMatch(message);
    expect((error as StartError).message).not.toContain("\n");
  }

  async function withTaken(port: number, check: () => Promise<void>): Promise<void> {
    const server: Server = createServer().listen(port, "127.0.0.1");
    await once(server, "listening");
    await check().finally(() => server.close());
  }

  it("a port in use is reported with its purpose and its flag, and nothing is written", async () => {
    const opts = await options();
    await withTaken(opts.grpcPort + 1, () =>
      expectRefused(
        opts,
        new RegExp(
          `^gRPC of node-2 cannot listen on 127.0.0.1:${opts.grpcPort + 1}: the port is in use; .*--grpc-port$`,
        ),
      ),
    );
    expect(existsSync(opts.data)).toBe(false);
  });

  it("a gossip port counts as in use even if only its UDP port is taken", async () => {
    const opts = await options();
    const socket = createSocket("udp4");
    socket.bind(opts.gossipPort, "127.0.0.1");
    await once(socket, "listening");
    await expectRefused(opts, /^gossip of node-1 cannot listen on .*: the port is in use; .*--gossip-port$/);
    socket.close();
  });

  it("overlapping port ranges are refused", async () => {
    const opts = await options();
    await expectRefused(
      { ...opts, grpcPort: opts.httpPort + 1 },
      /^gRPC of node-1 and the DynamoDB endpoint of node-2 would both need port \d+: change --http-port$/,
    );
  });

  it("ports above the highest port number are refused", async () => {
    await expectRefused(
      { ...(await options()), httpPort: 65_535 },
      /^the DynamoDB endpoint of node-2 would need port 65536, but the highest port is 65535: lower --http-port$/,
    );
  });

  it("a directory that holds unrelated files is left alone", async () => {
    const opts = await options();
    mkdirSync(opts.data);
    writeFileSync(join(opts.data, "thesis.txt"), "");
    await expectRefused(opts, /contains other files \("thesis\.txt"\): choose .*--data$/);
    expect(readdirSync(opts.data)).toEqual(["thesis.txt"]);
  });

  it.each([
    "{",
    "null",
    '{"format":2,"nodes":3}',
    '{"format":1,"nodes":0}',
    '{"format":1,"nodes":2,"initialMembers":3}',
  ])(
    "a directory whose local-cluster.json is invalid or from another version is refused: %s",
    async (marker) => {
      const opts = await options();
      mkdirSync(opts.data);
      writeFileSync(join(opts.data, "local-cluster.json"), marker);
      await expectRefused(opts, /local-cluster\.json (cannot be read|was written by another version)/);
    },
  );

  it("a path that cannot be a directory is refused", async () => {
    const file = join(directory, "file");
    writeFileSync(file, "");
    await expectRefused(await options({ data: file }), /file cannot be used: it is not a directory; choose/);
    await expectRefused(
      await options({ data: join(file, "below") }),
      /cannot be used: it is not a directory/,
    );
  });

  it("asking for fewer nodes than the directory has is refused, because they hold part of the data", async () => {
    const opts = await options();
    mkdirSync(join(opts.data, "node-1"), { recursive: true });
    writeFileSync(join(opts.data, "local-cluster.json"), '{"format":1,"nodes":2}');
    await expectRefused(
      { ...opts, nodes: 1 },
      /contains a cluster of 2 nodes and cannot be started with 1, /,
    );
  });
});

it("--regions is refused if it would rename an existing cluster, or if the regions' ports would overlap", async () => {
  const opts = await options();
  const { host, exitCode } = run(opts);
  await host.shown(/^covey ready/);
  host.pressCtrlC();
  await exitCode;
  await expect(run({ ...opts, regions: ["eu-west-1"] }).exitCode).rejects.toThrow(
    "name its region, us-east-1, first",
  );
  const regions = ["us-east-1", "eu-west-1"];
  await expect(run({ ...opts, regions, nodes: 11 }).exitCode).rejects.toThrow("at most 10 nodes");
  await expect(run({ ...opts, regions, grpcPort: opts.httpPort + 10 }).exitCode).rejects.toThrow(
    "node-1 in eu-west-1 would both need",
  );
});
