/**
 * Resolves differences between replicas at the same applied index. The value held by a majority of the voters wins, and
 * a missing row counts as a value. Learners are repaired but do not vote.
 */
import { bytesToMapKey, compareBytes } from "../../core/bytes.js";
import type { NodeId } from "../../core/ids.js";
import { majorityOf } from "../../ring/configuration.js";
import type { Row } from "../../storage/store.js";

/** A page of one replica's rows in key order. All replicas' pages start from the same key. */
export interface RowPage {
  readonly rows: readonly Row[];
  /** True if the replica has no more rows after these. */
  readonly last: boolean;
}

/** A key on which the replicas disagree. */
export interface RowDifference {
  readonly key: Uint8Array;
  /** False if no majority agrees. */
  readonly decided: boolean;
  /** The majority's value, or undefined if the majority has no such row. */
  readonly value: Uint8Array | undefined;
  /** The replicas that disagree with the majority. */
  readonly wrong: readonly NodeId[];
}

/** Returns the last key (inclusive) that all pages cover, or undefined if every page is the last one. */
export function comparableUpTo(pages: Iterable<RowPage>): Uint8Array | undefined {
  let upTo: Uint8Array | undefined;
  for (const { rows, last } of pages) {
    if (last) continue;
    const key = rows.at(-1)!.key;
    if (upTo === undefined || compareBytes(key, upTo) < 0) upTo = key;
  }
  return upTo;
}

/**
 * Returns the differences up to `upTo`, in no particular order. `voters` must list all voters, including those without
 * a page.
 */
export function differencesOf(
  pages: ReadonlyMap<NodeId, RowPage>,
  voters: readonly NodeId[],
  upTo: Uint8Array | undefined,
): RowDifference[] {
  const held = new Map<string, { key: Uint8Array; values: Map<NodeId, Uint8Array> }>();
  for (const [nodeId, { rows }] of pages) {
    for (const { key, value } of rows) {
      if (upTo !== undefined && compareBytes(key, upTo) > 0) break;
      const mapKey = bytesToMapKey(key);
      let row = held.get(mapKey);
      if (row === undefined) held.set(mapKey, (row = { key, values: new Map() }));
      row.values.set(nodeId, value);
    }
  }
  const replicas = [...pages.keys()];
  const differences: RowDifference[] = [];
  for (const { key, values } of held.values()) {
    const first = values.get(replicas[0]!);
    if (replicas.every((nodeId) => sameBytes(values.get(nodeId), first))) continue;
    differences.push(decide(key, values, replicas, voters));
  }
  return differences;
}

function decide(
  key: Uint8Array,
  values: ReadonlyMap<NodeId, Uint8Array>,
  replicas: readonly NodeId[],
  voters: readonly NodeId[],
): RowDifference {
  const votes = replicas.filter((nodeId) => voters.includes(nodeId));
  for (const candidate of votes) {
    const value = values.get(candidate);
    const agreeing = votes.filter((nodeId) => sameBytes(values.get(nodeId), value)).length;
    if (agreeing < majorityOf(voters.length)) continue;
    const wrong = replicas.filter((nodeId) => !sameBytes(values.get(nodeId), value));
    return { key, decided: true, value, wrong };
  }
  return { key, decided: false, value: undefined, wrong: [] };
}

/** Compares two optional byte arrays. Undefined equals only undefined. */
export function sameBytes(a: Uint8Array | undefined, b: Uint8Array | undefined): boolean {
  return a === undefined || b === undefined ? a === b : Buffer.compare(a, b) === 0;
}
