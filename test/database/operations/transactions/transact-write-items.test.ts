/** Tests TransactWriteItems through the AWS SDK. Tokens, conflicts and indexes have their own files. */
import { beforeEach, describe, expect, it } from "vitest";
import type { SdkNode } from "../../../support/sdk-node.js";
import { createTable } from "../../../support/tables.js";
import {
  account,
  add,
  balances,
  canceledFor,
  check,
  FAILED,
  NONE,
  numbered,
  put,
  putSized,
  remove,
  startAccounts,
  TABLE_ARN,
  TableName,
} from "./accounts.js";

const UNCHANGED = { a: 10, b: 10, c: 10, d: 10, e: 10, f: 10 };

let sdk: SdkNode;
const write = (TransactItems: object[], more: object = {}) =>
  sdk.run("TransactWriteItems", { TransactItems, ...more });
const invalid = (Message: string) => ({ Code: "ValidationError", Message });
const refusal = (text: string) => ({ name: "ValidationException", message: expect.stringContaining(text) });

describe.each([1, 8])("TransactWriteItems on %i partitions", (partitionCount) => {
  beforeEach(async () => {
    sdk = await startAccounts(partitionCount);
  });

  const locks = () => sdk.node.partitions.localPartitions().flatMap((replica) => replica.view.locks());
  /** Builds one action of each kind, all requiring a balance above `amount`. */
  const conditional = (amount: number, more: object = {}) => {
    const members = {
      ConditionExpression: "#b > :amount",
      ExpressionAttributeNames: { "#b": "balance" },
      ExpressionAttributeValues: { ":amount": { N: `${amount}` } },
      ...more,
    };
    return [put("a", 1, members), add("b", amount, members), remove("c", members), check("d", members)];
  };

  it.each([TableName, TABLE_ARN])(
    "applies Put, Update, Delete and ConditionCheck actions when the table is given as %s",
    async (name) => {
      expect(await write([...conditional(3, { TableName: name }), add("new", 7), remove("nobody")])).toEqual(
        {},
      );
      expect(await balances(sdk)).toEqual({ a: 1, b: 13, d: 10, e: 10, f: 10, new: 7 });
      expect(locks()).toEqual([]);
    },
  );

  it.each([undefined, "NONE", "ALL_OLD"])(
    "writes nothing and reports each failed condition, with ReturnValuesOnConditionCheckFailure = %s",
    async (shown) => {
      const more = { ReturnValuesOnConditionCheckFailure: shown };
      const failed = ["a", "b", "c", "d"].map((id) =>
        shown === "ALL_OLD" ? { ...FAILED, Item: account(id, 10) } : FAILED,
      );
      const sent = write([add("e", 1, more), ...conditional(20, more), check("nobody", more)]);
      await expect(sent).rejects.toEqual(expect.objectContaining(canceledFor(NONE, ...failed, FAILED)));
      expect(await balances(sdk)).toEqual(UNCHANGED);
      expect(locks()).toEqual([]);
    },
  );

  it("cancels an update that cannot be applied to the stored item", async () => {
    await write([putSized("full", 409_600)]);
    const sent = write([
      add("a", 1),
      add("full", 1),
      add("b", 1, { UpdateExpression: "SET v = id + :amount" }),
    ]);
    await expect(sent).rejects.toMatchObject(
      canceledFor(
        NONE,
        invalid("Item size to update has exceeded the maximum allowed size"),
        invalid("An operand in the update expression has an incorrect data type"),
      ),
    );
  });

  it("accepts 100 actions", async () => {
    await write(numbered(100, put));
    expect(Object.keys(await balances(sdk))).toHaveLength(106);
  });

  it("charges each table 2 units per KB of the larger of the old and the new item", async () => {
    await createTable(sdk.node, "Others", "id:S");
    await write([putSized("b", 3000), putSized("c", 1024)]);
    const actions = [putSized("a", 1025), put("a", 1, { TableName: "Others" }), remove("b"), check("c")];
    expect(await write(actions, { ReturnConsumedCapacity: "TOTAL" })).toEqual({
      ConsumedCapacity: [
        { TableName, CapacityUnits: 12, WriteCapacityUnits: 12 },
        { TableName: "Others", CapacityUnits: 2, WriteCapacityUnits: 2 },
      ],
    });
    expect(
      await write(actions, { ReturnConsumedCapacity: "NONE", ReturnItemCollectionMetrics: "SIZE" }),
    ).toEqual({});
  });
});

