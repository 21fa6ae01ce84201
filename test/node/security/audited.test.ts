import { expect, it, vi } from "vitest";
import { audited } from "../../../node/security/auth-context.js";
import { TestGate } from "./gate/test-gate.js";

it.each([
  ["PutResourcePolicy", "Policy"],
  ["CreateTable", "ResourcePolicy"],
])("records the policy of %s", async (operation, member) => {
  const record = vi.fn();
  const policy = "{}".padEnd(20_480);
  await audited({ renew: () => true, record }, operation, { [member]: policy }, Promise.resolve());
  expect(record.mock.calls).toMatchObject([[{ parameters: { policy } }]]);
});

it("does not let members that CreateTable ignores hide its policy", async () => {
  const { audit, events } = new TestGate();
  const policy = "{}".padEnd(20_480, "\n");
  const padding = "\u0001".repeat(1_024);
  const input = { TableName: padding, ResourceArn: padding, Policy: "decoy", ResourcePolicy: policy };
  await audited(
    { renew: () => true, record: (one) => audit.changed(one) },
    "CreateTable",
    input,
    Promise.resolve(),
  );
  expect(events).toMatchObject([{ requestParameters: { policy } }]);
});
