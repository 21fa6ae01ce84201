/** Checks during a run that replicas agree on everything they write and commit. */
import type { LogAgreement } from "../checkers/log-agreement.js";
import { checkReplicaStates } from "../checkers/replica-states.js";
import { InvariantViolation } from "../checkers/violation.js";
import { type NodeId, SYSTEM_PARTITION } from "../../core/ids.js";
import { parentOf } from "../../core/partition-map.js";
import type { Corruption } from "../../replication/context/integrity.js";
import { hintOf, HINTS_START, INSTALLING_KEY } from "../../replication/log/records.js";
import { type Mutation, familyOf } from "../../storage/store.js";
import { appliedOn, AppliedWatch } from "./applied-watch.js";
import type { SimulatedDisk } from "./world/disk.js";
import type { Observer, SimulatedProcess } from "./process.js";
import { replay, stateWrittenOn } from "./replayed-state.js";
import type { World } from "./world/world.js";

export const UNFINISHED_TRANSFER = { gte: INSTALLING_KEY, lt: Uint8Array.of(...INSTALLING_KEY, 0), limit: 1 };

export class Watch implements Observer {
  protected readonly world: World;
  readonly #agreement: LogAgreement;
  readonly #partitionCount: number;
  readonly #onStopped: (node: SimulatedProcess) => void;
  readonly #onTransferBegun: ((node: SimulatedProcess) => void) | undefined;
  protected readonly corruptible: ReadonlySet<NodeId>;
  readonly #applied: AppliedWatch<SimulatedProcess>;
  /** Number of completed transfers. */
  transfers = 0;
  onTransfer: ((node: SimulatedProcess, partition: number) => void) | undefined;
  /** Called when a twin has become a replica. */
  onFork: ((node: SimulatedProcess, child: number) => void) | undefined;

  constructor(options: {
    readonly world: World;
    readonly agreement: LogAgreement;
    readonly partitionCount: number;
    readonly onStopped: (node: SimulatedProcess) => void;
    readonly onTransferBegun?: (node: SimulatedProcess) => void;
    /** The nodes whose disks may be corrupted. */
    readonly corruptible: readonly NodeId[];
  }) {
    this.world = options.world;
    this.#agreement = options.agreement;
    this.#partitionCount = options.partitionCount;
    this.#onStopped = options.onStopped;
    this.#onTransferBegun = options.onTransferBegun;
    this.corruptible = new Set(options.corruptible);
    this.#applied = new AppliedWatch({
      agreement: options.agreement,
      onFork: (node, disk, child) => {
        const index = appliedOn(disk, familyOf(disk, child))!;
        options.agreement.forked(node, parentOf(options.partitionCount, child), child, index);
        this.#checkState(node, child);
        this.onFork?.(node, child);
      },
      onTransfer: (node, disk, partition) => {
        if (partition === SYSTEM_PARTITION) return;
        this.transfers++;
        this.onTransfer?.(node, partition);
        // On a node with a healthy disk, undo any bit flips that the transfer copied before a scrub found them.
        // Otherwise the corrupt row could win the scrub's majority vote.
        if (!this.corruptible.has(node.name)) disk.unflip(familyOf(disk, partition));
      },
    });
  }

  started(node: SimulatedProcess): void {
    this.#applied.started(node, node.disk);
  }

  /** Checks that each voting replica starts with exactly the state that the log produces up to its applied index. */
  ready(node: SimulatedProcess): void {
    this.guard(() => {
      for (const { partition, consensus } of node.driver.replicas()) {
        if (consensus.canVote && partition !== SYSTEM_PARTITION) this.#checkState(node, partition);
      }
    });
  }

  #checkState({ nodeId, disk }: SimulatedProcess, partition: number): void {
    const family = familyOf(disk, partition);
    // After an accepted loss, replicas run before their node is ready, and their memory is ahead of the disk (R42).
    const appliedIndex = appliedOn(disk, family, { ignoresFlips: true }) ?? 0;
    const log = this.#agreement.entries(partition).slice(0, appliedIndex);
    // Check for an unfinished transfer separately. The state check below would miss a replica that such a transfer
    // left empty.
    if (disk.rowsWritten(family, UNFINISHED_TRANSFER).length > 0)
      throw new InvariantViolation("R16", `${nodeId} votes in partition ${partition} after half a transfer`);
    const expected = replay(log, this.#agreement.inherited(partition));
    checkReplicaStates(partition, expected, [{ nodeId, state: stateWrittenOn(disk, partition) }]);
  }

  written(node: SimulatedProcess, disk: SimulatedDisk, mutations: readonly Mutation[]): void {
    this.guard(() => this.#applied.written(node, disk, mutations));
    for (const { family, key, value } of mutations) {
      if (key === INSTALLING_KEY && value !== undefined) this.#onTransferBegun?.(node);
      // Check only writes of hints. They are stored in the node's own family, which is numbered right after the
      // partitions' families.
      if (family !== this.#partitionCount || value === undefined || key[0] !== HINTS_START[0]) continue;
      const { partition, index } = hintOf(key);
      this.guard(() => this.#agreement.kept(node, partition, index, value));
    }
  }

  messageHandled(node: SimulatedProcess): void {
    if (!node.isUp) return;
    this.guard(() => {
      for (const { consensus } of node.driver.replicas()) this.#agreement.committed(node, consensus);
    });
  }

  stopped(node: SimulatedProcess): void {
    this.#onStopped(node);
  }

  /** Checks that corruption is reported only on corruptible disks, so scrubs raise no false alarms (I6). */
  corrupted({ name: nodeId }: SimulatedProcess, found: Corruption): void {
    const accused = found.kind === "quarantined" ? [nodeId] : found.wrong;
    this.guard(() => {
      // If no disk is corruptible, any report is a failure. The loop below would miss a report that names no node,
      // which can happen when too few replicas are up to form a majority.
      if (this.corruptible.size === 0)
        throw new InvariantViolation("I6", `${nodeId} reports ${JSON.stringify(found)}; every disk is sound`);
      for (const one of accused) {
        if (!this.corruptible.has(one))
          throw new InvariantViolation("I6", `${one} is ${found.kind} at ${nodeId}; its disk is sound`);
      }
    });
  }

  /** Fails the run directly, so that checker errors do not propagate into the driver. */
  protected guard(check: () => void): void {
    try {
      check();
    } catch (error) {
      this.world.fail(error);
    }
  }
}
