import { EventEmitter } from "node:events";
import { describe, expect, it } from "vitest";
import type { Clock } from "../../core/clock.js";
import { resolveConfig } from "../../node/config/resolve.js";
import { createLogger } from "../../node/logging.js";
import {
  runNodeProcess,
  type ProcessHost,
  type RunningNode,
  type StartNode,
} from "../../node/node-process.js";
import { StartError } from "../../core/start-error.js";
import { StoreFailedError } from "../../storage/errors.js";
import { FailedAssertion } from "../../replication/consensus/assertion.js";

/** A fake process that records its errors and exit codes. */
class FakeHost extends EventEmitter implements ProcessHost {
  readonly stdin = Object.assign(new EventEmitter(), { resume: () => this.stdin }) as never;
  readonly errors: string[] = [];
  readonly stderr = { write: (text: string) => this.errors.push(text) > 0 };
  readonly exitCodes: number[] = [];
  readonly exited: Promise<number>;
  #resolveExited!: (code: number) => void;

  constructor() {
    super();
    this.exited = new Promise((resolve) => (this.#resolveExited = resolve));
  }

  exit(code: number): void {
    this.exitCodes.push(code);
    this.#resolveExited(code);
  }
}

/** A clock that only advances when the test says so. */
class StoppedClock implements Clock {
  nowMs = 0;
  readonly #timers = new Set<{ readonly atMs: number; readonly callback: () => void }>();

  wallMs(): number {
    return this.nowMs;
  }

  monotonicMs(): number {
    return this.nowMs;
  }

  after(delayMs: number, callback: () => void): () => void {
    const timer = { atMs: this.nowMs + delayMs, callback };
    this.#timers.add(timer);
    return () => this.#timers.delete(timer);
  }

  every(): () => void {
    throw new Error("not used here");
  }

  atTurnEnd(): void {
    throw new Error("not used here");
  }

  pass(durationMs: number): void {
    this.nowMs += durationMs;
    for (const timer of this.#timers) {
      if (timer.atMs > this.nowMs) continue;
      this.#timers.delete(timer);
      timer.callback();
    }
  }
}

function launch(startNode: StartNode, stopWithParent = false) {
  const host = new FakeHost();
  const clock = new StoppedClock();
  const lines: Record<string, unknown>[] = [];
  const done = runNodeProcess({
    host,
    clock,
    config: resolveConfig({ flags: { dataDirectory: "unused" }, environment: {} }).config,
    logger: createLogger(
      { level: "info", node: "test" },
      { write: (line) => void lines.push(JSON.parse(line)) },
    ),
    startNode,
    stopWithParent,
  });
  return { host, clock, lines, done };
}

const never = new Promise<never>(() => undefined);

function nodeThatStops(): RunningNode & { stops: number } {
  return {
    stops: 0,
    refused: never,
    whenReady: () => never,
    stop() {
      this.stops++;
      return Promise.resolve();
    },
  };
}

describe("a node that cannot continue", () => {
  it.each([
    ["store-fenced", 1],
    ["removed", 0],
  ] as const)(
    "because it was removed or its data directory was banned (%s) stops, says why in one line, and exits with %i",
    async (problem, exitCode) => {
      const node = {
        ...nodeThatStops(),
        refused: Promise.resolve(new StartError(problem, "it was removed")),
      };
      const { host, done } = launch(() => Promise.resolve(node));
      await done;
      expect(await host.exited).toBe(exitCode);
      expect(host.errors).toEqual(["covey: it was removed\n"]);
      expect(node.stops).toBe(1);
    },
  );
});

describe("a signal to the node's process", () => {
  it.each(["SIGINT", "SIGTERM", "SIGHUP"])(
    "(%s) shuts the node down once, even if sent twice in quick succession, and the exit code is 0",
    async (signal) => {
      const node = nodeThatStops();
      const { host, done } = launch(() => Promise.resolve(node));
      await done;
      host.emit(signal);
      host.emit(signal);
      expect(await host.exited).toBe(0);
      expect(node.stops).toBe(1);
    },
  );

  it("that is repeated a second into the shutdown ends the process immediately", async () => {
    const { host, clock, done } = launch(() =>
      Promise.resolve({ refused: never, whenReady: () => never, stop: () => never }),
    );
    await done;
    host.emit("SIGINT");
    clock.pass(100);
    host.emit("SIGINT");
    expect(host.exitCodes).toEqual([]);
    clock.pass(1_000);
    host.emit("SIGINT");
    expect(host.exitCodes).toEqual([130]);
  });

  it("during startup stops the node once it has started", async () => {
    const node = nodeThatStops();
    let finishStart: (node: RunningNode) => void = () => undefined;
    const { host } = launch(() => new Promise((resolve) => (finishStart = resolve)));
    host.emit("SIGTERM");
    finishStart(node);
    expect(await host.exited).toBe(0);
    expect(node.stops).toBe(1);
  });

  it("ends the process with code 70 if the shutdown hangs", async () => {
    const { host, clock, done } = launch(() =>
      Promise.resolve({ refused: never, whenReady: () => never, stop: () => never }),
    );
    await done;
    host.emit("SIGTERM");
    clock.pass(60_000);
    expect(host.exitCodes).toEqual([70]);
  });
});

describe("the exit of the parent process", () => {
  it("stops a node that was started with --stop-with-parent", async () => {
    const { host, done } = launch(() => Promise.resolve(nodeThatStops()), true);
    await done;
    (host.stdin as EventEmitter).emit("close");
    expect(await host.exited).toBe(0);
  });
});

describe("a failure in the node's process", () => {
  it("that the operator can fix prints one line and exits with code 1", async () => {
    const { host, lines, done } = launch(() =>
      Promise.reject(new StartError("port-taken", "the port is in use")),
    );
    await done;
    expect(host.errors).toEqual(["covey: the port is in use\n"]);
    expect(host.exitCodes).toEqual([1]);
    expect(lines).toEqual([]);
  });

  it("caused by a bug during startup is logged with its stack and exits with code 70", async () => {
    const { host, lines, done } = launch(() => Promise.reject(new TypeError("broken")));
    await done;
    expect(host.exitCodes).toEqual([70]);
    expect(lines[0]).toMatchObject({ level: "fatal", err: { type: "TypeError", message: "broken" } });
  });

  it.each(["uncaughtException", "unhandledRejection"])(
    "that no code catches (%s) is logged as fatal and exits with code 70",
    async (event) => {
      const { host, lines, done } = launch(() => Promise.resolve(nodeThatStops()));
      await done;
      host.emit(event, new Error("lost"));
      expect(host.exitCodes).toEqual([70]);
      expect(lines[0]).toMatchObject({ level: "fatal", err: { message: "lost" } });
    },
  );

  it("caused by a failed assertion logs the violated invariant and exits with code 70", async () => {
    const { host, lines, done } = launch(() => Promise.resolve(nodeThatStops()));
    await done;
    host.emit("uncaughtException", new FailedAssertion("R4", "entry 7 is missing", 3));
    expect(host.exitCodes).toEqual([70]);
    expect(JSON.stringify(lines[0])).toContain(
      "bug in Covey: rule R4 is broken in partition 3: entry 7 is missing",
    );
  });

  it("caused by the disk is logged and printed in one line, and exits with code 74", async () => {
    const { host, lines, done } = launch(() => Promise.resolve(nodeThatStops()));
    await done;
    host.emit("uncaughtException", new StoreFailedError(new Error("EIO: i/o error, fdatasync")));
    expect(host.exitCodes).toEqual([74]);
    expect(host.errors).toEqual([
      expect.stringMatching(/^covey: the store failed: EIO: i\/o error, fdatasync \(data directory .+\)\n$/),
    ]);
    expect(lines).toHaveLength(1);
    expect(lines[0]).toMatchObject({ level: "fatal", code: "StoreFailed" });
  });

  it("during shutdown exits with code 70, the code for a bug", async () => {
    const { host, done } = launch(() =>
      Promise.resolve({
        refused: never,
        whenReady: () => never,
        stop: () => Promise.reject(new Error("stuck")),
      }),
    );
    await done;
    host.emit("SIGTERM");
    expect(await host.exited).toBe(70);
  });
});
