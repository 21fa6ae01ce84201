/** Finds the changes that a lost cluster's triggers had not handled. They are in its archives, but in no stream (N11). */
import { z } from "zod";
import { STREAM_RETENTION_MS } from "../../replica/retain-write.js";
import { derivedDataOf, enabledStream, type TableStream } from "../../tables/derived-data.js";
import type { Subscription } from "../../tables/subscriptions.js";
import type { Point } from "../objects/point.js";
import { pointIn, type ArchiveSpan } from "./archive-record.js";
import type { BackedUpTable } from "./backup-record.js";

export const backlogSchema = z.object({
  triggerId: z.string(),
  /** The trigger may not have handled the changes from this second on. */
  since: z.number(),
  filters: z.array(z.string()).readonly(),
  streamLabel: z.string(),
  view: z.string(),
});
export type Backlog = z.infer<typeof backlogSchema>;

export interface Unhandled {
  /** The point to restore, from a base that is older than every backlog. */
  readonly point: Point;
  readonly backlogs: Backlog[];
}

/** Returns the time from which a trigger gets the changes. */
export function beganMsOf({ start, createdAtMs }: Subscription, stream: TableStream): number {
  return start === "TRIM_HORIZON" ? stream.createdAtMs : createdAtMs;
}

/** Returns undefined if no trigger has a backlog at `second`. `handled` is the round's. */
export function unhandledAt(
  table: BackedUpTable,
  window: readonly ArchiveSpan[],
  second: number,
  handled: Readonly<Record<string, number>> = {},
): Unhandled | undefined {
  const stream = enabledStream(derivedDataOf(table));
  const span = window.find(({ from, to }) => from <= second && second <= to);
  if (stream === undefined || span === undefined) return undefined;
  const backlogs = (table.subscriptions ?? []).flatMap((trigger): Backlog[] => {
    const { id: triggerId, kind, streamId, streamLabel, settings } = trigger;
    const beganMs = beganMsOf(trigger, stream);
    // That time may come from a clock that was ahead, so it counts only until a round has read the trigger.
    const known = handled[triggerId] || Math.floor(beganMs / 1_000) - 1;
    const since = Math.max(known, second - STREAM_RETENTION_MS / 1_000, span.from);
    if (kind !== "trigger" || streamId !== stream.id || since >= second) return [];
    return [{ triggerId, since, filters: settings.filters, streamLabel, view: stream.view }];
  });
  const from = Math.min(...backlogs.map(({ since }) => since));
  const point = backlogs.length > 0 ? pointIn(window, { from, to: second }) : undefined;
  return point && { point, backlogs };
}
