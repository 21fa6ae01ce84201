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

it("refreshes before every attempt, and retries after a conflict", async () => {
  const { group, calls } = groupWith(1);
  expect(await transact(group, LIMIT, () => group.compareAndSet([]))).toBe(7);
  expect(calls).toEqual(["refresh", "write", "refresh", "write"]);
});

it("treats false as a result, not as a conflict", async () => {
  expect(await transact(groupWith(0).group, LIMIT, async () => false)).toBe(false);
});

it("throttles the caller after too many conflicts", async () => {
  const { group } = groupWith(LIMIT.attemptsMax);
  await expect(transact(group, LIMIT, () => group.compareAndSet([]))).rejects.toMatchObject({
    code: "ThrottlingException",
    message: LIMIT.message,
  });
});

it("tries to commit a plan 32 times", async () => {
  const plan = () => [{ key: "a", expectedVersion: 0 }];
  expect(await commitPlan(groupWith(31).group, plan)).toBe(true);
  await expect(commitPlan(groupWith(32).group, plan)).rejects.toMatchObject({ code: "ThrottlingException" });
});
