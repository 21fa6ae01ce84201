import { setImmediate } from "node:timers/promises";
import { IdempotentParameterMismatchException } from "@aws-sdk/client-dynamodb";
import { beforeEach, describe, expect, it, onTestFinished } from "vitest";
import { SeededRandom } from "../../../../core/random.js";
import type { SdkNode } from "../../../support/sdk-node.js";
import {
  add,
  balances,
  canceledFor,
  check,
  FAILED,
  IDS,
  NONE,
  put,
  remove,
  startAccounts,
  TableName,
} from "./accounts.js";

describe.each([1, 8])("a transaction's ClientRequestToken, with %i partitions", (partitionCount) => {
  let sdk: SdkNode;
  const write = (TransactItems: object[], more: object = {}) =>
    sdk.run("TransactWriteItems", { TransactItems, ClientRequestToken: "t".repeat(36), ...more });
  const deposits = IDS.map((id) => add(id, 1));

  beforeEach(async () => {
    sdk = await startAccounts(partitionCount);
  });

  it("makes the transaction run once, and repeats are charged as reads", async () => {
    await write(deposits);
    expect(await write(deposits, { ReturnConsumedCapacity: "TOTAL" })).toEqual({
      ConsumedCapacity: [{ TableName, CapacityUnits: 12, ReadCapacityUnits: 12 }],
    });
    expect(Object.values(await balances(sdk))).toEqual(IDS.map(() => 11));
  });

  it("treats a request as a repeat even if its attributes and expression values are in another order", async () => {
    const request = (names: string[]) => {
      const map = (prefix: string) => Object.fromEntries(names.map((name) => [prefix + name, { N: "1" }]));
      return [
        add("a", 0, { UpdateExpression: "ADD balance :x, v :y", ExpressionAttributeValues: map(":") }),
        put("b", 0, { Item: { ...put("b").Put.Item, ...map(""), m: { M: map("") } } }),
      ];
    };
    await write(request(["x", "y"]));
    await write(request(["y", "x"]));
    expect(await balances(sdk)).toMatchObject({ a: 11 });
  });

  it.each([
    ["key", add("a", 1), add("b", 1)],
    ["value", add("a", 1), add("a", 2)],
    ["item", put("a", 1), put("a", 2)],
    ["condition", check("a"), check("a", { ConditionExpression: "attribute_exists(balance)" })],
    ["kind of action", check("a"), remove("a", check("a").ConditionCheck)],
  ])("is refused if it is reused in a request that differs in its %s", async (_, first, second) => {
    await write([first]);
    const before = await balances(sdk);
    await expect(write([second])).rejects.toMatchObject({
      name: "IdempotentParameterMismatchException",
      message:
        "Specified idempotent token was used with different request parameters within the idempotency window",
    });
    expect(await balances(sdk)).toEqual(before);
  });

  it("lets a canceled transaction be tried again", async () => {
    const actions = [...deposits, check("late")];
    await expect(write(actions)).rejects.toMatchObject(canceledFor(...IDS.map(() => NONE), FAILED));
    await sdk.run("PutItem", put("late").Put);
    await write(actions);
    expect(await balances(sdk)).toMatchObject({ a: 11 });
  });

  it("still deduplicates requests after ten minutes, and is forgotten after twenty", async () => {
    const { database, clock } = sdk.node;
    database.start();
    onTestFinished(() => database.stop());
    const pass = async (minutes: number) => {
      for (let second = 0; second < minutes * 60; second++) {
        clock.advance(1_000);
        await setImmediate();
      }
    };
    const other = { ClientRequestToken: "other" };
    await write(deposits);
    await write([put("x", 1)], other);
    await pass(10);
    await write(deposits);
    await expect(write([put("x", 2)], other)).rejects.toBeInstanceOf(IdempotentParameterMismatchException);
    expect(await balances(sdk)).toMatchObject({ a: 11, x: 1 });
    await pass(11);
    await write(deposits);
    await write([put("x", 2)], other);
    expect(await balances(sdk)).toMatchObject({ a: 12, x: 2 });
  });

  // Bypasses HTTP so that the two requests interleave.
  it("leaves no transaction partly applied when two different ones use the same token concurrently", async () => {
    const random = new SeededRandom(7);
    const anyId = (): string => IDS[Math.floor(random.next() * IDS.length)]!;
    const expected = await balances(sdk);
    for (let round = 0; round < 60; round++) {
      const requests = [1, 2].map(async (amount) => {
        const ids = [...new Set([anyId(), anyId(), anyId()])];
        const TransactItems = ids.map((id) => add(id, amount));
        await sdk.node.run("TransactWriteItems", { ClientRequestToken: `token ${round}`, TransactItems });
        for (const id of ids) expected[id]! += amount;
      });
      await Promise.allSettled(requests);
    }
    expect(expected["a"]).toBeGreaterThan(10);
    expect(await balances(sdk)).toEqual(expected);
    expect(sdk.node.partitions.localPartitions().flatMap((replica) => replica.view.locks())).toEqual([]);
  });
});
