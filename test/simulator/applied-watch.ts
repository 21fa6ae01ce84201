/** Checks during a run that all nodes apply the same entry at each index (I12). */
import type { Applier, LogAgreement } from "../checkers/log-agreement.js";
import { compareBytes, keyAfter } from "../../core/bytes.js";
import { type LogIndex, SYSTEM_PARTITION } from "../../core/ids.js";
import { APPLIED_KEY, decodeApplied, logKey, TWIN_KEY } from "../../replication/log/records.js";
import { type Family, type Mutation, OTHER_FAMILIES } from "../../storage/store.js";
import type { SimulatedDisk } from "./world/disk.js";

/** Enough for the largest simulated cluster. */
const FAMILIES_MAX = 32;
const APPLIED_ROW = { gte: APPLIED_KEY, lt: keyAfter(APPLIED_KEY), limit: 1 };

type OnCopy<Node> = (node: Node, disk: SimulatedDisk, partition: number) => void;

export class AppliedWatch<Node extends Applier> {
  readonly #agreement: LogAgreement;
  readonly #onTransfer: OnCopy<Node>;
  readonly #onFork: OnCopy<Node>;
  /** The applied index on disk, per node and family. Undefined while a transfer is replacing the family. */
  readonly #applied = new Map<Node, Map<Family, LogIndex | undefined>>();

  /** `onTransfer` is called when a node has received a complete transfer, and `onFork` when a twin has become a replica. */
  constructor(options: {
    readonly agreement: LogAgreement;
    readonly onTransfer: OnCopy<Node>;
    readonly onFork: OnCopy<Node>;
  }) {
    this.#agreement = options.agreement;
    this.#onTransfer = options.onTransfer;
    this.#onFork = options.onFork;
  }

  /** Reads the applied indexes from the node's disk when it starts. */
  started(node: Node, disk: SimulatedDisk): void {
    const families = [...Array(FAMILIES_MAX).keys()].filter((family) => family !== disk.nodeFamily);
    this.#applied.set(node, new Map(families.map((family) => [family, appliedOn(disk, family) ?? 0])));
  }

  /** Checks the entries that a disk write applied. Throws InvariantViolation. */
  written(node: Node, disk: SimulatedDisk, mutations: readonly Mutation[]): void {
    const last = mutations.at(-1);
    if (last?.key === TWIN_KEY && last.value === undefined) {
      this.#applied.get(node)!.set(last.family, appliedOn(disk, last.family));
      return this.#onFork(node, disk, partitionIn(disk, last.family));
    }
    for (const { family, key, end } of mutations) {
      if (family === disk.nodeFamily) continue;
      if (compareBytes(key, APPLIED_KEY) === 0) this.#compare(node, disk, family);
      else if (end !== undefined && compareBytes(key, APPLIED_KEY) < 0 && compareBytes(end, APPLIED_KEY) > 0)
        this.#applied.get(node)?.set(family, undefined);
    }
  }

  #compare(node: Node, disk: SimulatedDisk, family: Family): void {
    const applied = this.#applied.get(node)!;
    // A cleared family is filled by a transfer, unless it starts a log of its own (L19).
    const startsLog = (): boolean =>
      disk.rowsWritten(family, { gte: logKey(1), lt: logKey(2), limit: 1 }).length > 0;
    const before = applied.get(family) ?? (startsLog() ? 0 : undefined);
    const index = appliedOn(disk, family);
    applied.set(family, index);
    if (index === undefined) return;
    const partition = partitionIn(disk, family);
    if (before === undefined) return this.#onTransfer(node, disk, partition);
    const range = { gte: logKey(before + 1), lt: logKey(index + 1), limit: Infinity };
    const rows = disk.rowsWritten(family, range);
    for (const [i, { value }] of rows.entries())
      this.#agreement.applied(node, partition, before + 1 + i, value);
    if (rows.length < index - before)
      throw new Error(
        `${node.nodeId} applied up to ${index} and holds ${rows.length} entries after ${before}`,
      );
  }
}

/**
 * Returns the applied index on disk, or undefined if nothing has been applied yet or a transfer has cleared the family.
 */
export function appliedOn(
  disk: SimulatedDisk,
  family: Family,
  { ignoresFlips = false } = {},
): LogIndex | undefined {
  const [row] = ignoresFlips ? disk.rowsWritten(family, APPLIED_ROW) : disk.storedRows(family, APPLIED_ROW);
  return row === undefined ? undefined : decodeApplied(row.value).index;
}

function partitionIn({ nodeFamily }: SimulatedDisk, family: Family): number {
  if (family === nodeFamily + 1) return SYSTEM_PARTITION;
  return family < nodeFamily ? family : family - OTHER_FAMILIES;
}
