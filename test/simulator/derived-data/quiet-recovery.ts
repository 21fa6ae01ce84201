/**
 * Performs an unsafe recovery in an idle cluster that receives no further client writes. Once the indexes are repaired,
 * it redelivers an old batch of index changes, as a frozen node might. The target partition lost its record of that
 * batch in the recovery, but must still not apply it (X12).
 */
import type { FeedCommand } from "../../../database/commands/feed-command.js";
import { encodeCommand } from "../../../database/commands/write-command.js";
import type { DatabaseCluster } from "./database-cluster.js";
import type { ItemClients } from "./item-clients.js";
import type { UnsafeRecoveries } from "./unsafe-recoveries.js";

interface FedRun {
  readonly target: number;
  readonly run: FeedCommand;
}

const WRITTEN_MS = 30_000;

export class QuietRecovery {
  readonly #cluster: DatabaseCluster;
  readonly #clients: ItemClients;
  readonly #lostEnds: UnsafeRecoveries;
  /** Resolves when the cluster is idle. */
  readonly #rest: () => Promise<void>;

  constructor(options: {
    readonly cluster: DatabaseCluster;
    readonly clients: ItemClients;
    readonly lostEnds: UnsafeRecoveries;
    readonly rest: () => Promise<void>;
  }) {
    this.#cluster = options.cluster;
    this.#clients = options.clients;
    this.#lostEnds = options.lostEnds;
    this.#rest = options.rest;
  }

  /** Runs the scenario. The cluster must be idle beforehand, and is idle again afterward. */
  async run(): Promise<void> {
    const { world, partitions, nodes } = this.#cluster;
    const survivors = partitions.map(({ partition }) => this.#lostEnds.survivorOf(partition));
    const late = await this.#captureObsoleteRun();
    const survivor = late && survivors[late.target];
    if (late === undefined || survivor === undefined) return;
    this.#lostEnds.recover(late.target, survivor);
    await this.#rest();
    await world.within(WRITTEN_MS, nodes[0]!.driver.write(late.target, encodeCommand(late.run), {}));
    await this.#rest();
  }

  /**
   * Puts and then deletes an item, and returns the batch of changes that created the item's index row in another
   * partition. Returns undefined if no index row went to another partition.
   */
  async #captureObsoleteRun(): Promise<FedRun | undefined> {
    const { world, partitions, nodes } = this.#cluster;
    for (const { partition } of partitions) {
      const runs: FedRun[] = [];
      this.#cluster.onFeed = (target, run) => runs.push({ target, run });
      await world.within(WRITTEN_MS, this.#clients.putShortLivedItem(nodes[0]!, partition));
      await this.#rest();
      this.#cluster.onFeed = undefined;
      await world.within(WRITTEN_MS, this.#clients.deleteShortLivedItem(nodes[0]!, partition));
      await this.#rest();
      const made = runs.find(
        ({ target, run }) => target !== run.source && run.changes.some(({ value }) => value !== undefined),
      );
      if (made !== undefined) return made;
    }
    return undefined;
  }
}
