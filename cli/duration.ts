/** Human-readable durations such as "500ms", "60s", "5m" and "1h". */
import { InvalidArgumentError, Option } from "commander";
import { DURATION, formatQuantity, parseQuantity } from "../node/config/quantities.js";

/** Longest accepted duration. Node.js fires a timer immediately if its delay exceeds 24.8 days. */
const DURATION_MS_MAX = 24 * 86_400_000;

/**
 * Creates the option `<flag> <duration>`, parsed to milliseconds. For an invalid value, commander reports an error that
 * names the option.
 */
export function durationOption(
  flag: string,
  description: string,
  { defaultMs, minMs = 0 }: { readonly defaultMs?: number; readonly minMs?: number } = {},
): Option {
  const option = new Option(`${flag} <duration>`, description).argParser((text) => {
    const ms = parseQuantity(DURATION, text);
    if (ms !== undefined && ms >= minMs && ms <= DURATION_MS_MAX) return ms;
    const range = [minMs, DURATION_MS_MAX].map((limit) => formatQuantity(DURATION, limit)).join(" to ");
    throw new InvalidArgumentError(`It must be a duration from ${range}, ${DURATION.syntax}.`);
  });
  return defaultMs === undefined ? option : option.default(defaultMs, formatQuantity(DURATION, defaultMs));
}
