/**
 * Goal: a node whose store is missing or rolled back counts toward no majority until it is rebuilt, so no acknowledged
 * write is lost (R16). Method: two nodes acknowledge writes while the third is down. Then one of the two stops and the
 * other loses the writes, so that no running node has them.
 */
import { cpSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { beforeAll, describe, expect, it } from "vitest";
import { acceptLoss } from "../../../cli/accept-loss.js";
import { SALT_BYTES } from "../../../storage/journal/journal-record.js";
import { adminPage } from "../../support/admin-page.js";
import type { LocalNodes } from "../../support/local-nodes.js";
import { untilFoundAlone } from "../support/alone.js";
import { createMessageTable, missing, putBySdk, sdkClient } from "../support/message-table.js";
import { identityOf, untilStartIsRemembered } from "../support/remembered-start.js";
import { until } from "../support/waiting.js";
import { useNodes } from "../support/use-nodes.js";

const TABLE = "messages";
const ENVIRONMENT = {
  COVEY_PARTITIONS: "8",
  COVEY_BALLAST_SIZE: "0",
  COVEY_REQUEST_TIMEOUT: "2s",
};
/** The node that misses the writes, the one that keeps them, and the one that loses them. */
const [BEHIND, SOUND, VICTIM] = [0, 1, 2] as const;

// Each test ends with all three nodes running and trusted, so they share one cluster.
describe("in a cluster of three", () => {
  const nodes = useNodes({ environment: ENVIRONMENT });
  beforeAll(() => createMessageTable(nodes().http[SOUND]!, TABLE));

  describe("a node that lost its database files but kept the rest of its data directory", () => {
    it("counts toward no quorum until it is rebuilt from its peers, and no acknowledged write is lost", async () => {
      const ids = await writeWithout(nodes(), "missing");
      await Promise.all([nodes().kill(SOUND), nodes().kill(VICTIM)]);
      rmSync(join(nodes().dataDirectory(VICTIM), "store"), { recursive: true });
      await expectNothingLost(nodes(), ids, /the store was missing/);
    });
  });

  describe("a node whose newest write-ahead journal record is damaged", () => {
    const ids: string[] = [];

    it("counts toward no quorum until it has compared logs with its peers, and no acknowledged write is lost (R39)", async () => {
      ids.push(...(await writeWithout(nodes(), "damaged")));
      await Promise.all([nodes().kill(SOUND), nodes().kill(VICTIM)]);
      damageNewestRecord(nodes().dataDirectory(VICTIM));
      await expectNothingLost(nodes(), ids, /last record is damaged/);
    });

    it("recovers without an operator even if a power cut has damaged that record on every node", async () => {
      const all = [BEHIND, SOUND, VICTIM];
      await Promise.all(all.map((i) => nodes().kill(i)));
      for (const i of all) damageNewestRecord(nodes().dataDirectory(i));
      await nodes().startAll();
      await untilTrusted(nodes());
      await untilFoundAlone(nodes(), VICTIM, TABLE, ids);
    });
  });

  describe("a node whose whole data directory is an older copy", () => {
    it("counts toward no quorum until it is rebuilt from its peers, and no acknowledged write is lost", async () => {
      const copy = await copyOfVictim(nodes());
      const ids = await writeWithout(nodes(), "older");
      await Promise.all([nodes().kill(SOUND), nodes().kill(VICTIM)]);
      restore(nodes(), copy);
      await expectNothingLost(nodes(), ids, /an older copy/);
    });

    it("detects that its data is outdated and recovers the newer writes from the other nodes if they are running", async () => {
      const copy = await copyOfVictim(nodes());
      const client = sdkClient(nodes().http[SOUND]!);
      const ids = Array.from({ length: 12 }, (_, i) => `meanwhile-${i}`);
      await Promise.all(ids.map(putBySdk(client, TABLE)));
      client.destroy();
      await nodes().kill(VICTIM);
      restore(nodes(), copy);
      const before = nodes().log(VICTIM).length;
      nodes().launch(VICTIM);
      await untilTrusted(nodes());
      expect(nodes().log(VICTIM).slice(before)).toContain("the store is an older copy");
      await untilFoundAlone(nodes(), VICTIM, TABLE, ids);
    });
  });
});

describe("a single-node cluster that lost its database files", () => {
  const nodes = useNodes({ count: 1, environment: ENVIRONMENT });

  it("does not start over empty until an operator accepts the loss", async () => {
    await createMessageTable(nodes().http[0]!, TABLE);
    await nodes().kill(0);
    rmSync(join(nodes().dataDirectory(0), "store"), { recursive: true });
    const notReadyReason = /the store was missing.* no other node has .* run covey accept-loss/;
    for (let start = 0; start < 2; start++) {
      nodes().launch(0);
      await until("the node says what it waits for", async () =>
        notReadyReason.test(await readiness(nodes(), 0)),
      );
      await nodes().kill(0);
    }
    await acceptLoss(nodes().dataDirectory(0));
    await nodes().restart(0);
    await createMessageTable(nodes().http[0]!, TABLE);
  });

  it("stays unready and looks for peers, instead of forming a new cluster, if the file that records the cluster's creation is lost too", async () => {
    await nodes().kill(0);
    for (const name of ["store", "bootstrap.json"])
      rmSync(join(nodes().dataDirectory(0), name), { recursive: true });
    nodes().launch(0);
    const notReadyReason = /topology is missing .* no other node of cluster \w+ can be reached/;
    await until("the node says what it waits for", async () =>
      notReadyReason.test(await readiness(nodes(), 0)),
    );
    // Wait for another check. The node looks for a peer to query once a second, and must keep waiting when it finds
    // only itself.
    await sleep(1_500);
    expect(await readiness(nodes(), 0)).toMatch(notReadyReason);
  });
});

/** Copies the victim's data directory. Resolves once the victim has restarted and `BEHIND` has seen the restart. */
async function copyOfVictim(nodes: LocalNodes): Promise<string> {
  const directory = nodes.dataDirectory(VICTIM);
  const copy = `${directory}-copy`;
  await nodes.kill(VICTIM);
  rmSync(copy, { recursive: true, force: true });
  cpSync(directory, copy, { recursive: true });
  await nodes.restart(VICTIM);
  await untilStartIsRemembered(nodes, VICTIM, BEHIND);
  return copy;
}

/** Flips a bit in the newest record of the journal. Assumes that the node has filled less than half of the file. */
function damageNewestRecord(directory: string): void {
  const path = join(directory, "store", "journal");
  const file = readFileSync(path);
  const newest = file.lastIndexOf(file.subarray(0, SALT_BYTES));
  file[newest + 20]! ^= 1;
  writeFileSync(path, file);
}

function restore(nodes: LocalNodes, copy: string): void {
  rmSync(nodes.dataDirectory(VICTIM), { recursive: true });
  renameSync(copy, nodes.dataDirectory(VICTIM));
}

/** Writes while `BEHIND` is down, and returns the acknowledged ids. */
async function writeWithout(nodes: LocalNodes, name: string): Promise<string[]> {
  await nodes.kill(BEHIND);
  const client = sdkClient(nodes.http[VICTIM]!);
  const ids = Array.from({ length: 12 }, (_, i) => `${name}-${i}`);
  await Promise.all(ids.map(putBySdk(client, TABLE)));
  client.destroy();
  return ids;
}

/**
 * Checks that the victim and the node that missed the writes refuse to serve requests on their own, and that all writes
 * are readable once the third node is back.
 */
async function expectNothingLost(nodes: LocalNodes, ids: readonly string[], reason: RegExp): Promise<void> {
  for (const i of [BEHIND, VICTIM]) nodes.launch(i);
  const client = sdkClient(nodes.http[BEHIND]!, { maxAttempts: 1 });
  let page = "";
  let found: "refused" | string[] = "refused";
  await until("the victim has no vote, or the two go on by themselves", async () => {
    await keepUp(nodes);
    page = await readiness(nodes, VICTIM);
    found = await missing(client, TABLE, ids, { consistent: true }).catch(() => "refused" as const);
    return found !== "refused" || /rebuilding|comparing logs/.test(page);
  });
  client.destroy();
  expect({ page, found }).toEqual({ page: expect.stringMatching(reason) as string, found: "refused" });

  await nodes.restart(SOUND);
  await untilTrusted(nodes);
  await untilFoundAlone(nodes, VICTIM, TABLE, ids);
}

async function untilTrusted(nodes: LocalNodes): Promise<void> {
  await until("the victim is trusted again", async () => {
    await keepUp(nodes);
    const isReady = (await readiness(nodes, VICTIM)).includes('"ready":true');
    return isReady && identityOf(nodes.dataDirectory(VICTIM)).distrusted === undefined;
  });
}

/**
 * Relaunches the victim if it has exited. A node that discovers data loss while running exits, and restarts without a
 * vote.
 */
async function keepUp(nodes: LocalNodes): Promise<void> {
  if (nodes.isRunning(VICTIM)) return;
  expect(await nodes.ended(VICTIM)).toBe("exit code 74");
  nodes.launch(VICTIM);
}

async function readiness(nodes: LocalNodes, i: number): Promise<string> {
  try {
    return await (await adminPage(`${nodes.admin[i]!}/readyz`)).text();
  } catch {
    return "";
  }
}
