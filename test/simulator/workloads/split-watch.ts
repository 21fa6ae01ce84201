/** Catches a violation of a split rule as it happens. Most violations cause damage only if a rare race follows. */
import type { PartitionId } from "../../../core/ids.js";
import { parentOf, PartitionMap } from "../../../core/partition-map.js";
import { decodePosition } from "../../../core/position.js";
import { RecordKind } from "../../../core/record-kind.js";
import { decodeFeedResult, type FeedCommand } from "../../../database/commands/feed-command.js";
import {
  positionBytesOfOutboxKey,
  rowKeyOfOutboxKey,
  tokenOfGlobalIndexKey,
} from "../../../database/records/derived-key.js";
import { decodeEntry } from "../../../replication/consensus/entry.js";
import { decodeRange, isRangeKey } from "../../../replication/log/range-record.js";
import { decodeLogEntry, logKey } from "../../../replication/log/records.js";
import { sameNodes, type Topology } from "../../../ring/topology.js";
import { InvariantViolation } from "../../checkers/violation.js";
import { hasLocks } from "../meetings.js";
import type { SimulatedNode } from "../node.js";
import type { Run } from "../workload.js";

export class SplitWatch {
  readonly #run: Run;
  /** The highest index that a feed's target has acknowledged, by source and by the target's founding partition. */
  readonly #fedTo = new Map<string, number>();

  constructor(run: Run) {
    this.#run = run;
  }

  /** Call it when the cluster has formed. */
  start(): void {
    const { cluster, watch } = this.#run;
    let before = cluster.newest;
    watch.onFork = ({ name }, child) => this.#checkCutover(cluster.nodeOf(name), child);
    cluster.onTopology.add((node, after) => {
      this.#checkChildren(node);
      if (after.epoch === before.epoch + 1 && after.partitionCount > before.partitionCount)
        this.#checkPlace(after);
      before = cluster.newest;
    });
  }

  /** Call it with the result of every feed command. */
  fed({ runs }: FeedCommand, target: PartitionId, result: Uint8Array): void {
    for (const [i, { index }] of decodeFeedResult(result).entries()) {
      const name = `${runs[i]!.source} ${target % this.#run.plan.shape.partitionCount}`;
      this.#fedTo.set(name, Math.max(this.#fedTo.get(name) ?? 0, index));
    }
  }

  /** Checks that a cutover or a cancel has followed every begin (L17). */
  checkLogs(): void {
    const { cluster, watch } = this.#run;
    if (this.#mayHaveLost) return;
    for (const { partition } of cluster.partitions) {
      const begins = watch.logs.entries(partition).flatMap((stored, i) => {
        const entry = decodeEntry(decodeLogEntry(logKey(i + 1), stored).bytes);
        const effect = entry.kind === "write" ? entry.effects.find(({ key }) => isRangeKey(key)) : undefined;
        return effect === undefined ? [] : decodeRange(effect.value).begin;
      });
      const open = begins.find((begin, i) => begin !== 0 && begins[i + 1] !== 0 && begins[i + 1] !== begin);
      if (open !== undefined) this.#fail("L17", `split ${open} has never ended in partition ${partition}`);
    }
  }

  /** L19 makes exceptions to the other rules. */
  get #mayHaveLost(): boolean {
    return this.#run.watch.logs.era > 0 || this.#run.nemesis.hasAcceptedLoss;
  }

  #checkCutover(node: SimulatedNode, child: PartitionId): void {
    if (this.#mayHaveLost) return;
    const { cluster, watch } = this.#run;
    const founding = PartitionMap.of(cluster.newest.foundingCount);
    const parent = parentOf(founding.foundingCount, child);
    if (hasLocks(node, child)) this.#fail("L8", `partition ${child} begins with locks`);
    for (const { key } of node.disk.rowsOfKind(parent, RecordKind.outbox)) {
      const { index } = decodePosition(positionBytesOfOutboxKey(key));
      const target = founding.of(tokenOfGlobalIndexKey(rowKeyOfOutboxKey(key)));
      if (index <= watch.logs.inherited(child) && index > (this.#fedTo.get(`${parent} ${target}`) ?? 0))
        this.#fail("L11", `partition ${parent} was cut over before it had delivered entry ${index}`);
    }
  }

  #checkChildren(node: SimulatedNode): void {
    if (!node.isUp || this.#mayHaveLost) return;
    for (let child = node.topology.foundingCount; child < node.topology.partitionCount; child++) {
      const consensus = node.driver.replicaOf(child)?.consensus;
      if (consensus?.canVote === true && consensus.lastIndex === 0)
        this.#fail("L10", `${node.name} votes in partition ${child} without its rows`);
    }
  }

  #checkPlace({ partitions, foundingCount }: Topology): void {
    const child = partitions.length - 1;
    if (!sameNodes(partitions[child]!.replicas, partitions[parentOf(foundingCount, child)]!.replicas))
      this.#fail("L13", `partition ${child} does not begin on its parent's replicas`);
  }

  #fail(...violation: ConstructorParameters<typeof InvariantViolation>): void {
    this.#run.world.fail(new InvariantViolation(...violation));
  }
}
