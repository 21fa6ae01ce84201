/** A request to a partition without a slice would use the node's own time, and so escape its principal's share (S23). */
import { expect, it, vi } from "vitest";
import { Scheduler } from "../../../core/scheduler.js";
import { operationNamed } from "../../../database/operations/index.js";
import { SingleNode } from "../../support/single-node.js";
import { createTable } from "../../support/tables.js";
import { nodeFor, samples } from "../compatibility/samples.js";

const FAILING = {
  TableName: "Things",
  Key: { pk: { S: "a" } },
  ConditionExpression: "attribute_not_exists(pk)",
};

it("every operation on items names its principal in each request to a partition", async () => {
  const named = new Set<string>();
  const unnamed = new Set<string>();
  for (const [operation, input] of await samples()) {
    const { effect, describesCatalog } = operationNamed(operation)!;
    if (effect === "definition" || describesCatalog === true) continue;
    const node = await nodeFor(operation);
    const slice = new Scheduler(node.clock).sliceOf("alice");
    // The fast path for cached rows sends no request.
    node.partitions.intercept = () => undefined;
    const spies = [vi.spyOn(node.partitions, "read"), vi.spyOn(node.partitions, "write")];
    await Promise.allSettled([node.run(operation, input, { slice })]);
    for (const { mock } of spies)
      for (const [, , options] of mock.calls) (options.slice === slice ? named : unnamed).add(operation);
  }
  expect([...unnamed]).toEqual([]);
  expect([...named]).toEqual(
    expect.arrayContaining(["PutItem", "TransactWriteItems", "SearchVectors", "GetRecords"]),
  );
});

it.each<[string, string, object]>([
  ["names a missing table", "DeleteItem", { TableName: "Missing", Key: { pk: { S: "a" } } }],
  ["fails its condition", "DeleteItem", { ...FAILING, ReturnValuesOnConditionCheckFailure: "ALL_OLD" }],
  [
    "is canceled",
    "TransactWriteItems",
    { TransactItems: [{ Delete: { ...FAILING, ReturnValuesOnConditionCheckFailure: "ALL_OLD" } }] },
  ],
  [
    "returns an item",
    "ExecuteStatement",
    { Statement: "DELETE FROM Things WHERE pk = 'a' RETURNING ALL OLD *" },
  ],
])(
  "the coordinator's work after a wait counts as the principal's time if the request %s",
  async (_, operation, input) => {
    const node = new SingleNode({ partitionCount: 1 });
    await createTable(node, "Things", "pk:S");
    await node.run("PutItem", { TableName: "Things", Item: FAILING.Key });
    const slice = new Scheduler(node.clock).sliceOf("alice");
    const measure = vi.spyOn(slice, "measure");
    await Promise.allSettled([node.run(operation, input, { slice, authorize: () => undefined })]);
    expect(measure).toHaveBeenCalled();
  },
);
