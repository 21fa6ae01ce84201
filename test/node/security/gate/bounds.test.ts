/** Tests the limits on how much work and memory unauthenticated clients can make the gate spend. */
import { mkdtempSync, readFileSync, renameSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { FailureCounts } from "../../../../access/signatures/failure-counts.js";
import { SharedRefresh } from "../../../../access/signatures/shared-refresh.js";
import { AuditFile } from "../../../../node/security/audit-file.js";
import { ManualClock } from "../../../support/manual-clock.js";
import { turns } from "../../http/raw-client.js";
import { TestGate } from "./test-gate.js";

it("concurrent requests that need fresh credentials share one rate-limited cache refresh, which starts after they arrived", async () => {
  const clock = new ManualClock();
  let refreshes = 0;
  const refresh = new SharedRefresh(async () => refreshes++, clock);
  const seen = Array.from({ length: 256 }, () => refresh.next().then(() => refreshes));
  await expect(refresh.next()).rejects.toMatchObject({ code: "ThrottlingException" });
  await turns();
  expect(refreshes).toBe(1);
  clock.advance(100);
  expect(await Promise.all(seen)).toEqual([1, ...Array<number>(255).fill(2)]);
});

it("a request fails with ServiceUnavailable if the credential cache refresh hangs for two seconds", async () => {
  const clock = new ManualClock();
  const waiting = new SharedRefresh(() => new Promise(() => undefined), clock).next();
  clock.advance(2_000);
  await expect(waiting).rejects.toMatchObject({ code: "ServiceUnavailable" });
});

it("the count of authentication failures per client address holds at most 10,000 addresses, and is reset after a second", () => {
  const counts = new FailureCounts();
  expect(Array.from({ length: 10_001 }, (_, i) => counts.add(`address ${i}`, 0)).indexOf(true)).toBe(10_000);
  expect(counts.add("another", 1_000)).toBe(false);
});

it("the audit log aggregates floods of denied requests, and still records those of known principals", () => {
  const { audit, events, clock, known, alice } = new TestGate();
  const event = { service: "dynamodb", name: "Scan" };
  for (let i = 0; i < 5_000; i++) audit.refused({ ...event, sourceIp: `address ${i}` });
  for (let i = 0; i < 4; i++) audit.refused({ ...event, principal: known.get(alice.accessKeyId)!.principal });
  clock.pass(60_000);
  expect(events.slice(200)).toMatchObject([
    { userIdentity: { type: "IAMUser" } },
    { userIdentity: { type: "IAMUser" }, additionalEventData: { repeats: 3 } },
    { eventName: "OtherRefusals", additionalEventData: { repeats: 4_800 } },
  ]);
});

it("the audit log reopens its file after log rotation, and counts the lines that it fails to write", async () => {
  const directory = mkdtempSync(join(tmpdir(), "covey-audit-"));
  const remove = (): void => rmSync(directory, { recursive: true, force: true });
  onTestFinished(remove);
  const path = join(directory, "audit.log");
  const { logger, logLines } = new TestGate();
  const file = await AuditFile.open(path, logger);
  renameSync(path, `${path}.1`);
  for (const line of "abc") file.write(line);
  await file.flush();
  expect(readFileSync(path, "utf8")).toBe("abc");
  remove();
  for (const line of "def") file.write(line);
  await file.flush();
  expect([file.linesLost, logLines.length]).toEqual([3, 1]);
  await expect(AuditFile.open(path, logger)).rejects.toThrow("cannot write auditLogFile");
});
