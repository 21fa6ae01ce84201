/**
 * Goal: a bank never loses money or transfers it twice while nodes are killed and restarted (T1 to T15).
 * Method: tellers make transfers with the AWS SDK through every node, so each kill hits a coordinator. TransactGetItems
 * reads at most 100 items, so transfers stay within a branch of accounts, and every audit of a branch must show the
 * same sum. At the end, each balance must match the acknowledged transfers.
 *
 * `npm run test:long transactions` runs it with 1,000 accounts and 64 tellers for two minutes.
 */
import { setTimeout as delay } from "node:timers/promises";
import { describe, expect, it, onTestFinished } from "vitest";
import { nextInteger, SeededRandom } from "../../../core/random.js";
import { IS_LONG, SEED } from "../../harness/mode.js";
import { until } from "../support/waiting.js";
import { useNodes } from "../support/use-nodes.js";
import { Bank } from "./bank.js";

const random = new SeededRandom(SEED);

/** `transfers` and `audits` are how many must succeed before each kill, and again while the node is down. */
const SIZE = IS_LONG
  ? { branches: 100, tellers: 64, auditors: 8, kills: 3, durationMs: 120_000, transfers: 500, audits: 50 }
  : { branches: 8, tellers: 8, auditors: 2, kills: 1, durationMs: 0, transfers: 100, audits: 10 };
const BRANCH_ACCOUNTS = 10;
const BALANCE = 100;
const AMOUNT_MAX = 30;

describe("a workload of bank transfers", () => {
  const nodes = useNodes({ environment: { COVEY_PARTITIONS: "16" } });
  const branches = Array.from({ length: SIZE.branches }, (_, branch) =>
    Array.from({ length: BRANCH_ACCOUNTS }, (_, i) => `account-${branch}-${i}`),
  );
  const ledger = new Map(branches.flat().map((id) => [id, BALANCE]));
  const counts = {
    transfers: 0,
    canceledTransfers: 0,
    audits: 0,
    canceledAudits: 0,
    auditsWhileDown: 0,
    kills: 0,
  };
  let isOpen = true;

  async function teller(bank: Bank): Promise<void> {
    while (isOpen) {
      const branch = anyOf(branches);
      const from = anyOf(branch);
      const to = anyOf(branch.filter((id) => id !== from));
      const amount = 1 + nextInteger(random, AMOUNT_MAX);
      if (await bank.transfer(from, to, amount)) {
        ledger.set(from, ledger.get(from)! - amount).set(to, ledger.get(to)! + amount);
        counts.transfers++;
      } else counts.canceledTransfers++;
      await delay(5);
    }
  }

  async function auditor(bank: Bank): Promise<void> {
    while (isOpen) {
      const branch = anyOf(branches);
      const balances = await bank.balances(branch);
      if (balances === undefined) counts.canceledAudits++;
      else {
        const sum = balances.reduce((all, balance) => all + balance);
        expect(sum, `the sum of ${branch.join()}`).toBe(BALANCE * BRANCH_ACCOUNTS);
        expect(Math.min(...balances)).toBeGreaterThanOrEqual(0);
        counts.audits++;
      }
    }
  }

  /** Waits for enough transfers and audits, and resolves to the number of audits that succeeded. */
  async function business(): Promise<number> {
    const { transfers, audits } = counts;
    await until("transfers succeed", () => !isOpen || counts.transfers >= transfers + SIZE.transfers);
    await until("audits succeed", () => !isOpen || counts.audits >= audits + SIZE.audits);
    return counts.audits - audits;
  }

  async function killInTurn(): Promise<void> {
    const endMs = performance.now() + SIZE.durationMs;
    await business();
    while (isOpen && (counts.kills < SIZE.kills || performance.now() < endMs)) {
      const node = counts.kills++ % nodes().count;
      await nodes().kill(node);
      counts.auditsWhileDown += await business();
      await nodes().restart(node);
      await business();
    }
  }

  it("keeps the total balance constant and applies each transfer exactly once while nodes are killed", async () => {
    const bank = new Bank(nodes().http);
    onTestFinished(() => bank.close());
    await bank.open(branches, BALANCE);

    const work = [
      killInTurn(),
      ...Array.from({ length: SIZE.tellers }, () => teller(bank)),
      ...Array.from({ length: SIZE.auditors }, () => auditor(bank)),
    ].map((task) => task.finally(() => (isOpen = false)));
    // Wait for all tasks even if one fails, so that no node is started after the test has ended.
    await Promise.allSettled(work);
    await Promise.all(work);
    console.log({ ...counts, interruptedTransfers: bank.interruptedTransfers });

    // These reads also check for leaked locks, which would keep canceling them.
    for (const branch of branches)
      await expect.poll(() => bank.balances(branch)).toEqual(branch.map((id) => ledger.get(id)));
  });
});

function anyOf<T>(choices: readonly T[]): T {
  return choices[nextInteger(random, choices.length)]!;
}
