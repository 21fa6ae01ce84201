/**
 * Goal: a node never treats a partial or stale copy of the system group as authoritative. Method: run real replication
 * and databases in the simulator. Node n1 restarts during a transfer, or reads its copy seconds after applying a
 * change.
 */
import { beforeEach, describe, expect, test } from "vitest";
import { IdentityCatalog } from "../../../access/identities/identity-catalog.js";
import { userPrincipal } from "../../../access/identities/principals.js";
import type { CoveyError } from "../../../core/errors.js";
import { createDatabase } from "../../../database/create-database.js";
import type { Database } from "../../../database/database.js";
import { createMachine } from "../../../database/machine.js";
import { TableCatalog } from "../../../database/tables/table-catalog.js";
import { SystemGroupFollower } from "../../../replication/system-group/follower.js";
import { rowsOf } from "../../replication/scrub/flip-bit.js";
import { ReplicaCluster, type NodeLayer } from "../../simulator/log/replica-cluster.js";
import type { ReplicaNode } from "../../simulator/log/replica-node.js";
import { World } from "../../simulator/world/world.js";
import { NO_LOG } from "../../support/no-log.js";
import { backupDependencies } from "../../support/backup-dependencies.js";

const SYSTEM = 1;
const TableName = "things";
const Key = { pk: { S: "a" } };
const TABLE = {
  TableName,
  AttributeDefinitions: [{ AttributeName: "pk", AttributeType: "S" }],
  KeySchema: [{ AttributeName: "pk", KeyType: "HASH" }],
  BillingMode: "PAY_PER_REQUEST",
  StreamSpecification: { StreamEnabled: true, StreamViewType: "KEYS_ONLY" },
};

let world: World;
let n1: ReplicaNode, n2: ReplicaNode;
let parts: Map<ReplicaNode, { database: Database; tables: TableCatalog; identities: IdentityCatalog }>;
let isTransferHeld: boolean;
/** The changes that n1 has applied, but that its copy has not been told of. */
let stalled: (() => void)[] | undefined;

beforeEach(async () => {
  world = new World(1);
  parts = new Map();
  isTransferHeld = false;
  stalled = undefined;
  const cluster = new ReplicaCluster(world, {
    nodeCount: 3,
    partitionCount: 1,
    replicationFactor: 3,
    // Transfer one row at a time.
    settings: { scrubIntervalMs: 0, chunkBytesMax: 5 },
    layer: layerOf,
  });
  [n1, n2] = [cluster.nodeOf("n1"), cluster.nodeOf("n2")];
  await cluster.start();
  await pass(1_000);
});

function layerOf(node: ReplicaNode): NodeLayer {
  const { clock, nodeId, identity, life } = node;
  let group: SystemGroupFollower;
  let tables: TableCatalog;
  return {
    machine: createMachine({
      clock,
      tables: { byId: (id) => tables.byId(id), hasIssued: (id) => tables.hasIssued(id) },
    }),
    onSystemApplied: (index, effects) => {
      const follow = (): void => group.applied(index, effects);
      if (node === n1 && stalled !== undefined) stalled.push(follow);
      else follow();
    },
    start: async (replication) => {
      const { catchUp } = replication.replicaOf(SYSTEM)!;
      const receive = catchUp.receive.bind(catchUp);
      catchUp.receive = (...what) => (isTransferHeld ? undefined : receive(...what));
      group = new SystemGroupFollower({
        replication,
        clock,
        peers: () => [],
        fail: (error) => world.fail(error),
      });
      await group.start();
      tables = new TableCatalog(group);
      const random = world.stream(`database of ${nodeId}, life ${life}`);
      const database = createDatabase({
        backup: backupDependencies(group),
        partitions: replication,
        local: replication,
        tables,
        clock,
        background: node.background,
        // Without jitter, sweepers poll exactly every 15 s.
        random: { next: () => 0 },
        newUuid: () => String(random.next()),
        logger: NO_LOG,
        coordinator: { nodeId, startId: identity.startId, bootCount: life },
      });
      database.start();
      parts.set(node, { database, tables, identities: new IdentityCatalog(group) });
    },
  };
}

const pass = (ms: number) => world.run(world.nowMs + ms);

async function until(isTrue: () => boolean): Promise<void> {
  await world.run(world.nowMs + 60_000, isTrue);
  expect(isTrue()).toBe(true);
}

