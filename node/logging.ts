/**
 * The node's log: one JSON object per line on standard output. Request paths do not log, so writes can be synchronous
 * and nothing is lost when the process exits.
 */
import { pino, type DestinationStream, type Logger } from "pino";
import { abridged } from "../core/errors.js";

export type { Logger } from "pino";

export type LogLevel = "trace" | "debug" | "info" | "warn" | "error" | "fatal" | "silent";

/** In characters, whatever a line quotes (W11). */
export const LINE_LENGTH_MAX = 32 * 1024;
const TEXT_LENGTH_MAX = 2_048;

/**
 * Creates a logger that includes `node` in every line. `destination` defaults to standard output and is overridden in
 * tests.
 */
export function createLogger(
  options: { level: LogLevel; node: string },
  destination?: DestinationStream,
): Logger {
  return pino(
    {
      level: options.level,
      base: { node: options.node },
      timestamp: pino.stdTimeFunctions.isoTime,
      formatters: { level: (label) => ({ level: label }) },
      hooks: { streamWrite: shortLine },
    },
    destination ?? pino.destination({ dest: 1, sync: true }),
  );
}

/** Shortens the strings of a line that is too long. If that is not enough, only its message is kept. */
function shortLine(line: string): string {
  if (line.length <= LINE_LENGTH_MAX) return line;
  const fields = JSON.parse(line, (_name, value: unknown) =>
    typeof value === "string" ? abridged(value, TEXT_LENGTH_MAX) : value,
  ) as Record<string, unknown>;
  const shorter = JSON.stringify(fields);
  const { level, time, node, msg } = fields;
  return `${shorter.length < LINE_LENGTH_MAX ? shorter : JSON.stringify({ level, time, node, msg })}\n`;
}
