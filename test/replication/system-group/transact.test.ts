import { expect, it } from "vitest";
import type { SystemGroup } from "../../../replication/system-group/system-group.js";
import { commitPlan, transact } from "../../../replication/system-group/transact.js";

const LIMIT = { attemptsMax: 3, message: "too many changes" };

/** Returns a group whose first writes conflict, and the list of calls that it receives. */
function groupWith(conflicts: number) {
  const calls: string[] = [];
  const group: Pick<SystemGroup, "refresh" | "compareAndSet"> = {
    refresh: async () => void calls.push("refresh"),
    async compareAndSet() {
      calls.push("write");
      return conflicts-- > 0 ? undefined : 7;
    },
  };
  return { group: group as SystemGroup, calls };
}

it("a metadata transaction rereads the metadata before every attempt, and retries after a conflict", async () => {
  const { group, calls } = groupWith(1);
  expect(await transact(group, LIMIT, () => group.compareAndSet([]))).toBe(7);
  expect(calls).toEqual(["refresh", "write", "refresh", "write"]);
});

it("a metadata transaction whose callback returns false returns that, and does not see it as a conflict", async () => {
  expect(await transact(groupWith(0).group, LIMIT, async () => false)).toBe(false);
});

it("a metadata transaction fails with ThrottlingException after too many conflicts", async () => {
  const { group } = groupWith(LIMIT.attemptsMax);
  await expect(transact(group, LIMIT, () => group.compareAndSet([]))).rejects.toMatchObject({
    code: "ThrottlingException",
    message: LIMIT.message,
  });
});

it("a conflicting metadata update is attempted 32 times, and then fails with ThrottlingException", async () => {
  const plan = () => [{ key: "a", expectedVersion: 0 }];
  expect(await commitPlan(groupWith(31).group, plan)).toBe(true);
  await expect(commitPlan(groupWith(32).group, plan)).rejects.toMatchObject({ code: "ThrottlingException" });
});
