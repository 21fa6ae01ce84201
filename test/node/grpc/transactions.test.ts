import { status, type ServiceError } from "@grpc/grpc-js";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { covey } from "../../../proto/generated/covey.js";
import { databaseMethods, ERROR_METADATA } from "../../../proto/services.js";
import { item } from "../../../node/grpc/attribute-values.js";
import { startDatabaseFixture, type DatabaseFixture } from "./database-fixture.js";
import { callUnary } from "./grpc-fixture.js";

const tableName = "accounts";
const ALL_OLD = covey.v1.ReturnValuesOnConditionCheckFailure.RETURN_VALUES_ON_CONDITION_CHECK_FAILURE_ALL_OLD;
const FAILED = { Code: "ConditionalCheckFailed", Message: "The conditional request failed" };

const account = (id: string, note = "n") => ({ id: { S: id }, Message: { S: note } });
const create = (id: string, note?: string) => ({
  put: {
    tableName,
    item: item.fromJson(account(id, note)),
    conditionExpression: "attribute_not_exists(id)",
    returnValuesOnConditionCheckFailure: ALL_OLD,
  },
});

async function failureOf(call: Promise<unknown>) {
  const error = await call.then(
    () => expect.unreachable(),
    (thrown: ServiceError) => thrown,
  );
  const encoded = error.metadata.get(ERROR_METADATA)[0] as Buffer;
  expect(encoded.toString("base64").length + encodeURI(error.details).length).toBeLessThan(7_800);
  const { code, outcome, truncated, details } = covey.v1.Error.decode(encoded);
  expect(outcome).toBe(covey.v1.Outcome.OUTCOME_NONE);
  const members = JSON.parse(Buffer.from(details).toString() || "{}") as { CancellationReasons?: unknown };
  return { status: error.code, code, truncated, reasons: members.CancellationReasons };
}

describe("transactions over gRPC", () => {
  let node: DatabaseFixture;
  beforeEach(async () => {
    node = await startDatabaseFixture();
  });
  afterEach(() => node.stop());

  const write = (transactItems: ReturnType<typeof create>[], more = {}) =>
    callUnary(node.client, databaseMethods.TransactWriteItems, { transactItems, ...more });
  const execute = (...statements: string[]) =>
    callUnary(node.client, databaseMethods.ExecuteTransaction, {
      transactStatements: statements.map((statement) => ({ statement })),
    });

  it("write and read items, and keep the position of a missing item in the result", async () => {
    await write([create("a")]);
    await execute("INSERT INTO accounts VALUE {'id': 'b', 'Message': 'n'}");
    const ids = ["b", "nobody", "a"];
    const transactItems = ids.map((id) => ({ get: { tableName, key: item.fromJson({ id: { S: id } }) } }));
    const got = await callUnary(node.client, databaseMethods.TransactGetItems, { transactItems });
    const selected = await execute(...ids.map((id) => `SELECT * FROM accounts WHERE id = '${id}'`));
    for (const { responses } of [got, selected])
      expect(responses!.map((one) => item.toJson(one.item))).toEqual([account("b"), undefined, account("a")]);
  });

  it("report cancellation reasons in request order, with the item that failed its condition", async () => {
    await write([create("a")]);
    expect(await failureOf(write([create("b"), create("a")]))).toEqual({
      status: status.ABORTED,
      code: "TransactionCanceledException",
      truncated: false,
      reasons: [{ Code: "None" }, { ...FAILED, Item: account("a") }],
    });
    expect(await failureOf(execute("INSERT INTO accounts VALUE {'id': 'a'}"))).toMatchObject({
      status: status.ABORTED,
      reasons: [{ Code: "DuplicateItem" }],
    });
  });

  it("refuse a ClientRequestToken that was used for a different request", async () => {
    const token = { clientRequestToken: "t" };
    await write([create("a")], token);
    await write([create("a")], token);
    expect(await failureOf(write([create("b")], token))).toMatchObject({
      status: status.INVALID_ARGUMENT,
      code: "IdempotentParameterMismatchException",
    });
  });

  it("keep their cancellation reasons but omit a returned item that is too large for gRPC metadata", async () => {
    await write([create("a", "x".repeat(300_000))]);
    const { reasons, ...failure } = await failureOf(write([create("b"), create("a")]));
    expect(failure).toMatchObject({ status: status.ABORTED, truncated: true });
    expect(reasons).toEqual([{ Code: "None" }, FAILED]);
    expect(await failureOf(callUnary(node.client, databaseMethods.PutItem, create("a").put))).toMatchObject({
      status: status.FAILED_PRECONDITION,
      truncated: true,
    });
  });

  it("drop messages first and then items from oversized cancellation reasons, but never their codes", async () => {
    const ids = Array.from({ length: 100 }, (_, i) => String(i));
    const createAll = (some: string[]) => write(some.map((id) => create(id)));
    await createAll(ids);
    const { Code } = FAILED;
    const half = ids.slice(50);
    expect((await failureOf(createAll(half))).reasons).toEqual(
      half.map((id) => ({ Code, Item: account(id) })),
    );
    expect((await failureOf(createAll(ids))).reasons).toEqual(ids.map(() => ({ Code })));
  });
});
