/**
 * Checks that each partition has at most one committed entry per index, and that a replica's commit index never
 * decreases while it is open (I12). During the run, every applied entry is compared with the first entry
 * applied at that index.
 */
import { InvariantViolation } from "./violation.js";

export interface Applier {
  readonly nodeId: string;
  /** Distinguishes successive runs of the node's process. */
  readonly life: number;
}

export class LogAgreement {
  /** Keyed by partition. The entry with index i is stored at position i - 1. */
  readonly #logs = new Map<number, { readonly bytes: Uint8Array; readonly by: string }[]>();
  readonly #inherited = new Map<number, number>();
  readonly #commitIndexes = new WeakMap<object, number>();

  /** Records that a replica applied `bytes` (ballot and entry) at `index`. Throws InvariantViolation. */
  applied(by: Applier, partition: number, index: number, bytes: Uint8Array): void {
    let log = this.#logs.get(partition);
    if (log === undefined) this.#logs.set(partition, (log = []));
    const known = log[index - 1];
    if (known === undefined) {
      if (index !== log.length + 1) {
        throw new InvariantViolation(
          "I12",
          `${nameOf(by)} applied entry ${index} of partition ${partition}; nobody has applied ${log.length + 1}`,
        );
      }
      log.push({ bytes: Uint8Array.from(bytes), by: nameOf(by) });
    } else if (Buffer.compare(known.bytes, bytes) !== 0) {
      throw new InvariantViolation(
        "I12",
        `entry ${index} of partition ${partition} is one thing at ${known.by} and another at ${nameOf(by)}`,
      );
    }
  }

  /** Checks that a stored hint is identical to the committed entry at its index (R9). Throws InvariantViolation. */
  kept(by: Applier, partition: number, index: number, bytes: Uint8Array): void {
    const known = this.#logs.get(partition)?.[index - 1];
    if (known === undefined || Buffer.compare(known.bytes, bytes) !== 0) {
      const what = known === undefined ? "nobody has applied it" : `it is another one at ${known.by}`;
      throw new InvariantViolation(
        "I12",
        `${nameOf(by)} keeps entry ${index} of partition ${partition} as a hint, and ${what}`,
      );
    }
  }

  /**
   * Records a replica's commit index. Call this as often as possible. Throws InvariantViolation if the index decreased.
   */
  committed(by: Applier, replica: { readonly partition: number; readonly commitIndex: number }): void {
    const { partition, commitIndex } = replica;
    const before = this.#commitIndexes.get(replica) ?? 0;
    if (commitIndex < before) {
      throw new InvariantViolation(
        "I12",
        `the commit index of partition ${partition} at ${nameOf(by)} went back from ${before} to ${commitIndex}`,
      );
    }
    this.#commitIndexes.set(replica, commitIndex);
  }

  /** Records that an unsafe recovery discarded the entries after `index`. */
  lost(partition: number, index: number): void {
    this.#logs.get(partition)?.splice(index);
    this.#inherited.set(partition, Math.min(index, this.inherited(partition)));
  }

  /**
   * Records that a replica of `child` begins with its parent's log up to `index`. Throws InvariantViolation if another began
   * elsewhere (L10).
   */
  forked(by: Applier, parent: number, child: number, index: number): void {
    const known = this.inherited(child);
    if (known > 0 && known !== index)
      throw new InvariantViolation(
        "L10",
        `partition ${child} begins at ${known}, but at ${index} on ${nameOf(by)}`,
      );
    if (known === 0) this.#logs.set(child, this.#logs.get(parent)!.slice(0, index));
    this.#inherited.set(child, index);
  }

  /** Returns the number of entries that a partition has from its parent. */
  inherited(partition: number): number {
    return this.#inherited.get(partition) ?? 0;
  }

  /** Returns a partition's applied entries in order from index 1, as they were passed to `applied`. */
  entries(partition: number): Uint8Array[] {
    return (this.#logs.get(partition) ?? []).map(({ bytes }) => bytes);
  }
}

function nameOf({ nodeId, life }: Applier): string {
  return `${nodeId}, life ${life}`;
}
