/**
 * The node's log: one JSON object per line on standard output. Request paths do not log, so writes can be synchronous
 * and nothing is lost when the process exits.
 */
import { pino, type DestinationStream, type Logger } from "pino";

export type { Logger } from "pino";

export type LogLevel = "trace" | "debug" | "info" | "warn" | "error" | "fatal" | "silent";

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
    },
    destination ?? pino.destination({ dest: 1, sync: true }),
  );
}
