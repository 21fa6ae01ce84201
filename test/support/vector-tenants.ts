/** Fills and searches groups of vectors as different principals, on a node with one partition. */
import { globalIndexRows } from "../../database/records/derived-key.js";
import { vectorIndexesOf } from "../../database/tables/derived-data.js";
import { readCandidates } from "../../database/vectors/candidates-read.js";
import type { SingleNode } from "./single-node.js";
import { listOf, vectorIndex, vectorTable } from "./vectors.js";
import { Scheduler } from "../../core/scheduler.js";

/** With a filter value of 1,000 bytes. */
const ENTRIES_PER_PAGE = 30;

/** Creates the table if needed, and fills its one group until that takes so many pages. */
export async function fillGroup(node: SingleNode, TableName: string, pages: number): Promise<void> {
  if (node.tables.byName(TableName) === undefined)
    await node.run("CreateTable", vectorTable(TableName, [vectorIndex("near", "EUCLIDEAN", ["color"])]));
  for (let i = 0; i <= (pages - 1) * ENTRIES_PER_PAGE; i++) {
    const Item = { pk: { S: `k${i}` }, v: listOf([i, 0, 0]), color: { S: "x".repeat(1_000) } };
    await node.run("PutItem", { TableName, Item });
  }
  await node.feed();
}

/** Searches the table's group as `principal`. Resolves to false if that had to read its rows. */
export async function searchesInMemory(node: SingleNode, principal: string, name: string): Promise<boolean> {
  const table = node.tables.usable(name);
  const request = {
    kind: "candidates",
    group: globalIndexRows(table.id, vectorIndexesOf(table)[0]!.id),
    query: new Float32Array(3),
    count: 1,
    timeoutMs: 1_000,
    mayRedirect: false,
    isExact: false,
    clauses: {},
  } as const;
  const { rowScans } = node.vectors.counters;
  await readCandidates(
    request,
    node.partitions.localPartitions()[0]!.view,
    node,
    new Scheduler(node.clock).sliceOf(principal),
  );
  return node.vectors.counters.rowScans === rowScans;
}
