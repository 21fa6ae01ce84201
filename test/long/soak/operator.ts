/** What an operator does during the soak test, while faults hit the nodes. */
import { dirname } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { ContinuousBackupsUnavailableException } from "@aws-sdk/client-dynamodb";
import { expect } from "vitest";
import type { RouteOutput } from "../../../node/admin/api/routes.js";
import { TOPOLOGY_CHANGES } from "../../chaos/nemeses/topology.js";
import { untilRestorable } from "../../end-to-end/backup/harness.js";
import { ask, isAtRest } from "../../end-to-end/support/topology-admin.js";
import { eventually, WAIT_MS } from "../../end-to-end/support/waiting.js";
import { bulkRequest } from "../../support/bulk-loads.js";
import { tableRequest } from "../../support/tables.js";
import { DOCUMENTS } from "../workloads/documents.js";
import { LEDGER, type Ledger } from "../workloads/ledger.js";
import { say } from "../workloads/say.js";
import type { Region } from "./region.js";

/** The regions split until they have this many partitions. They split early, so the extra files and memory do not look like a leak. */
export const PARTITIONS_MAX = 16;
/** This only catches hangs. Faults make every step slow. */
const STEP_MS = 15 * 60_000;

/** Splits, changes members, rotates keys, restores and loads in turn, until `signal` aborts. The ledger is in the first region. */
export async function operate(
  regions: readonly Region[],
  ledger: Ledger,
  signal: AbortSignal,
): Promise<void> {
  for (let round = 0; !signal.aborted; round++) {
    const second = await untilRestorable(regions[0]!.db, LEDGER);
    await Promise.all(regions.map(split));
    const { cluster, members, spares } = regions[round % regions.length]!;
    for (const { name, carryOut } of TOPOLOGY_CHANGES)
      say(`${name}: ${await carryOut(cluster, members, spares)}`);
    // Retry, because a key rotation fails while any node is down.
    await eventually(() => ask(cluster.nodes.admin[0]!, "/keys/rotate", { table: DOCUMENTS }));
    say(`restore: ${await whenStoreIsUsable(() => ledger.checkRestore(second))}`);
    say(`export and bulk load: ${await ledger.checkPoint(await exportAndLoad(regions[0]!, second), second)}`);
  }
}

async function split({ name, cluster, members }: Region): Promise<void> {
  const [admin] = cluster.nodes.admin;
  const topology = () => eventually(() => ask<RouteOutput<"topology">>(admin!, "/topology"));
  const { length } = (await topology()).partitions;
  if (length === PARTITIONS_MAX) return;
  // Replacing a wiped node cancels the split (L17), so restart the split until it finishes.
  const keepSplitting = async () => {
    const view = await topology();
    if (view.split === undefined && view.partitions.length < 2 * length && isAtRest(view, members)) {
      const { basedOn } = await ask<{ basedOn: number }>(admin!, "/topology/split/plan", {});
      await ask(admin!, "/topology/split/start", { basedOn });
    }
    return view;
  };
  await poll(
    () => eventually(keepSplitting),
    (view) => view.partitions.length === 2 * length && !view.split && isAtRest(view, members),
  );
  say(`split: ${name} has ${2 * length} partitions`);
}

/** Exports the ledger as it was at a Unix second, and loads the files into a new table. Resolves to that table's name. */
async function exportAndLoad({ db }: Region, second: number): Promise<string> {
  const { TableArn } = (await db.describeTable({ TableName: LEDGER })).Table!;
  const request = { TableArn, S3Bucket: "exports", ExportTime: new Date(second * 1_000) };
  const started = await whenStoreIsUsable(() => db.exportTableToPointInTime(request));
  const { ExportArn } = started.ExportDescription!;
  const exported = await poll(
    async () => (await db.describeExport({ ExportArn })).ExportDescription!,
    ({ ExportStatus }) => ExportStatus !== "IN_PROGRESS",
  );
  expect(exported.ExportStatus, exported.FailureMessage).toBe("COMPLETED");

  const TableName = `loaded-${second}`;
  await db.createTable(tableRequest(TableName, "id:S"));
  const { BulkOperationDescription } = await db.startBulkPutItems({
    ...bulkRequest(TableName),
    InputS3Configuration: {
      S3Bucket: "exports",
      S3KeyPrefix: `${dirname(exported.ExportManifest!)}/data/`,
      InputFormat: "DYNAMODB_JSON",
      InputCompressionType: "GZIP",
    },
  });
  const { BulkOperationArn } = BulkOperationDescription!;
  const loaded = await poll(
    async () => (await db.describeBulkOperation({ BulkOperationArn })).BulkOperationDescription!,
    ({ EndTime }) => EndTime !== undefined,
  );
  expect(loaded).toMatchObject({ ProcessedItemCount: exported.ItemCount, FailedItemCount: 0 });
  return TableName;
}

/** Retries `start` while a member cannot read the object store (B18), which can happen if its disk is frozen. */
async function whenStoreIsUsable<T>(start: () => Promise<T>): Promise<T> {
  for (const deadlineMs = performance.now() + WAIT_MS; ; await delay(1_000)) {
    try {
      return await start();
    } catch (error) {
      if (!(error instanceof ContinuousBackupsUnavailableException) || performance.now() > deadlineMs)
        throw error;
    }
  }
}

async function poll<T>(read: () => Promise<T>, isDone: (value: T) => boolean): Promise<T> {
  for (const deadlineMs = performance.now() + STEP_MS; ; await delay(1_000)) {
    const value = await read();
    if (isDone(value)) return value;
    if (performance.now() > deadlineMs)
      throw new Error(`not done after ${STEP_MS} ms: ${JSON.stringify(value)}`);
  }
}
