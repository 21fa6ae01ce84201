/**
 * Goal: every restorable second is a state that the tables really had together (B1 to B8).
 * Method: tellers move money between accounts in two tables, while nodes are killed and a node joins and leaves. Each
 * transfer also writes a receipt. Both tables are then restored to every second. The balances must be exactly what the
 * restored receipts add up to, and the receipts must be those that the tellers had at that time.
 */
import { setTimeout as delay } from "node:timers/promises";
import { TransactionCanceledException, type TransactWriteItem } from "@aws-sdk/client-dynamodb";
import { expect, it } from "vitest";
import { forEachBounded } from "../../../core/async/for-each-bounded.js";
import { nextInteger, SeededRandom } from "../../../core/random.js";
import { IS_LONG, SEED } from "../../harness/mode.js";
import { createTable } from "../support/message-table.js";
import { until } from "../support/waiting.js";
import { carryOut, untilAtRest } from "../support/topology-admin.js";
import { enableRecovery, itemsAt, untilRestorable, useBackupCluster, type Item } from "./harness.js";
import { aroundSecond, expectPoint, type TimedWrite } from "./write-log.js";

const TABLES = ["checking", "savings"] as const;
const ACCOUNTS_PER_TABLE = 20;
const BALANCE = 100;
const AMOUNT_MAX = 30;
const TELLERS = 6;
const TRANSFERS_PER_STEP = IS_LONG ? 100 : 30;
/** Each takes two restores, of which a cluster runs at most eight. */
const POINT_CONCURRENCY = 3;

interface Transfer extends TimedWrite {
  readonly from: string;
  readonly to: string;
  readonly amount: number;
}

const random = new SeededRandom(SEED);
const cluster = useBackupCluster({
  count: 4,
  initialMembers: 3,
  // A new restore checks the folder within half of this time, and waits its turn behind the reads of running restores.
  environment: { COVEY_REQUEST_TIMEOUT: "60s", ...(!IS_LONG && { COVEY_PARTITIONS: "4" }) },
});
const accounts = TABLES.flatMap((table) =>
  Array.from({ length: ACCOUNTS_PER_TABLE }, (_, i) => `${table}/${i}`),
);
/** The transfers that succeeded or are under way, by the id of their receipt. */
const ledger = new Map<string, Transfer>();
let isOpen = true;
let receipts = 0;

const tableOf = (account: string): string => account.split("/")[0]!;

function change(account: string, amount: number): TransactWriteItem {
  return {
    Update: {
      TableName: tableOf(account),
      Key: { id: { S: account } },
      UpdateExpression: "ADD balance :amount",
      ConditionExpression: "balance >= :needed",
      ExpressionAttributeValues: { ":amount": { N: String(amount) }, ":needed": { N: String(-amount) } },
    },
  };
}

async function teller(): Promise<void> {
  while (isOpen) {
    const pair = TABLES.map((table) => `${table}/${nextInteger(random, ACCOUNTS_PER_TABLE)}`);
    const [from, to] = (nextInteger(random, 2) === 0 ? pair : pair.toReversed()) as [string, string];
    const amount = 1 + nextInteger(random, AMOUNT_MAX);
    const id = `receipt ${++receipts}`;
    const transfer = { from, to, amount, begunAtMs: Date.now(), acknowledgedAtMs: Infinity };
    const receipt = { Put: { TableName: tableOf(from), Item: { id: { S: id } } } };
    ledger.set(id, transfer);
    try {
      await cluster().db.transactWriteItems({
        TransactItems: [change(from, -amount), change(to, amount), receipt],
      });
      transfer.acknowledgedAtMs = Date.now();
    } catch (error) {
      if (!(error instanceof TransactionCanceledException)) throw error;
      ledger.delete(id);
    }
    await delay(50);
  }
}

async function business(): Promise<void> {
  const enough = ledger.size + TRANSFERS_PER_STEP;
  await until("transfers succeed", () => !isOpen || ledger.size >= enough);
}

async function disturb(): Promise<void> {
  const { nodes } = cluster();
  const names = [1, 2, 3, 4].map((i) => `node-${i}`);
  const crash = async (node: number): Promise<void> => {
    await nodes.kill(node);
    await business();
    await nodes.restart(node);
  };
  // One of these three runs the rounds.
  for (const node of [0, 1, 2]) {
    await business();
    await crash(node);
  }
  await nodes.restart(3);
  await crash(nextInteger(random, 3));
  await untilAtRest(nodes.admin, names);
  await carryOut(nodes.admin[1]!, { change: "decommission", node: "node-1" });
  await crash(2);
  await untilAtRest(nodes.admin.slice(1), names.slice(1));
  await business();
}

/** Checks both tables' items at one second, and returns the ids of their receipts. */
function audit(items: readonly Item[], second: number): ReadonlySet<string> {
  const restored = items.flatMap(({ id, balance }) =>
    balance ? [[id!.S!, Number(balance.N)] as const] : [],
  );
  const sum = restored.reduce((all, [, balance]) => all + balance, 0);
  expect(sum, `the sum at ${second}`).toBe(BALANCE * accounts.length);

  const ids = new Set(items.flatMap(({ id, balance }) => (balance ? [] : [id!.S!])));
  expectPoint(ids, ledger, aroundSecond(second));
  const balances = new Map(accounts.map((account) => [account, BALANCE]));
  for (const id of ids) {
    const { from, to, amount } = ledger.get(id)!;
    balances.set(from, balances.get(from)! - amount).set(to, balances.get(to)! + amount);
  }
  expect(new Map(restored), `the balances at ${second}`).toEqual(balances);
  expect(Math.min(...balances.values())).toBeGreaterThanOrEqual(0);
  return ids;
}

it("point-in-time restores of two tables to any second never show half of a cross-table transaction, despite node failures", async () => {
  const { db } = cluster();
  for (const table of TABLES) await createTable(db, table, { hash: "id" });
  for (const id of accounts)
    await db.putItem({ TableName: tableOf(id), Item: { id: { S: id }, balance: { N: String(BALANCE) } } });

  // The tellers start first, so that the first bases are scanned under load too.
  const tellers = Array.from({ length: TELLERS }, teller);
  const enabled = Promise.all(TABLES.map((table) => enableRecovery(db, table)));
  const work = [enabled.then(disturb), ...tellers].map((task) => task.finally(() => (isOpen = false)));
  // Wait for all tasks even if one fails, so that no node is started after the test has ended.
  await Promise.allSettled(work);
  await Promise.all(work);

  const first = Math.max(...(await enabled));
  const last = Math.min(...(await Promise.all(TABLES.map((table) => untilRestorable(db, table)))));
  const seconds = Array.from({ length: last - first + 1 }, (_, i) => first + i);
  const points = await forEachBounded(seconds, POINT_CONCURRENCY, async (second) =>
    audit((await Promise.all(TABLES.map((table) => itemsAt(db, table, second)))).flat(), second),
  );
  console.log({ transfers: ledger.size, restoredSeconds: seconds.length });

  const undone = points.slice(1).flatMap((point, i) => [...points[i]!].filter((id) => !point.has(id)));
  expect(undone).toEqual([]);
  expect(points.at(-1)!.size).toBe(ledger.size);
}, 1_800_000);
