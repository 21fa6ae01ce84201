/** Collects throughput, throughput dips, latency and errors for each step of a load test. */
import type { RequestOutcome } from "../../chaos/load/clients.js";

interface Ended {
  readonly atMs: number;
  readonly tookMs: number;
  readonly kind: RequestOutcome["kind"];
}

interface Step {
  readonly name: string;
  readonly fromMs: number;
}

/** Throughput is measured in slices of this length. The worst slice is reported as the dip. */
const SLICE_MS = 500;
const COLUMNS = [
  "step",
  "seconds",
  "responses/s",
  "worst half second",
  "p50 ms",
  "p99 ms",
  "longest gap ms",
  "failed",
  "unknown",
  "errors",
];

export class LoadStats {
  /** Number of failed attempts, keyed by reason. */
  readonly reasons = new Map<string, number>();
  readonly #ended: Ended[] = [];
  readonly #steps: Step[] = [];

  /** Both times come from `performance.now()`. */
  attemptEnded(end: RequestOutcome, calledMs: number, atMs: number): void {
    this.#ended.push({ atMs, tookMs: atMs - calledMs, kind: end.kind === "unmet" ? "ok" : end.kind });
    if ("why" in end) this.reasons.set(end.why, (this.reasons.get(end.why) ?? 0) + 1);
  }

  /** Starts a step, which lasts until the next one starts. */
  beginStep(name: string): void {
    this.#steps.push({ name, fromMs: performance.now() });
  }

  get successes(): number {
    return this.#ended.filter(({ kind }) => kind === "ok").length;
  }

  /** Fraction of attempts that did not succeed. */
  get errorRate(): number {
    return (this.#ended.length - this.successes) / Math.max(1, this.#ended.length);
  }

  /** Returns a table with a row per step and a total row, followed by the reasons why attempts failed. */
  table(): string {
    const nowMs = performance.now();
    const rows = this.#steps.map(({ name, fromMs }, i) =>
      this.#row(name, fromMs, this.#steps[i + 1]?.fromMs ?? nowMs),
    );
    const all = this.#row("all", this.#steps[0]?.fromMs ?? nowMs, nowMs);
    const table = [COLUMNS, COLUMNS.map(() => "---"), ...rows, all]
      .map((row) => `| ${row.join(" | ")} |`)
      .join("\n");
    return `${table}\nreasons: ${JSON.stringify(Object.fromEntries(this.reasons))}`;
  }

  #row(name: string, fromMs: number, toMs: number): string[] {
    const ended = this.#ended.filter(({ atMs }) => atMs >= fromMs && atMs < toMs);
    const responded = ended.filter(({ kind }) => kind === "ok");
    const tookMs = responded.map((one) => one.tookMs).sort((a, b) => a - b);
    const count = (kind: RequestOutcome["kind"]): string =>
      String(ended.filter((one) => one.kind === kind).length);
    const times = [fromMs, ...responded.map(({ atMs }) => atMs), toMs];
    const gapMsMax = times.slice(1).reduce((max, atMs, i) => Math.max(max, atMs - times[i]!), 0);
    const errors = (100 * (ended.length - responded.length)) / Math.max(1, ended.length);
    return [
      name,
      ((toMs - fromMs) / 1_000).toFixed(1),
      ((responded.length * 1_000) / (toMs - fromMs)).toFixed(),
      worstPerSecond(responded, fromMs, toMs),
      quantile(tookMs, 0.5),
      quantile(tookMs, 0.99),
      gapMsMax.toFixed(),
      count("failed"),
      count("unknown"),
      `${errors.toFixed(2)} %`,
    ];
  }
}

function worstPerSecond(responded: readonly Ended[], fromMs: number, toMs: number): string {
  const slices = new Array<number>(Math.floor((toMs - fromMs) / SLICE_MS)).fill(0);
  for (const { atMs } of responded) {
    const slice = Math.floor((atMs - fromMs) / SLICE_MS);
    if (slice < slices.length) slices[slice]!++;
  }
  return slices.length === 0 ? "-" : ((Math.min(...slices) * 1_000) / SLICE_MS).toFixed();
}

function quantile(sorted: readonly number[], share: number): string {
  return sorted.length === 0 ? "-" : sorted[Math.floor(share * (sorted.length - 1))]!.toFixed();
}
