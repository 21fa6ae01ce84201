/**
 * Clients that change vectors and search them through any node, while a third index is backfilled. Vectors have three dimensions,
 * for which bounds always hold, so every result must be exact. Most lie in clusters that are too tight for their codes to tell
 * them apart.
 */
import type { Item } from "../../../../core/items/attribute-value.js";
import { nextBetween, nextInteger, shuffle, type Random } from "../../../../core/random.js";
import { DISTANCE_FUNCTIONS, globalIndexNamed } from "../../../../database/tables/derived-data.js";
import { INDEXES_TAG } from "../../../../database/tables/indexes-tag.js";
import { InvariantViolation } from "../../../checkers/violation.js";
import {
  listOf,
  vectorIndex,
  vectorTable,
  type SearchResult,
  type TestVectorIndex,
} from "../../../support/vectors.js";
import type { SimulatedNode } from "../../node.js";
import type { Run, Workload, WorkloadKind } from "../../workload.js";
import { versionsSince, violationOf, type ModelSearch, type Versions, type Write } from "./search-model.js";

const TableName = "Vectors";
const BATCH_ITEMS = 25;
const ITEMS = 3 * BATCH_ITEMS;
const TENANTS = 2;
const PRICES = 4;
const CLUSTERS = [
  [100, 30, -70],
  [-60, 100, 20],
  [10, -80, 100],
];
/** How long indexes may take to agree with their table in the end, which includes a repair after an unsafe recovery. */
const CONVERGENCE_MS = 180_000;

type Search = ModelSearch & { readonly request: object };
type Response = { readonly SearchResults: readonly SearchResult[] };

export const vectors: WorkloadKind = { name: "vectors", racesMs: 1_000, create: (run) => new Vectors(run) };

class Vectors implements Workload {
  readonly counts = {
    writes: 0,
    searches: 0,
    "strong searches": 0,
    "failed searches": 0,
    "final searches": 0,
  };
  readonly #run: Run;
  readonly #random: Random;
  /** The last one is added during the run. */
  readonly #indexes: readonly TestVectorIndex[];
  readonly #isSynchronous: boolean;
  /** By key, in the order in which they began. */
  readonly #writes = new Map<string, Write[]>();

  constructor(run: Run) {
    this.#run = run;
    this.#random = run.world.stream("vectors");
    const [first, second, third] = shuffle(this.#random, [...DISTANCE_FUNCTIONS]);
    this.#indexes = [
      vectorIndex("whole", first!, ["price"]),
      vectorIndex("byTenant", second!, ["tenant", "price"]),
      vectorIndex("added", third!, ["price"]),
    ];
    this.#isSynchronous = this.#random.next() < 0.7 && !run.has("unsafeRecovery");
  }

