import { describe, expect, it } from "vitest";
import { CoveyError } from "../../core/errors.js";
import { SystemClock } from "../../core/system.js";
import { serveSinkMetrics, SinkReport } from "../../cli/sink/report.js";
import { createLogger } from "../../node/logging.js";

/** A clock that only advances when the test says so. */
class MinuteClock extends SystemClock {
  #nowMs = 0;
  #onMinute = (): void => undefined;

  override monotonicMs(): number {
    return this.#nowMs;
  }

  override every(_intervalMs: number, callback: () => void): () => void {
    this.#onMinute = callback;
    return () => (this.#onMinute = () => undefined);
  }

  pass(): void {
    this.#nowMs += 60_000;
    this.#onMinute();
  }
}

describe("the log of covey sink, which forwards a table's stream to another system,", () => {
  const start = () => {
    const clock = new MinuteClock();
    const lines: object[] = [];
    const write = (line: string) => void lines.push(JSON.parse(line) as object);
    const report = new SinkReport(clock, createLogger({ level: "info", node: "sink" }, { write }));
    return { clock, lines, report };
  };

  it("has a progress line for each minute in which records were delivered", () => {
    const { clock, lines, report } = start();
    const stats = { delivered: 0, refused: 0, behindMs: 0 };
    const end = report.logProgress(() => stats);
    clock.pass();
    expect(lines).toEqual([]);
    Object.assign(stats, { delivered: 7, behindMs: 2_400 });
    clock.pass();
    clock.pass();
    Object.assign(stats, { delivered: 10, behindMs: 0 });
    clock.pass();
    end();
    stats.delivered = 20;
    clock.pass();
    expect(lines).toMatchObject([
      { msg: "delivered changes", records: 7, behindSeconds: 2 },
      { msg: "delivered changes", records: 3, behindSeconds: 0 },
    ]);
  });

  it("reports failed cluster requests and failed deliveries, each at most once a minute", () => {
    const { clock, lines, report } = start();
    for (let n = 1; n <= 3; n++) report.onError(new Error(`refused ${n}`));
    report.onError(new CoveyError("ServiceUnavailable", "away"));
    report.onError(new CoveyError("TrimmedDataAccessException", "trimmed"));
    clock.pass();
    report.onError(new Error("refused 4"));
    expect(lines).toMatchObject([
      { msg: "delivery failed, trying again", reason: "refused 1", failures: 1 },
      { msg: "cluster request failed, trying again", reason: "away", failures: 1 },
      { msg: expect.stringMatching("^changes were deleted after 24 hours"), level: "error" },
      { msg: "delivery failed, trying again", reason: "refused 4", failures: 3 },
    ]);
  });
});

it("covey sink serves its delivery counts and its lag at /metrics", async () => {
  const address = { host: "127.0.0.1", port: 0 };
  const metrics = await serveSinkMetrics(address, () => ({ delivered: 5, refused: 2, behindMs: 1_500 }));
  try {
    const response = await fetch(`http://127.0.0.1:${metrics.port}/metrics`);
    const lines = (await response.text()).split("\n");
    expect(lines).toContain("covey_sink_delivered_total 5");
    expect(lines).toContain("covey_sink_refused_total 2");
    expect(lines).toContain("covey_sink_behind_seconds 1.5");
    expect((await fetch(`http://127.0.0.1:${metrics.port}/`)).status).toBe(404);
    await expect(serveSinkMetrics({ ...address, port: metrics.port }, () => never())).rejects.toThrow(
      "--metrics-port",
    );
  } finally {
    metrics.close();
  }
});

function never(): never {
  throw new Error("nobody asks");
}
