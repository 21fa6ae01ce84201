/** `covey status` and `covey doctor` show the same findings. test/end-to-end/console/regions.test.ts compares the console's. */
import { expect, it, onTestFinished } from "vitest";
import { CommandError } from "../../cli/command-context.js";
import { doctor, showStatus } from "../../cli/inspect/handlers.js";
import type { RouteOutput } from "../../node/admin/api/routes.js";
import { backupStatus } from "../support/backup-status.js";
import { largeCluster } from "../support/large-cluster.js";
import { AdminStandIn, hurriedContext } from "./admin-stand-in.js";

const NOW_MS = 3_600_000;

/** Five tables, of which the idle ones have not noticed yet that `west` is down. */
const WEST_DOWN: RouteOutput<"regions"> = {
  ...{ region: "east", accountId: "0", clusterId: "c", nowMs: NOW_MS, links: [] },
  tables: ["west: cannot connect", "west: cannot connect", "no reply", undefined, undefined].map(
    (problem, i) => ({
      ...{ name: `t${i}`, state: "ACTIVE", isFrozen: false, tombstoneBytes: 0, pendingSettings: [] },
      replicas: [
        { region: "west", state: "ACTIVE", hasGap: false, sentUntilMs: 0, receivedUntilMs: 0, problem },
        { region: "north", state: "ACTIVE", hasGap: false, sentUntilMs: NOW_MS, receivedUntilMs: NOW_MS },
      ],
    }),
  ),
};

/** Returns the output of both commands. The node has no routes other than those in `pages`. */
async function outputsOf(pages: Record<string, object>, output: "table" | "json") {
  const standIn = new AdminStandIn();
  onTestFinished(() => standIn.stop());
  for (const [path, body] of Object.entries(pages)) standIn.routes.set(path, () => body);
  await standIn.set("m1", { epoch: 1, members: [] });
  const options = { admin: standIn.address("m1"), output };
  const outputs = { status: "", doctor: "" };
  await showStatus(
    options,
    hurriedContext((text) => (outputs.status += text)),
  );
  await doctor(
    options,
    hurriedContext((text) => (outputs.doctor += text)),
  ).catch((error: unknown) => {
    if (!(error instanceof CommandError && error.message.startsWith("found "))) throw error;
  });
  return outputs;
}

it("a region that is down is one problem, in covey status as in covey doctor", async () => {
  const outputs = await outputsOf({ ...largeCluster({}), "/regions": WEST_DOWN }, "table");
  for (const text of [outputs.status, outputs.doctor])
    expect(text.match(/^(PROBLEM|WARNING).*/gm)).toEqual([
      "PROBLEM  regions      t0, t1, t2 and 2 more cannot be sent to west: cannot connect.",
    ]);
});

it("covey status has every problem and warning of covey doctor", async () => {
  const pages = {
    ...largeCluster({ down: ["m5", "m9-core3"], details: { openFilesMax: 1_024, clockStepMs: 600_000 } }),
    "/backups/status": backupStatus({ store: undefined }),
  };
  const text = await outputsOf(pages, "table");
  const troublesIn = (output: string) => output.match(/^(PROBLEM|WARNING).*/gm) ?? [];
  expect(troublesIn(text.status)).toEqual(troublesIn(text.doctor));
  expect(troublesIn(text.status).join()).toMatch(/nodes .*\(122\).*clocks.*limits.*backups/);
  expect(text.status).not.toMatch(/^ok /m);
  const json = await outputsOf(pages, "json");
  expect(JSON.parse(json.status)).toHaveProperty("findings", JSON.parse(json.doctor));
});
