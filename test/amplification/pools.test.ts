/**
 * Goal: one user or role cannot take all of anything that it shares with others (B23, V10, W14).
 * Method: find the limits in the settings and the sources, and require an entry here for each. Then let Mallory fill each pool.
 */
import { existsSync, readFileSync } from "node:fs";
import { globSync } from "tinyglobby";
import { expect, it } from "vitest";
import { CoveyError } from "../../core/errors.js";
import { ObjectStoreError } from "../../core/object-store.js";
import { backupId, createdAtMsOf } from "../../database/backup/records/backup-record.js";
import { putBackup } from "../../database/backup/records/backups.js";
import { PAGE_BYTES } from "../../database/vectors/code-memory.js";
import { settingNames } from "../../node/config/settings.js";
import { TENANT_BYTES_MAX } from "../../replication/system-group/system-group.js";
import { ArchivedNode, TableName } from "../database/backup/archived-node.js";
import { bulkRequest } from "../support/bulk-loads.js";
import { TABLES } from "../support/policies.js";
import { REPOSITORY } from "../support/repository.js";
import { runFor } from "../support/run-clock.js";
import { SingleNode } from "../support/single-node.js";
import { tableRequest } from "../support/tables.js";
import { fillGroup, searchesInMemory } from "../support/vector-tenants.js";

