/** Watches a cluster of whole nodes, whose partitions move and may lose their majority. */
import { SYSTEM_PARTITION } from "../../core/ids.js";
import { firstDepthOf, tokensOf, type TokenRange } from "../../core/partition-map.js";
import type { Corruption } from "../../replication/context/integrity.js";
import { LogAgreement, type Applier } from "../checkers/log-agreement.js";
import { InvariantViolation } from "../checkers/violation.js";
import type { SimulatedProcess } from "./process.js";
import type { Shape } from "./shape.js";
import { TopologyWatch } from "./topology/topology-watch.js";
import { Watch } from "./watch.js";
import type { World } from "./world/world.js";

/** Indexed by partition. */
type Logs = readonly {
  /** The applied entries. The first `inherited` of them are those of its parent. */
  readonly entries: readonly Uint8Array[];
  readonly inherited: number;
  /** For a child that has started empty, the tokens whose rows it did not get from its parent (L19). */
  readonly emptied: TokenRange | undefined;
}[];

/** Also keeps the logs as they were before an unsafe recovery. The periods between those are eras. */
export class EraLogs extends LogAgreement {
  /** The partitions that the operator has confirmed as lost. No other child may start empty (L19). */
  readonly named = new Set<number>();
  readonly #foundingCount: number;
  readonly #emptied = new Map<number, TokenRange>();
  #partitionCount: number;
  readonly #past: Logs[] = [];
  #mayLose = new Set<number>();

  constructor(partitionCount: number) {
    super();
    this.#partitionCount = this.#foundingCount = partitionCount;
  }

  /** The number of the current era, from 0. */
  get era(): number {
    return this.#past.length;
  }

  get eras(): readonly Logs[] {
    const logOf = (_: unknown, i: number) => ({
      entries: this.entries(i),
      inherited: this.inherited(i),
      emptied: this.#emptied.get(i),
    });
    return [...this.#past, Array.from({ length: this.#partitionCount }, logOf)];
  }

  /** From now on, each of these partitions may replace the end of its log, once. */
  beginEra(mayLose: readonly number[]): void {
    this.#past.push(this.eras.at(-1)!);
    this.#mayLose = new Set(mayLose);
  }

  override forked(by: Applier, parent: number, child: number, index: number): void {
    this.#partitionCount = Math.max(this.#partitionCount, child + 1);
    // A cutover that an unsafe recovery has lost is repeated at another place (L19).
    const [cutover, known] = [this.entries(parent)[index - 1]!, this.entries(child)[index - 1]];
    const isSame = index === this.inherited(child) && Buffer.compare(cutover, known!) === 0;
    if (this.era > 0 && !isSame) this.lost(child, 0);
    super.forked(by, parent, child, index);
  }

  override applied(by: Applier, partition: number, index: number, bytes: Uint8Array): void {
    const isChild = partition >= this.#foundingCount && partition !== SYSTEM_PARTITION;
    if (index === 1 && isChild && !this.#emptied.has(partition)) this.#startEmpty(partition);
    const known = this.#mayLose.has(partition) ? this.entries(partition)[index - 1] : undefined;
    if (known !== undefined && Buffer.compare(known, bytes) !== 0) {
      this.lost(partition, index - 1);
      this.#mayLose.delete(partition);
    }
    super.applied(by, partition, index, bytes);
  }

  #startEmpty(child: number): void {
    if (!this.named.has(child))
      throw new InvariantViolation(
        "L19",
        `partition ${child} starts empty, but no plan has named it as lost`,
      );
    this.lost(child, 0);
    this.#mayLose.delete(child);
    this.#partitionCount = Math.max(this.#partitionCount, child + 1);
    this.#emptied.set(child, tokensOf(this.#foundingCount, child, firstDepthOf(this.#foundingCount, child)));
  }
}

export class SystemWatch extends Watch {
  readonly logs: EraLogs;
  readonly topologies: TopologyWatch;

  constructor(
    world: World,
    { partitionCount, corruptible }: Pick<Shape, "partitionCount" | "corruptible">,
    hooks: Pick<ConstructorParameters<typeof Watch>[0], "onStopped" | "onTransferBegun">,
  ) {
    const agreement = new EraLogs(partitionCount);
    super({ world, agreement, partitionCount, ...hooks, corruptible: corruptible.map((i) => `n${i + 1}`) });
    this.logs = agreement;
    this.topologies = new TopologyWatch(world);
  }

  /** The id of a node's second directory is its name and a number. */
  override corrupted(node: SimulatedProcess, found: Corruption): void {
    const nameOf = (nodeId: string): string => nodeId.split(".")[0]!;
    super.corrupted(node, found.kind === "rowDiffers" ? { ...found, wrong: found.wrong.map(nameOf) } : found);
  }
}
