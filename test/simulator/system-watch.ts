/** Watches a cluster of whole nodes, whose partitions move and may lose their majority. */
import type { Corruption } from "../../replication/context/integrity.js";
import { LogAgreement, type Applier } from "../checkers/log-agreement.js";
import type { SimulatedProcess } from "./process.js";
import type { Shape } from "./shape.js";
import { TopologyWatch } from "./topology/topology-watch.js";
import { Watch } from "./watch.js";
import type { World } from "./world/world.js";

/** The applied entries, indexed by partition. */
type Logs = readonly (readonly Uint8Array[])[];

/** Also keeps the logs as they were before an unsafe recovery. The periods between those are eras. */
export class EraLogs extends LogAgreement {
  readonly #partitionCount: number;
  readonly #past: Logs[] = [];
  #mayLose = new Set<number>();

  constructor(partitionCount: number) {
    super();
    this.#partitionCount = partitionCount;
  }

  /** The number of the current era, from 0. */
  get era(): number {
    return this.#past.length;
  }

  get eras(): readonly Logs[] {
    return [...this.#past, Array.from({ length: this.#partitionCount }, (_, i) => this.entries(i))];
  }

  /** From now on, each of these partitions may replace the end of its log, once. */
  beginEra(mayLose: readonly number[]): void {
    this.#past.push(this.eras.at(-1)!);
    this.#mayLose = new Set(mayLose);
  }

  override applied(by: Applier, partition: number, index: number, bytes: Uint8Array): void {
    const known = this.#mayLose.has(partition) ? this.entries(partition)[index - 1] : undefined;
    if (known !== undefined && Buffer.compare(known, bytes) !== 0) {
      this.lost(partition, index - 1);
      this.#mayLose.delete(partition);
    }
    super.applied(by, partition, index, bytes);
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
    this.topologies = new TopologyWatch(world, partitionCount);
  }

  /** The id of a node's second directory is its name and a number. */
  override corrupted(node: SimulatedProcess, found: Corruption): void {
    const nameOf = (nodeId: string): string => nodeId.split(".")[0]!;
    super.corrupted(node, found.kind === "rowDiffers" ? { ...found, wrong: found.wrong.map(nameOf) } : found);
  }
}
