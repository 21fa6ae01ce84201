/** Compares Covey with pgvector on real embeddings: recall, and the cost of building, writing and searching. */
import { batchesOf } from "../../core/batches.js";
import { withServers } from "../cluster/with-servers.js";
import { costOf, formatCost, type Cost } from "./cost.js";
import { Embeddings } from "./embeddings.js";
import { Pgvector } from "./pgvector.js";
import { CATEGORIES, DISTANCES, tableInput, vectorItem, type Distance, type Search } from "./requests.js";
import { VectorCluster } from "./vector-cluster.js";

const TABLE = "embeddings";
/** Holds a tenth of the items, all under one HASH value. */
const TENANT_TABLE = "tenant";
const CATEGORY = 7;
const RECALL_MIN = 0.99;
/** The share of the items that are written once the first index exists. */
const LATE_SHARE = 0.05;
const INSERT_ROWS = 500;
/** pgvector's default comes first, and its maximum last. */
const EF_SEARCHES = [40, 100, 200, 400, 1_000];

/** Sets the exit code if Covey's recall is ever below the target. */
export async function measureRecall(options: {
  readonly embeddings: string;
  readonly postgres: string;
  readonly items: number;
  readonly replacements: number;
}): Promise<void> {
  const embeddings = new Embeddings(options.embeddings, options.items);
  const [postgres, covey] = [Pgvector.start(options.postgres), VectorCluster.start()];
  await withServers<Pgvector | VectorCluster, unknown>([postgres, covey], async () =>
    new Comparison(await covey, await postgres, embeddings).run(options.replacements),
  );
}

class Comparison {
  readonly #covey: VectorCluster;
  readonly #postgres: Pgvector;
  readonly #embeddings: Embeddings;
  readonly #ids: number[];
  readonly #tenantIds: number[];
  readonly #vectorOf = (id: number) => this.#embeddings.vectorOf(id);
  readonly #itemOf = (id: number, category?: number) => vectorItem(id, this.#vectorOf(id), category);

  constructor(covey: VectorCluster, postgres: Pgvector, embeddings: Embeddings) {
    this.#covey = covey;
    this.#postgres = postgres;
    this.#embeddings = embeddings;
    this.#ids = Array.from({ length: embeddings.count }, (_, id) => id);
    this.#tenantIds = this.#ids.slice(0, embeddings.count / 10);
  }

  async run(replacements: number): Promise<void> {
    const { count } = this.#embeddings;
    const early = Math.floor(count * (1 - LATE_SHARE));
    const [first, ...others] = DISTANCES;
    await this.#fill(this.#ids.slice(0, early));
    await this.#build(first, early);
    await this.#write(this.#ids.slice(early));
    await this.#compareSearches(first);
    for (const distance of others) {
      await this.#build(distance, count);
      await this.#compareSearches(distance);
    }
    await this.#covey.printMemory();
    await this.#restart();
    if (replacements > 0) await this.#replace(replacements);
  }

