/** Changes the system group optimistically: refresh, decide, compare-and-set, and start again after a conflict. */
import { Semaphore } from "../../core/async/semaphore.js";
import { CoveyError } from "../../core/errors.js";
import type { SystemChange, SystemGroup } from "./system-group.js";

export interface ConflictLimit {
  readonly attemptsMax: number;
  /** The message of the ThrottlingException after that many conflicts in a row. */
  readonly message: string;
}

/** These follow a plan's first attempt. */
const PLAN_RETRIES = { attemptsMax: 31, message: "too many concurrent changes to the backups of one table" };
/** After a conflict, the plans of one node take turns, or each would keep defeating the others. */
const retries = new WeakMap<SystemGroup, Semaphore>();

/**
 * Calls `attempt` until it resolves to something other than undefined, which means a conflict. This node's copy is
 * refreshed before every call: the group rejects a write based on stale data, but cannot catch a stale read that leads
 * `attempt` to throw or do nothing. Rejects with CoveyError, or with the error of `attempt`.
 */
export async function transact<T>(
  group: Pick<SystemGroup, "refresh">,
  { attemptsMax, message }: ConflictLimit,
  attempt: () => Promise<T | undefined>,
): Promise<T> {
  for (let count = 0; count < attemptsMax; count++) {
    await group.refresh();
    const result = await attempt();
    if (result !== undefined) return result;
  }
  throw new CoveyError("ThrottlingException", message);
}

/**
 * Refreshes this node's copy, calls `plan`, and commits its changes together with `alongWith`. After a conflict, it
 * plans again. Resolves to false if `plan` returns undefined or `alongWith` is out of date. Rejects with CoveyError.
 */
export async function commitPlan(
  group: SystemGroup,
  plan: () => readonly SystemChange[] | undefined,
  alongWith: readonly SystemChange[] = [],
): Promise<boolean> {
  const attempt = async (): Promise<boolean | undefined> => {
    if (alongWith.some(({ key, expectedVersion }) => (group.get(key)?.version ?? 0) !== expectedVersion))
      return false;
    const planned = plan();
    if (planned === undefined) return false;
    const changes = [...planned, ...alongWith];
    return changes.length === 0 || (await group.compareAndSet(changes)) !== undefined ? true : undefined;
  };
  if (!retries.has(group)) retries.set(group, new Semaphore(1));
  await group.refresh();
  return (await attempt()) ?? (await retries.get(group)!.take(() => transact(group, PLAN_RETRIES, attempt)));
}
