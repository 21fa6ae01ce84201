/** Creates and deletes global indexes of the table while clients write to it. */
import { nextBetween, nextInteger, type Random } from "../../../core/random.js";
import { derivedDataOf } from "../../../database/tables/derived-data.js";
import type { ChangeFaults } from "./change-faults.js";
import type { DatabaseCluster } from "./database-cluster.js";
import { INDEX_KINDS, SIMULATED_TABLE, type IndexKind } from "./simulated-table.js";

const PAUSE_MS = [50, 700] as const;
/** Probability of deleting the randomly chosen index if it is still backfilling. */
const DELETED_EARLY = 0.2;

export class TableOperator {
  readonly #cluster: DatabaseCluster;
  readonly #faults: ChangeFaults;
  readonly #keepsIndexes: boolean;
  /** Number of accepted index changes. */
  changes = 0;
  #isRunning = true;

  /** With `keepsIndexes`, the operator only creates indexes. */
  constructor(cluster: DatabaseCluster, faults: ChangeFaults, { keepsIndexes = false } = {}) {
    this.#keepsIndexes = keepsIndexes;
    this.#cluster = cluster;
    this.#faults = faults;
  }

  start(): void {
    const { world } = this.#cluster;
    this.#operate(world.stream("operator")).catch((error: unknown) => world.fail(error));
  }

  stop(): void {
    this.#isRunning = false;
  }

  /** True if no running node's catalog shows pending index work. */
  get isSettled(): boolean {
    return this.#cluster.nodesUp.every((node) => {
      const table = this.#cluster.databaseOf(node).tables.byName(SIMULATED_TABLE)?.table;
      if (table === undefined) return false;
      const { revision, adopted = 1, repaired = 0, globalIndexes } = derivedDataOf(table);
      if (revision > adopted) return false;
      return repaired >= this.#cluster.lastRecovery && globalIndexes.every(({ state }) => state === "active");
    });
  }

  async #operate(random: Random): Promise<void> {
    for (;;) {
      await this.#cluster.world.sleep(nextBetween(random, ...PAUSE_MS));
      if (!this.#isRunning) return;
      const node = this.#cluster.anyNode(random);
      if (node === undefined) continue;
      const kind = INDEX_KINDS[nextInteger(random, INDEX_KINDS.length)]!;
      // A node that lost its disk may not know the table yet.
      const table = this.#cluster.databaseOf(node).tables.byName(SIMULATED_TABLE)?.table;
      if (table === undefined) continue;
      const found = derivedDataOf(table).globalIndexes.find(({ name }) => name === kind.name);
      if (found?.state === "building" && random.next() > DELETED_EARLY) continue;
      const isThere = found !== undefined;
      if (isThere && this.#keepsIndexes) continue;
      await this.#faults.before(node);
      if (!node.isUp) continue;
      const update = isThere ? { Delete: { IndexName: kind.name } } : { Create: specOf(kind) };
      const { end } = await this.#cluster.execute(node, "UpdateTable", {
        TableName: SIMULATED_TABLE,
        ...(!isThere && { AttributeDefinitions: definitionsOf(kind) }),
        GlobalSecondaryIndexUpdates: [update],
      });
      if (end === "ok") {
        this.changes++;
        this.#faults.after();
      }
      this.#cluster.world.trace(`UpdateTable ${JSON.stringify(update)} ${end}`);
    }
  }
}

function definitionsOf({ partition, sort }: IndexKind): object[] {
  return [...partition, ...sort].map(({ name, type }) => ({ AttributeName: name, AttributeType: type }));
}

function specOf({ name, partition, sort, projection, included }: IndexKind): object {
  return {
    IndexName: name,
    KeySchema: [
      ...partition.map((key) => ({ AttributeName: key.name, KeyType: "HASH" })),
      ...sort.map((key) => ({ AttributeName: key.name, KeyType: "RANGE" })),
    ],
    Projection: {
      ProjectionType: projection,
      ...(projection === "INCLUDE" && { NonKeyAttributes: included }),
    },
  };
}