/** A file has a limit if it refuses requests for one, or makes work wait for a slot. A setting is one if its name says so. */
const LIMIT_IN_SOURCE =
  /Error\(\s*"(LimitExceeded|Throttling)|(?<![.\w])(throttled\(["`]|requireShare\(")|new Semaphore\(/;
const LIMIT_IN_SETTING = /(Max|Bytes|Percent)$/;

/** Takes a part of a pool, under a new name. Resolves to false, or rejects with LimitExceededException, if that is refused. */
type Take = (tenant: string, name: string) => Promise<unknown>;

const JOBS = "database/jobs/bulk/bulk-jobs.ts";
const BACKUPS = "database/backup/new-backup.ts";
const DAILY = [{ Key: "covey:backups", Value: "1d" }];
const LARGE_TAGS = Array.from({ length: 50 }, (_, i) => ({ Key: `${i}`, Value: "x".repeat(256) }));

/** The pools that this file fills, each with the file or setting that has its limit. */
const FILLED: Record<string, readonly [limit: string, start: () => Take | Promise<Take>]> = {
  tables: ["database/operations/tables/create-table.ts", () => tables({}, 0)],
  "the bytes of definitions": [
    "database/coordinator.ts",
    () => tables({ Tags: LARGE_TAGS }, TENANT_BYTES_MAX - 2 ** 19),
  ],
  backups: [
    BACKUPS,
    () =>
      backups((node, tenant, name) =>
        node.call("CreateBackup", { TableName: name, BackupName: name }, { tenant }),
      ),
  ],
  "backups, by tagging the administrator's tables": [
    BACKUPS,
    () =>
      backups((node, tenant, name) =>
        node.call("TagResource", { ResourceArn: TABLES + name, Tags: DAILY }, { tenant }),
      ),
  ],
  "backups, by creating tables with a schedule": [
    BACKUPS,
    () =>
      backups((node, tenant, name) =>
        node.call("CreateTable", { ...newTable(`${name}-own`), Tags: DAILY }, { tenant }),
      ),
  ],
  exports: [
    JOBS,
    () => jobs("ExportTableToPointInTime", () => ({ TableArn: TABLES + TableName, S3Bucket: "exports" })),
  ],
  imports: [
    JOBS,
    () =>
      jobs("ImportTable", (name) => ({
        S3BucketSource: { S3Bucket: "bucket" },
        InputFormat: "DYNAMODB_JSON",
        TableCreationParameters: newTable(name),
      })),
  ],
  restores: [
    JOBS,
    () =>
      jobs("RestoreTableToPointInTime", (TargetTableName) => ({
        SourceTableName: TableName,
        TargetTableName,
        UseLatestRestorableTime: true,
      })),
  ],
  "bulk loads": [JOBS, () => jobs("StartBulkPutItems", (name) => bulkRequest(`${name}-empty`))],
  "the memory for vectors": ["vectorMemoryBytes", vectors],
};

/** Pools whose shares need sockets or load to show, by the file that tests them. */
const TESTED_ELSEWHERE: Record<string, readonly string[]> = {
  "node/admission/admission.test.ts": ["admissionCostMax"],
  "node/memory/bounded-reads.test.ts": ["node/memory/bounded-reads.ts"],
  "node/security/gate/cpu-budget.test.ts": ["node/security/cpu-budget.ts"],
  "node/security/gate/fair-memory.test.ts": [
    "memoryBytesMax",
    "node/memory/memory-share.ts",
    "node/grpc/pipeline-service.ts",
  ],
  "node/security/gate/floods.test.ts": ["httpConnectionsMax"],
  "node/security/gate/grpc-floods.test.ts": ["grpcConnectionsMax"],
  "node/security/gate/large-bodies.test.ts": ["node/operation-runner.ts"],
  "replication/context/time-slices.test.ts": ["replication/partition/write-pipeline.ts"],
  "database/vectors/memory-shares.test.ts": ["database/vectors/group-rows.ts"],
};

/** The other limits, by the reason why they have no shares. */
const WITHOUT_SHARES: Record<string, readonly string[]> = {
  "it limits one request, job, table or link": [
    "requestBytesMax",
    "database/backup/formats/import-files.ts",
    "database/capacity/limits.ts",
    "database/global/merge-rows.ts",
    "database/jobs/global/channel.ts",
    "database/jobs/key-rotation.ts",
    "database/operations/policies/policy-members.ts",
    "database/operations/subscriptions/lookup.ts",
    "database/operations/subscriptions/progress-table.ts",
    "database/operations/tables/index-updates.ts",
    "database/operations/tables/replica-updates.ts",
    "database/tables/derived-data.ts",
    "database/tables/shared-record.ts",
    "database/validation/stream-specification.ts",
  ],
  "only those who manage the cluster or its identities can use it": [
    "access/iam/actions/held-policies.ts",
    "access/iam/iam-error.ts",
    "access/identities/identity-catalog.ts",
    "database/global/links.ts",
  ],
  "each principal has a limit of its own, and polls beyond it": ["node/grpc/watch-stream.ts"],
  "clients cannot use it": ["ballastBytes", "replication/open-replicas.ts", "storage/growing-store.ts"],
  "it applies before the principal is known": [
    "access/signatures/shared-refresh.ts",
    "node/http/services/anonymous-form-service.ts",
  ],
  "it is part of a pool above": [
    "core/errors.ts",
    "database/tenant-share.ts",
    "replication/system-group/system-group.ts",
  ],
  "a request holds it only while it runs, and admission limits each principal's running requests": [
    "requestsInFlightMax",
    "database/jobs/bulk/bulk-job-driver.ts",
    "replication/requests/client-requests.ts",
    "replication/requests/forwarding.ts",
    "replication/system-group/transact.ts",
  ],
  "background work waits for it, and is not refused": [
    "backgroundPercent",
    "database/backup/archive/archiver.ts",
    "database/backup/archive/base-scan.ts",
    "database/jobs/global/global-sender.ts",
    "database/jobs/table-sweeper.ts",
  ],
  "known gap: writes or reads fill it, and its rows do not record their principal": [
    "cacheBytes",
    "hintBytesMax",
    "backupBacklogPercent",
    "globalBacklogPercent",
    "diskReserveBytes",
    "database/replica/disk-bound.ts",
    "database/replica/outbox-bound.ts",
  ],
};

it("every limit has shares, or a reason to have none", () => {
  const sources = globSync("{access,cluster,core,database,node,replication,storage}/**/*.ts", {
    cwd: REPOSITORY,
  });
  const found = [
    ...sources.filter((file) => LIMIT_IN_SOURCE.test(readFileSync(REPOSITORY + file, "utf8"))),
    ...settingNames.filter((name) => LIMIT_IN_SETTING.test(name)),
  ];
  const filled = new Set(Object.values(FILLED).map(([limit]) => limit));
  const listed = [...filled, ...Object.values({ ...TESTED_ELSEWHERE, ...WITHOUT_SHARES }).flat()];
  expect(found.sort(), "give a new limit shares and a test, or list its reason above").toEqual(listed.sort());
  expect(Object.keys(TESTED_ELSEWHERE).filter((file) => !existsSync(`${REPOSITORY}test/${file}`))).toEqual(
    [],
  );
});

it.each(Object.entries(FILLED))(
  "a user who takes all it can leaves room for another: %s",
  async (_, [, start]) => {
    const take = await start();
    const gets = (tenant: string, number: number): Promise<boolean> =>
      take(tenant, `${tenant}${number}`).then(
        (result) => result !== false,
        (error: unknown) => {
          if (error instanceof CoveyError && error.code === "LimitExceededException") return false;
          throw error;
        },
      );
    let count = 0;
    while (await gets("mallory", count)) count++;
    expect(count).toBeGreaterThan(1);
    expect(await gets("alice", 0)).toBe(true);
    expect(await gets("mallory", count + 1)).toBe(false);
  },
);

function newTable(name: string): object {
  return tableRequest(name, "pk:S");
}

function tables(members: object, usedBytes: number): Take {
  const node = new SingleNode({ partitionCount: 1, encryptAtRest: false });
  node.group.bytes += usedBytes;
  return (tenant, name) => node.run("CreateTable", { ...newTable(name), ...members }, { tenant });
}

/** `ask` gets a new table of the administrator. To save time, the record of each backup that it causes is copied 999 times. */
async function backups(
  ask: (node: ArchivedNode, tenant: string, name: string) => Promise<unknown>,
): Promise<Take> {
  const node = await ArchivedNode.start();
  const { backups } = node.database.backup;
  return async (tenant, name) => {
    await node.call("CreateTable", newTable(name));
    await ask(node, tenant, name);
    await runFor(node.clock, 40_000);
    const backup = backups.all().find((entry) => entry.backup.tableName.startsWith(name))?.backup;
    if (backup?.state !== "available") return false;
    const copies = Array.from({ length: 999 }, (_, i) => {
      const request = `${i}`.padStart(8, "0") + name;
      return putBackup({ ...backup, request, id: backupId(createdAtMsOf(backup), request) }, 0);
    });
    return (await node.group.compareAndSet(copies)) !== undefined;
  };
}

/** The jobs keep their slots, because they cannot read their items. A bulk load needs a table of its own. */
async function jobs(operation: string, inputOf: (name: string) => object): Promise<Take> {
  const node = await ArchivedNode.start([{ pk: { S: "a" } }]);
  node.objects.objectsIn("exports");
  node.objects.objectsIn("bucket").set("prefix/input", Buffer.from('{"Item":{"pk":{"S":"a"}}}\n'));
  node.objects.before = (action, name) => {
    if (action === "get" && /input|\/base\//.test(name)) throw new ObjectStoreError("unreachable", "away");
  };
  return async (tenant, name) => {
    await node.call("CreateTable", newTable(`${name}-empty`));
    return await node.call(operation, inputOf(name), { tenant });
  };
}

function vectors(): Take {
  const node = new SingleNode({ partitionCount: 1, vectorMemoryBytes: 10 * PAGE_BYTES });
  return async (tenant, name) => {
    await fillGroup(node, name, 1);
    return await searchesInMemory(node, tenant, name);
  };
}
