/** Checks the transaction guarantees that hold only while every partition has a majority. */
import { nextBetween, shuffle } from "../../../core/random.js";
import { InvariantViolation } from "../../checkers/violation.js";
import type { Call } from "../../support/transaction-clients.js";
import type { DatabaseCluster } from "../derived-data/database-cluster.js";
import { keyIn, SIMULATED_TABLE } from "../derived-data/simulated-table.js";
import type { Coordinators } from "./coordinators.js";
import { UNDECIDED_TOKEN } from "./slow-steps.js";

/** How long a lock may outlive its coordinator. */
const LOCK_MS_MAX = 3_000;
const REPLY_MS = 20_000;

/** Counts the locks on all running replicas. */
export function lockCount(cluster: DatabaseCluster): number {
  return cluster.partitions
    .flatMap(({ replicas }) => replicas)
    .reduce((sum, { replica }) => sum + replica.view.locks().length, 0);
}

/**
 * Checks that reusing a token for a different request is rejected, even if the two share no partition (T13). Throws
 * InvariantViolation.
 */
export async function checkTokenMisuse(cluster: DatabaseCluster, coordinators: Coordinators): Promise<void> {
  const send = (partitions: readonly number[]) =>
    cluster.world.within(
      REPLY_MS,
      coordinators.sendTo(cluster.nodesUp[0]!, putInto(cluster, partitions, "misused")),
    );
  const [first, second] = shuffle(cluster.world.stream("misuse"), [[0], [1, 2]]);
  const [used, misused] = [await send(first!), await send(second!)];
  if (used.end === "ok" && misused.code !== "IdempotentParameterMismatchException")
    throw new InvariantViolation(
      "T13",
      `another request with a used token ends as ${misused.code ?? misused.end}`,
    );
}

/**
 * Checks that locks are released when a coordinator is killed mid-transaction and there is no other traffic to trigger
 * a leader election (T8). Resolves to the milliseconds until the last lock was released. Throws InvariantViolation.
 */
export async function checkLocksOfDeadCoordinator(
  cluster: DatabaseCluster,
  coordinators: Coordinators,
): Promise<number> {
  const { world } = cluster;
  const random = world.stream("dead coordinator");
  const victim = cluster.anyNode(random)!;
  // Cut one link, so that the victim's last entries reach only one other replica.
  const other = cluster.anyNode(random)!;
  if (other !== victim) cluster.network.cut(victim.nodeId, other.nodeId, true);
  const hangs = random.next() < 0.4;
  void coordinators.sendTo(
    victim,
    putInto(cluster, shuffle(random, [0, 1, 2]), hangs ? UNDECIDED_TOKEN : "abandoned"),
  );
  await world.run(world.nowMs + nextBetween(random, 0, hangs ? 500 : 8));
  victim.crash({ powerCut: false });
  const diedMs = world.nowMs;
  let lockedMs = 0;
  // Keep polling even when no locks are held. A prepare that the dead node left uncommitted may be committed later and
  // lock its items then.
  while (world.nowMs < diedMs + 3 * LOCK_MS_MAX) {
    await world.run(world.nowMs + 50);
    if (lockCount(cluster) > 0) lockedMs = Math.round(world.nowMs - diedMs);
  }
  if (lockedMs >= LOCK_MS_MAX)
    throw new InvariantViolation("T8", `an item is locked ${lockedMs} ms after its coordinator died`);
  return lockedMs;
}

function putInto(cluster: DatabaseCluster, partitions: readonly number[], ClientRequestToken: string): Call {
  const TransactItems = partitions.map((partition) => ({
    Put: {
      TableName: SIMULATED_TABLE,
      Item: { pk: { S: keyIn(partition, cluster.options.partitionCount) } },
    },
  }));
  return { operation: "TransactWriteItems", input: { TransactItems, ClientRequestToken } };
}
