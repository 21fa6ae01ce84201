/**
 * Fills a page from a sequence of smaller reads, called steps, until it hits a limit or runs out of rows. Running small
 * steps one by one would cost a round trip for every few rows, so they run in concurrent rounds, and the concurrency
 * doubles after each round that finds few rows. A step that overshoots a limit is repeated with the remaining budget.
 */
import { REQUEST_WORK_MAX } from "../../../core/items/work-budget.js";
import type { PageRequest } from "../../commands/read-request.js";
import type { Page } from "../../commands/read-result.js";
import { PAGE_BYTES_MAX } from "./page-members.js";

const STEP_CONCURRENCY_MAX = 16;
/** The concurrency doubles if a round uses less than this fraction of the page's remaining bytes. */
const SMALL_SHARE = 1 / 4;

/** The page's remaining limits. */
export type Budget = Pick<PageRequest, "limit" | "bytesMax" | "workMax">;

export interface PageSteps {
  readonly count: number;
  /** Maximum rows to evaluate, or 0 for no limit. */
  readonly limit: number;
  read(step: number, budget: Budget): Promise<Page>;
}

export async function readSteps({ count, limit, read }: PageSteps): Promise<PageOfSteps> {
  const totals = new PageOfSteps(limit);
  let next = 0;
  let concurrency = 1;
  while (next < count) {
    const round = Math.min(concurrency, count - next);
    const budget = totals.budget(round);
    const pages = await Promise.all(Array.from({ length: round }, (_, i) => read(next + i, budget)));
    for (let i = 0; i < round; i++) {
      const page = totals.overshoots(pages[i]!) && i > 0 ? await read(next + i, totals.budget()) : pages[i]!;
      if (totals.add(page)) return totals;
    }
    next += round;
    if (totals.budget().bytesMax > budget.bytesMax * (1 - SMALL_SHARE)) {
      concurrency = Math.min(concurrency * 2, STEP_CONCURRENCY_MAX);
    }
  }
  return totals;
}

export class PageOfSteps implements Page {
  readonly #limit: number;
  /** The results of the steps so far, in order. */
  readonly steps: Page[] = [];
  readonly items: Uint8Array[] = [];
  count = 0;
  scannedCount = 0;
  bytes = 0;
  fetchedBytes = 0;
  work = 0;
  lastKey: Uint8Array | undefined;

  constructor(limit: number) {
    this.#limit = limit;
  }

  /** Returns the remaining budget. The work budget is split evenly among `steps` concurrent steps. */
  budget(steps = 1): Budget {
    return {
      workMax: Math.max(1, Math.floor((REQUEST_WORK_MAX - this.work) / steps)),
      limit: this.#limit === 0 ? 0 : this.#limit - this.scannedCount,
      bytesMax: Math.max(1, PAGE_BYTES_MAX - this.bytes - this.fetchedBytes),
    };
  }

  /**
   * Whether a step's result reaches or exceeds the remaining budget. The step may have been read when more of the
   * budget was left.
   */
  overshoots(page: Page): boolean {
    const { limit, bytesMax } = this.budget();
    return (limit > 0 && page.scannedCount >= limit) || page.bytes + page.fetchedBytes >= bytesMax;
  }

  /** Appends a step's result. Returns true if the page is now complete. */
  add(page: Page): boolean {
    this.steps.push(page);
    this.items.push(...page.items);
    this.count += page.count;
    this.scannedCount += page.scannedCount;
    this.bytes += page.bytes;
    this.fetchedBytes += page.fetchedBytes;
    this.work += page.work ?? 0;
    this.lastKey = page.lastKey;
    return page.lastKey !== undefined;
  }
}
