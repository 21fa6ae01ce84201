import { expect, it, vi } from "vitest";
import { audited } from "../../../node/security/pass.js";

it.each([
  ["PutResourcePolicy", "Policy"],
  ["CreateTable", "ResourcePolicy"],
])("records the policy of %s", async (operation, member) => {
  const record = vi.fn();
  const policy = "{}".padEnd(20_480);
  await audited({ renew: () => true, record }, operation, { [member]: policy }, Promise.resolve());
  expect(record.mock.calls).toMatchObject([[{ parameters: { policy } }]]);
});