describe("the validation of TransactWriteItems", () => {
  beforeEach(async () => {
    sdk = await startAccounts(1);
  });

  const withText = (length: number) => ({ ExpressionAttributeValues: { ":t": { S: "x".repeat(length) } } });

  it("accepts a payload of exactly 4 MB, and refuses one more byte", async () => {
    const others = numbered(15, (id) => putSized(id, 2 ** 18));
    await write([...others, putSized("last", 2 ** 18)]);
    await expect(write([...others, putSized("last", 2 ** 18 + 1)])).rejects.toMatchObject(
      refusal("Transaction payload size cannot exceed 4MB. Payload Size: 4194305"),
    );
  });

  it("counts the expression values of updates and conditions toward the 4 MB limit", async () => {
    const updates = numbered(10, (id) =>
      add(id, 0, { UpdateExpression: "SET t = :t", ...withText(400_000) }),
    );
    const condition = check("a", { ConditionExpression: "t <> :t", ...withText(400_000) });
    await expect(write([...updates, condition])).rejects.toMatchObject(refusal("cannot exceed 4MB"));
  });

  it("cancels a transaction whose items would exceed the 16 MB limit of one replication log entry", async () => {
    for (const { Put } of numbered(45, (id) => putSized(id, 390_000))) await sdk.node.run("PutItem", Put);
    const reason = invalid(expect.stringContaining("more than 16 MB"));
    await expect(write(numbered(45, (id) => add(id, 1)))).rejects.toMatchObject(
      canceledFor(...numbered(45, () => reason)),
    );
    // Deletes count toward the entry size too. If a stream were enabled before they finished, its records would include
    // the old items.
    await expect(write(numbered(45, remove))).rejects.toMatchObject(
      canceledFor(...numbered(45, () => reason)),
    );
    await write(numbered(10, (id) => add(id, 1)));
  });

  it("counts the keys of global index rows toward the size limit of a replication log entry", async () => {
    const globalIndexes = numbered(20, (i) => `index${i} g:S h:S KEYS_ONLY`);
    await createTable(sdk.node, "Indexed", "p:S s:S", { globalIndexes });
    const long = (text: string, bytes: number) => ({ S: text.padEnd(bytes, "x") });
    const puts = numbered(100, (i) => ({
      Put: {
        TableName: "Indexed",
        Item: { p: long("", 2048), s: long(i, 1024), g: long(i, 2048), h: long(i, 1024) },
      },
    }));
    await expect(write(puts)).rejects.toMatchObject({ name: "TransactionCanceledException" });
  });

  it("cancels a transaction whose actions violate the key schema or the item size limit", async () => {
    const cases = [
      [
        put("b", 0, { Item: { id: { N: "1" } } }),
        "One or more parameter values were invalid: Type mismatch for key id expected: S actual: N",
      ],
      [
        put("c", 0, { Item: { v: { N: "1" } } }),
        "One or more parameter values were invalid: Missing the key id in the item",
      ],
      [remove("d", { Key: { id: { N: "1" } } }), "The provided key element does not match the schema"],
      [
        add("e", 0, { UpdateExpression: "SET t = :t", ...withText(409_600) }),
        "Item size to update has exceeded the maximum allowed size",
      ],
    ] as const;
    for (const [action, message] of cases)
      await expect(write([add("a", 1), action])).rejects.toMatchObject(canceledFor(NONE, invalid(message)));
    expect(await balances(sdk)).toEqual(UNCHANGED);
  });

  it.each([
    ["cannot include multiple operations on one item", check("a", { TableName: TABLE_ARN })],
    ["can only contain one of Check, Put, Update or Delete", { ...put("b"), ...remove("c") }],
    ["Invalid Request: TransactWriteRequest should contain Delete or Put or Update request", {}],
    ["Item size has exceeded the maximum allowed size", putSized("b", 409_601)],
    ["cannot contain an empty string value. Key: id", remove("")],
    ["Size of hashkey has exceeded", remove("x".repeat(2049))],
    ["null at 'transactItems.2.member.put.item'", put("b", 0, { Item: undefined })],
    ["null at 'transactItems.2.member.delete.key'", remove("b", { Key: undefined })],
    ["null at 'transactItems.2.member.delete.tableName'", remove("b", { TableName: undefined })],
    [
      "null at 'transactItems.2.member.update.updateExpression'",
      add("b", 1, { UpdateExpression: undefined }),
    ],
    ["conditionCheck.conditionExpression'", check("b", { ConditionExpression: undefined })],
    ["must satisfy enum value set", check("b", { ReturnValuesOnConditionCheckFailure: "ALL_NEW" })],
    ["Invalid ConditionExpression: Syntax error", check("b", { ConditionExpression: "v =" })],
    ["Expression size has exceeded", check("b", { ConditionExpression: "v = w".padEnd(4097) })],
    ["ExpressionAttributeValues unused", check("b", withText(1))],
    ["ExpressionAttributeNames unused", check("b", { ExpressionAttributeNames: { "#n": "n" } })],
  ])("refuses an invalid action with the error: %s", async (text, action) => {
    await expect(write([add("a", 1), action])).rejects.toMatchObject(refusal(text));
    expect(await balances(sdk)).toEqual(UNCHANGED);
  });

  it.each([
    ["null at 'transactItems'", { TransactItems: undefined }],
    ["length greater than or equal to 1", { TransactItems: [] }],
    ["length less than or equal to 100", { TransactItems: numbered(101, put) }],
    ["'' at 'clientRequestToken'", { ClientRequestToken: "" }],
    ["length less than or equal to 36", { ClientRequestToken: "x".repeat(37) }],
    ["at 'returnConsumedCapacity'", { ReturnConsumedCapacity: "ALL" }],
    ["at 'returnItemCollectionMetrics'", { ReturnItemCollectionMetrics: "ALL" }],
  ])("refuses an invalid request with the error: %s", async (text, more) => {
    await expect(write([put("a")], more)).rejects.toMatchObject(refusal(text));
  });

  it("refuses a table that does not exist", async () => {
    await expect(write([put("a"), remove("a", { TableName: "Missing" })])).rejects.toMatchObject({
      name: "ResourceNotFoundException",
      message: "Requested resource not found",
    });
  });

  it("ignores parameters that only single-item operations have, such as Expected and ReturnValues", async () => {
    const TransactItems = [
      put("a", 1, { Expected: { id: { Exists: false } } }),
      add("b", 1, { ReturnValues: 5 }),
    ];
    await sdk.node.run("TransactWriteItems", { TransactItems });
    expect(await balances(sdk)).toMatchObject({ a: 1, b: 11 });
  });
});
