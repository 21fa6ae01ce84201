/** Goal: a write that was only ever throttled ends as throttled, whichever nodes get the SDK's attempts (R11). */
import { expect, it, vi } from "vitest";
import { tableRequest } from "../../support/tables.js";
import { attempt, type SdkAttempt } from "../support/one-attempt.js";
import { useNodes } from "../support/use-nodes.js";

const nodes = useNodes({ environment: { COVEY_PARTITIONS: "8" } });

it("a write retried across nodes fails as throttled if all attempts were throttled, but as possibly applied if one attempt's outcome is unknown", async () => {
  const { http } = nodes();
  const request = { OnDemandThroughput: { MaxWriteRequestUnits: 1 } };
  const created = await attempt(http[0]!, "CreateTable", tableRequest("limited", "id:S", { request }));
  expect(created.kind).toBe("ok");
  const input = { TableName: "limited", Item: { id: { S: "a" }, large: { S: "x".repeat(399 * 1_024) } } };
  const put = (node: number, sdk?: SdkAttempt) => attempt(http[node]!, "PutItem", input, sdk);
  const throttled = { kind: "failed", why: expect.stringContaining("ThrottlingException") as string };
  // One write puts the table in debt for minutes.
  for (const node of [0, 1, 2])
    await vi.waitFor(async () => expect(await put(node)).toMatchObject(throttled), { timeout: 30_000 });

  // Different ids have different keepers.
  for (let call = 0; call < 12; call++)
    for (const [i, node] of [call % 3, (call + 1) % 3, call % 3].entries())
      expect(await put(node, { invocationId: `call-${call}`, number: i + 1 })).toMatchObject(throttled);

  expect(await put(0, { invocationId: "gap", number: 1 })).toMatchObject(throttled);
  expect(await put(1, { invocationId: "gap", number: 3 })).toMatchObject({ kind: "unknown" });
});
