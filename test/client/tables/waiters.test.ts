import { describe, expect, it } from "vitest";
import { CoveyError, WaiterTimeoutError } from "../../../client/index.js";
import { indexActive, waitFor } from "../../../client/tables/waiters.js";
import { ManualClock } from "../../support/manual-clock.js";
import { NEVER, ScriptedCluster } from "../scripted-cluster.js";

const cluster = new ScriptedCluster();
const tableName = "chat";
const MISSING = new CoveyError("ResourceNotFoundException", "no such table");

/** Responds to each DescribeTable with the next description or error. */
function describeAs(...responses: object[]): void {
  cluster.intercept("DescribeTable", (_input, _run, count) => {
    const response = responses[count - 1];
    return response instanceof Error ? Promise.reject(response) : { Table: response };
  });
}

describe("a waiter", () => {
  it("waits until the table is ACTIVE", async () => {
    describeAs(MISSING, { TableStatus: "CREATING" }, { TableStatus: "ACTIVE" });
    expect(await cluster.client.waitUntilTableExists({ tableName })).toEqual({
      table: { tableStatus: "ACTIVE" },
    });
  });

  it("waits until the table is gone", async () => {
    describeAs({ TableStatus: "DELETING" }, MISSING);
    await cluster.client.waitUntilTableNotExists({ tableName }, { timeoutMs: Infinity });
    expect(cluster.requests("DescribeTable")).toHaveLength(2);
  });

  it.each(["GlobalSecondaryIndexes", "VectorIndexes"])(
    "waits until the named one of the %s is ACTIVE",
    async (kind) => {
      const table = (IndexStatus: string) => ({
        [kind]: [
          { IndexName: "old", IndexStatus: "ACTIVE" },
          { IndexName: "new", IndexStatus },
        ],
      });
      describeAs({}, table("CREATING"), table("ACTIVE"));
      await cluster.client.waitUntilIndexActive({ tableName, indexName: "new" });
      expect(cluster.requests("DescribeTable")).toHaveLength(3);
    },
  );

  it("times out with the last state that it saw", async () => {
    const clock = new ManualClock();
    const table = { tableName, tableStatus: "ACTIVE" as const };
    const client = { describeTable: () => Promise.resolve({ table }) };
    const waiting = waitFor(client, clock, indexActive(tableName, "typo"));
    await new Promise(setImmediate);
    clock.advance(60_000);
    await expect(waiting).rejects.toMatchObject({
      message: "waited 60000 ms for global or vector index typo of table chat: it does not exist",
      table,
    });
  });

  it("times out while a request hangs", async () => {
    cluster.intercept("DescribeTable", () => NEVER);
    await expect(cluster.client.waitUntilTableExists({ tableName }, { timeoutMs: 20 })).rejects.toThrow(
      WaiterTimeoutError,
    );
  });

  it("does not mistake another error for a missing table", async () => {
    describeAs(new CoveyError("AccessDeniedException", "no"));
    await expect(cluster.client.waitUntilTableNotExists({ tableName })).rejects.toMatchObject({
      code: "AccessDeniedException",
    });
  });

  it("stops when its signal is aborted", async () => {
    const abort = new AbortController();
    cluster.intercept("DescribeTable", (_input, run) => (abort.abort("enough"), run()));
    await expect(
      cluster.client.waitUntilTableNotExists({ tableName }, { signal: abort.signal }),
    ).rejects.toBe("enough");
  });
});
