/** Writes items with unique ids, and notes when each write began and when it was acknowledged. */
import { setTimeout as delay } from "node:timers/promises";
import type { DynamoDB } from "@aws-sdk/client-dynamodb";
import { expect } from "vitest";
import { IS_LONG } from "../../harness/mode.js";
import { Writer } from "../support/writer.js";
import type { Item } from "./harness.js";

const LANES = 4;
const SLOW_PAUSE_MS = IS_LONG ? 0 : 150;

/** Times are Unix milliseconds. */
export interface TimedWrite {
  readonly begunAtMs: number;
  /** Infinity until the write is acknowledged. */
  acknowledgedAtMs: number;
}

/** A point has every write that was acknowledged before `fromMs`, and none that began after `toMs`. */
export interface Uncertainty {
  readonly fromMs: number;
  readonly toMs: number;
}

/** A partition's clock can be a second ahead (B5), and cluster time lags by the delay of a message (B4). */
export function aroundSecond(second: number): Uncertainty {
  return { fromMs: second * 1000 - 1_500, toMs: second * 1000 + 500 };
}

/** Checks the ids found in a restored point against the writes that clients made. */
export function expectPoint(
  ids: ReadonlySet<string>,
  writes: ReadonlyMap<string, TimedWrite>,
  { fromMs, toMs }: Uncertainty,
): void {
  const missing = [...writes].filter(([id, write]) => write.acknowledgedAtMs < fromMs && !ids.has(id));
  const extra = [...ids].filter((id) => (writes.get(id)?.begunAtMs ?? Infinity) > toMs);
  expect({ missing, extra }, `the point between ${fromMs} and ${toMs}`).toEqual({ missing: [], extra: [] });
}

export class WriteLog {
  readonly writes = new Map<string, TimedWrite>();
  /** The errors of all attempts. The writer retries them. */
  readonly failures: unknown[] = [];
  readonly writer: Writer;
  #isSlow = false;

  /** Starts writing. Each item has the attribute `text`. */
  constructor(db: DynamoDB, TableName: string, text = () => "message") {
    const put = async (id: string): Promise<void> => {
      const write = this.writes.get(id) ?? { begunAtMs: Date.now(), acknowledgedAtMs: Infinity };
      this.writes.set(id, write);
      try {
        await db.putItem({ TableName, Item: { id: { S: id }, text: { S: text() } } });
      } catch (error) {
        this.failures.push(error);
        throw error;
      }
      write.acknowledgedAtMs = Date.now();
      if (this.#isSlow) await delay(SLOW_PAUSE_MS);
    };
    this.writer = new Writer(Array.from({ length: LANES }, () => put));
  }

  /** Writes only about 20 items a second until `waiting` has settled. */
  async slowUntil<T>(waiting: Promise<T>): Promise<T> {
    this.#isSlow = true;
    return await waiting.finally(() => (this.#isSlow = false));
  }

  expectIn(items: readonly Item[], uncertainty: Uncertainty): void {
    expectPoint(new Set(items.map(({ id }) => id!.S!)), this.writes, uncertainty);
  }
}
