import { afterEach, beforeEach, expect, it } from "vitest";
import type { Clock } from "../../../core/clock.js";
import { DiskHeartbeat } from "../../../storage/directory/disk-heartbeat.js";
import type { FileSync } from "../../../storage/directory/file-sync.js";
import { makeDirectory, removeDirectory } from "../rocks-directory.js";

/** A fake clock and disk that the test controls manually. */
class Bench implements Pick<FileSync, "writeDurably"> {
  nowMs = 0;
  readonly failures: unknown[] = [];
  readonly #waiting: { resolve: () => void; reject: (error: Error) => void }[] = [];
  #every: () => void = () => undefined;
  #asked: () => void = () => undefined;

  readonly clock: Clock = {
    wallMs: () => this.nowMs,
    monotonicMs: () => this.nowMs,
    after: () => () => undefined,
    every: (_, callback) => {
      this.#every = callback;
      return () => (this.#every = () => undefined);
    },
    atTurnEnd: (callback) => void setImmediate(callback),
  };

  writeDurably(): Promise<void> {
    this.#asked();
    return new Promise((resolve, reject) => this.#waiting.push({ resolve, reject }));
  }

  /** Triggers a heartbeat and resolves once it has issued its disk write. */
  beat(): Promise<void> {
    return new Promise((resolve) => {
      this.#asked = resolve;
      this.#every();
    });
  }

  respond(error?: Error): Promise<void> {
    for (const { resolve, reject } of this.#waiting.splice(0)) {
      if (error === undefined) resolve();
      else reject(error);
    }
    return new Promise((resolve) => setImmediate(resolve));
  }
}

let directory: string;
let bench: Bench;
let heartbeat: DiskHeartbeat;

beforeEach(async () => {
  directory = await makeDirectory();
  bench = new Bench();
  heartbeat = await DiskHeartbeat.start({
    directory,
    clock: bench.clock,
    fileSync: bench,
    onFailure: (cause) => bench.failures.push(cause),
  });
});

afterEach(async () => {
  await bench.respond();
  await heartbeat.stop();
  await removeDirectory(directory);
});

it("the disk health check reports how long its test write has hung, and zero once it completes", async () => {
  expect(heartbeat.silentMs).toBe(0);
  await bench.beat();
  bench.nowMs += 4_000;
  expect(heartbeat.silentMs).toBe(4_000);
  await bench.respond();
  expect(heartbeat.silentMs).toBe(0);
  await bench.beat();
  bench.nowMs += 10;
  expect(heartbeat.silentMs).toBe(10);
});

it("the disk health check reports an I/O error as a failure, but not a full disk", async () => {
  await bench.beat();
  await bench.respond(Object.assign(new Error("no space left on device"), { code: "ENOSPC" }));
  expect(bench.failures).toEqual([]);
  await bench.beat();
  const failure = Object.assign(new Error("i/o error"), { code: "EIO" });
  await bench.respond(failure);
  expect(bench.failures).toEqual([failure]);
  expect(heartbeat.silentMs).toBe(0);
});

it("the disk health check fails to start in a directory that is not writable", async () => {
  const options = { directory: `${directory}/missing`, clock: bench.clock, onFailure: () => undefined };
  await expect(DiskHeartbeat.start(options)).rejects.toMatchObject({ code: "DirectoryNotWritable" });
});
