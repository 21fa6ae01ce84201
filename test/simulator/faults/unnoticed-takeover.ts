/**
 * A follower takes over a partition, and the old leader does not notice. It loses that partition's consensus messages,
 * but its links stay up, and its read barriers still get replies (R43).
 */
import { nextInteger, type Random } from "../../../core/random.js";
import type { ProcessGroup } from "../process-group.js";

/** Returns false if no partition has a leader and a follower. */
export function takeOverUnnoticed(cluster: ProcessGroup, random: Random, durationMs: number): boolean {
  const found = cluster.partitions.flatMap(({ replicas }) => {
    const old = replicas.find(({ replica }) => replica.consensus.isOpen);
    return old === undefined ? [] : replicas.filter((one) => one !== old).map((next) => ({ old, next }));
  });
  if (found.length === 0) return false;
  const { old, next } = found[nextInteger(random, found.length)]!;
  const { header, promised } = old.replica.consensus;
  cluster.network.delay(durationMs, ({ from, to, message }) => {
    const isLost = "epoch" in message && message.partition === header.partition;
    return isLost && (from === old.node.name || to === old.node.name) ? Infinity : 0;
  });
  // The protocol allows a campaign at any time.
  next.node.clock.deliver(() =>
    next.replica.receive(promised.nodeId, { kind: "takeOver", ...header, ballot: promised }),
  );
  return true;
}
