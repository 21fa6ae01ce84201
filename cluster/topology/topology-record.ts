/**
 * The topology is stored in the system group, whose log orders its epochs (R29), and on each node's disk. The local
 * copy tells a starting node which partitions it holds, and keeps it from reverting to an epoch older than one it has
 * acted on (R30).
 *
 * Every member gets every write to the group. So the group has a snapshot and the patches since then,
 * and a new snapshot is written only when the patches would be too many, or larger than it (S19).
 */
import { decodeTopology, encodeTopology } from "../../ring/topology-codec.js";
import type { Topology } from "../../ring/topology.js";
import {
  countOf,
  encodeCount,
  type SystemChange,
  type SystemGroup,
} from "../../replication/system-group/system-group.js";
import type { Store } from "../../storage/store.js";
import { diffTopologies, patchTopology } from "../../ring/topology-patch.js";

/** Key of the snapshot in the system group. The record does not exist until the initial topology is changed. */
export const TOPOLOGY_RECORD = "topology";
/** Key of the number of patches. Every change writes it, so of two concurrent changes one fails (R29). */
export const PATCH_COUNT_RECORD = "topology-patches";
/** Every node reads all patches at each change. */
const PATCHES_MAX = 128;

const STORED_KEY = new TextEncoder().encode("topology");

/** The topology in a node's copy of the system group, as of one moment. */
export interface TopologyRecords {
  /** Undefined if the initial topology has never been changed. */
  readonly topology: Topology | undefined;
  /** Returns the changes that record `next`. They are rejected if another topology has been recorded since. */
  changesFor(next: Topology): SystemChange[];
}

/** Cache keyed by the record that changes with every topology. It is read several times a second, and is slow to decode. */
const decoded = new WeakMap<object, TopologyRecords>();

/** Throws FormatError if the records are malformed. */
export function topologyRecordsIn(group: Pick<SystemGroup, "get">): TopologyRecords {
  const [snapshot, count] = [group.get(TOPOLOGY_RECORD), group.get(PATCH_COUNT_RECORD)];
  const latest = count ?? snapshot;
  const known = latest && decoded.get(latest);
  if (known !== undefined) return known;
  const patches = Array.from({ length: countOf(count?.value) }, (_, i) => group.get(patchKey(i))!);
  const document =
    snapshot &&
    patchTopology(
      snapshot.value,
      patches.map(({ value }) => value),
    );
  const counted = (length: number): SystemChange => ({
    key: PATCH_COUNT_RECORD,
    expectedVersion: count?.version ?? 0,
    value: encodeCount(length),
  });
  const changesFor = (next: Topology): SystemChange[] => {
    const value = encodeTopology(next);
    const whole = { key: TOPOLOGY_RECORD, expectedVersion: snapshot?.version ?? 0, value };
    if (count === undefined) return [whole, counted(0)];
    const patch = diffTopologies(document!, value);
    const bytes = patches.reduce((sum, one) => sum + one.value.length, patch.length);
    if (bytes < value.length && patches.length < PATCHES_MAX)
      return [
        { key: patchKey(patches.length), expectedVersion: 0, value: patch },
        counted(patches.length + 1),
      ];
    return [whole, counted(0), ...patches.map(({ key, version }) => ({ key, expectedVersion: version }))];
  };
  const records = { topology: document && decodeTopology(document), changesFor };
  if (latest !== undefined) decoded.set(latest, records);
  return records;
}

function patchKey(index: number): string {
  return `${PATCH_COUNT_RECORD}/${index}`;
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
