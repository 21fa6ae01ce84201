/**
 * Goal: transactions and single-item operations are strictly serializable on real processes (T1 to T16). Method: the
 * simulator's clients and checker, while coordinators are frozen and killed and partitions move.
 * `npm run test:long transactions` does that to every node.
 */
import { setTimeout as delay } from "node:timers/promises";
import { describe, expect, it } from "vitest";
import { nextInteger, SeededRandom, type Random } from "../../../core/random.js";
import { IS_LONG, SEED } from "../../harness/mode.js";
import { TransactionClients, type Call, type Reply } from "../../support/transaction-clients.js";
import { createTable, sdkClient } from "../support/message-table.js";
import { attempt } from "../support/one-attempt.js";
import { carryOut, untilAtRest } from "../support/topology-admin.js";
import { useNodes } from "../support/use-nodes.js";

const TABLE = "items";
const CLIENTS = 8;
const VICTIMS = IS_LONG ? [0, 1, 2, 3, 0, 1, 2, 3] : [1];
/** Number of transactions that must succeed between faults. */
const TRANSACTIONS = IS_LONG ? 200 : 30;
/** Long enough for other nodes to resolve the transactions that a frozen coordinator has prepared (T8). */
const FROZEN_MS = 3_000;
/** Short enough that clients retry on another node before the frozen one resumes (T12). */
const TIMEOUT_MS = 1_000;

describe("transactions and single-item operations", () => {
  const nodes = useNodes({ count: 4, environment: { COVEY_PARTITIONS: "8" } });

  async function send({ operation, input, operationId, retry }: Call, random: Random): Promise<Reply> {
    const endpoint = nodes().http[nextInteger(random, nodes().count)]!;
    const sdk = operationId === undefined ? undefined : { invocationId: operationId, number: retry ? 2 : 1 };
    const outcome = await attempt(endpoint, operation, input, sdk, TIMEOUT_MS);
    if (outcome.kind === "ok") return { end: "ok", body: outcome.response };
    if (outcome.kind !== "failed")
      return { end: outcome.kind === "refused" && !retry ? "failed" : "unknown" };
    const code = outcome.why.split("#").at(-1);
    return { end: "failed", code, body: outcome.response };
  }

  it("are serializable while coordinators freeze and die and partitions move", async () => {
    const sdk = sdkClient(nodes().http[0]!);
    await createTable(sdk, TABLE, { hash: "pk" });
    sdk.destroy();
    const clients = new TransactionClients({
      table: TABLE,
      itemCount: 8,
      pauseMsMax: 60,
      send,
      sleep: delay,
    });
    const progress = async (): Promise<void> => {
      const goal = clients.counts.transactions + TRANSACTIONS;
      await expect.poll(() => clients.counts.transactions).toBeGreaterThan(goal);
    };
    const faults = async (): Promise<void> => {
      for (const victim of VICTIMS) {
        await progress();
        const thaw = nodes().freeze([victim]);
        await delay(FROZEN_MS);
        thaw();
        await progress();
        await nodes().kill(victim);
        await Promise.all([progress(), nodes().restart(victim)]);
      }
      await carryOut(nodes().admin[0]!, { change: "decommission", node: "node-4" });
      await untilAtRest(nodes().admin.slice(0, 3), ["node-1", "node-2", "node-3"]);
      await progress();
    };
    const running = Array.from({ length: CLIENTS }, (_, i) => clients.run(new SeededRandom(SEED + i)));
    await Promise.all([...running, faults().finally(() => clients.stop())]);

    await clients.check(new SeededRandom(0));
    console.log(JSON.stringify(clients.counts));
  });
});
