/**
 * A table is deleted and re-created while a node is down. When the node comes back, even its first responses must come
 * from the new table.
 */
import { expect, test } from "vitest";
import { tableRequest } from "../../support/tables.js";
import { attempt, type RequestOutcome } from "../support/one-attempt.js";
import { until } from "../support/waiting.js";
import { useNodes } from "../support/use-nodes.js";

const nodes = useNodes({ environment: { COVEY_PARTITIONS: "8" } });
const AWAY = 2;
const Key = { pk: { S: "a" } };
const Item = { ...Key, value: { N: "2" } };

/** Retries a request through the first node until it succeeds. */
const succeed = (operation: string, input: object): Promise<void> =>
  until(operation, async () => (await attempt(nodes().http[0]!, operation, input)).kind === "ok");

/** Sends a request to the node that was away, retrying while it is unavailable, and returns the first real response. */
async function firstResponse(operation: string, input: object): Promise<RequestOutcome> {
  for (;;) {
    const outcome = await attempt(nodes().http[AWAY]!, operation, input);
    if (outcome.kind === "ok" || outcome.why.startsWith("400")) return outcome;
  }
}

test.each(["frozen", "killed"])(
  "a node that was unavailable (%s) while a table was deleted and recreated reads from the new table, not the old one",
  async (fault) => {
    const TableName = fault;
    await succeed("CreateTable", tableRequest(TableName, "pk:S"));
    await succeed("PutItem", { TableName, Item: Key });
    await firstResponse("GetItem", { TableName, Key });

    const thaw = fault === "frozen" ? nodes().freeze([AWAY]) : void (await nodes().kill(AWAY));
    await succeed("DeleteTable", { TableName });
    await succeed("CreateTable", tableRequest(TableName, "pk:S"));
    await succeed("PutItem", { TableName, Item });

    const responses = Promise.all([
      firstResponse("GetItem", { TableName, Key, ConsistentRead: true }),
      firstResponse("Scan", { TableName, ConsistentRead: true }),
      firstResponse("TransactGetItems", { TransactItems: [{ Get: { TableName, Key } }] }),
    ]);
    if (thaw === undefined) await nodes().restart(AWAY);
    else thaw();
    expect(await responses).toMatchObject([
      { response: { Item } },
      { response: { Items: [Item] } },
      { response: { Responses: [{ Item }] } },
    ]);
  },
);
