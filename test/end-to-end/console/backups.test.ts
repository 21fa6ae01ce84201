/** The page Backups. States that take hours or an outage to reach are put into the response of the status route. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { DynamoDB } from "@aws-sdk/client-dynamodb";
import { IAM } from "@aws-sdk/client-iam";
import type { Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import type { RouteOutput } from "../../../node/admin/api/routes.js";
import { needs } from "../../harness/requirements.js";
import { click, confirm } from "./dialogs.js";
import { expectAccessible, MARKUP, saveScreenshots, useConsole } from "./harness.js";
import { tableRequest } from "../../support/tables.js";

type Status = RouteOutput<"backupStatus">;

describe("the web console's Backups page", needs("chromium"), () => {
  const environment = { COVEY_OBJECT_STORE: "" };
  beforeAll(() => void (environment.COVEY_OBJECT_STORE = mkdtempSync(join(tmpdir(), "covey-store-"))));
  afterAll(() => rmSync(environment.COVEY_OBJECT_STORE, { recursive: true }));
  const covey = useConsole({ count: 1, security: "full", environment });

  async function check(page: Page, name: string): Promise<void> {
    await expectAccessible(page);
    await saveScreenshots(page, name);
  }

  it("turns on point-in-time recovery, restores a point in time and a backup, and deletes the backup", async () => {
    const db = new DynamoDB(covey.sdkConfig);
    onTestFinished(() => db.destroy());
    await db.createTable(tableRequest("orders", "id:S"));
    const put = (id: string) => db.putItem({ TableName: "orders", Item: { id: { S: id } } });
    const count = (TableName: string) => db.scan({ TableName }).then(({ Count }) => Count);
    await put("early");
    const page = await covey.open("/backups");
    await page.getByText("No backups yet").waitFor();
    await saveScreenshots(page, "backups-empty");
    await page.getByRole("link", { name: "orders" }).click();
    await click(page, "Turn on");
    await page.getByLabel("Days to keep").fill("7");
    await confirm(page, "Turn on");
    await page.getByText("Changes are kept for 7 days.").waitFor();
    await page.getByRole("slider").waitFor();
    await put("late");
    await click(page, "Create backup");
    await page.getByLabel("Backup name").fill("before-upgrade");
    await confirm(page, "Create");

    await page.getByRole("slider").press("Home");
    await click(page, "Restore to this time");
    await page.getByLabel("Name of the new table").fill("earlier");
    await check(page, "backups-restore");
    await confirm(page, "Restore");
    await click(page, "Restore before-upgrade");
    await confirm(page, "Restore");
    await expect.poll(() => Promise.all([count("earlier"), count("orders-restored")])).toEqual([1, 2]);
    await page.getByRole("region", { name: "Running" }).waitFor({ state: "detached" });
    await saveScreenshots(page, "backups-table");
    await click(page, "Delete before-upgrade");
    await confirm(page, "Delete");
    await page.getByText("No backups yet").waitFor();
    expect((await db.listBackups()).BackupSummaries).toEqual([]);
  });

  it("shows unrestorable periods, running jobs and HTML-escaped errors, and says if no backup store is set up", async () => {
    const now = Math.floor(Date.now() / 1_000);
    const ago = (hours: number): number => now - hours * 3_600;
    const job = { id: "1", table: "orders-restored", startedAtMs: 1_000 * now - 42_000 };
    let status: Status = {
      nowSecond: now,
      store: { location: "https://s3.eu-west-1.amazonaws.com", bucket: "covey-backups", isUsed: true },
      lagSeconds: 6,
      nodes: [{ name: "node-1", storeProblem: MARKUP, backlogBytes: 2e7, backlogBytesMax: 1e10 }],
      tables: [
        { name: "carts", window: [], gaps: [] },
        {
          name: "orders",
          recoveryDays: 7,
          window: [
            { from: ago(72), to: ago(12) },
            { from: ago(8), to: now },
          ],
          gaps: [{ from: ago(12) + 1, to: ago(8) - 1, reason: "backlog" }],
          lastBackupAtMs: 1_000 * ago(30),
        },
      ],
      backups: { available: 2, bytes: 4.2e9 },
      running: [{ ...job, kind: "restore", fraction: 0.37, itemCount: 52_100 }],
      failures: [
        {
          ...job,
          kind: "import",
          table: "users",
          endedAtMs: 1_000 * ago(1),
          message: MARKUP,
          isDamage: false,
        },
      ],
    };
    const BackupSummaries = [
      {
        BackupName: "scheduled-1d",
        TableName: "orders",
        BackupType: "USER",
        BackupCreationDateTime: ago(30),
      },
      {
        BackupName: "chat$DeletedTableBackup",
        TableName: "chat",
        BackupType: "SYSTEM",
        BackupCreationDateTime: ago(50),
      },
    ].map((one) => ({
      ...one,
      BackupArn: one.BackupName,
      BackupStatus: "AVAILABLE",
      BackupSizeBytes: 2.1e9,
    }));
    const page = await covey.open("/cost");
    await page.route("**/backups/status", (route) => route.fulfill({ json: status }));
    await page.route(/\/$/, (route) =>
      route.request().headers()["x-amz-target"]?.endsWith("ListBackups")
        ? route.fulfill({ json: { BackupSummaries } })
        : route.continue(),
    );
    await page.getByRole("link", { name: "Backups" }).click();
    await page.getByText(`node-1: ${MARKUP}`).waitFor();
    await page.getByRole("region", { name: "Failed" }).getByText(MARKUP).waitFor();
    await page.getByText("37%, 52,100 items, started 42 s ago").waitFor();
    expect(await page.getByRole("button", { name: "Delete chat" }).isDisabled()).toBe(true);
    await check(page, "backups");

    status = { ...status, nodes: [], running: [], failures: [] };
    const timeOf = (second: number): string => new Date(1_000 * second).toISOString().replace(".000", "");
    await page.evaluate(`location.hash = "/backups?table=orders&time=${timeOf(ago(10))}"`);
    await page.getByText("This time is in a gap.").waitFor();
    const restore = page.getByRole("button", { name: "Restore to this time" });
    expect(await restore.isDisabled()).toBe(true);
    await check(page, "backups-gap");
    await page.locator(".covey-timeline").click();
    await expect.poll(() => restore.isDisabled()).toBe(false);
    await page.getByText("Last hour").click();
    await page.getByRole("slider").press("End");
    await page.getByRole("slider").press("ArrowLeft");
    await expect.poll(() => decodeURIComponent(page.url())).toContain(`time=${timeOf(now - 30)}`);
    await page.getByLabel(/^Time \(/).fill("2001-02-03T04:05:06");
    await page.getByText("The earliest restorable time is").waitFor();

    status = { ...status, store: undefined };
    await page.getByText("This cluster has no place for backups yet").waitFor();
    await saveScreenshots(page, "backups-no-store");
  });

  it("tells a user without permissions which IAM actions are missing", async () => {
    const iam = new IAM(covey.sdkConfig);
    onTestFinished(() => iam.destroy());
    await iam.createUser({ UserName: "guest" });
    const { AccessKeyId, SecretAccessKey } = (await iam.createAccessKey({ UserName: "guest" })).AccessKey!;
    const page = await covey.open("/backups", {
      as: { accessKeyId: AccessKeyId!, secretAccessKey: SecretAccessKey! },
    });
    await page.getByText("You need the permission covey:Read").waitFor();
    await page.getByText("You need the permission dynamodb:ListBackups").waitFor();
  });
});
