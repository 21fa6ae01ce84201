/**
 * A table with a local index, TTL and vectors, which can be written in several regions. Each region writes its own keys in a fixed
 * order, so the expected items can be computed. All regions also overwrite a few shared keys, and add items that expire.
 */
import { setTimeout as delay } from "node:timers/promises";
import { paginateScan, type DynamoDB, type ScanInput, type UpdateTableInput } from "@aws-sdk/client-dynamodb";
import { expect } from "vitest";
import type { Item } from "../../../core/items/attribute-value.js";
import { SeededRandom } from "../../../core/random.js";
import { textOfItem } from "../../checkers/item-text.js";
import { eventually, until } from "../../end-to-end/support/waiting.js";
import { Writer } from "../../end-to-end/support/writer.js";
import { tableRequest } from "../../support/tables.js";
import { exactSearch, listOf, vectorIndex } from "../../support/vectors.js";

export const DOCUMENTS = "documents";
const TableName = DOCUMENTS;
const DIMENSIONS = 16;
const PAUSE_MS = 400;
/** Every other document is deleted this many turns later. */
const TURNS_KEPT = 20;
const SHARED_ITEMS = 7;
/** Number of partition keys per region. */
const ROWS = 64;

function vectorOf(seed: number): number[] {
  const random = new SeededRandom(seed);
  return Array.from({ length: DIMENSIONS }, () => Math.floor(random.next() * 1_000));
}

const keyOf = (shelf: string, n: number) => ({ shelf: { S: `${shelf}-${n % ROWS}` }, n: { N: String(n) } });

function documentOf(region: number, turn: number) {
  const v = listOf(vectorOf(turn * 8 + region));
  return { ...keyOf(`own${region}`, turn), title: { S: `turn ${turn} of region ${region}` }, v };
}

export class Documents {
  /** In the order in which they began to write. */
  readonly #regions: { readonly db: DynamoDB; turns: number }[] = [];
  #hasVectorIndex = false;

  async create(db: DynamoDB): Promise<void> {
    await db.createTable(tableRequest(TableName, "shelf:S n:N", { localIndexes: ["byTitle title:S ALL"] }));
    await db.updateTimeToLive({
      TableName,
      TimeToLiveSpecification: { Enabled: true, AttributeName: "expires" },
    });
  }

  async addVectorIndex(db: DynamoDB): Promise<void> {
    const VectorIndexUpdates = [{ Create: vectorIndex("near", "EUCLIDEAN", [], DIMENSIONS) }];
    await db.updateTable({ TableName, VectorIndexUpdates } as UpdateTableInput);
    await until("the vector index is ACTIVE", async () => {
      const { Table } = await db.describeTable({ TableName });
      return Table!.VectorIndexes?.[0]?.IndexStatus === "ACTIVE";
    });
    this.#hasVectorIndex = true;
  }

  /** Starts the writer of another region. After an error, it repeats its whole turn. */
  startWriter(db: DynamoDB): Writer {
    const state = { db, turns: 0 };
    const region = this.#regions.push(state) - 1;
    const takeTurn = async (): Promise<void> => {
      await delay(PAUSE_MS);
      const turn = state.turns;
      const document = documentOf(region, turn);
      const shared = keyOf("shared", turn % SHARED_ITEMS);
      const expires = { N: String(Math.floor(Date.now() / 1_000) + 10) };
      await db.putItem({ TableName, Item: document });
      if (turn % 2 === 0) await db.deleteItem({ TableName, Key: keyOf(`own${region}`, turn - TURNS_KEPT) });
      else await db.putItem({ TableName, Item: { ...document, ...keyOf("expiring", turn), expires } });
      if (turn % 3 === 0) await db.deleteItem({ TableName, Key: shared });
      else await db.putItem({ TableName, Item: { ...shared, title: document.title } });
      if (this.#hasVectorIndex && turn % 4 === 0) await search(db, vectorOf(turn));
      state.turns++;
    };
    return new Writer([takeTurn]);
  }

  /** Checks the items and both indexes in every region, after the writers have stopped. Resolves to a summary. */
  check(): Promise<string> {
    const own = this.#regions.flatMap(({ turns }, region) =>
      [...Array(turns).keys()]
        .filter((turn) => turn % 2 === 1 || turn + TURNS_KEPT >= turns)
        .map((turn) => documentOf(region, turn)),
    );
    return eventually(async () => {
      const shared = (await scan(this.#regions[0]!.db)).filter((item) =>
        item["shelf"]!.S!.startsWith("shared"),
      );
      const expected = new Set([...own, ...shared].map(textOfItem));
      for (const { db } of this.#regions) {
        for (const index of [{}, { IndexName: "byTitle" }]) {
          const missing = new Set(expected);
          const extra = (await scan(db, index)).map(textOfItem).filter((text) => !missing.delete(text));
          expect({ missing: [...missing].slice(0, 5), extra: extra.slice(0, 5) }).toEqual({
            missing: [],
            extra: [],
          });
        }
        // Search for both existing and deleted documents.
        for (let turn = 0; turn < this.#regions[0]!.turns; turn += 37) {
          const query = vectorOf(turn * 8);
          expect(await search(db, query)).toEqual(exactSearch("EUCLIDEAN", query, own)[0]!.Item["title"]);
        }
      }
      return `${expected.size} documents, their local index and their vectors are right in ${this.#regions.length} regions`;
    });
  }
}

/** Gives a table a replica in a linked region, and resolves when that is ACTIVE. */
export async function addReplica(db: DynamoDB, table: string, RegionName: string): Promise<void> {
  await db.updateTable({ TableName: table, ReplicaUpdates: [{ Create: { RegionName } }] });
  await until(`${table} is ACTIVE in ${RegionName}`, async () => {
    const { Table } = await db.describeTable({ TableName: table });
    return Table!.Replicas?.[0]?.ReplicaStatus === "ACTIVE";
  });
}

/** Resolves to the title of the nearest document. */
async function search(db: DynamoDB, query: readonly number[]) {
  const request = { TableName, IndexName: "near", SearchVector: listOf(query).L, TopK: 10 };
  return (await db.searchVectors(request)).SearchResults![0]?.Item!["title"];
}

async function scan(client: DynamoDB, more: Partial<ScanInput> = {}): Promise<Item[]> {
  const items: Item[] = [];
  for await (const { Items } of paginateScan({ client }, { TableName, ConsistentRead: true, ...more }))
    items.push(...(Items as Item[]));
  return items;
}
