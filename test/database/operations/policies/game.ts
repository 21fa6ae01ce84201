/** A table of scores with indexes and a stream, and requests for it. */
import { expect, onTestFinished } from "vitest";
import { Account } from "../../../../access/identities/account.js";
import { DEFAULT_ARN_SCOPE } from "../../../../core/ids.js";
import type { RequestContext } from "../../../../database/database.js";
import { TABLES } from "../../../support/policies.js";
import { runThrough, runUntil } from "../../../support/run-clock.js";
import { SingleNode } from "../../../support/single-node.js";
import { createTable, tableRequest } from "../../../support/tables.js";
import { vectorIndex } from "../../../support/vectors.js";

export type Call = readonly [operation: string, input: object];

export const TableName = "Scores";
export const keyOf = (player: string) => ({ player: { S: player }, game: { S: "go" } });
export const where = (player = "alice") => `WHERE player = '${player}' AND game = 'go'`;
export const equals = (S: string) => ({ ComparisonOperator: "EQ", AttributeValueList: [{ S }] });

export const keyed = (operation: string, more: object = {}, player = "alice"): Call => [
  operation,
  { TableName, Key: keyOf(player), ...more },
];
export const query = (more: object = {}, player = "alice"): Call => [
  "Query",
  {
    TableName,
    KeyConditionExpression: "player = :p",
    ExpressionAttributeValues: { ":p": { S: player } },
    ...more,
  },
];
export const scan = (more: object = {}): Call => ["Scan", { TableName, ...more }];
export const sql = (Statement: string, more: object = {}): Call => [
  "ExecuteStatement",
  { Statement, ...more },
];
export const sqlTransaction = (Statement: string, more: object = {}): Call => [
  "ExecuteTransaction",
  { TransactStatements: [{ Statement, ...more }] },
];
export const transact = (kind: string, more: object = {}, player = "alice"): Call => [
  kind === "Get" ? "TransactGetItems" : "TransactWriteItems",
  { TransactItems: [{ [kind]: { TableName, Key: keyOf(player), ...more } }] },
];

/** Returns a call for every way to read or write one player's item. They all succeed if run in this order. */
export function itemCalls(player: string): Call[] {
  const Item = keyOf(player);
  const statements = [
    `SELECT * FROM Scores ${where(player)}`,
    `DELETE FROM Scores ${where(player)}`,
    `INSERT INTO Scores VALUE {'player': '${player}', 'game': 'go'}`,
    `UPDATE Scores SET score = 1 ${where(player)}`,
  ];
  return [
    ...["GetItem", "UpdateItem", "DeleteItem"].map((name) => keyed(name, {}, player)),
    ["PutItem", { TableName, Item }],
    query({}, player),
    ["Query", { TableName, KeyConditions: { player: equals(player) } }],
    ["BatchGetItem", { RequestItems: { Scores: { Keys: [Item] } } }],
    ["BatchWriteItem", { RequestItems: { Scores: [{ DeleteRequest: { Key: Item } }] } }],
    ["BatchWriteItem", { RequestItems: { Scores: [{ PutRequest: { Item } }] } }],
    transact("Get", {}, player),
    transact("Delete", {}, player),
    transact("Put", { Item, Key: undefined }),
    transact("Update", { UpdateExpression: "REMOVE score" }, player),
    transact("ConditionCheck", { ConditionExpression: "attribute_exists(game)" }, player),
    ...statements.map((text) => sql(text)),
    ...statements.map((text) => sqlTransaction(text)),
    ...statements.map((Statement): Call => ["BatchExecuteStatement", { Statements: [{ Statement }] }]),
  ];
}

export const importRequest = (name: string) => ({
  S3BucketSource: { S3Bucket: "bucket", S3KeyPrefix: "prefix" },
  InputFormat: "CSV",
  TableCreationParameters: tableRequest(name, "pk:S"),
});

