/** Takes over the terminal, and gives it back as it was however the command ends. */
import type { Clock } from "../../core/clock.js";

/** Switches to the alternate screen, hides the cursor, and cuts long lines instead of wrapping them. */
const ENTER = "\x1b[?1049h\x1b[?25l\x1b[?7l";
const LEAVE = "\x1b[?7h\x1b[?25h\x1b[?1049l";
const HOME = "\x1b[H";
const CLEAR_LINE = "\x1b[2K";
const CLEAR_BELOW = "\x1b[J";
/** q, Ctrl-C and Ctrl-D. */
const QUIT_KEYS = ["q", "\x03", "\x04"];
const SIGNALS = ["SIGINT", "SIGTERM"] as const;
/** For a terminal that does not report its size. */
const DEFAULT_ROWS = 24;

export class FullScreen {
  readonly #render: (rows: number) => readonly string[];
  #isOpen = true;
  #wake: () => void = () => undefined;

  /** `render` returns the lines for a screen with this many rows. Standard output must be a terminal. */
  constructor(render: (rows: number) => readonly string[]) {
    this.#render = render;
    for (const event of ["exit", ...SIGNALS]) process.on(event, this.close);
    if (process.stdin.isTTY) process.stdin.setRawMode(true).on("data", this.#onKeys);
    process.stdout.on("resize", this.#draw).write(ENTER);
  }

  /** Draws the screen and waits. Resolves to false as soon as the user has quit. */
  async showFor(clock: Clock, durationMs: number): Promise<boolean> {
    if (!this.#isOpen) return false;
    this.#draw();
    await new Promise<void>((resolve) => {
      const cancel = clock.after(durationMs, resolve);
      this.#wake = () => {
        cancel();
        resolve();
      };
    });
    return this.#isOpen;
  }

  readonly close = (): void => {
    if (!this.#isOpen) return;
    this.#isOpen = false;
    for (const event of ["exit", ...SIGNALS]) process.off(event, this.close);
    if (process.stdin.isTTY) process.stdin.off("data", this.#onKeys).setRawMode(false).pause();
    process.stdout.off("resize", this.#draw).write(LEAVE);
    this.#wake();
  };

  readonly #onKeys = (keys: Buffer): void => {
    if (QUIT_KEYS.some((key) => keys.includes(key))) this.close();
  };

  readonly #draw = (): void => {
    const rows = process.stdout.rows || DEFAULT_ROWS;
    const lines = this.#render(rows).slice(0, rows);
    process.stdout.write(`${HOME}${lines.map((line) => CLEAR_LINE + line).join("\r\n")}${CLEAR_BELOW}`);
  };
}
