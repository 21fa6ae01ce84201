/** Checks after each step of a test that no acknowledged write is lost, and lists the requests that failed. */
import { expect } from "vitest";
import { acknowledged, summary, type Application } from "./application.js";

export interface StepOptions {
  /** Whether requests may fail. In planned changes, the clients' retries must hide every error. */
  readonly mayFail?: boolean;
}

export class Report {
  readonly lines: string[] = [];
  /** The planned steps in which a request failed. */
  readonly disrupted: string[] = [];
  readonly #reported = new Set<string>();
  readonly #application: Application;
  readonly #host: string;

  /** `host` is the service through which the application's writes are read back. */
  constructor(application: Application, host: string) {
    this.#application = application;
    this.#host = host;
  }

  /** Runs a step, reads back all acknowledged writes, and adds the step's requests to `lines`. */
  async step(name: string, act: () => Promise<void>, { mayFail = false }: StepOptions = {}): Promise<void> {
    const startedMs = performance.now();
    const first = this.lines.push(name) - 1;
    try {
      await act();
      const all = await this.#application.outcomes();
      const added = all.filter(({ id }) => !this.#reported.has(id));
      for (const { id } of added) this.#reported.add(id);
      this.lines.push(...summary(added));
      expect(await this.#application.missing(this.#host, acknowledged(all))).toEqual([]);
      this.lines.push(`  all ${acknowledged(all).length} acknowledged writes were read back`);
      if (!mayFail && acknowledged(added).length < added.length) this.disrupted.push(name);
    } finally {
      this.lines[first] += ` (${((performance.now() - startedMs) / 1_000).toFixed()} s)`;
    }
  }
}
