/**
 * The topology is stored in the system group, whose log orders its epochs (R29), and on each node's disk. The local
 * copy tells a starting node which partitions it holds, and keeps it from reverting to an epoch older than one it has
 * acted on (R30).
 */
import { decodeTopology, encodeTopology } from "../../ring/topology-codec.js";
import type { Topology } from "../../ring/topology.js";
import type { SystemRecord } from "../../replication/system-group/system-group.js";
import type { Store } from "../../storage/store.js";

/** Key of the topology record in the system group. The record does not exist until the initial topology is changed. */
export const TOPOLOGY_RECORD = "topology";

const STORED_KEY = new TextEncoder().encode("topology");

/** Cache keyed by a record's immutable bytes. Records are read several times a second and are slow to decode. */
const decoded = new WeakMap<Uint8Array, Topology>();

/** Decodes the system group's topology record. */
export function recordedTopology({ value }: SystemRecord): Topology {
  const known = decoded.get(value);
  if (known !== undefined) return known;
  const topology = decodeTopology(value);
  decoded.set(value, topology);
  return topology;
}

/** Reads the topology stored on this node's disk. Throws FormatError if it is corrupt. */
export async function readStoredTopology(store: Store): Promise<Topology | undefined> {
  const bytes = await store.get(store.nodeFamily, STORED_KEY);
  return bytes === undefined ? undefined : decodeTopology(bytes);
}

/** Resolves once the topology is synced to disk, regardless of the durability setting. */
export function storeTopology(store: Store, topology: Topology): Promise<void> {
  const value = encodeTopology(topology);
  return store.write([{ family: store.nodeFamily, key: STORED_KEY, value }], { sync: "always" });
}
