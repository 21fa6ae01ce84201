/**
 * A large table with a global index, and clients that change it in transactions. Each client counts its transactions in an item
 * of the table. These counts determine every other item, so the table and any restored point can be checked byte for byte.
 */
import { createHash } from "node:crypto";
import { setTimeout as delay } from "node:timers/promises";
import {
  paginateScan,
  TransactionCanceledException,
  type DynamoDB,
  type WriteRequest,
} from "@aws-sdk/client-dynamodb";
import { expect } from "vitest";
import { forEachBounded } from "../../../core/async/for-each-bounded.js";
import { textOfItem } from "../../checkers/item-text.js";
import { aroundSecond, expectPoint, type TimedWrite } from "../../end-to-end/backup/write-log.js";
import { WAIT_MS } from "../../end-to-end/support/waiting.js";
import { Writer } from "../../end-to-end/support/writer.js";
import { tableRequest } from "../../support/tables.js";

export const LEDGER = "ledger";
const TableName = LEDGER;
const ITEM_BYTES = 8_000;
const BATCH = 25;
const CLIENTS = [0, 1];
const PAUSE_MS = 150;
/** A client deletes each of its receipts this many transactions later. */
const RECEIPTS_KEPT = 50;

const range = (length: number): number[] => [...Array(length).keys()];
const keyOf = (id: string) => ({ id: { S: id } });
const rowOf = (id: string, n: number) => ({ ...keyOf(id), n: { N: String(n) } });
const receiptOf = (client: number, turn: number): string => `receipt-${client}-${turn}`;
/** Returns bytes that cannot be compressed. */
const payloadOf = (id: string): Buffer =>
  createHash("shake128", { outputLength: ITEM_BYTES }).update(id).digest();

export class Ledger {
  readonly #db: DynamoDB;
  readonly #itemCount: number;
  /** The number of acknowledged transactions of each client. */
  readonly #counts = CLIENTS.map(() => 0);
  /** By receipt. */
  readonly #times = new Map<string, TimedWrite>();
  #restores = 0;

  constructor(db: DynamoDB, bytes: number) {
    this.#db = db;
    this.#itemCount = BATCH * Math.ceil(bytes / ITEM_BYTES / BATCH);
  }

  async fill(): Promise<void> {
    await this.#db.createTable(tableRequest(TableName, "id:S", { globalIndexes: ["byN n:N - KEYS_ONLY"] }));
    await forEachBounded(range(this.#itemCount / BATCH), 8, async (batch) => {
      let writes: WriteRequest[] = range(BATCH).map((i) => {
        const n = batch * BATCH + i;
        return { PutRequest: { Item: { ...rowOf(`item-${n}`, n), payload: { B: payloadOf(`item-${n}`) } } } };
      });
      while (writes.length > 0) {
        const { UnprocessedItems } = await this.#db.batchWriteItem({ RequestItems: { [TableName]: writes } });
        writes = UnprocessedItems?.[TableName] ?? [];
      }
    });
  }