  async setUp(): Promise<void> {
    const { cluster } = this.#run;
    const Tags = this.#isSynchronous ? [{ Key: INDEXES_TAG, Value: "synchronous" }] : [];
    await cluster.createTable({ ...vectorTable(TableName, this.#indexes.slice(0, -1)), Tags });
    for (let first = 0; first < ITEMS; first += BATCH_ITEMS)
      await this.#write(
        this.#random,
        Array.from({ length: BATCH_ITEMS }, (_, i) => `k${first + i}`),
      );
  }

  async run(signal: AbortSignal): Promise<void> {
    const { cluster, world } = this.#run;
    const addIndex = { TableName, VectorIndexUpdates: [{ Create: this.#indexes.at(-1) }] };
    await Promise.all([
      this.#run.clients({ name: "vector writer", count: 2, pauseMs: 400, signal }, async (random) => {
        const [write] = await this.#write(random, [`k${nextInteger(random, ITEMS)}`]);
        await this.#search(
          random,
          write?.item?.["v"]?.L!.map(({ N }) => Number(N)),
        );
      }),
      this.#run.clients({ name: "searcher", pauseMs: 400, signal }, (random) => this.#search(random)),
      world
        .sleep(nextBetween(this.#random, 0, 6_000))
        .then(() => cluster.anyNode(this.#random)?.execute("UpdateTable", addIndex)),
    ]);
  }

  /** Checks the codes of every node against the table. For that, searches must be eventual reads. */
  async check(): Promise<void> {
    const { cluster, world } = this.#run;
    const { Table } = await cluster.insist<{ Table: { TableArn: string } }>("DescribeTable", { TableName });
    await cluster.insist("UntagResource", { ResourceArn: Table.TableArn, TagKeys: [INDEXES_TAG] });
    const searches = this.#indexes.flatMap((index) =>
      [1, 5, 100].map((topK) => drawSearch(this.#random, index, topK)),
    );
    for (const endMs = world.nowMs + CONVERGENCE_MS; ; await world.sleep(2_000)) {
      const { Items } = await cluster.insist<{ Items: Item[] }>("Scan", { TableName, ConsistentRead: true });
      const violation = await this.#finalViolation(
        searches,
        new Map(Items.map((item) => [item["pk"]!.S!, [item]])),
      );
      if (violation === undefined) return;
      if (world.nowMs > endMs) throw violation;
    }
  }

  async #finalViolation(searches: readonly Search[], versions: Versions): Promise<Error | undefined> {
    for (const node of this.#run.cluster.nodesUp)
      for (const search of searches.filter(({ index }) => stateAt(node, index) !== undefined)) {
        const { response, error } = await node.execute<Response>("SearchVectors", search.request);
        if (response === undefined)
          return new InvariantViolation("I14", `${node.name} cannot search: ${error?.message}`);
        const violation = violationOf(search, response.SearchResults, versions);
        if (violation !== undefined) return violation;
        this.counts["final searches"]++;
      }
    return undefined;
  }

  async #write(random: Random, keys: readonly string[]): Promise<readonly Write[]> {
    const { cluster, world } = this.#run;
    const node = cluster.anyNode(random);
    if (node === undefined) return [];
    const writes = keys.map((pk) => {
      const item = drawItem(random, pk, ++this.counts.writes);
      const write = { item, beganMs: world.nowMs, acknowledgedMs: Infinity, indexedMs: Infinity };
      this.#writes.set(pk, [...(this.#writes.get(pk) ?? []), write]);
      return write;
    });
    const requests = writes.map(({ item }, i) =>
      item ? { PutRequest: { Item: item } } : { DeleteRequest: { Key: { pk: { S: keys[i] } } } },
    );
    const { indexWaits } = node.database;
    const { timeouts } = indexWaits;
    const { response } = await node.execute("BatchWriteItem", { RequestItems: { [TableName]: requests } });
    if (response === undefined || Object.keys(response["UnprocessedItems"] ?? {}).length > 0) return writes;
    for (const write of writes) {
      write.acknowledgedMs = world.nowMs;
      if (this.#isSynchronous && indexWaits.timeouts === timeouts) write.indexedMs = world.nowMs;
    }
    return writes;
  }

  async #search(random: Random, query?: readonly number[]): Promise<void> {
    const { cluster, world } = this.#run;
    const node = cluster.anyNode(random);
    const index = this.#indexes[nextInteger(random, this.#indexes.length)]!;
    if (node === undefined || stateAt(node, index) !== "active") return;
    const search = drawSearch(random, index, [1, 1, 3, 30][nextInteger(random, 4)]!, query);
    const beganMs = world.nowMs;
    const { response } = await node.execute<Response>("SearchVectors", search.request);
    if (response === undefined) return void this.counts["failed searches"]++;
    this.counts[this.#isSynchronous ? "strong searches" : "searches"]++;
    const versions = new Map(
      Array.from(this.#writes, ([pk, writes]) => [pk, versionsSince(writes, beganMs)]),
    );
    const violation = violationOf(search, response.SearchResults, versions);
    if (violation !== undefined) throw violation;
  }
}

function stateAt(node: SimulatedNode, { IndexName }: TestVectorIndex): string | undefined {
  const table = node.tables.byName(TableName)?.table;
  return table && globalIndexNamed(table, IndexName)?.state;
}

function drawVector(random: Random): number[] {
  const spread = random.next() < 0.8 ? 0.5 : 100;
  return CLUSTERS[nextInteger(random, CLUSTERS.length)]!.map((x) => x + nextBetween(random, -spread, spread));
}

/** Now and then, the item is deleted or lacks an attribute. */
function drawItem(random: Random, pk: string, number: number): Item | undefined {
  const mostly = (): boolean => random.next() < 0.92;
  if (!mostly()) return undefined;
  return {
    pk: { S: pk },
    n: { N: String(number) },
    ...(mostly() && { v: listOf(mostly() ? drawVector(random) : [0, 0, 0]) }),
    ...(mostly() && { tenant: { S: `t${nextInteger(random, TENANTS)}` } }),
    ...(mostly() && { price: { N: String(nextInteger(random, PRICES)) } }),
  };
}

function drawSearch(
  random: Random,
  index: TestVectorIndex,
  topK: number,
  query: readonly number[] = drawVector(random),
): Search {
  const tenant = index.IndexName === "byTenant" ? { S: `t${nextInteger(random, TENANTS)}` } : undefined;
  const price = random.next() < 0.4 ? { N: String(nextInteger(random, PRICES)) } : undefined;
  const SearchConditionExpression = [tenant && "tenant = :t", price && "price >= :p"]
    .filter(Boolean)
    .join(" AND ");
  const ExpressionAttributeValues = { ...(tenant && { ":t": tenant }), ...(price && { ":p": price }) };
  const request = {
    ...{ TableName, IndexName: index.IndexName, SearchVector: listOf(query).L, TopK: topK },
    ...((tenant ?? price) && { SearchConditionExpression, ExpressionAttributeValues }),
  };
  const passes = (item: Item): boolean =>
    (tenant === undefined || item["tenant"]?.S === tenant.S) &&
    (price === undefined || Number(item["price"]?.N) >= Number(price.N));
  return { index, query, topK, passes, request };
}
