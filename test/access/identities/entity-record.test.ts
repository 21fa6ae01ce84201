import { expect, it } from "vitest";
import { IdentityCatalog } from "../../../access/identities/identity-catalog.js";
import { LocalSystemGroup } from "../../support/local-partitions.js";

const USER = {
  kind: "User",
  id: "a",
  name: "ann",
  path: "/",
  createdAtMs: 0,
  tags: [],
  inlinePolicies: [],
  policyIds: [],
  groupIds: [],
  keys: [],
} as const;

async function catalogWith(record: object): Promise<IdentityCatalog> {
  const group = new LocalSystemGroup();
  const value = Buffer.from(JSON.stringify(record));
  await group.compareAndSet([{ key: "identity/a", expectedVersion: 0, value }]);
  return new IdentityCatalog(group);
}

it("a stored access key that lacks its isInactive field is rejected as malformed, not treated as active", async () => {
  await expect(catalogWith({ ...USER, keys: [{ id: "k", wrapped: "", createdAtMs: 0 }] })).rejects.toThrow(
    /record identity\/a is malformed: keys\.0\.isInactive: /,
  );
});

it("an IAM user record with an invalid field is refused before it is committed", async () => {
  const group = new LocalSystemGroup();
  const change = new IdentityCatalog(group).change(() => ({ put: { ...USER, createdAtMs: NaN } }));
  await expect(change).rejects.toThrow(/createdAtMs/);
  expect(group.version).toBe(0);
});

it("reading a stored IAM user keeps the unknown fields that a newer release has added", async () => {
  const { account } = await catalogWith({ ...USER, boundary: "p" });
  expect(account.byId("User", "a")).toMatchObject({ name: "ann", boundary: "p" });
});
