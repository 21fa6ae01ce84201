/**
 * Each table's requests and capacity units in the last hour, on all nodes. It adds up how much the nodes' totals have
 * grown, minute by minute, so what a node served stays counted after it dies.
 */
import type { NodeId } from "../../core/ids.js";
import { HISTORY_MS } from "../admin/api/summary.js";
import type { PollReply } from "./poll-requests.js";

export const MINUTE_MS = 60_000;

type Row = PollReply<"usage">["tables"][number];
type Handover = PollReply<"past">["usage"];

export class UsageLedger {
  /** Oldest first. */
  #minutes: { readonly startMs: number; readonly tables: Map<string, Row> }[] = [];
  /** Each node's last totals. */
  #totals = new Map<NodeId, PollReply<"usage">>();

  /** Takes the newest totals of the nodes that replied. `nowMs` is monotonic. */
  add(nowMs: number, members: readonly NodeId[], replies: ReadonlyMap<NodeId, PollReply<"usage">>): void {
    this.#minutes = this.#minutes.filter(({ startMs }) => nowMs - startMs < HISTORY_MS);
    if (nowMs - (this.#minutes.at(-1)?.startMs ?? -Infinity) >= MINUTE_MS)
      this.#minutes.push({ startMs: nowMs, tables: new Map() });
    const { tables } = this.#minutes.at(-1)!;
    for (const [nodeId, reply] of replies) {
      const last = this.#totals.get(nodeId);
      // An adopted ledger can be ahead of a response that was on its way.
      if (last?.run === reply.run && last.uptimeMs > reply.uptimeMs) continue;
      const earlier = byName(last?.run === reply.run ? last.tables : []);
      for (const row of reply.tables) {
        const before = earlier.get(row[0]);
        // A total that shrank has started again: the table was deleted, and a new one has its name.
        const growth = before === undefined || row[1] < before[1] ? row : sumOf(row, before, -1);
        if (growth.some((value, i) => i > 0 && value !== 0)) addTo(tables, growth);
      }
      this.#totals.set(nodeId, reply);
    }
    for (const nodeId of this.#totals.keys()) if (!members.includes(nodeId)) this.#totals.delete(nodeId);
  }

  /** How many rows `sums` has to add up. */
  get rows(): number {
    return this.#minutes.reduce((rows, { tables }) => rows + tables.size, 0);
  }

  /** Returns the sums of the last hour, by table name. */
  sums(): ReadonlyMap<string, Row> {
    const sums = new Map<string, Row>();
    for (const { tables } of this.#minutes) for (const row of tables.values()) addTo(sums, row);
    return sums;
  }

  handover(nowMs: number): Handover {
    return {
      minutes: this.#minutes.map(({ startMs, tables }) => ({
        ageMs: nowMs - startMs,
        tables: [...tables.values()],
      })),
      totals: Array.from(this.#totals, ([nodeId, reply]) => ({ nodeId, ...reply })),
    };
  }

  /** Continues another node's ledger instead of this one. Its minutes and totals match, so nothing is counted twice. */
  adopt(nowMs: number, { minutes, totals }: Handover): void {
    this.#minutes = minutes.map(({ ageMs, tables }) => ({ startMs: nowMs - ageMs, tables: byName(tables) }));
    this.#totals = new Map(totals.map(({ nodeId, ...reply }) => [nodeId, reply]));
  }
}

function byName(rows: readonly Row[]): Map<string, Row> {
  return new Map(rows.map((row) => [row[0], row]));
}

function addTo(sums: Map<string, Row>, row: Row): void {
  const sum = sums.get(row[0]);
  sums.set(row[0], sum === undefined ? row : sumOf(sum, row, 1));
}

function sumOf(a: Row, b: Row, sign: 1 | -1): Row {
  const at = (i: 1 | 2 | 3 | 4): number => Math.max(0, a[i] + sign * b[i]);
  return [a[0], at(1), at(2), at(3), at(4)];
}
