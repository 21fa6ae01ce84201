/**
 * A hash tree over a partition's rows, which lets replicas locate differences without sending their data.
 *
 * Each row adds its hash to the leaf that its key maps to. So one scan in any order builds the tree, and equal sets of
 * rows give equal trees. The root is a hash of the leaves. There are no intermediate levels, because sending all leaves
 * (8 KiB) costs less than another round trip, and a difference already narrows the comparison to one leaf in 1,024.
 *
 * A row's hash is MurmurHash3 of its key, seeded with the CRC-32 of its value. Both functions are one-to-one in their
 * prior state, so a change of up to 32 adjacent bits in one value is always detected. Any other change is missed with
 * probability 2^-32. A cryptographic hash was rejected: it is six times slower, and we guard against bad disks, not
 * malicious replicas. Hashing was measured at 0.2 microseconds for a 100-byte value and 0.5 for 1,000 bytes.
 *
 * Source: DeCandia et al., "Dynamo: Amazon's Highly Available Key-value Store", SOSP 2007, section 4.7. Dynamo updates
 * a tree per key range on every write. We build the tree on demand, so that it reflects what is on disk.
 */
import { crc32 } from "node:zlib";
import { tokenOf } from "../../core/token.js";

export const LEAF_COUNT = 1024;
const LEAF_BITS = 10;
const LEAF_BYTES = 8;
/** Makes the low half of a row's hash differ from the high half. */
const LOW_SEED = 0x9747b28c;

export class MerkleTree {
  /**
   * Per-leaf sums of the row hashes, each half modulo 2^32. We add instead of XOR so that equal hashes do not cancel
   * out.
   */
  readonly #high = new Uint32Array(LEAF_COUNT);
  readonly #low = new Uint32Array(LEAF_COUNT);
  #rowCount = 0;

  /** Number of rows added. It is not part of the comparison. */
  get rowCount(): number {
    return this.#rowCount;
  }

  /** Adds a row. Its key must not have been added before. */
  add(key: Uint8Array, value: Uint8Array): void {
    const checksum = crc32(value);
    const leaf = leafOf(key);
    this.#high[leaf]! += tokenOf(key, checksum);
    this.#low[leaf]! += tokenOf(key, checksum ^ LOW_SEED);
    this.#rowCount++;
  }

  /** A hash of the whole tree as 16 hex digits, for display and quick comparisons. */
  get root(): string {
    const leaves = this.leaves();
    return [0, LOW_SEED].map((seed) => tokenOf(leaves, seed).toString(16).padStart(8, "0")).join("");
  }

  /** Returns the leaves in wire format: in order, 8 bytes each. */
  leaves(): Uint8Array {
    const bytes = Buffer.alloc(LEAF_COUNT * LEAF_BYTES);
    for (let leaf = 0; leaf < LEAF_COUNT; leaf++) {
      bytes.writeUInt32BE(this.#high[leaf]!, leaf * LEAF_BYTES);
      bytes.writeUInt32BE(this.#low[leaf]!, leaf * LEAF_BYTES + 4);
    }
    return bytes;
  }
}

/** Returns the leaf that a key maps to. */
export function leafOf(key: Uint8Array): number {
  return tokenOf(key) >>> (32 - LEAF_BITS);
}

/** Whether `bytes` has the right length for a tree encoded by `leaves()`. */
export function isLeaves(bytes: Uint8Array): boolean {
  return bytes.length === LEAF_COUNT * LEAF_BYTES;
}

/** Returns the indexes of the leaves that differ between two trees, in ascending order. */
export function differingLeaves(a: Uint8Array, b: Uint8Array): number[] {
  const differing: number[] = [];
  if (Buffer.compare(a, b) === 0) return differing;
  for (let leaf = 0; leaf < LEAF_COUNT; leaf++) {
    const [start, end] = [leaf * LEAF_BYTES, (leaf + 1) * LEAF_BYTES];
    if (Buffer.compare(a.subarray(start, end), b.subarray(start, end)) !== 0) differing.push(leaf);
  }
  return differing;
}

/** Encodes a set of leaves as a bitmap. Leaf 0 is the lowest bit of the first byte. */
export function encodeLeafSet(leaves: Iterable<number>): Uint8Array {
  const set = new Uint8Array(LEAF_COUNT / 8);
  for (const leaf of leaves) set[leaf >> 3]! |= 1 << (leaf & 7);
  return set;
}

export function holdsLeaf(set: Uint8Array, leaf: number): boolean {
  return ((set[leaf >> 3] ?? 0) & (1 << (leaf & 7))) !== 0;
}