  async #fill(ids: readonly number[]): Promise<void> {
    await this.#postgres.createTable(TABLE);
    for (const batch of batchesOf(ids, () => 1, INSERT_ROWS))
      await this.#postgres.insert(TABLE, batch, this.#vectorOf);
    await this.#covey.createTable(tableInput(TABLE, []));
    const cost = await this.#covey.put(TABLE, ids.length, this.#itemOf);
    console.log(`writing ${ids.length} items in batches, without an index: ${formatCost(cost)}`);
    await this.#covey.createTable(tableInput(TENANT_TABLE, DISTANCES, "HASH"));
    await this.#covey.put(TENANT_TABLE, this.#tenantIds.length, (id) => this.#itemOf(id, CATEGORY));
  }

  async #build(distance: Distance, items: number): Promise<void> {
    console.log(`${distance}, building the index of ${items} items`);
    const theirs = await costOf(this.#postgres, items, () => this.#postgres.addIndex(TABLE, distance));
    const ours = await costOf(this.#covey.nodes, items, async () => {
      await this.#covey.addIndex(TABLE, distance);
      await this.#covey.untilIdle();
    });
    printCosts({ ours, theirs, target: 3 });
  }

  /** Covey gets half of the items one at a time, like pgvector, and the other half in concurrent batches. */
  async #write(ids: readonly number[]): Promise<void> {
    console.log("writing new items one at a time, with one index");
    const theirs = await costOf(this.#postgres, ids.length, async () => {
      for (const id of ids) await this.#postgres.insert(TABLE, [id], this.#vectorOf);
    });
    // Searches load the codes, so that the nodes must track these writes.
    await this.#covey.search({ table: TABLE, distance: DISTANCES[0] }, this.#embeddings.queries);
    const half = Math.floor(ids.length / 2);
    const batched = await this.#covey.put(TABLE, half, (i) => this.#itemOf(ids[i]!));
    const ours = await costOf(this.#covey.nodes, ids.length - half, async () => {
      await this.#covey.withCalls(async (calls) => {
        for (const id of ids.slice(half))
          await calls[id % calls.length]!("PutItem", { TableName: TABLE, Item: this.#itemOf(id) });
      });
      await this.#covey.untilIdle();
    });
    printCosts({ ours, theirs, target: 1.25 });
    printRow("Covey, in batches", formatCost(batched));
  }

  async #compareSearches(distance: Distance): Promise<void> {
    console.log(`${distance}, no filter`);
    const search = { table: TABLE, distance };
    let theirCpuMs = NaN;
    for (const efSearch of EF_SEARCHES) {
      const { recall, cpuMs } = await this.#searchPostgres(search, `ef_search = ${efSearch}`);
      theirCpuMs = cpuMs;
      if (recall >= RECALL_MIN) break;
    }
    printRatio((await this.#searchCovey(search)) / theirCpuMs, 3);

    console.log(
      `${distance}, a HASH value of ${this.#tenantIds.length} items, against pgvector's last row above`,
    );
    printRatio(
      (await this.#searchCovey({ table: TENANT_TABLE, distance, category: CATEGORY })) / theirCpuMs,
      0.5,
    );

    console.log(`${distance}, 1% filter`);
    const filtered = { ...search, category: CATEGORY };
    await this.#searchPostgres(filtered, "iterative_scan = off");
    const iterative = await this.#searchPostgres(filtered, "iterative_scan = relaxed_order");
    printRatio((await this.#searchCovey(filtered)) / iterative.cpuMs, 0.6);
  }

  /** A restarted node holds exactly the indexes without HASH, so this also compares their size. */
  async #restart(): Promise<void> {
    const rows = this.#ids.length * DISTANCES.length;
    this.#covey.killFirst();
    await this.#covey.restartFirst(rows);
    const ours = (await this.#covey.metric("covey_vector_memory_bytes"))[0]! / rows;
    const theirs = (await this.#postgres.indexBytes(DISTANCES[0])) / this.#ids.length;
    console.log(
      `bytes a vector: ${ours.toFixed(0)} in a replica's memory, ${theirs.toFixed(0)} in pgvector's index`,
    );
    printRatio(ours / theirs, 0.25);
  }

  async #replace(times: number): Promise<void> {
    for (let time = 1; time <= times; time++) {
      this.#embeddings.rotate();
      const cost = await this.#covey.put(TABLE, this.#ids.length, this.#itemOf);
      console.log(`replacement ${time} of every vector, in batches, with three indexes: ${formatCost(cost)}`);
    }
    for (const distance of DISTANCES) {
      console.log(`${distance} after ${times} replacements, without and with the 1% filter`);
      for (const category of [undefined, CATEGORY])
        await this.#searchCovey({ table: TABLE, distance, category });
    }
    await this.#covey.printMemory();
  }

  /** Prints a row, and resolves to the CPU time of a search. */
  async #searchCovey(search: Search): Promise<number> {
    const searches = await this.#covey.search(search, this.#embeddings.queries);
    const recall = this.#embeddings.recall(searches.results, search.distance, this.#candidatesOf(search));
    printRow("Covey", `recall ${recall.toFixed(4)} (target: ${RECALL_MIN}), ${formatCost(searches)}`);
    if (recall < RECALL_MIN) process.exitCode = 1;
    return searches.cpuMs;
  }

  async #searchPostgres(search: Search, setting: string): Promise<{ recall: number; cpuMs: number }> {
    const searches = await this.#postgres.search(search, this.#embeddings.queries, setting);
    const recall = this.#embeddings.recall(searches.results, search.distance, this.#candidatesOf(search));
    printRow(`pgvector, ${setting}`, `recall ${recall.toFixed(4)}, ${formatCost(searches)}`);
    return { recall, cpuMs: searches.cpuMs };
  }

  #candidatesOf({ table, category }: Search): readonly number[] {
    if (table === TENANT_TABLE) return this.#tenantIds;
    return category === undefined ? this.#ids : this.#ids.filter((id) => id % CATEGORIES === category);
  }
}

function printCosts({ ours, theirs, target }: { ours: Cost; theirs: Cost; target: number }): void {
  printRow("pgvector", formatCost(theirs));
  printRow("Covey", formatCost(ours));
  printRatio(ours.cpuMs / theirs.cpuMs, target);
}

function printRatio(ratio: number, target: number): void {
  printRow(
    "Covey / pgvector",
    `${ratio.toFixed(2)} (target: ${target}, ${ratio <= target ? "met" : "missed"})`,
  );
}

function printRow(title: string, text: string): void {
  console.log(`  ${title.padEnd(42)}${text}`);
}
