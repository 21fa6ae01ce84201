/**
 * Deletes old stream records and stores the trim point, so that a reader asking for a deleted record is told so instead
 * of silently skipping it. A record's age is measured against a timestamp that a majority of clocks have passed (X16),
 * not against the sender's clock.
 */
import type { Effect, Evaluation, WriteCommand } from "../../replication/machine.js";
import { RETAIN_DONE, RETAIN_TOO_EARLY, type RetainCommand } from "../commands/retain-command.js";
import { rangeOfStream, trimKey } from "../records/derived-key.js";
import { statisticsKey } from "../records/record-key.js";
import { comparePoints, decodePoint, encodePoint, STREAM_START } from "../records/stream-record.js";
import { isClosedTable, readDerivedList } from "../records/table-statistics-record.js";

/** How long stream records remain readable. */
export const STREAM_RETENTION_MS = 24 * 60 * 60 * 1000;

const DONE: Evaluation = { kind: "result", result: RETAIN_DONE };
const STILL_RETAINED: Evaluation = { kind: "result", result: RETAIN_TOO_EARLY };

export function retainWrite(command: RetainCommand): WriteCommand {
  const { tableId, streamId, upTo, newestMs, isWhole } = command;
  const trimmed = trimKey(tableId, streamId);
  return {
    keys: [statisticsKey(tableId), trimmed],
    evaluate: (context) => {
      const [table, before] = context.values;
      // Nothing to do if the table has no rows in this partition, or is closed and will be swept anyway.
      if (table === undefined || isClosedTable(table)) return DONE;
      if (isWhole && readDerivedList(table)?.numbers.includes(streamId) === true) return STILL_RETAINED;
      if (!isWhole && before !== undefined && comparePoints(upTo, decodePoint(before)) <= 0) return DONE;
      const nowMs = context.agreedMs();
      if (nowMs === undefined || nowMs - newestMs < STREAM_RETENTION_MS) return STILL_RETAINED;
      const { gte, lt } = rangeOfStream(tableId, streamId, STREAM_START, upTo);
      const mark: Effect = isWhole ? { key: trimmed } : { key: trimmed, value: encodePoint(upTo) };
      return { kind: "write", effects: [{ key: gte, end: lt }, mark], result: RETAIN_DONE };
    },
  };
}