/** Resolves to the response or the error code. */
function send(node: ReplicaNode, operation: string, input: object): Promise<unknown> {
  return parts
    .get(node)!
    .database.execute(operation, input, {})
    .then(
      (response) => JSON.parse(Buffer.from(response).toString() || "{}") as unknown,
      (error: CoveyError) => error.code,
    );
}

const run = (...what: Parameters<typeof send>) => world.within(30_000, send(...what));
const getItem = (node: ReplicaNode) => run(node, "GetItem", { TableName, Key, ConsistentRead: true });
const untilForgotten = () => until(() => parts.get(n2)!.tables.byName(TableName) === undefined);

/** Stalls n1's copy of the system group. Returns a function that ends the stall. */
function stallCatalog(): () => void {
  stalled = [];
  return () => {
    for (const follow of stalled!) follow();
    stalled = undefined;
  };
}

test("a late copy never shows a change without the earlier ones", async () => {
  const tag = (Key: string) =>
    run(n2, "TagResource", {
      ResourceArn: `arn:aws:dynamodb:us-east-1:000000000000:table/${TableName}`,
      Tags: [{ Key, Value: "" }],
    });
  await run(n2, "CreateTable", TABLE);
  await pass(1_000);
  stallCatalog();
  await tag("before");
  await run(n2, "CreateTable", { ...TABLE, TableName: "other" });
  await tag("after");
  await pass(1_000);
  const { tables } = parts.get(n1)!;
  const seen = new Set<string>();
  for (const follow of stalled!) {
    follow();
    await pass(10);
    seen.add(`${tables.usable(TableName).tags.length} tags, ${tables.all().length} tables`);
  }
  seen.delete("0 tags, 1 tables");
  expect([...seen]).toEqual(["1 tags, 1 tables", "1 tags, 2 tables", "2 tags, 2 tables"]);
});

test("a slow DeleteTable spares a new table of the same name", async () => {
  await run(n2, "CreateTable", TABLE);
  // Set n1's clock back, so that its sweep looks abandoned. The other nodes take it over at their next poll, a few
  // seconds from now.
  const wallMs = n1.clock.wallMs.bind(n1.clock);
  n1.clock.wallMs = () => wallMs() - 60_000;
  await until(() => n2.clock.monotonicMs() > 10_000);
  const resume = stallCatalog();
  const deleted = send(n1, "DeleteTable", { TableName });
  await untilForgotten();
  await run(n2, "CreateTable", TABLE);
  await pass(1_000);
  resume();
  await run(n2, "PutItem", { TableName, Item: Key });
  expect(await world.within(10_000, deleted)).toMatchObject({ TableDescription: { TableName } });
  await pass(1_000);
  expect(await getItem(n2)).toEqual({ Item: Key });
});

test("a slow CreateTable does not bring its table back after it was deleted", async () => {
  const resume = stallCatalog();
  const created = send(n1, "CreateTable", TABLE);
  await pass(1_000);
  expect(await run(n2, "DeleteTable", { TableName })).toMatchObject({ TableDescription: { TableName } });
  await untilForgotten();
  await pass(1_000);
  resume();
  expect(await world.within(10_000, created)).toMatchObject({ TableDescription: { TableName } });
  await pass(1_000);
  expect(await getItem(n2)).toBe("ResourceNotFoundException");
});

test("UntagResource removes a tag that its node has not heard of yet", async () => {
  const ResourceArn = `arn:aws:dynamodb:us-east-1:000000000000:table/${TableName}`;
  await run(n2, "CreateTable", TABLE);
  await pass(1_000);
  const resume = stallCatalog();
  await run(n2, "TagResource", { ResourceArn, Tags: [{ Key: "access", Value: "all" }] });
  const tags = () => parts.get(n2)!.tables.usable(TableName).tags;
  expect(tags()).toHaveLength(1);
  const untagged = send(n1, "UntagResource", { ResourceArn, TagKeys: ["access"] });
  await pass(1_000);
  resume();
  expect(await world.within(10_000, untagged)).toEqual({});
  await pass(1_000);
  expect(tags()).toEqual([]);
});

describe("a node that cannot read its copy in time", () => {
  const protect = (node: ReplicaNode, DeletionProtectionEnabled: boolean) => {
    const { database } = parts.get(node)!;
    const response = database.execute("UpdateTable", { TableName, DeletionProtectionEnabled }, {});
    return world.within(
      30_000,
      response.catch((error: unknown) => error),
    );
  };
  const isProtected = () => parts.get(n2)!.tables.usable(TableName).deletionProtection;

  beforeEach(async () => {
    await run(n2, "CreateTable", TABLE);
    await pass(1_000);
    stallCatalog();
  });

  test("does not say that a committed change had no effect", async () => {
    expect(await protect(n1, true)).toMatchObject({ code: "InternalServerError", outcome: "unknown" });
    expect(isProtected()).toBe(true);
  });

  test("says that a change it never sent had no effect", async () => {
    await protect(n2, true);
    expect(await protect(n1, false)).toMatchObject({ code: "ServiceUnavailable", outcome: "none" });
    expect(isProtected()).toBe(true);
  });
});

