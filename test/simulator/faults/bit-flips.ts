/**
 * Flips bits on the disks of a few nodes, in three kinds of places:
 * - rows covered by the database's checksum, which makes reads of them fail
 * - replication records, which have their own checksum
 * - rows that no client reads, bypassing all checksums, so that only a scrub can detect the flip
 */
import { nextInteger, type Random } from "../../../core/random.js";
import {
  LOG_END,
  LOG_START,
  OPERATIONS_END,
  OPERATIONS_START,
  PROMISE_KEY,
} from "../../../replication/log/records.js";
import type { ReplicaCluster } from "../log/replica-cluster.js";
import type { FlipPlace } from "../world/flipped-bits.js";
import { unreadKeyPrefix } from "../log/register-clients.js";

export class BitFlips {
  readonly #cluster: ReplicaCluster;
  readonly #corruptible: readonly number[];

  constructor(cluster: ReplicaCluster, corruptible: readonly number[]) {
    this.#cluster = cluster;
    this.#corruptible = corruptible;
  }

  /** Flips one bit. Returns false if there was nothing to corrupt. */
  strike(random: Random): boolean {
    const { nodes, options } = this.#cluster;
    const number = this.#corruptible[nextInteger(random, Math.max(1, this.#corruptible.length))];
    const partition = nextInteger(random, options.partitionCount);
    const places = (options.flipPlaces ?? placesIn)(partition);
    const place = places[nextInteger(random, places.length)]!;
    const position = random.next();
    const chosen = random.next();
    if (number === undefined) return false;
    const { disk } = nodes[number]!;
    const rows = disk.rowsNow(partition, { gte: place.gte, lt: place.lt, limit: Infinity });
    const row = rows[Math.floor(chosen * rows.length)];
    if (row === undefined) return false;
    disk.flip(partition, row, { kind: place.kind, position });
    return true;
  }
}

function placesIn(partition: number): FlipPlace[] {
  const unread = Buffer.concat([Uint8Array.of(1), Buffer.from(unreadKeyPrefix(partition))]);
  return [
    { gte: Uint8Array.of(1), lt: unread, kind: "noticed" },
    { gte: OPERATIONS_START, lt: OPERATIONS_END, kind: "noticed" },
    { gte: LOG_START, lt: LOG_END, kind: "silent" },
    { gte: PROMISE_KEY, lt: Uint8Array.of(...PROMISE_KEY, 0), kind: "silent" },
    // Listed twice to favor corruption that only a scrub can detect.
    { gte: unread, lt: LOG_START, kind: "silent" },
    { gte: unread, lt: LOG_START, kind: "silent" },
  ];
}
