/** Sums the reports of many runs, to show whether they stressed the system enough. */
import { createHash } from "node:crypto";

export interface SeedOptions {
  readonly seed: number;
  /** Numbers of the faults to skip. */
  readonly without?: ReadonlySet<number>;
  /** Receives a log of the run's events. */
  readonly log?: (line: string) => void;
}

/** Summary of one run. */
export interface SeedReport {
  readonly seed: number;
  /** Fingerprint of the run. The same seed always gives the same hash. */
  readonly traceHash: string;
  /** Named event counts that can be summed across seeds. */
  readonly counts: Readonly<Record<string, number>>;
  /** Number of faults of each kind that actually took effect. */
  readonly faults: Readonly<Record<string, number>>;
  /** The marks of rare cases that the run has reached (`core/reached.ts`). */
  readonly reached?: readonly string[];
}

export class ReportTally {
  seeds = 0;
  readonly #sums = new Map<string, number>();
  readonly #faults = new Map<string, number>();
  readonly #reached = new Map<string, number>();
  readonly #hashes: string[] = [];

  add({ seed, traceHash, counts, faults, reached = [] }: SeedReport): void {
    this.seeds++;
    this.#hashes.push(`${seed} ${traceHash}`);
    for (const name of reached) count(this.#reached, name, 1);
    for (const [name, times] of Object.entries(counts)) count(this.#sums, name, times);
    for (const [kind, times] of Object.entries(faults)) count(this.#faults, kind, times);
  }

  sum(name: string): number {
    return this.#sums.get(name) ?? 0;
  }

  faults(kind: string): number {
    return this.#faults.get(kind) ?? 0;
  }

  /** The number of seeds that have reached a mark. */
  reached(name: string): number {
    return this.#reached.get(name) ?? 0;
  }

  /** The hash of all runs, whichever order they finished in. */
  get hash(): string {
    return createHash("sha256").update(this.#hashes.toSorted().join()).digest("hex").slice(0, 16);
  }

  get lines(): string[] {
    // A name like "backups: restores" goes on the line of its workload.
    const lines = new Map<string, Map<string, number>>();
    for (const [name, times] of [...this.#sums].sort()) {
      const [what, workload = "total"] = name.split(": ").reverse();
      lines.set(workload, (lines.get(workload) ?? new Map<string, number>()).set(what!, times));
    }
    lines.set("faults", this.#faults);
    return [...Array.from(lines, ([name, counts]) => `${name}: ${list(counts)}`), `hash: ${this.hash}`];
  }
}

function count(counts: Map<string, number>, name: string, by: number): void {
  counts.set(name, (counts.get(name) ?? 0) + by);
}

function list(counts: ReadonlyMap<string, number>): string {
  return [...counts]
    .sort()
    .map(([name, times]) => `${name} ${times}`)
    .join(", ");
}
