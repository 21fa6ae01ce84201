/**
 * Goal: a write to a new table succeeds even if the leader does not know the table yet (R11). Method: freeze one node
 * while the table is created, so that writes are waiting when it resumes. The writes are marked as retries, so their
 * results are remembered.
 */
import { expect, it } from "vitest";
import { attempt } from "../support/one-attempt.js";
import { useNodes } from "../support/use-nodes.js";
import { tableRequest } from "../../support/tables.js";

const TABLES = 5;
const WRITES = 40;
/** CreateTable waits half a second for the frozen node (F7), and the writes must arrive before it resumes. */
const FROZEN_MS = 800;

const nodes = useNodes({ environment: { COVEY_PARTITIONS: "8" } });

it("writes to a new table eventually succeed, even if one node was frozen while the table was created", async () => {
  const endpoint = nodes().http[0]!;
  const refused: unknown[] = [];
  for (let table = 0; table < TABLES; table++) {
    const TableName = `table-${table}`;
    const thaw = nodes().freeze([2]);
    const thawed = new Promise<void>((resolve) => setTimeout(() => resolve(thaw()), FROZEN_MS));
    const created = await attempt(endpoint, "CreateTable", tableRequest(TableName, "id:S"));
    expect(created.kind).toBe("ok");
    const put = async (i: number): Promise<void> => {
      const invocationId = `${table}/${i}`;
      const input = { TableName, Item: { id: { S: `item ${i}` } } };
      let end = await attempt(endpoint, "PutItem", input, { invocationId, number: 2 });
      // Keep retrying, because on a slow machine the first attempt may fail when no replica is reachable.
      for (let number = 3; end.kind !== "ok" && number < 10; number++) {
        await thawed;
        await new Promise((resolve) => setTimeout(resolve, 1_000));
        end = await attempt(endpoint, "PutItem", input, { invocationId, number });
      }
      if (end.kind !== "ok") refused.push(end);
    };
    await Promise.all(Array.from({ length: WRITES }, (_, i) => put(i)));
    await thawed;
  }
  expect(refused).toEqual([]);
});
