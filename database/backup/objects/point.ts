/** What a reader must know to find the items of a table at one second. All times are Unix seconds. */
import { z } from "zod";

/** A complete scan of a live table (B9, B10). */
export interface Base {
  /** The scan saw every change before this second. */
  readonly start: number;
  /** The scan saw no change in this second or later. */
  readonly end: number;
  /** The earliest point that can be read from this base: `start` for an archive's first base, otherwise `end`. */
  readonly validFrom: number;
  /** The segment that covers `start` begins at or after this second. */
  readonly logFrom: number;
  /** The name of the object that lists the base's objects. */
  readonly list: string;
  readonly itemCount: number;
  /** The size of the base before compression. */
  readonly bytes: number;
}

/** The result of all changes before `second`. */
export interface Point {
  readonly archiveId: string;
  readonly base: Base;
  readonly second: number;
  /** The table has no changes from this second until `second` and the base's end, so no segment covers that time. */
  readonly logEnd: number;
}

export const baseSchema: z.ZodType<Base> = z.object({
  start: z.number(),
  end: z.number(),
  validFrom: z.number(),
  logFrom: z.number(),
  list: z.string(),
  itemCount: z.number(),
  bytes: z.number(),
});

export const pointSchema: z.ZodType<Point> = z.object({
  archiveId: z.string(),
  base: baseSchema,
  second: z.number(),
  logEnd: z.number(),
});
