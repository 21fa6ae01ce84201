/** A single node with the table Docs, which remembers its items so that searches can be compared with an exact one. */
import { expect } from "vitest";
import type { Item } from "../../../core/items/attribute-value.js";
import { SeededRandom } from "../../../core/random.js";
import type { RequestContext } from "../../../database/database.js";
import { SEED } from "../../harness/mode.js";
import { SingleNode } from "../../support/single-node.js";
import {
  exactSearch,
  listOf,
  vectorTable,
  type SearchResult,
  type TestVectorIndex,
} from "../../support/vectors.js";

export const TableName = "Docs";

export function inTenant(tenant: string): object {
  return { SearchConditionExpression: "tenant = :t", ExpressionAttributeValues: { ":t": { S: tenant } } };
}

export class VectorNode extends SingleNode {
  readonly random = new SeededRandom(SEED);
  readonly items = new Map<string, Item>();
  #index!: TestVectorIndex;

  static async with(
    index: TestVectorIndex,
    options?: ConstructorParameters<typeof SingleNode>[0],
  ): Promise<VectorNode> {
    const node = new VectorNode({ partitionCount: 2, ...options });
    node.#index = index;
    await node.run("CreateTable", vectorTable(TableName, [index]));
    return node;
  }

  /** Returns a random vector whose elements are within 1 of `center`. */
  near(center = 0): number[] {
    return Array.from({ length: this.#index.Dimensions }, () => center + 2 * this.random.next() - 1);
  }

  async put(pk: string, vector: readonly number[], more: Item = {}): Promise<void> {
    const Item = { pk: { S: pk }, v: listOf(vector), ...more };
    await this.run("PutItem", { TableName, Item });
    this.items.set(pk, Item);
  }

  async remove(pk: string): Promise<void> {
    await this.run("DeleteItem", { TableName, Key: { pk: { S: pk } } });
    this.items.delete(pk);
  }

  /** Writes the items k0, k1 and so on, and delivers their rows. */
  async fill(
    count: number,
    vectorOf = (_i: number) => this.near(),
    moreOf = (_i: number): Item => ({}),
  ): Promise<void> {
    for (let i = 0; i < count; i++) await this.put(`k${i}`, vectorOf(i), moreOf(i));
    await this.feed();
  }

  request(query: readonly number[], more: object = {}): object {
    return { TableName, IndexName: this.#index.IndexName, SearchVector: listOf(query).L, TopK: 10, ...more };
  }

  async search(query: readonly number[], more?: object, context?: RequestContext): Promise<SearchResult[]> {
    return (await this.run("SearchVectors", this.request(query, more), context)).SearchResults;
  }

  /** Checks that a search returns the ten nearest of the items that pass. */
  async expectExact(query: readonly number[], more?: object, passes = (_item: Item) => true): Promise<void> {
    const keysOf = (results: SearchResult[]) => results.map(({ Item }) => Item["pk"]!.S);
    const found = await this.search(query, more);
    const exact = exactSearch(this.#index.DistanceFunction, query, [...this.items.values()].filter(passes));
    expect(keysOf(found)).toEqual(keysOf(exact.slice(0, 10)));
  }

  /** Makes every reading of the clock take a millisecond, so that time slices and deadlines run out. */
  slowDown(): void {
    this.clock.monotonicMs = () => ++this.clock.nowMs;
  }
}
