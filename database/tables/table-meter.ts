/** Records per-table metrics. It is called on every request, so it must be very cheap. */
import type { ErrorCode } from "../../core/errors.js";

export interface TableMeter {
  /** Records a completed request on an existing table. `error` is set if it failed. */
  recordRequest(table: string, operation: string, durationMs: number, error: ErrorCode | undefined): void;
  /** Record consumed capacity units as DynamoDB counts them, including indexes. */
  readonly read: CountUnits;
  readonly wrote: CountUnits;
  /** Records a stream read whose newest record is `ageMs` old. */
  streamed(table: string, ageMs: number): void;
}

export type CountUnits = (table: string, units: number) => void;

const nothing = (): void => undefined;

export const NO_METER: TableMeter = {
  recordRequest: nothing,
  read: nothing,
  wrote: nothing,
  streamed: nothing,
};
