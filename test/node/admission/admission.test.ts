/** Admission in virtual time (S23), in front of a server that does a fixed amount of work in each millisecond. */
import { describe, expect, it } from "vitest";
import { CoveyError } from "../../../core/errors.js";
import { Admission, type AdmissionRequest, type Ticket } from "../../../node/admission/admission.js";
import { ManualClock } from "../../support/manual-clock.js";

const MEGABYTE = 1024 * 1024;

interface Outcome {
  readonly arrivedMs: number;
  startedMs?: number;
  endedMs?: number;
  error?: unknown;
}

/** `workMs` is how long the request takes the server. With Infinity, it waits for something else and never ends. */
type Sent = Partial<AdmissionRequest> & {
  readonly workMs?: number;
  readonly resultBytes?: number;
  readonly isUnparsed?: true;
};

class Server {
  readonly clock = new ManualClock();
  readonly admission = new Admission({
    clock: this.clock,
    costMax: 256,
    idleMs: () => this.#idleMs,
    contention: () => this.contention,
  });
  contention = 1;
  /** First come, first served. */
  readonly #running: { ticket: Ticket; outcome: Outcome; leftMs: number; resultBytes: number }[] = [];
  #idleMs = 0;

  send({ workMs = 1, resultBytes = 0, isUnparsed, ...request }: Sent = {}): Outcome {
    const arrivedMs = this.clock.nowMs;
    const outcome: Outcome = { arrivedMs };
    const start = (ticket: Ticket): void => {
      outcome.startedMs = this.clock.nowMs;
      if (workMs < Infinity) this.#running.push({ ticket, outcome, leftMs: workMs, resultBytes });
    };
    const admitted = this.admission[isUnparsed ? "admitUnparsed" : "admit"]({
      owner: "noisy",
      table: "a",
      operation: "PutItem",
      isRead: false,
      requestBytes: 400,
      itemCount: 1,
      resultBytesMax: () => 0,
      arrivedMs,
      startByMs: arrivedMs + 5_000,
      isClientGone: () => false,
      ...request,
    });
    if (admitted instanceof Promise) admitted.then(start, (error: unknown) => (outcome.error = error));
    else start(admitted);
    return outcome;
  }

  sendMany(count: number, request?: Sent): Outcome[] {
    return Array.from({ length: count }, () => this.send(request));
  }

  /** Calls `eachMs` at the start of each millisecond. Each millisecond is one turn. */
  async run(ms: number, eachMs?: (ms: number) => void): Promise<void> {
    for (let i = 0; i < ms; i++) {
      eachMs?.(i);
      this.#idleMs += this.#work(1);
      this.clock.advance(1);
      await new Promise((resolve) => setImmediate(resolve));
    }
  }

  /** Returns the unused time. */
  #work(ms: number): number {
    for (let first = this.#running[0]; first !== undefined && ms > 0; first = this.#running[0]) {
      const used = Math.min(ms, first.leftMs);
      ms -= used;
      first.leftMs -= used;
      if (first.leftMs > 0) break;
      this.#running.shift();
      first.outcome.endedMs = this.clock.nowMs;
      this.admission.finish(first.ticket, first.resultBytes);
    }
    return ms;
  }
}

const started = (outcomes: readonly Outcome[]) =>
  outcomes.filter(({ startedMs }) => startedMs !== undefined).length;
const throttled = (outcomes: readonly Outcome[]) => outcomes.filter(({ error }) => error !== undefined);
const served = (outcomes: readonly Outcome[]) => outcomes.filter(({ endedMs }) => endedMs !== undefined);
const slowestMs = (outcomes: readonly Outcome[]) =>
  Math.max(...outcomes.map(({ arrivedMs, endedMs = Infinity }) => endedMs - arrivedMs));
const SCAN = { operation: "Scan", isRead: true, resultBytesMax: () => 2 * MEGABYTE };

