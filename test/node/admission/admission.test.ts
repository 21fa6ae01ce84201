/** Admission in virtual time (S23), in front of a server that does a fixed amount of work in each millisecond. */
import { describe, expect, it } from "vitest";
import { CoveyError } from "../../../core/errors.js";
import { Scheduler, SLICE_MS } from "../../../core/scheduler.js";
import { Admission, type AdmissionRequest } from "../../../node/admission/admission.js";
import { ManualClock } from "../../support/manual-clock.js";

const MEGABYTE = 1024 * 1024;

interface Outcome {
  readonly arrivedMs: number;
  startedMs?: number;
  endedMs?: number;
  error?: unknown;
}

type Sent = Partial<AdmissionRequest> & {
  readonly owner?: string;
  /** How long the request takes the server. With Infinity, it waits for something else and never ends. */
  readonly workMs?: number;
  /** The part of `workMs` that its steps are charged for. The rest is like time on the disk. */
  readonly measuredPart?: number;
  readonly resultBytes?: number;
  readonly isUnparsed?: true;
};

class Server {
  readonly clock = new ManualClock();
  readonly scheduler = new Scheduler(this.clock);
  readonly admission = new Admission({ clock: this.clock, costMax: 256, contention: () => this.contention });
  contention = 1;
  /** First come, first served. */
  readonly #running: { leftMs: number; charge: (ms: number) => void; finish: () => void }[] = [];

