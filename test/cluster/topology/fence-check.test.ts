/** Tests the fence check for the system group. Data partitions are covered in test/simulator/mistakes.test.ts. */
import { expect, test } from "vitest";
import { checkFences, type FenceCheckOptions } from "../../../cluster/topology/fence-check.js";
import { CoveyError } from "../../../core/errors.js";
import { changed, topologyOf } from "../../ring/topologies.js";

/** Runs the fence check for removing dead node "a". Every data partition has a majority without it. */
function removeA(voters: string, more: Partial<FenceCheckOptions> = {}) {
  const before = { ...topologyOf([..."abc"]), voters: [...voters] };
  return checkFences(before, changed(before, { kind: "removeDead", nodeId: "a" }), {
    isReachable: (nodeId) => nodeId !== "a",
    isDead: ({ nodeId }) => nodeId === "a",
    dial: async () => {},
    commitBarrier: async () => {},
    systemGroup: { refresh: async () => {} },
    ...more,
  });
}

test("a voter's store is fenced only if the system group has a majority without it (R41)", async () => {
  expect(await removeA("abc")).toBeUndefined();
  expect((await removeA("ab"))?.reason).toMatch(/the system group has no majority without it$/);
});

test("no store is fenced if the voters are reachable but cannot serve a read (R41)", async () => {
  const refresh = () => Promise.reject(new CoveyError("ServiceUnavailable", "no leader"));
  for (const voters of ["abc", "bc"])
    expect(await removeA(voters, { systemGroup: { refresh } })).toMatchObject({ code: "stillNeeded" });
});

test("no store is fenced if the system group could serve a read only because it came back (R41)", async () => {
  let isBack = false;
  let isLinkOpen = false;
  const refusal = await removeA("abc", {
    systemGroup: { refresh: async () => void (isBack = true) },
    dial: async () => void (isLinkOpen = isBack),
    isDead: () => !isLinkOpen,
  });
  expect(refusal?.reason).toMatch(/is alive again$/);
});

test("no store is fenced if the system group loses its majority during the dial (R41)", async () => {
  let hasMajority = true;
  const refusal = await removeA("abc", {
    dial: async () => void (hasMajority = false),
    systemGroup: {
      refresh: async () => {
        if (!hasMajority) throw new CoveyError("ServiceUnavailable", "no leader");
      },
    },
  });
  expect(refusal).toMatchObject({ code: "stillNeeded" });
});
