/**
 * Walks the consistent-hash ring clockwise from each partition's point and lists all nodes in the order they are
 * encountered. Adding or removing a node does not change the relative order of the others, which keeps each placement
 * close to the previous one.
 *
 * Source: Karger et al., "Consistent Hashing and Random Trees" (STOC 1997), section 4; Dynamo section 4.2 (virtual
 * nodes), section 4.3 (preference lists).
 */
import HashRing from "hashring";
import { PartitionMap } from "../core/partition-map.js";

/** At `POINTS_PER_DIGEST` points each, this gives a node of weight 1 a total of 128 ring points. */
const DIGESTS_PER_WEIGHT = 16;
const DIGESTS_MIN = 1;
/**
 * Caps the digests of a node with a very high weight. The walk only has to be roughly fair, because `balance.ts` evens
 * out the result.
 */
const DIGESTS_MAX = 256;
/** Uses all 32 bytes of a SHA-256 digest. MD5, the `hashring` default, is unavailable in FIPS mode. */
const POINTS_PER_DIGEST = 8;

/**
 * Returns each partition's walk as indexes into `nodes`, so `walks[partition][0]` is the first node after the
 * partition's point. Each walk includes every node once. The order of `nodes` only affects the numbering.
 */
export function walkRing(
  nodes: readonly { readonly nodeId: string; readonly weight: number }[],
  { partitionCount, foundingCount = partitionCount }: { partitionCount: number; foundingCount?: number },
): Uint16Array[] {
  const digests: Record<string, { vnodes: number }> = {};
  const numberOf = new Map<string, number>();
  nodes.forEach(({ nodeId, weight }, i) => {
    const wanted = Math.round(weight * DIGESTS_PER_WEIGHT);
    digests[nodeId] = { vnodes: Math.min(DIGESTS_MAX, Math.max(DIGESTS_MIN, wanted)) };
    numberOf.set(nodeId, i);
  });
  // With a default count of 0, `hashring` uses each server's own count as is, independent of the other servers.
  const ring = new HashRing(digests, "sha256", {
    "vnode count": 0,
    replicas: POINTS_PER_DIGEST,
    "max cache size": 0,
  });
  const nodeAt = Uint16Array.from(ring.ring, (point) => numberOf.get(point.server)!);

  const map = PartitionMap.of(foundingCount, partitionCount);
  return map.all.map((_, partition) => {
    const walk = new Uint16Array(nodes.length);
    const seen = new Uint8Array(nodes.length);
    let found = 0;
    let position = ring.find(map.rangeOf(partition).firstToken);
    while (found < nodes.length) {
      const node = nodeAt[position]!;
      if (seen[node] === 0) {
        seen[node] = 1;
        walk[found++] = node;
      }
      position = position + 1 === nodeAt.length ? 0 : position + 1;
    }
    return walk;
  });
}
