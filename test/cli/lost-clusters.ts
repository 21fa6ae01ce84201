/**
 * Clusters for tests of `covey restore`. Each is one node in virtual time, all share one store in memory, and the command
 * talks to a real admin port.
 */
import { Readable, Writable } from "node:stream";
import { setImmediate } from "node:timers/promises";
import { onTestFinished } from "vitest";
import type { ClusterSecret } from "../../access/secret/cluster-secret.js";
import { ClusterSecrets } from "../../access/secret/cluster-secrets.js";
import { restoreCluster } from "../../cli/backup/restore-cluster.js";
import type { RestoreOptions } from "../../cli/backup/restore-table.js";
import { CommandError } from "../../cli/command-context.js";
import { DEFAULT_ARN_SCOPE } from "../../core/ids.js";
import { IamNode, SECRET } from "../access/iam/iam-node.js";
import { startAdminServer } from "../node/admin/admin-fixture.js";
import { MemoryObjectStore } from "../support/memory-objects.js";
import { runFor, runThrough, runUntil } from "../support/run-clock.js";
import { SingleNode } from "../support/single-node.js";

export interface ClusterOptions {
  /** With null, the cluster has no secret. */
  readonly secret?: ClusterSecret | null;
  readonly accountId?: string;
}

export function startCluster(objects: MemoryObjectStore, clusterId: string, options: ClusterOptions = {}) {
  const { secret = SECRET, accountId = DEFAULT_ARN_SCOPE.accountId } = options;
  const secrets = secret === null ? undefined : new ClusterSecrets([secret]);
  const node = new SingleNode({
    partitionCount: 2,
    config: { accountId },
    backup: { objects, clusterId, secrets },
  });
  const access = new IamNode(node.group, { ...DEFAULT_ARN_SCOPE, accountId });
  if (secrets) access.secrets.replace(secrets.all);
  Object.defineProperty(node, "account", { get: () => access.identities.catalog.account });
  node.database.start();
  onTestFinished(() => node.database.stop());
  const { clock } = node;
  const { archives, archiver } = node.database.backup;
  const run = (operation: string, input: object) => runThrough(clock, node.run(operation, input));
  const table = (name: string) => node.tables.described(name).table;
  const put = (TableName: string, id: string) => run("PutItem", { TableName, Item: { id: { S: id } } });
  return {
    node,
    access,
    secrets,
    run,
    table,
    put,
    async create(TableName: string, { pitr = true, ...more }: Record<string, unknown> = {}) {
      await run("CreateTable", {
        TableName,
        KeySchema: [{ AttributeName: "id", KeyType: "HASH" }],
        AttributeDefinitions: [{ AttributeName: "id", AttributeType: "S" }],
        BillingMode: "PAY_PER_REQUEST",
        ...more,
      });
      await put(TableName, "first");
      if (!pitr) return;
      await archiver.setRecovery(TableName, 7, {});
      await runUntil(clock, () => archives.windowOf(table(TableName)).length > 0);
    },
    async backUp(TableName: string, BackupName: string): Promise<string> {
      const { BackupArn } = (await run("CreateBackup", { TableName, BackupName })).BackupDetails;
      await runUntil(
        clock,
        () => node.database.backup.backups.byArn(BackupArn)!.backup.state === "available",
      );
      return BackupArn;
    },
    /** Returns a second after all changes so far, once the store has it. */
    async archived(): Promise<number> {
      await runFor(clock, 2_000);
      await runThrough(clock, archiver.advance());
      return archives.end;
    },
    async ids(TableName: string): Promise<string[]> {
      return (await run("Scan", { TableName })).Items.map(({ id }: { id: { S: string } }) => id.S).sort();
    },
    async backupNames(): Promise<string[]> {
      const { BackupSummaries } = await run("ListBackups", { BackupType: "ALL" });
      return BackupSummaries.map(({ BackupName }: { BackupName: string }) => BackupName).sort();
    },
    /** Runs `covey restore --yes`. `error` is the line that it fails with. */
    async restore(flags: Partial<RestoreOptions> = {}, isConfirmed = true) {
      const admin = await startAdminServer({
        restore: () => node.database.clusterRestore,
        identities: access.identities,
      });
      const result = { plan: "", notes: [] as string[], error: "" };
      const stdout = new Writable({ write: (chunk, _, done) => done(void (result.plan += String(chunk))) });
      const context = {
        clock,
        httpAddress: "",
        confirm: () => Promise.resolve(isConfirmed),
        stdin: () => Readable.from([]),
        stdout: () => stdout,
        note: (line: string) => void result.notes.push(line),
      };
      let isDone = false;
      const done = restoreCluster(context, { admin: admin.base, timeout: 0, access: true, ...flags })
        .catch((error: Error) =>
          error instanceof CommandError ? (result.error = error.message) : Promise.reject(error),
        )
        .finally(() => (isDone = true));
      // Without a limit on virtual time, because the requests take real time.
      const tick = async (): Promise<void> => {
        for (; !isDone; clock.advance(20)) await setImmediate();
      };
      await Promise.all([done, tick()]);
      return result;
    },
  };
}

/** Returns a cluster, and a function that stops it and starts an empty one with the same store. */
export function twoClusters(options?: ClusterOptions) {
  const objects = new MemoryObjectStore();
  const old = startCluster(objects, "old", options);
  const lose = async (next?: ClusterOptions) => {
    await old.node.database.stop();
    const fresh = startCluster(objects, "new", next);
    fresh.node.clock.advance(old.node.clock.nowMs - fresh.node.clock.nowMs + 60_000);
    return fresh;
  };
  return { objects, stored: objects.objectsIn("covey-backups"), old, lose };
}