describe("admission control with a single client", () => {
  it("serves a burst in order, without refusing any request", async () => {
    const server = new Server();
    const burst = server.sendMany(3_000);
    expect(started(burst)).toBe(256);
    await server.run(3_000);
    expect(burst.map(({ endedMs }) => endedMs! - burst[0]!.endedMs!)).toEqual(burst.map((_, i) => i));
  });

  it.each([2, 4])(
    "keeps full throughput and sub-second latency when offered %i times the node's capacity",
    async (times) => {
      const server = new Server();
      await server.run(2_000, () => server.sendMany(times));
      const steady: Outcome[] = [];
      await server.run(2_000, () => steady.push(...server.sendMany(times)));
      await server.run(1_000);
      expect(server.admission.stats.waiting).toBe(0);
      expect(slowestMs(served(steady))).toBeLessThan(1_000);
      expect(served(steady).length).toBeGreaterThan(1_900);
      await server.run(50);
      expect(served(steady).length + throttled(steady).length).toBe(steady.length);
      const { error } = throttled(steady)[0]!;
      expect(error).toBeInstanceOf(CoveyError);
      expect(error).toMatchObject({ code: "ThrottlingException", outcome: "none" });
    },
  );

  it("rejects excess requests promptly under overload, but slows down clients that retry immediately", async () => {
    const server = new Server();
    await server.run(2_000, () => server.sendMany(2));
    const lastTurn = server.sendMany(10);
    await server.run(1);
    expect(throttled(lastTurn).length).toBeGreaterThan(5);

    const connections = server.sendMany(1_000);
    const before = server.admission.stats.throttled;
    await server.run(500, () => {
      for (const [i, { error, endedMs }] of connections.entries())
        if (error !== undefined || endedMs !== undefined) connections[i] = server.send();
    });
    expect(server.admission.stats.throttled - before).toBeLessThan(2_000);
  });

  it("serves all large requests from a few connections, one at a time", async () => {
    const server = new Server();
    const batches = server.sendMany(8, { requestBytes: 10 * MEGABYTE, workMs: 500, isUnparsed: true });
    await server.run(499);
    expect(started(batches)).toBe(1);
    await server.run(3_600);
    expect(served(batches)).toHaveLength(8);
  });

  it("never throttles a client with 50 connections (the SDK's default), even if its requests are slow", async () => {
    const server = new Server();
    const scan = { ...SCAN, resultBytes: MEGABYTE, workMs: 40 };
    const connections = server.sendMany(50, scan);
    await server.run(1_500, () => {
      for (const [i, { endedMs }] of connections.entries())
        if (endedMs !== undefined) connections[i] = server.send(scan);
    });
    expect(server.admission.stats.throttled).toBe(0);
  });

  it("starts a limited number of requests per event loop turn, even if they finish instantly", async () => {
    const server = new Server();
    const reads = server.sendMany(1_000, { isRead: true, workMs: 0 });
    await server.run(1);
    expect(started(reads)).toBe(2 * 256);
  });
});

describe("admission control's estimate of a request's cost", () => {
  it("assumes the largest possible result until a request of its kind has finished", async () => {
    const server = new Server();
    const queries = server.sendMany(100, { ...SCAN, resultBytes: 1_000, workMs: 10 });
    expect(started(queries)).toBe(1);
    await server.run(11);
    expect(started(queries)).toBe(100);
  });

  it("is not lowered by an earlier request that failed", async () => {
    const server = new Server();
    server.send({ ...SCAN, resultBytes: 0 });
    await server.run(5);
    expect(started(server.sendMany(100, SCAN))).toBe(1);
  });

  it("grows with the number of items in a batch, however small they are", () => {
    expect(started(new Server().sendMany(100, { itemCount: 25 }))).toBe(11);
  });

  it("is the result size observed per item, multiplied by the number of items in the batch", async () => {
    const server = new Server();
    server.send({ ...SCAN, resultBytes: 40_000 });
    await server.run(5);
    expect(started(server.sendMany(100, { ...SCAN, itemCount: 25 }))).toBe(1);
  });

  it("depends on the size of earlier results for the same table and operation", async () => {
    const server = new Server();
    const get = { operation: "GetItem", isRead: true };
    server.sendMany(1, { ...get, resultBytes: 400_000 });
    server.sendMany(1, { ...get, table: "b", resultBytes: 400 });
    await server.run(5);
    expect(started(server.sendMany(100, get))).toBe(3);
    expect(started(server.sendMany(100, { ...get, table: "b" }))).toBe(100);
  });
});

