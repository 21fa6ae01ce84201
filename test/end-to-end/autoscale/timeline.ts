/** Polls the cluster once a second and records each change with its time. */
import type { KubernetesApi } from "../../support/kubernetes-api.js";
import type { Program } from "../support/program.js";
import { ask, type TopologyView } from "../support/topology-admin.js";

const POLL_MS = 1_000;

interface Line {
  readonly atMs: number;
  readonly text: string;
}

export class Timeline {
  /** Successive values of `replicas`. */
  readonly replicas: number[] = [];
  membersMin = Infinity;
  readonly #lines: Line[] = [];
  readonly #startedMs = Date.now();
  readonly #admin: string;
  readonly #api: KubernetesApi;
  readonly #writes: () => number;
  readonly #timer: NodeJS.Timeout;
  #last = { text: "", writes: 0, atMs: Date.now() };
  #members = 0;
  #isSteady = false;

  /** `admin` must be a node that stays in the cluster. `writes` returns the number of acknowledged writes. */
  constructor(admin: string, api: KubernetesApi, writes: () => number) {
    this.#admin = admin;
    this.#api = api;
    this.#writes = writes;
    this.#timer = setInterval(() => void this.#poll(), POLL_MS);
  }

  /** Whether the cluster has this many members, all active, and no partitions left to move. */
  isSteadyWith(members: number): boolean {
    return this.#isSteady && this.#members === members;
  }

  say(text: string): void {
    this.#lines.push({ atMs: Date.now(), text });
  }

  /** Merges a controller's log into the timeline. */
  addLog(name: string, { output }: Program): void {
    for (const line of output.trim().split("\n")) {
      const { time, msg } = JSON.parse(line) as { time: string; msg: string };
      this.#lines.push({ atMs: Date.parse(time), text: `    ${name}: ${msg}` });
    }
  }

  stop(): void {
    clearInterval(this.#timer);
  }

  toString(): string {
    const lines = this.#lines.toSorted((a, b) => a.atMs - b.atMs);
    const secondsOf = ({ atMs }: Line): string => ((atMs - this.#startedMs) / 1_000).toFixed().padStart(4);
    return lines.map((line) => `${secondsOf(line)} s  ${line.text}`).join("\n");
  }

  async #poll(): Promise<void> {
    const { replicas } = this.#api;
    if (this.replicas.at(-1) !== replicas) this.replicas.push(replicas);
    let topology: TopologyView;
    try {
      topology = await ask<TopologyView>(this.#admin, "/topology");
    } catch (error) {
      this.say(`no topology: ${String(error)}`);
      return;
    }
    const { members, progress } = topology;
    this.#members = members.length;
    this.membersMin = Math.min(this.membersMin, members.length);
    this.#isSteady = progress.partitionsLeft === 0 && members.every(({ state }) => state === "active");
    const states = members
      .map(({ name, state }) => (state === "active" ? name : `${name} (${state})`))
      .toSorted();
    const text = `replicas ${replicas}; ${states.join(", ")}${progress.partitionsLeft > 0 ? "; moving" : ""}`;
    if (text === this.#last.text) return;
    const [nowMs, writes] = [Date.now(), this.#writes()];
    const rate = ((writes - this.#last.writes) * 1_000) / (nowMs - this.#last.atMs);
    this.#last = { text, writes, atMs: nowMs };
    this.say(`${text}; ${rate.toFixed()} writes/s before`);
  }
}
