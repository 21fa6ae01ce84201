/**
 * Goal: definitions cost an idle node almost nothing, however many there are.
 * Method: V8 counts the product's function calls on an idle simulated node, with one table of a kind and with many.
 */
import { Session } from "node:inspector/promises";
import { pathToFileURL } from "node:url";
import { expect, it } from "vitest";
import { startCluster, type SimulatedCluster } from "../simulator/cluster.js";
import { REPOSITORY } from "../support/repository.js";
import { tableRequest } from "../support/tables.js";
import { listOf, vectorIndex, vectorTable } from "../support/vectors.js";

const PARTITIONS = 16;
const MORE_TABLES = 30;
/** Long enough for the slowest jobs to poll. */
const MINUTES = 10;
/** In a minute. That lets jobs look at a table's definition when they poll, but not at each of its partitions. */
const CALLS_PER_TABLE_MAX = 1_200;

/** The members of CreateTable, and the requests that follow it. */
type Kind = readonly [create: object, ...then: (readonly [operation: string, input: object])[]];

const indexed = (more: Parameters<typeof tableRequest>[2]): object => tableRequest("", "pk:S sk:S", more);
const KINDS: Record<string, Kind> = {
  "no features": [{}],
  "a local index": [indexed({ localIndexes: ["local a:S ALL"] })],
  "a global index": [indexed({ globalIndexes: ["global a:S - ALL"] })],
  "a synchronous index": [
    {
      ...indexed({ globalIndexes: ["global a:S - ALL"] }),
      Tags: [{ Key: "covey:indexes", Value: "synchronous" }],
    },
  ],
  "a vector index": [vectorTable("", [vectorIndex("near", "EUCLIDEAN")], "pk:S sk:S")],
  "a vector index with HASH": [vectorTable("", [vectorIndex("near", "EUCLIDEAN", ["tenant"])], "pk:S sk:S")],
  "a stream": [{ StreamSpecification: { StreamEnabled: true, StreamViewType: "NEW_IMAGE" } }],
  "a capacity limit": [{ OnDemandThroughput: { MaxReadRequestUnits: 100, MaxWriteRequestUnits: 100 } }],
  "a time to live": [
    {},
    ["UpdateTimeToLive", { TimeToLiveSpecification: { Enabled: true, AttributeName: "expires" } }],
  ],
  "point-in-time recovery": [
    {},
    ["UpdateContinuousBackups", { PointInTimeRecoverySpecification: { PointInTimeRecoveryEnabled: true } }],
  ],
  "a backup": [{}, ["CreateBackup", { BackupName: "backup" }]],
};

async function addTable(
  cluster: SimulatedCluster,
  TableName: string,
  [create, ...then]: Kind,
): Promise<void> {
  await cluster.createTable({ ...tableRequest("", "pk:S sk:S"), ...create, TableName });
  const Item = { pk: { S: "p" }, sk: { S: "s" }, a: { S: "a" }, tenant: { S: "t" }, v: listOf([1, 2, 3]) };
  await cluster.insist("PutItem", { TableName, Item });
  // A partition with a leader costs more than one without, so give them all one from the start.
  await cluster.insist("Scan", { TableName, ConsistentRead: true });
  for (const [operation, input] of then) await cluster.insist(operation, { TableName, ...input });
}

/** Lets the cluster become idle, and resolves to the calls of each function in the next `MINUTES`. */
async function idleCalls({ world }: SimulatedCluster): Promise<Map<string, number>> {
  await world.run(world.nowMs + 120_000);
  const session = new Session();
  session.connect();
  try {
    await session.post("Profiler.enable");
    await session.post("Profiler.startPreciseCoverage", { callCount: true });
    await world.run(world.nowMs + MINUTES * 60_000);
    const calls = new Map<string, number>();
    for (const { url, functions } of (await session.post("Profiler.takePreciseCoverage")).result) {
      const file = url
        .replace(`${pathToFileURL(REPOSITORY).href.replace(/\/$/, "")}/`, "")
        .replace(/^dist\//, "");
      if (file === url || /^(test|node_modules)\//.test(file)) continue;
      for (const { functionName, ranges } of functions) {
        const name = `${file} ${functionName}`;
        calls.set(name, (calls.get(name) ?? 0) + ranges[0]!.count);
      }
    }
    return calls;
  } finally {
    session.disconnect();
  }
}

it.each(Object.entries(KINDS))("an idle node does almost no work for a table with %s", async (_, kind) => {
  // With this seed, the node has room for all groups of vectors.
  const cluster = await startCluster({ nodeCount: 1, replicationFactor: 1, partitionCount: PARTITIONS }, 2);
  const add = (number: number) => cluster.world.within(200_000, addTable(cluster, `Table${number}`, kind));
  await add(0);
  const before = await idleCalls(cluster);
  for (let i = 1; i <= MORE_TABLES; i++) await add(i);
  const perTable = [...(await idleCalls(cluster))]
    .map(([name, calls]) => ({ name, calls: (calls - (before.get(name) ?? 0)) / MORE_TABLES / MINUTES }))
    .sort((a, b) => b.calls - a.calls);
  const worst = perTable.slice(0, 8).map(({ name, calls }) => `${calls.toFixed()} more calls of ${name}`);
  expect(before.size).toBeGreaterThan(100);
  expect(
    perTable.reduce((sum, { calls }) => sum + calls, 0),
    worst.join("\n"),
  ).toBeLessThan(CALLS_PER_TABLE_MAX);
});
