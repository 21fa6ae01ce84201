import { expect, it } from "vitest";
import { createLogger, LINE_LENGTH_MAX } from "../../node/logging.js";

it("shortens a long log line, and keeps it valid JSON", () => {
  const lines: string[] = [];
  const logger = createLogger({ level: "info", node: "n1" }, { write: (line) => void lines.push(line) });
  logger.error({ table: "things", err: new Error("x".repeat(1e6)) }, "long texts");
  logger.warn({ names: Array(1e5).fill("name") }, "a long list");
  for (const line of lines) expect(line.length).toBeLessThanOrEqual(LINE_LENGTH_MAX);
  expect(lines.map((line) => JSON.parse(line))).toMatchObject([
    { level: "error", node: "n1", table: "things", msg: "long texts" },
    { level: "warn", node: "n1", msg: "a long list" },
  ]);
});
