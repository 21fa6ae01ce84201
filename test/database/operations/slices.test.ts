/** A request to a partition without a slice would use the node's own time, and so escape its principal's share (S23). */
import { expect, it, vi } from "vitest";
import { Scheduler } from "../../../core/scheduler.js";
import { operationNamed } from "../../../database/operations/index.js";
import { nodeFor, samples } from "../compatibility/samples.js";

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
