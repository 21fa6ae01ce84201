import { type PartitionId, SYSTEM_PARTITION } from "../../core/ids.js";
import type { ReplicationDriver } from "../../replication/replication-driver.js";

/**
 * Returns a function that estimates the disk size of one replica of a partition. Local partitions are measured, and
 * their average is used for the rest.
 */
export async function estimateSizes(
  replication: ReplicationDriver,
): Promise<(partition: PartitionId) => number> {
  const held = [...replication.replicas()]
    .map(({ partition }) => partition)
    .filter((partition) => partition !== SYSTEM_PARTITION);
  const bytes = await Promise.all(held.map((partition) => replication.bytesOf(partition)));
  const sizes = new Map(held.map((partition, i) => [partition, bytes[i]!]));
  const total = bytes.reduce((sum, each) => sum + each, 0);
  const average = held.length === 0 ? 0 : Math.round(total / held.length);
  return (partition) => sizes.get(partition) ?? average;
}