describe("admission control while one principal floods the node", () => {
  it.each([
    ["another principal", { owner: "quiet" }],
    ["another table of the same principal", { table: "b" }],
  ])("light traffic from %s is never throttled and keeps a low latency", async (_, quiet) => {
    const server = new Server();
    const [ofNoisy, ofQuiet]: [Outcome[], Outcome[]] = [[], []];
    await server.run(3_000, (ms) => {
      ofNoisy.push(...server.sendMany(4));
      if (ms % 20 === 0) ofQuiet.push(server.send(quiet));
    });
    expect(served(ofNoisy).length).toBeGreaterThan(2_800);
    await server.run(100);
    expect(throttled(ofQuiet)).toEqual([]);
    expect(slowestMs(ofQuiet.slice(50))).toBeLessThan(40);
    await server.run(3_000);
    expect(server.admission.bound).toBe(256);
  });

  it("spreading the flood over many tables does not delay another principal's requests", async () => {
    const server = new Server();
    const ofQuiet: Outcome[] = [];
    await server.run(1_000, (ms) => {
      for (let i = 0; i < 4; i++) server.send({ table: `t${(4 * ms + i) % 500}` });
      if (ms >= 600 && ms % 20 === 0) ofQuiet.push(server.send({ owner: "quiet" }));
    });
    await server.run(100);
    expect(slowestMs(ofQuiet)).toBeLessThan(40);
  });

  it("the principal's small requests do not wait for its large ones, nor its reads for its writes", () => {
    const server = new Server();
    server.sendMany(50, SCAN);
    expect(started(server.sendMany(1))).toBe(1);
    server.sendMany(1_000);
    expect(started(server.sendMany(1, { operation: "GetItem", isRead: true }))).toBe(1);
  });

  it.each([
    ["run one after another on a machine with spare cores", 1, true, 10],
    ["run one after another on a busy machine that they have to themselves", 2, false, 10],
    ["rest after each one on a busy machine", 2, true, 2],
  ])(
    "runs large requests back to back, pausing between them only if the CPU is contended and others need it (they %s)",
    async (_, contention, isShared, count) => {
      const server = new Server();
      server.contention = contention;
      const scans = server.sendMany(20, { ...SCAN, resultBytes: MEGABYTE, workMs: 100 });
      await server.run(1_050, (ms) => {
        if (isShared && ms % 50 === 0) server.send({ owner: "quiet", workMs: 0 });
      });
      expect(served(scans)).toHaveLength(count);
    },
  );

  it("pauses after a large request to let small ones run, even if it took over a second", async () => {
    const server = new Server();
    server.contention = 2;
    const scans = server.sendMany(2, {
      ...SCAN,
      resultBytes: MEGABYTE,
      requestBytes: 4 * MEGABYTE,
      workMs: 1_200,
    });
    const quiet = (ms: number) => ms % 50 === 0 && server.send({ owner: "quiet", workMs: 0 });
    await server.run(1_500, quiet);
    expect(started(scans)).toBe(1);
  });

  it("does not pause between large requests when no small requests are competing", async () => {
    const server = new Server();
    server.contention = 2;
    const scan = (table: string) =>
      server.sendMany(10, { ...SCAN, table, resultBytes: MEGABYTE, workMs: 100 });
    const scans = [...scan("a"), ...scan("b")];
    await server.run(1_050);
    expect(served(scans)).toHaveLength(10);
  });

  it("does not lower the concurrency limit if requests are slow but the CPU is idle, as with a slow disk", async () => {
    const server = new Server();
    await server.run(200, () => server.send({ table: String(server.clock.nowMs % 2), workMs: Infinity }));
    expect(server.admission.bound).toBe(256);
  });
});

describe("a request queued by admission control", () => {
  it("eventually starts if the running requests are all stuck, as when they wait for a frozen node", async () => {
    const server = new Server();
    server.sendMany(256, { workMs: Infinity });
    const healthy = server.sendMany(500);
    await server.run(200);
    expect(started(healthy)).toBe(0);
    await server.run(700);
    expect(served(healthy)).toHaveLength(500);
  });

  it("stays queued while the running requests are slow but still completing", async () => {
    const server = new Server();
    server.send({ workMs: 300, resultBytes: 2 });
    const slow = server.sendMany(2_000, { workMs: 10, resultBytes: 2 });
    await server.run(1_500);
    expect(started(slow)).toBeLessThan(2 * 256);
  });

  it("is throttled if the requests ahead of it already use too much memory", async () => {
    const server = new Server();
    const puts = Array.from({ length: 200 }, (_, i) => server.send({ table: `t${i}`, requestBytes: 50_000 }));
    await server.run(200);
    expect(throttled(puts)).toHaveLength(12);
  });

  it("is dropped if its client has disconnected", async () => {
    const server = new Server();
    let isGone = false;
    server.sendMany(256);
    const abandoned = server.sendMany(10, { isClientGone: () => isGone });
    const next = server.sendMany(1);
    isGone = true;
    await server.run(300);
    expect([started(abandoned), throttled(abandoned).length, served(next).length]).toEqual([0, 10, 1]);
    expect(server.admission.stats).toMatchObject({ abandoned: 10, throttled: 0, waiting: 0 });
  });

  it("is dropped on disconnect or throttled at its deadline even if it is not first in the queue", async () => {
    const server = new Server();
    server.sendMany(2, { ...SCAN, workMs: 1_000 });
    server.send({ ...SCAN, isClientGone: () => true });
    server.send({ ...SCAN, startByMs: server.clock.nowMs + 10 });
    await server.run(50);
    expect(server.admission.stats).toMatchObject({ abandoned: 1, throttled: 1, waiting: 1 });
  });

  it("is throttled if it cannot start early enough to meet its deadline", async () => {
    const server = new Server();
    server.send({ ...SCAN, workMs: 1_000 });
    const late = server.sendMany(1, { ...SCAN, startByMs: server.clock.nowMs + 100 });
    await server.run(150);
    expect([started(late), throttled(late).length]).toEqual([0, 1]);
  });
});