export const EXPORT_REQUEST = { TableArn: TABLES + TableName, S3Bucket: "exports", S3Prefix: "prefix" };

export class Game extends SingleNode {
  streamArn = "";
  shard = {};
  iterator = "";
  /** Names no backup until `backUp` is called. */
  backupArn = `${TABLES}${TableName}/backup/01700000000000-00000000`;
  /** Names no import until `prepareLoads` is called. */
  importArn = `${TABLES}New0/import/01700000000000-00000000`;
  /** Names no export until `prepareLoads` is called. */
  exportArn = `${TABLES}${TableName}/export/01700000000000-00000000`;

  static async start(): Promise<Game> {
    const game = new Game();
    const alice = { id: "AIDA1", name: "alice", path: "/", createdAtMs: 0 };
    const empty = { tags: [], inlinePolicies: [], policyIds: [], groupIds: [], keys: [] };
    game.account = new Account([{ kind: "User", ...alice, ...empty }], DEFAULT_ARN_SCOPE);
    await createTable(game, TableName, "player:S game:S", {
      localIndexes: ["ByScore score:N KEYS_ONLY"],
      globalIndexes: ["ByGame game:S player:S ALL", "ByBoth game:S,player:S - ALL"],
      request: {
        StreamSpecification: { StreamEnabled: true, StreamViewType: "NEW_IMAGE" },
        VectorIndexes: [vectorIndex("ByStyle", "COSINE", [], 1)],
        Tags: [{ Key: "Team", Value: "red" }],
      },
    });
    for (const player of ["alice", "bob"]) {
      await game.run("PutItem", {
        TableName,
        Item: { ...keyOf(player), score: { N: "1" }, secret: { N: "7" } },
      });
    }
    const StreamArn = (await game.run("ListStreams", {})).Streams[0].StreamArn;
    const [{ ShardId }] = (await game.run("DescribeStream", { StreamArn })).StreamDescription.Shards;
    game.streamArn = StreamArn;
    game.shard = { StreamArn, ShardId, ShardIteratorType: "TRIM_HORIZON" };
    game.iterator = (await game.run("GetShardIterator", game.shard)).ShardIterator;
    return game;
  }

  /** Starts the jobs for the rest of the test, and makes a backup. */
  async backUp(): Promise<void> {
    this.database.start();
    onTestFinished(() => this.database.stop());
    const created = await runThrough(
      this.clock,
      this.run("CreateBackup", { TableName, BackupName: "first" }),
    );
    this.backupArn = created.BackupDetails.BackupArn;
    await runUntil(this.clock, () => this.database.backup.backups.unfinished().length === 0);
  }

  /** Turns on point-in-time recovery, and starts an import and an export. Call `backUp` first. */
  async prepareLoads(): Promise<void> {
    const { archiver, archives } = this.database.backup;
    await archiver.setRecovery(TableName, 35, {});
    await runUntil(this.clock, () => archives.windowOf(this.tables.usable(TableName)).length > 0);
    this.importArn = (await this.run("ImportTable", importRequest("New0"))).ImportTableDescription.ImportArn;
    const exported = await runThrough(this.clock, this.run("ExportTableToPointInTime", EXPORT_REQUEST));
    this.exportArn = exported.ExportDescription.ExportArn;
  }

  async allows(context: RequestContext, ...calls: Call[]): Promise<void> {
    for (const call of calls)
      await expect(this.run(...call, context), JSON.stringify(call)).resolves.toBeDefined();
  }

  /** Asserts that each call is denied before it reaches a partition or changes the catalog. */
  async refuses(context: RequestContext, ...calls: Call[]): Promise<void> {
    const { version } = this.group;
    let reached = 0;
    this.partitions.intercept = () => reached++;
    for (const call of calls) {
      await expect(this.run(...call, context), JSON.stringify(call)).rejects.toMatchObject({
        code: "AccessDeniedException",
      });
    }
    expect([reached, this.group.version]).toEqual([0, version]);
  }
}
