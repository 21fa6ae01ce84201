/**
 * Creates and deletes global indexes of a table while clients write to it. It injects faults around each change, while few
 * nodes know about it:
 * - An item is written just before the change and never again.
 * - A node learns of the change late, and then becomes the leader.
 * - The node that backfills the index has a slow disk, or a leader crashes.
 * - Other nodes take over the table's work while it is under way, as a real node does after 30 seconds.
 */
import { nextBetween, nextInteger, type Random } from "../../../../core/random.js";
import { lossEpochsOf } from "../../../../database/tables/accepted-loss.js";
import { derivedDataOf } from "../../../../database/tables/derived-data.js";
import { lastRecoveryOf } from "../../../../ring/topology.js";
import { globalIndex } from "../../../support/tables.js";
import type { SimulatedNode } from "../../node.js";
import type { Run } from "../../workload.js";
import { IN_EVERY_INDEX, INDEXES } from "./simulated-table.js";

const PAUSE_MS = 700;
/** Probability of deleting the randomly chosen index if it is still backfilling. */
const DELETED_EARLY = 0.2;
const LATE_MS = 3_000;
const SLOW_MS = 1_000;
const SLOWNESS = 100;
const DEPOSED_MS = [50, 1_500] as const;
const TAKE_OVER_MS = 700;

export class TableOperator {
  /** Number of accepted index changes. */
  changes = 0;
  readonly #run: Run;
  readonly #table: string;
  readonly #keepsIndexes: boolean;
  #lastingItems = 0;

  /** With `keepsIndexes`, the operator only creates indexes. */
  constructor(run: Run, table: string, { keepsIndexes = false } = {}) {
    this.#run = run;
    this.#table = table;
    this.#keepsIndexes = keepsIndexes;
    const random = run.world.stream(`takeovers of ${table}`);
    run.cluster.onServices.push(({ clock }, { tables }) => {
      clock.every(TAKE_OVER_MS, () => {
        const found = tables.byName(table)?.table;
        if (found !== undefined && random.next() < 0.3) tables.onOwnChange?.(found);
      });
    });
  }

  run(signal: AbortSignal): Promise<void> {
    return this.#run.clients({ name: `operator of ${this.#table}`, pauseMs: PAUSE_MS, signal }, (random) =>
      this.#change(random),
    );
  }

  /** True if no running node's catalog shows pending index work. */
  get isSettled(): boolean {
    const { nodesUp, newest } = this.#run.cluster;
    return nodesUp.every(({ tables, services }) => {
      const table = tables.byName(this.#table)?.table;
      if (table === undefined) return false;
      const { revision, adopted = 1, repaired = 0, globalIndexes } = derivedDataOf(table);
      return (
        revision <= adopted &&
        repaired >= lastRecoveryOf(newest) + lossEpochsOf(services.systemGroup) &&
        globalIndexes.every(({ state }) => state === "active")
      );
    });
  }

  async #change(random: Random): Promise<void> {
    const { cluster, nemesis, world } = this.#run;
    const node = cluster.anyNode(random);
    // A node that lost its disk may not know the table yet.
    const table = node?.tables.byName(this.#table)?.table;
    if (node === undefined || table === undefined) return;
    const text = INDEXES[nextInteger(random, INDEXES.length)]!;
    const IndexName = text.split(" ")[0];
    const found = derivedDataOf(table).globalIndexes.find(({ name }) => name === IndexName);
    if (
      found !== undefined &&
      (this.#keepsIndexes || (found.state === "building" && random.next() > DELETED_EARLY))
    )
      return;
    if (!nemesis.isHealed) await this.#injectBefore(random, node);
    const { index, attributes } = globalIndex(text);
    const AttributeDefinitions = attributes.map(([AttributeName, AttributeType]) => ({
      AttributeName,
      AttributeType,
    }));
    const { end } = await node.execute("UpdateTable", {
      TableName: this.#table,
      ...(found === undefined && { AttributeDefinitions }),
      GlobalSecondaryIndexUpdates: [found === undefined ? { Create: index } : { Delete: { IndexName } }],
    });
    world.trace(`UpdateTable ${IndexName} ${end}`);
    if (end !== "ok") return;
    this.changes++;
    if (random.next() > 0.3) return;
    world.after(nextBetween(random, ...DEPOSED_MS), () => {
      const leader = cluster.leaderOf(nextInteger(random, cluster.partitionCount));
      if (!nemesis.isHealed && leader !== undefined)
        nemesis.crash(leader, { powerCut: false, awayMs: nextBetween(random, ...DEPOSED_MS) });
    });
  }

  async #injectBefore(random: Random, node: SimulatedNode): Promise<void> {
    const { cluster, world } = this.#run;
    if (random.next() < 0.3) {
      node.disk.slowness = SLOWNESS;
      world.after(SLOW_MS, () => (node.disk.slowness = 1));
    }
    const others = cluster.nodesUp.filter((one) => one !== node);
    const late = others[nextInteger(random, Math.max(1, others.length))];
    if (late !== undefined && random.next() < 0.5) {
      cluster.learnsLate(late, LATE_MS);
      for (const { partition } of cluster.partitions) this.#leadForAWhile(random, partition, late);
    }
    const Item = { pk: { S: `lasting${++this.#lastingItems}` }, ...IN_EVERY_INDEX };
    await (late ?? node).execute("PutItem", { TableName: this.#table, Item });
  }

  #leadForAWhile(random: Random, partition: number, node: SimulatedNode): void {
    const { cluster, nemesis, world } = this.#run;
    const handOver = (to: SimulatedNode) => (nemesis.isHealed ? undefined : cluster.handOver(partition, to));
    world.after(nextBetween(random, ...DEPOSED_MS), () => {
      const before = handOver(node);
      if (before !== undefined) world.after(nextBetween(random, ...DEPOSED_MS), () => handOver(before));
    });
  }
}
