/**
 * Goal: definitions cost an idle node almost nothing, however many there are.
 * Method: V8 counts the product's function calls on an idle simulated node, with one definition of a kind and with many.
 */
import { Session } from "node:inspector/promises";
import { pathToFileURL } from "node:url";
import { beforeAll, expect, it } from "vitest";
import { IdentityCatalog } from "../../access/identities/identity-catalog.js";
import { GlobalAdmin } from "../../database/global/global-admin.js";
import { SimulatedCluster, startCluster } from "../simulator/cluster.js";
import { World } from "../simulator/world/world.js";
import { allow, policy } from "../support/policies.js";
import { REPOSITORY } from "../support/repository.js";
import { tableRequest } from "../support/tables.js";
import { listOf, vectorIndex, vectorTable } from "../support/vectors.js";

const ONE_NODE = { nodeCount: 1, replicationFactor: 1, partitionCount: 16 };
/** With this seed, the node has identities, and room for all groups of vectors. */
const SEED = 2;
const MORE_DEFINITIONS = 30;
/** Long enough for the slowest jobs to poll. */
const MINUTES = 10;
/** In a minute. That lets jobs look at a table's definition when they poll, but not at each of its partitions. */
const CALLS_PER_TABLE_MAX = 1_200;
/** For a user, a group, a role and a policy together. That is too few to look at each of them once a second. */
const CALLS_PER_IDENTITY_MAX = 200;
/** For both regions together. Four jobs poll the table, and every minute each region reads all partitions to renew its watermark. */
const CALLS_PER_GLOBAL_TABLE_MAX = 90_000;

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
  "a resource policy": [
    { ResourcePolicy: policy({ ...allow("GetItem"), Principal: { AWS: "000000000000" } }) },
  ],
  "a backup schedule": [{ Tags: [{ Key: "covey:backups", Value: "1d" }] }],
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

const session = new Session();

// Count from the start. V8 optimizes nothing while it counts, except a function that it had already chosen, whose calls are then missed.
beforeAll(async () => {
  session.connect();
  await session.post("Profiler.enable");
  await session.post("Profiler.startPreciseCoverage", { callCount: true });
  return () => session.disconnect();
});

/** Lets the cluster become idle, and resolves to the calls of each function in the next `MINUTES`. */
async function idleCalls({ world }: SimulatedCluster): Promise<Map<string, number>> {
  await world.run(world.nowMs + 120_000);
  // This resets the counts.
  await session.post("Profiler.takePreciseCoverage");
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
}

/** Expects each further definition that `add` makes to cost fewer than `callsMax` calls in a minute. */
async function expectCheap(
  cluster: SimulatedCluster,
  add: (name: string) => Promise<unknown>,
  callsMax: number,
): Promise<void> {
  await cluster.world.within(200_000, add("Name0"));
  const before = await idleCalls(cluster);
  for (let i = 1; i <= MORE_DEFINITIONS; i++) await cluster.world.within(200_000, add(`Name${i}`));
  const each = [...(await idleCalls(cluster))]
    .map(([name, calls]) => ({ name, calls: (calls - (before.get(name) ?? 0)) / MORE_DEFINITIONS / MINUTES }))
    .sort((a, b) => b.calls - a.calls);
  const worst = each.slice(0, 8).map(({ name, calls }) => `${calls.toFixed()} more calls of ${name}`);
  expect(before.size).toBeGreaterThan(100);
  expect(
    each.reduce((sum, { calls }) => sum + calls, 0),
    worst.join("\n"),
  ).toBeLessThan(callsMax);
}

it.each(Object.entries(KINDS))("an idle node does almost no work for a table with %s", async (_, kind) => {
  const cluster = await startCluster(ONE_NODE, SEED);
  await expectCheap(cluster, (name) => addTable(cluster, name, kind), CALLS_PER_TABLE_MAX);
});

it("an idle node does almost no work for users, groups, roles and policies", async () => {
  const cluster = await startCluster(ONE_NODE, SEED);
  const catalog = new IdentityCatalog(cluster.nodes[0]!.services.systemGroup);
  const document = policy(allow("GetItem"));
  const add = async (name: string): Promise<void> => {
    const base = { name, path: "/", createdAtMs: 0, tags: [] };
    const holder = { ...base, inlinePolicies: [{ name, document }], policyIds: [`p${name}`] };
    const versions = [{ id: "v1", document, createdAtMs: 0 }];
    for (const put of [
      { ...base, kind: "Policy", id: `p${name}`, versions, defaultVersionId: "v1", versionsCreated: 1 },
      { ...holder, kind: "Group", id: `g${name}` },
      { ...holder, kind: "User", id: `u${name}`, groupIds: [`g${name}`], keys: [] },
      { ...holder, kind: "Role", id: `r${name}`, trustPolicy: document, sessionSecondsMax: 3_600 },
    ] as const)
      await catalog.change(() => ({ put }));
  };
  await expectCheap(cluster, add, CALLS_PER_IDENTITY_MAX);
});

it("two idle regions do only their known work for a global table", async () => {
  const world = new World(SEED);
  const regions = ["east", "west"] as const;
  const clusters = regions.map(
    (region) => new SimulatedCluster(world, { ...ONE_NODE, region, prefix: region }),
  );
  for (const [i, cluster] of clusters.entries()) {
    cluster.regionClient =
      (clock) =>
      async (_, { operation, body }) => {
        const input = JSON.parse(Buffer.from(body).toString()) as object;
        const { response, error } = await clusters[1 - i]!.send(world.random, operation, input);
        await new Promise<void>((resolve) => clock.deliver(resolve));
        if (response === undefined) throw error!;
        return Buffer.from(JSON.stringify(response));
      };
    await cluster.start();
  }
  for (const [i, { nodes }] of clusters.entries()) {
    const link = { region: regions[1 - i]!, clusterId: clusters[1 - i]!.newest.clusterId, urls: [] };
    await world.within(
      60_000,
      nodes[0]!.call(({ database }) => new GlobalAdmin(database.regions).link(link)),
    );
  }
  const [east, west] = clusters as [SimulatedCluster, SimulatedCluster];
  const add = async (TableName: string): Promise<void> => {
    await addTable(east, TableName, [
      {},
      ["UpdateTable", { ReplicaUpdates: [{ Create: { RegionName: "west" } }] }],
    ]);
    await west.insist("Scan", { TableName, ConsistentRead: true });
  };
  await expectCheap(east, add, CALLS_PER_GLOBAL_TABLE_MAX);
});
