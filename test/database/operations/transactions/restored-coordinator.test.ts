/**
 * Tests a coordinator restored from an older copy of its data directory, so that its boot count repeats or decreases
 * (R38, T9).
 */
import { randomUUID } from "node:crypto";
import { beforeEach, expect, it, vi } from "vitest";
import { Background } from "../../../../core/background.js";
import { SeededRandom } from "../../../../core/random.js";
import { Scheduler } from "../../../../core/scheduler.js";
import { decodeCommand } from "../../../../database/commands/write-command.js";
import { createDatabase } from "../../../../database/create-database.js";
import type { SdkNode } from "../../../support/sdk-node.js";
import { add, balances, check, holdBeforeDecision, IDS, put, startAccounts } from "./accounts.js";
import { NO_LOG } from "../../../support/no-log.js";
import { backupDependencies, NO_REGIONS } from "../../../support/backup-dependencies.js";

const DEPOSITS = IDS.map((id) => add(id, 1));

let sdk: SdkNode;
beforeEach(async () => {
  sdk = await startAccounts();
});

/** Starts the coordinator and sends it one transaction. */
function transact(start: { startId: string; bootCount: number }, TransactItems: object[], token = "token") {
  const { partitions, tables, clock } = sdk.node;
  const database = createDatabase({
    regions: NO_REGIONS,
    vectors: sdk.node.vectors,
    backup: backupDependencies(sdk.node.group),
    partitions,
    local: partitions,
    tables,
    clock,
    background: new Background({ clock }),
    scheduler: new Scheduler(clock),
    random: new SeededRandom(1),
    newUuid: randomUUID,
    logger: NO_LOG,
    coordinator: { nodeId: "restored", ...start },
  });
  const input = structuredClone({ TransactItems, ClientRequestToken: token });
  return database.execute("TransactWriteItems", input, { retry: true });
}

const allAt = (balance: number) => Object.fromEntries(IDS.map((id) => [id, balance]));

it("a delayed abort, sent before the coordinator's disk was rolled back, does not abort part of a transaction started afterward", async () => {
  const { partitions } = sdk.node;
  const actions = [...DEPOSITS, check("late")];
  const spy = vi.spyOn(partitions, "write");
  await expect(transact({ startId: "cccccccc", bootCount: 2 }, actions)).rejects.toThrow(/cancelled/);
  const [partition, drop] = spy.mock.calls.filter(([, bytes]) => {
    const command = decodeCommand(bytes);
    return command.kind === "transaction" && command.step === "finish";
  })[1]!;
  spy.mockRestore();
  await sdk.node.run("PutItem", put("late").Put);
  const decide = await holdBeforeDecision(sdk, () =>
    transact({ startId: "bbbbbbbb", bootCount: 2 }, actions),
  );
  await partitions.write(partition, drop, {});
  await decide();
  expect(await balances(sdk)).toMatchObject(allAt(11));
});

it("a node restored from an old disk image can coordinate transactions, although its restart counter went backward", async () => {
  // The retry cancels the first attempt, which leaves a fence.
  await holdBeforeDecision(sdk, () => transact({ startId: "cccccccc", bootCount: 50 }, DEPOSITS));
  await transact({ startId: "bbbbbbbb", bootCount: 51 }, DEPOSITS);
  await transact({ startId: "aaaaaaaa", bootCount: 2 }, DEPOSITS, "another token");
  expect(await balances(sdk)).toEqual(allAt(12));
});
