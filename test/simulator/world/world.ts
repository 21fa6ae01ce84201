/**
 * Runs a whole cluster in one process under virtual time. Every timer, message and disk operation is an event on one
 * heap. All randomness comes from the seed, so runs are reproducible.
 *
 * Simulated code may use promises, because the microtask queue is drained after every event.
 */
import { createHash } from "node:crypto";
import { SeededRandom, type Random } from "../../../core/random.js";
import { tokenOf } from "../../../core/token.js";
import { EventQueue } from "./event-queue.js";

/** Maximum number of events per run, which stops a livelocked cluster. A normal one-minute run needs fewer. */
const EVENTS_MAX = 5_000_000;

/** The real event loop gets a turn this often, so that the process stays responsive. */
const EVENTS_PER_TURN = 10_000;

/** The trace is hashed in pieces of this length, because a call for each line is slow. */
const TRACE_PIECE_LENGTH = 8_192;

const realTurn = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));
/** A tick that is requested from a microtask runs when no microtask is left. That is much cheaper than a turn. */
const drained = (): Promise<void> => new Promise((resolve) => process.nextTick(resolve));

export class World {
  readonly seed: number;
  readonly random: Random;
  #events = 0;
  readonly #eventsMax: number;
  readonly #queue = new EventQueue();
  readonly #trace = createHash("sha256");
  #unhashed = "";
  #failure: unknown;

  constructor(seed: number, eventsMax = EVENTS_MAX) {
    this.#eventsMax = eventsMax;
    this.seed = seed;
    this.random = new SeededRandom(seed);
  }

  /** Returns a separate random generator for one part of the run, unaffected by how many numbers other parts draw. */
  stream(name: string): Random {
    return new SeededRandom(tokenOf(Buffer.from(`${this.seed}/${name}`)));
  }

  get nowMs(): number {
    return this.#queue.nowMs;
  }

  /** Adds a line to the trace whose hash identifies the run. */
  trace(line: string): void {
    this.#unhashed += `${this.nowMs.toFixed(3)} ${line}\n`;
    if (this.#unhashed.length < TRACE_PIECE_LENGTH) return;
    this.#trace.update(this.#unhashed);
    this.#unhashed = "";
  }

  /** Returns the hash of the trace. Call it only once, at the end of the run. */
  traceHash(): string {
    return this.#trace.update(this.#unhashed).digest("hex").slice(0, 16);
  }

  /** Ends the run with this error. */
  fail(error: unknown): void {
    this.#failure ??= error;
  }

  /** Runs `callback` after `delayMs` of virtual time. Returns a function that cancels it. */
  after(delayMs: number, callback: () => void): () => void {
    return this.#queue.at(this.nowMs + Math.max(0, delayMs), callback);
  }

  sleep(delayMs: number): Promise<void> {
    return new Promise((resolve) => this.after(delayMs, resolve));
  }

  /** Resolves to true when `isDone`, or to false after `limitMs`. Unlike `run`, it does not advance the simulation. */
  async poll(limitMs: number, isDone: () => boolean): Promise<boolean> {
    for (
      const startMs = this.nowMs;
      !isDone();
      await this.sleep(Math.min(250, 10 + (this.nowMs - startMs) / 10))
    )
      if (this.nowMs - startMs > limitMs) return false;
    return true;
  }

  /** Runs events until virtual time reaches `untilMs` or `done` returns true. Throws any error passed to `fail`. */
  async run(untilMs: number, done: () => boolean = () => false): Promise<void> {
    // From here on, this function runs as a microtask.
    await Promise.resolve();
    for (;;) {
      await (this.#events % EVENTS_PER_TURN === 0 ? realTurn() : drained());
      if (this.#failure !== undefined) throw this.#failure;
      if (done()) return;
      if (!this.#queue.runOne(untilMs)) return;
      if (++this.#events > this.#eventsMax) throw new Error(`${this.#eventsMax} events by ${this.nowMs} ms`);
    }
  }

  /** Runs events until `promise` settles. Throws if that takes more than `ms` of virtual time. */
  async within<T>(ms: number, promise: Promise<T>): Promise<T> {
    let settled = false;
    const settle = (): void => {
      settled = true;
    };
    promise.then(settle, settle);
    await this.run(this.nowMs + ms, () => settled);
    if (!settled) throw new Error(`nothing came back within ${ms} ms`);
    return promise;
  }
}
