/**
 * Checks the points that a run has read. `checkSeconds` shows that every second is a consistent cut through all
 * operations, and `checkPoints` that each point has exactly the operations before its second.
 */
import type { Item } from "../../../../core/items/attribute-value.js";
import { textOfItem } from "../../../checkers/item-text.js";
import { InvariantViolation } from "../../../checkers/violation.js";
import { EPOCH_MS } from "../../world/clock.js";
import { applied, balanceOf, TABLES, type Operation } from "./bank.js";
import type { Histories, Touch } from "./item-histories.js";

/** How far a node's cluster time may be from the true time when no clock is wrong and no link is slow. */
const TOLERANCE_MS = 5;

/** A table at a second, as a reader or a restore gave it. */
export interface ReadPoint {
  readonly what: string;
  readonly table: string;
  readonly second: number;
  readonly items: readonly Item[];
  /** Set for a backup. */
  readonly request?: BackupRequest | undefined;
}

export interface BackupRequest {
  readonly era: number;
  readonly calledMs: number;
  /** Infinity if there was no response. */
  respondedMs: number;
}

/** Checks that each operation has one second (B2), and that an item's seconds never decrease (B1, B3). */
export function checkSeconds(histories: Histories): void {
  const seconds = new Map<Operation, number>();
  for (const [item, touches] of histories)
    for (const [i, { operation, second }] of touches.entries()) {
      const other = seconds.get(operation) ?? second;
      seconds.set(operation, second);
      if (other !== second)
        throw new InvariantViolation("B2", `${operation.name} is in the seconds ${other} and ${second}`);
      const before = touches[i - 1];
      if (before !== undefined && second < before.second)
        throw new InvariantViolation(
          "B1",
          `on ${item}, ${operation.name} in second ${second} follows ${before.operation.name} in ${before.second}`,
        );
    }
}

/** Checks that the operations acknowledged before `untilMs` got a second during which they ran (B4). */
export function checkRealTime(histories: Histories, untilMs: number): void {
  const secondAt = (ms: number): number => Math.floor((EPOCH_MS + ms) / 1_000);
  for (const { operation, second, isStamped } of [...histories.values()].flat()) {
    if (!isStamped || operation.acknowledgedMs >= untilMs) continue;
    const [first, last] = [operation.beganMs - TOLERANCE_MS, operation.acknowledgedMs + TOLERANCE_MS].map(
      secondAt,
    );
    if (second < first! || second > last!)
      throw new InvariantViolation(
        "B4",
        `${operation.name} ran from ${first} to ${last}, but is in ${second}`,
      );
  }
}

/** Checks that the logs have every acknowledged write and no failed one. Only holds without unsafe recoveries. */
export function checkLedger(histories: Histories, ledger: Iterable<Operation>, deleted?: string): void {
  for (const operation of ledger)
    for (const { table, pk, kind } of operation.actions) {
      const isLogged = histories.get(`${table}/${pk}`)!.some((touch) => touch.operation === operation);
      const mustBe = operation.end === "ok" && (kind === "add" || kind === "put") && table !== deleted;
      if (isLogged ? operation.end === "failed" : mustBe)
        throw new InvariantViolation(
          "I1",
          `${operation.name} ended as ${operation.end}; logged: ${isLogged}`,
        );
    }
}

/**
 * A point from before an unsafe recovery may have writes that the table has lost since. So a point must match one era,
 * and must not mix two (B16). Returns how many seconds were read in both tables.
 */
export function checkPoints(points: readonly ReadPoint[], eras: readonly Histories[]): number {
  const sums = new Map<number, Map<string, number>>();
  for (const point of points) {
    const { what, table, second, items, request } = point;
    const problems = eras.slice(request?.era).map((histories) => problemOf(point, histories));
    if (!problems.includes(undefined)) {
      const [rule, problem] = problems.at(-1)!;
      throw new InvariantViolation(rule, `${what} of ${table} at second ${second} ${problem}`);
    }
    // A recovery can lose half of a transfer.
    if (eras.length > 1) continue;
    const sum = items.reduce((total, item) => total + balanceOf(item), 0);
    sums.set(second, (sums.get(second) ?? new Map<string, number>()).set(table, sum));
  }
  const complete = [...sums].filter(([, byTable]) => byTable.size === TABLES.length);
  for (const [second, byTable] of complete) {
    const total = [...byTable.values()].reduce((a, b) => a + b);
    if (total !== 0)
      throw new InvariantViolation("B2", `the balances at second ${second} add up to ${total}`);
  }
  return complete.length;
}

function problemOf(
  point: ReadPoint,
  histories: Histories,
): readonly [rule: string, problem: string] | undefined {
  const { table, second, items, request } = point;
  const found = new Map(items.map((item) => [`${table}/${item["pk"]!.S!}`, textOfItem(item)]));
  if (found.size < items.length) return ["B10", "has an item twice"];
  for (const [name, touches] of histories) {
    if (!name.startsWith(`${table}/`)) continue;
    const expected = resultOf(touches.filter((touch) => touch.second < second));
    if (found.get(name) !== (expected && textOfItem(expected)))
      return ["B10", `has ${found.get(name) ?? "no"} ${name} instead of ${expected && textOfItem(expected)}`];
    found.delete(name);
    for (const { operation, second: at, action } of touches) {
      if (request === undefined || action.kind === "check") continue;
      if (at >= second && operation.acknowledgedMs < request.calledMs)
        return ["B12", `lacks ${operation.name}, which was acknowledged before the call`];
      if (at < second && operation.beganMs > request.respondedMs)
        return ["B12", `has ${operation.name}, which began after the response`];
    }
  }
  return found.size > 0 ? ["B10", `has ${[...found.keys()].join()} of another table`] : undefined;
}

function resultOf(touches: readonly Touch[]): Item | undefined {
  let item: Item | undefined;
  for (const { action, operation } of touches) item = applied(item, action, operation);
  return item;
}