  send({
    owner = "noisy",
    workMs = 1,
    measuredPart = 0,
    resultBytes = 0,
    isUnparsed,
    ...request
  }: Sent = {}): Outcome {
    const arrivedMs = this.clock.nowMs;
    const outcome: Outcome = { arrivedMs };
    const slice = this.scheduler.sliceOf(owner);
    const ticket = this.admission[isUnparsed ? "ticketForUnparsed" : "ticketFor"]({
      slice,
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
    const finish = (): void => {
      outcome.endedMs = this.clock.nowMs;
      ticket.finish(resultBytes);
    };
    const start = (): void => {
      outcome.startedMs = this.clock.nowMs;
      if (workMs < Infinity)
        this.#running.push({ leftMs: workMs, charge: (ms) => slice.spend(ms * measuredPart), finish });
    };
    if (ticket.tryToStart()) start();
    else ticket.wait(start, (error) => (outcome.error = error));
    return outcome;
  }

  sendMany(count: number, request?: Sent): Outcome[] {
    return Array.from({ length: count }, () => this.send(request));
  }

  /** Calls `eachMs` at the start of each millisecond. Each millisecond is one turn. */
  async run(ms: number, eachMs?: (ms: number) => void): Promise<void> {
    for (let i = 0; i < ms; i++) {
      eachMs?.(i);
      this.#work(1);
      this.clock.advance(1);
      await new Promise((resolve) => setImmediate(resolve));
    }
  }

  #work(ms: number): void {
    for (let first = this.#running[0]; first !== undefined && ms > 0; first = this.#running[0]) {
      const used = Math.min(ms, first.leftMs);
      ms -= used;
      first.leftMs -= used;
      first.charge(used);
      if (first.leftMs > 0) break;
      this.#running.shift();
      first.finish();
    }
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

  it("rejects excess requests promptly under mild overload, but slows down clients that retry immediately", async () => {
    const server = new Server();
    await server.run(4_000, (ms) => server.sendMany(ms % 5 === 0 ? 2 : 1));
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

  it("grows with the time that earlier requests took, even if they were small and failed", async () => {
    const server = new Server();
    server.sendMany(16, { workMs: 50, measuredPart: 1 });
    await server.run(801);
    expect(started(server.sendMany(100))).toBe(2);
  });

  it("hardly grows after one request during which the process was paused", async () => {
    const server = new Server();
    server.send({ workMs: 3_000, measuredPart: 1 });
    await server.run(3_001);
    expect(started(server.sendMany(100))).toBeGreaterThan(16);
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
  it.each([1, 500])("keeps its backlog short for another principal (flooded tables: %i)", async (tables) => {
    const server = new Server();
    const [ofNoisy, ofQuiet]: [Outcome[], Outcome[]] = [[], []];
    await server.run(3_000, (ms) => {
      for (let i = 0; i < 4; i++)
        ofNoisy.push(server.send({ table: `t${(4 * ms + i) % tables}`, measuredPart: 0.2 }));
      if (ms % 20 === 0) ofQuiet.push(server.send({ owner: "quiet", measuredPart: 0.2 }));
    });
    expect(served(ofNoisy).length).toBeGreaterThan(2_800);
    await server.run(100);
    expect(throttled(ofQuiet)).toEqual([]);
    expect(slowestMs(ofQuiet.slice(50))).toBeLessThan(80);
  });

  it("starts a request for another of its tables before the backlog of the flooded one", async () => {
    const server = new Server();
    server.sendMany(2_000);
    const other = server.sendMany(1, { table: "b" });
    await server.run(3);
    expect(started(other)).toBe(1);
  });

  it("starts none of its requests while it has no time, and all in the next turn", async () => {
    const server = new Server();
    const slice = server.scheduler.sliceOf("noisy");
    slice.begin(() => (server.clock.nowMs += SLICE_MS));
    const waiting = server.sendMany(10);
    expect([started(waiting), started(server.sendMany(1, { owner: "quiet" }))]).toEqual([0, 1]);
    await server.run(1);
    expect(started(waiting)).toBe(10);
  });

  it("the principal's small requests do not wait for its large ones, nor its reads for its writes", () => {
    const server = new Server();
    server.sendMany(50, SCAN);
    expect(started(server.sendMany(1))).toBe(1);
    server.sendMany(1_000);
    expect(started(server.sendMany(1, { operation: "GetItem", isRead: true }))).toBe(1);
  });

  it.each([
    ["a machine with spare cores", 1, true, 10],
    ["a busy machine without small requests", 2, false, 10],
    ["a busy machine with small requests", 2, true, 3],
  ])(
    "pauses between its large requests only if that helps small ones (%s)",
    async (_, contention, hasSmall, count) => {
      const server = new Server();
      server.contention = contention;
      const scans = server.sendMany(20, { ...SCAN, resultBytes: MEGABYTE, workMs: 100 });
      await server.run(1_050, (ms) => {
        if (hasSmall && ms % 50 === 0) server.send({ owner: "quiet", workMs: 0 });
      });
      expect(served(scans)).toHaveLength(count);
    },
  );

  it("holds the large requests of all principals together to a quarter of a busy machine's time", async () => {
    const server = new Server();
    server.contention = 2;
    const scan = { ...SCAN, resultBytes: MEGABYTE, workMs: 20 };
    const scans = Array.from({ length: 12 }, (_, i) =>
      server.sendMany(50, { ...scan, owner: `user${i}` }),
    ).flat();
    await server.run(4_000, (ms) => void (ms % 50 === 0 && server.send({ owner: "quiet", workMs: 0 })));
    expect(served(scans).length).toBeGreaterThan(20);
    expect(served(scans).length).toBeLessThanOrEqual(4_000 / 20 / 4 + 12);
  });

  it("does not pause after queries of 100 KB", async () => {
    const server = new Server();
    server.contention = 2;
    const queries = server.sendMany(100, { ...SCAN, resultBytes: 100_000, workMs: 2 });
    await server.run(400, (ms) => void (ms % 50 === 0 && server.send({ workMs: 0 })));
    expect(served(queries)).toHaveLength(100);
  });

  it("does not pause after the first Scan of a table that turns out to be small", async () => {
    const server = new Server();
    server.contention = 4;
    const scans = Array.from({ length: 16 }, (_, i) =>
      server.send({ ...SCAN, table: `t${i}`, resultBytes: 50, workMs: 100 }),
    );
    await server.run(2_000, (ms) => void (ms % 50 === 0 && server.send({ workMs: 0 })));
    expect(served(scans)).toHaveLength(16);
  });

  it("throttles none of 16 workers that change tables on a busy machine", async () => {
    const server = new Server();
    server.contention = 4;
    const change = { operation: "CreateTable", isDefinition: true, workMs: 200, measuredPart: 0.25 };
    const outcomes = server.sendMany(16, change);
    const latest = [...outcomes];
    await server.run(20_000, (ms) => {
      if (ms % 50 === 0) server.send({ operation: "DescribeTable", isRead: true, workMs: 0 });
      for (const [i, { endedMs, error }] of latest.entries())
        if ((endedMs ?? error) !== undefined) outcomes.push((latest[i] = server.send(change)));
    });
    expect(throttled(outcomes)).toEqual([]);
    expect(served(outcomes).length).toBeGreaterThan(90);
  });

  it("keeps the full bound if requests are slow but take little CPU, as with a slow disk", async () => {
    const server = new Server();
    server.send({ owner: "quiet", measuredPart: 1 });
    await server.run(5);
    expect(started(server.sendMany(1_000, { workMs: Infinity }))).toBe(256);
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