  startTransactions(pauseMs = PAUSE_MS): Writer {
    return new Writer(
      CLIENTS.map((client) => (token) => delay(pauseMs).then(() => this.#transact(client, token))),
    );
  }

  /** Checks the table, its index and its statistics after the transactions have stopped. `db` may be another region. Resolves to a summary. */
  async check(db = this.#db): Promise<string> {
    const expected = this.#stateAfter(this.#counts);
    expect(await this.#differences(db, expected, TableName), "the table").toEqual([]);
    const soon = { timeout: WAIT_MS, interval: 1_000 };
    await expect.poll(() => this.#differences(db, expected, TableName, "byN"), soon).toEqual([]);
    const itemCount = async () => (await db.describeTable({ TableName })).Table!.ItemCount;
    await expect.poll(itemCount, soon).toBe(expected.size);
    return `${expected.size} items and their index rows are as ${this.#counts.join(" + ")} transactions left them`;
  }

  /** Restores the table as it was at Unix time `second`, and calls `checkPoint`. */
  async checkRestore(second: number): Promise<string> {
    const restored = `restored-${++this.#restores}`;
    await this.#db.restoreTableToPointInTime({
      SourceTableName: TableName,
      TargetTableName: restored,
      RestoreDateTime: new Date(second * 1_000),
      GlobalSecondaryIndexOverride: [],
    });
    while ((await this.#db.describeTable({ TableName: restored })).Table!.TableStatus !== "ACTIVE")
      await delay(1_000);
    return this.checkPoint(restored, second);
  }

  /** Checks that table `restored` matches the source table at Unix time `second`, and deletes it. Resolves to a summary. */
  async checkPoint(restored: string, second: number, db = this.#db): Promise<string> {
    const counts = await forEachBounded(CLIENTS, 1, async (client) => {
      const read = { TableName: restored, Key: keyOf(`count-${client}`), ConsistentRead: true };
      return Number((await db.getItem(read)).Item?.["n"]?.N ?? 0);
    });
    const receipts = counts.flatMap((count, client) => range(count).map((turn) => receiptOf(client, turn)));
    expectPoint(new Set(receipts), this.#times, aroundSecond(second));
    expect(await this.#differences(db, this.#stateAfter(counts), restored), "the restored table").toEqual([]);
    await db.deleteTable({ TableName: restored });
    return `the restored table is as the first ${counts.join(" + ")} transactions left it`;
  }

  /** Returns the items that a transaction increments, and the receipts that it puts and deletes. */
  #changesOf(client: number, turn: number) {
    return {
      incremented: [`count-${client}`, `item-${(turn * CLIENTS.length + client) % this.#itemCount}`],
      put: receiptOf(client, turn),
      deleted: receiptOf(client, turn - RECEIPTS_KEPT),
    };
  }

  /** After an error, the writer calls this again with the same token. */
  async #transact(client: number, ClientRequestToken: string): Promise<void> {
    const turn = this.#counts[client]!;
    const { incremented, put, deleted } = this.#changesOf(client, turn);
    const add = { UpdateExpression: "ADD n :one", ExpressionAttributeValues: { ":one": { N: "1" } } };
    const TransactItems = [
      ...incremented.map((id) => ({ Update: { TableName, Key: keyOf(id), ...add } })),
      { Put: { TableName, Item: rowOf(put, turn) } },
      { Delete: { TableName, Key: keyOf(deleted) } },
    ];
    const begunAtMs = this.#times.get(put)?.begunAtMs ?? Date.now();
    this.#times.set(put, { begunAtMs, acknowledgedAtMs: Infinity });
    try {
      await this.#db.transactWriteItems({ TransactItems, ClientRequestToken });
    } catch (error) {
      if (error instanceof TransactionCanceledException) return;
      throw error;
    }
    this.#times.set(put, { begunAtMs, acknowledgedAtMs: Date.now() });
    this.#counts[client] = turn + 1;
  }

  /** Returns the attribute `n` of every item, by id. */
  #stateAfter(counts: readonly number[]): Map<string, number> {
    const state = new Map(range(this.#itemCount).map((n) => [`item-${n}`, n]));
    for (const client of CLIENTS)
      for (const turn of range(counts[client]!)) {
        const { incremented, put, deleted } = this.#changesOf(client, turn);
        for (const id of incremented) state.set(id, (state.get(id) ?? 0) + 1);
        state.set(put, turn).delete(deleted);
      }
    return state;
  }

  /** Scans a table or an index, one page in memory at a time, and describes the first differences. */
  async #differences(
    db: DynamoDB,
    expected: ReadonlyMap<string, number>,
    table: string,
    index?: string,
  ): Promise<string[]> {
    const [unseen, found] = [new Map(expected), new Array<string>()];
    const input = { TableName: table, IndexName: index, ConsistentRead: index === undefined };
    for await (const { Items } of paginateScan({ client: db }, input))
      for (const { payload, ...row } of Items!) {
        const id = row["id"]!.S!;
        const [n, text] = [unseen.get(id), textOfItem(row as never)];
        unseen.delete(id);
        if (n === undefined) found.push(`${text} is one too many`);
        else if (text !== textOfItem(rowOf(id, n))) found.push(`${text} should have ${n}`);
        if (index === undefined && id.startsWith("item-") && !payloadOf(id).equals(payload?.B ?? Buffer.of()))
          found.push(`${id} has a wrong payload`);
      }
    return [...found, ...[...unseen.keys()].map((id) => `${id} is missing`)].slice(0, 20);
  }
}
