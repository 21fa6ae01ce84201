// Tests the client against a real database behind a real gRPC server. Faults are injected between server and database.
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import {
  CoveyClient,
  CoveyError,
  TransactionCanceledError,
  UnknownOutcomeError,
  type TransactionOptions,
} from "../../client/index.js";
import { throttled, unknownOutcome } from "../../core/errors.js";
import { canceled } from "../../database/operations/transactions/cancellation.js";
import { startDatabaseFixture, type DatabaseFixture } from "../node/grpc/database-fixture.js";
import { gate } from "./scripted-cluster.js";

const tableName = "accounts";
const ATTEMPTS = 4;
/** A fault in which the request is executed but its response is lost. */
const LOST = unknownOutcome(0, "lost");

const at = (id: string) => ({ tableName, key: { id } });
const cancellation = (...codes: string[]) => canceled(codes.map((Code) => ({ Code })));
const always = (fault: CoveyError) => Array.from({ length: ATTEMPTS }, () => fault);

describe("the client's transactions", () => {
  let node: DatabaseFixture;
  let client: CoveyClient;

  const connect = (attemptsMax: number, delayMsMax: number) =>
    new CoveyClient({
      endpoints: [node.address],
      attemptTimeoutMs: 60_000,
      requestTimeoutMs: 120_000,
      retryPolicy: { attemptsMax, delayMsMin: 1, delayMsMax },
    });

  beforeEach(async () => {
    node = await startDatabaseFixture();
    client = connect(ATTEMPTS, 2);
    for (const id of ["a", "b"]) await client.putItem({ tableName, item: { id, balance: 100 } });
  });

  afterEach(async () => {
    client.close();
    await node.stop();
  });

  /** Makes the next requests fail, one per fault. */
  function inject(...faults: CoveyError[]): void {
    node.database.respond = async (execution) => {
      const fault = faults.shift();
      if (fault === undefined) return await node.execute(execution);
      if (fault === LOST) await node.execute(execution);
      throw fault;
    };
  }

  /** Returns the commits received. Operation ids and tokens are replaced by the index of their first use. */
  function sent() {
    const commits = node.database.executions.filter(({ input }) => "ClientRequestToken" in input);
    const numbered = (values: unknown[]) => values.map((value) => values.indexOf(value));
    return {
      operations: numbered(commits.map(({ context }) => context.operationId)),
      tokens: numbered(commits.map(({ input }) => input["ClientRequestToken"])),
      retries: commits.map(({ context }) => context.retry),
    };
  }

  function transfer(options?: TransactionOptions) {
    const add = (n: number) => ({
      updateExpression: "ADD balance :n",
      expressionAttributeValues: { ":n": n },
    });
    return client
      .transaction(options)
      .update({ ...at("a"), ...add(-1) })
      .update({ ...at("b"), ...add(1) });
  }

  function sqlTransfer(options?: TransactionOptions) {
    return client.sqlTransaction(options).sql`UPDATE accounts SET balance = balance - ${1} WHERE id = ${"a"}`
      .sql`UPDATE accounts SET balance = balance + 1 WHERE id = 'b'`;
  }

  const balances = async () =>
    (await client.readTransaction([at("a"), at("b")])).map((item) => item?.["balance"]);

  it("commit puts, deletes and condition checks, ignoring later changes to the objects passed in", async () => {
    const item = { id: "c", large: 2n ** 70n };
    const expressionAttributeNames = { "#n": "balance" };
    const transaction = client
      .transaction()
      .put({ tableName, item })
      .delete(at("a"))
      .conditionCheck({ ...at("b"), conditionExpression: "attribute_exists(#n)", expressionAttributeNames });
    expressionAttributeNames["#n"] = "other";
    await transaction.commit();
    expect(await client.readTransaction(["c", "a", "b"].map(at))).toEqual([
      item,
      undefined,
      { id: "b", balance: 100 },
    ]);
    expect(() => transaction.delete(at("b"))).toThrow(TypeError);
  });

  it("report which action's condition failed, with its item even if that is large, and are not retried", async () => {
    const item = { id: "c", note: "x".repeat(300_000) };
    await client.putItem({ tableName, item });
    const commit = transfer({ returnValuesOnConditionCheckFailure: "ALL_OLD" })
      .conditionCheck({ ...at("c"), conditionExpression: "attribute_not_exists(id)" })
      .commit();
    await expect(commit).rejects.toBeInstanceOf(TransactionCanceledError);
    await expect(commit).rejects.toMatchObject({
      outcome: "none",
      failures: [{ index: 2, code: "ConditionalCheckFailed", item }],
    });
    expect(sent().operations).toEqual([0]);
    expect(await balances()).toEqual([100, 100]);
  });

  it("can read with PartiQL statements, and retry reads that conflict", async () => {
    inject(cancellation("TransactionConflict", "None"));
    expect(await balances()).toEqual([100, 100]);
    const read = client.sqlTransaction().sql`SELECT * FROM accounts WHERE id = ${"it's"}`
      .sql`SELECT balance FROM accounts WHERE id = ${"a"}`;
    expect(await read.commit()).toEqual([undefined, { balance: 100 }]);
  });

  it("all commit once when they contend for the same items", async () => {
    client.close();
    client = connect(200, 50);
    // Hold the commits until all have arrived, or each might end before the next.
    const together = gate();
    node.database.respond = async (execution) => {
      if (sent().operations.length === 10) together.open();
      await together.opened;
      return await node.execute(execution);
    };
    await Promise.all(Array.from({ length: 10 }, () => transfer().commit()));
    expect(await balances()).toEqual([90, 110]);
    expect(new Set(sent().operations).size).toBeGreaterThan(10);
  });

  describe.each([
    ["actions", transfer],
    ["statements", sqlTransfer],
  ])("built from item actions or PartiQL statements (%s)", (_, begin) => {
    it("retry with a new idempotency id after a cancellation, and the same id after a lost response", async () => {
      inject(cancellation("None", "TransactionConflict"), cancellation("ThrottlingError", "None"), LOST);
      await begin().commit();
      expect(sent()).toEqual({
        operations: [0, 1, 2, 2],
        tokens: [0, 0, 0, 0],
        retries: [false, false, false, true],
      });
      expect(await balances()).toEqual([99, 101]);
    });

    it("do not retry a conflict if a condition also failed", async () => {
      inject(cancellation("TransactionConflict", "ConditionalCheckFailed"));
      await expect(begin().commit()).rejects.toMatchObject({ isTransient: false });
    });

    it("stop retrying conflicts when the retry policy says so", async () => {
      inject(...always(cancellation("None", "TransactionConflict")));
      await expect(begin().commit()).rejects.toMatchObject({ isTransient: true, failures: [{ index: 1 }] });
      expect(sent().operations).toHaveLength(ATTEMPTS);
    });

    it.each([
      throttled("tests"),
      new CoveyError("ResourceNotFoundException", "no table"),
      new CoveyError("TransactionInProgressException", "in progress"),
    ])(
      "report an unknown outcome if a response is lost and retries are refused ($code), and apply once if committed again",
      async (refusal) => {
        const transaction = begin();
        inject(LOST, ...always(refusal));
        await expect(transaction.commit()).rejects.toBeInstanceOf(UnknownOutcomeError);
        inject(...always(refusal));
        await expect(transaction.commit()).rejects.toBeInstanceOf(UnknownOutcomeError);
        inject();
        await transaction.commit();
        expect(new Set(sent().operations).size).toBe(1);
        expect(sent().retries.lastIndexOf(false)).toBe(0);
        expect(await balances()).toEqual([99, 101]);
      },
    );

    it("report not applied if every attempt was throttled, but an unknown outcome if the caller supplied the ClientRequestToken", async () => {
      inject(...always(throttled("tests")), ...always(throttled("tests")));
      await expect(begin().commit()).rejects.toMatchObject({ code: "ThrottlingException", outcome: "none" });
      await expect(begin({ clientRequestToken: "t" }).commit()).rejects.toBeInstanceOf(UnknownOutcomeError);
    });

    it("take effect once, however often they are committed", async () => {
      const transaction = begin({ clientRequestToken: "t" });
      await Promise.all([transaction.commit(), transaction.commit()]);
      await begin({ clientRequestToken: "t" }).commit();
      expect(sent().operations).toHaveLength(2);
      expect(await balances()).toEqual([99, 101]);
    });
  });
});
