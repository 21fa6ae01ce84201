/** A progress bar on standard error. It shows nothing unless that is a terminal. */
import { SingleBar } from "cli-progress";
import type { Clock } from "../core/clock.js";
import { formatDuration } from "./format.js";

const REDRAW_MS = 250;

export class ProgressBar {
  readonly #clock: Clock;
  #bar: SingleBar | undefined;
  #hasShare = false;
  #drawnAtMs = -Infinity;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Whether `show` would draw now. */
  get isDue(): boolean {
    return process.stderr.isTTY && this.#clock.monotonicMs() - this.#drawnAtMs >= REDRAW_MS;
  }

  /** `share` is from 0 to 1. Without it, only the text is shown. */
  show(text: string, share: number | undefined): void {
    if (!this.isDue) return;
    if (this.#hasShare !== (share !== undefined)) this.clear();
    this.#hasShare = share !== undefined;
    this.#drawnAtMs = this.#clock.monotonicMs();
    if (this.#bar === undefined) {
      this.#bar = new SingleBar({
        format: share === undefined ? "{text}" : "{bar} {percentage}%  {text}{eta_formatted}",
        formatTime: (seconds) =>
          Number.isFinite(seconds) && seconds > 0 ? `, ${formatDuration(seconds * 1_000)} left` : "",
        barCompleteChar: "█",
        barIncompleteChar: "░",
        barsize: 24,
        etaBuffer: 10_000 / REDRAW_MS,
        clearOnComplete: true,
        forceRedraw: true,
        // Otherwise it turns off the terminal's line wrapping, which would stay off after a crash.
        linewrap: true,
      });
      this.#bar.start(1, share ?? 0, { text });
    } else this.#bar.update(share ?? 0, { text });
  }

  /** Removes the bar until the next `show`. */
  clear(): void {
    this.#bar?.stop();
    this.#bar = undefined;
    this.#drawnAtMs = -Infinity;
  }
}