describe("a node that has not heard of the last change does not refuse", () => {
  const PROTECTED = { TableName, DeletionProtectionEnabled: true };

  /** Runs `change` on another node, then sends a request to n1, which only sees the change a second later. */
  async function sendAfter(change: () => Promise<unknown>, operation: string, input: object) {
    await pass(1_000);
    const resume = stallCatalog();
    await change();
    const response = send(n1, operation, input);
    await pass(1_000);
    resume();
    return await world.within(10_000, response);
  }

  beforeEach(() => run(n2, "CreateTable", TABLE));

  test("to delete a table that is no longer protected", async () => {
    await run(n2, "UpdateTable", PROTECTED);
    const unprotect = () => run(n2, "UpdateTable", { ...PROTECTED, DeletionProtectionEnabled: false });
    expect(await sendAfter(unprotect, "DeleteTable", { TableName })).toMatchObject({
      TableDescription: { TableStatus: "DELETING" },
    });
  });

  test("to create a table under a name that is free again", async () => {
    const drop = () => run(n2, "DeleteTable", { TableName }).then(untilForgotten);
    expect(await sendAfter(drop, "CreateTable", TABLE)).toMatchObject({
      TableDescription: { TableStatus: "CREATING" },
    });
  });
});

describe.each([
  ["lost its store", undefined],
  ["restarted with a user but not its group", "identity/a"],
  ["restarted with the count of tables but not the table", "table-id"],
])("a node that %s", (_what, lastRecord) => {
  beforeEach(async () => {
    await run(n2, "CreateTable", TABLE);
    await run(n2, "PutItem", { TableName, Item: Key });
    const holder = { name: "x", path: "/", createdAtMs: 0, tags: [], inlinePolicies: [], policyIds: [] };
    for (const put of [
      { ...holder, kind: "Group", id: "b" },
      { ...holder, kind: "User", id: "a", groupIds: ["b"], keys: [] },
    ] as const)
      await world.within(
        8_000,
        parts.get(n2)!.identities.change(() => ({ put })),
      );
    await pass(1_000);
    if (lastRecord === undefined) {
      n1.crash({ powerCut: false });
      n1.disk.clear();
      n1.distrusted = true;
    } else {
      const replica = n1.driver.replicaOf(SYSTEM)!;
      replica.quarantine(new Error("for a test"));
      const records = () => rowsOf(n1, replica.family, { gte: Uint8Array.of(1), lt: Uint8Array.of(2) });
      await until(() => Buffer.from(records().at(-1)?.key ?? []).includes(lastRecord));
      n1.crash({ powerCut: false });
    }
    isTransferHeld = true;
    await world.within(10_000, n1.start());
    await pass(1_000);
    expect(parts.get(n1)!.tables.all()).toEqual([]);
  });

  test("takes no table for deleted, and knows no user without all its policies", async () => {
    const { tables, identities } = parts.get(n1)!;
    // n1 must not report the id as issued. Feeds, backfills and transactions drop the rows of a missing table only if
    // its id has been issued.
    expect(tables.hasIssued(parts.get(n2)!.tables.usable(TableName).id)).toBe(false);
    const user = identities.account.byId("User", "a");
    expect(user !== undefined).toBe(lastRecord !== undefined);
    expect((user && userPrincipal(identities.account, user)) !== undefined).toBe(lastRecord === "table-id");
    expect(await getItem(n1)).toBe("ServiceUnavailable");
    expect(await run(n1, "CreateTable", TABLE)).toBe("ServiceUnavailable");
    await pass(60_000);
    isTransferHeld = false;
    expect(await getItem(n1)).toEqual({ Item: Key });
  });

  test("lists tables and streams only when it has them all", async () => {
    const lists = Promise.all([send(n1, "ListTables", {}), send(n1, "ListStreams", {})]);
    isTransferHeld = false;
    expect(await world.within(30_000, lists)).toMatchObject([
      { TableNames: [TableName] },
      { Streams: [{ TableName }] },
    ]);
  });
});
