/**
 * Goal: a global table converges after an outage, and a failover loses no more than the watermark says.
 * Method: two secured clusters with a round trip of 80 ms, run with the real commands. Each test continues the one before.
 */
import { setTimeout as sleep } from "node:timers/promises";
import { afterAll, afterEach, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { AdminClient } from "../../../cli/admin/admin-client.js";
import { Connection } from "../../../cli/connection.js";
import { forEachBounded } from "../../../core/async/for-each-bounded.js";
import { IS_LONG } from "../../harness/mode.js";
import { needs } from "../../harness/requirements.js";
import { Network } from "../../support/network/network.js";
import { tableRequest } from "../../support/tables.js";
import { pairFlags } from "../support/pair-flags.js";
import { Shell } from "../support/shell.js";
import { until } from "../support/waiting.js";
import { Writer, type Put } from "../support/writer.js";
import { Region, TableName } from "./region.js";

const [US, EU] = ["us-east-1", "eu-west-1"];
const ROUND_TRIP_MS = 80;
const CUT_MS = IS_LONG ? 300_000 : 3_000;
/** How many writes a test waits for between two steps. */
const WRITES = IS_LONG ? 300 : 20;
const OLD_KEYS = Array.from({ length: 10 * WRITES }, (_, i) => `old-${i}`);

let network: Network;
let us: Region;
let eu: Region;
let shell: Shell;

function admin({ nodes }: Region): AdminClient {
  return new AdminClient(nodes.admin[0]!, Connection.of({ clusterSecretFile: nodes.secretFile }, {}));
}

function coveyGlobal({ nodes }: Region, command: string, rest = ""): Promise<string> {
  const flags = `--admin ${new URL(nodes.admin[0]!).host} --cluster-secret-file ${nodes.secretFile}`;
  return shell.ok(`covey global ${command} ${TableName} ${rest} ${flags}`);
}

const cutLink = () => network.partition([[US], [EU]]);
const missing = (keys: readonly string[], items: object) => keys.filter((key) => !(key in items));

function startWriter(put: Put): Writer {
  let hasTestEnded = false;
  const lane: Put = async (id) => hasTestEnded || (await put(id));
  const writer = new Writer([lane, lane]);
  onTestFinished(() => {
    hasTestEnded = true;
    return writer.stop();
  });
  return writer;
}

/** Adds new items, and puts and deletes 16 others, which both regions compete for. */
function startMixedWriter(region: Region): Writer {
  return startWriter(async (id) => {
    const shared = `shared-${id[0]}`;
    await region.put(id);
    await (id[1]! < "4" ? region.delete(shared) : region.put(shared, id));
  });
}

/** The keys of one transaction. They are almost never all in one partition. */
const partsOf = (id: string) => [0, 1, 2, 3].map((part) => `part-${part}-${id}`);

async function transact(region: Region, id: string): Promise<void> {
  const TransactItems = partsOf(id).map((key) => ({
    Put: { TableName, Item: { pk: { S: key }, text: { S: id } } },
  }));
  await region.client().transactWriteItems({ TransactItems });
}

/** Stops the writers, and checks that both regions get the same items, with all that were acknowledged. Returns them. */
async function converged(writers: readonly Writer[]): Promise<Record<string, string>> {
  await Promise.all(writers.map((writer) => writer.stop()));
  await Promise.all([us, eu].map((region) => coveyGlobal(region, "wait", "--timeout 3m")));
  const items = await us.scan();
  expect(await eu.scan()).toEqual(items);
  for (const { acknowledged } of writers) expect(missing(acknowledged, items)).toEqual([]);
  return items;
}

/** Kills node `i` of both regions, and restarts it once the others have taken more writes. */
async function killAndRestart(i: number, writers: readonly Writer[]): Promise<void> {
  await Promise.all([us, eu].map(({ nodes }) => nodes.kill(i)));
  await Promise.all(writers.map((writer) => writer.more(WRITES)));
  await Promise.all([us, eu].map(({ nodes }) => nodes.restart(i)));
}

describe("a global table in two secured clusters that are 80 ms apart", needs("network namespaces"), () => {
  beforeAll(async () => {
    network = new Network([US, EU]);
    [us, eu] = await Promise.all([Region.prepare(network, US, 8), Region.prepare(network, EU, 4)]);
    shell = new Shell(us.nodes.http[0]!);
    await Promise.all([us.start(), eu.start(), network.delay(EU, { ms: ROUND_TRIP_MS / 2 })]);
    const urls = `--url ${us.urls} --peer-url ${eu.urls}`;
    await shell.ok(`covey region link --tables ${TableName} ${urls} ${pairFlags(us.nodes, eu.nodes)}`);
    const { roundTripMs } = await admin(us).call("checkLink", { region: EU });
    expect(roundTripMs).toBeGreaterThan(0.9 * ROUND_TRIP_MS);
  });

  afterEach(({ task }) => {
    network.heal();
    if (task.result?.state === "fail")
      for (const { name, nodes } of [us, eu]) console.error(name, nodes.logTails());
  });

  afterAll(async () => {
    shell.remove();
    await Promise.all([us.remove(), eu.remove(), network.delay(EU)]);
    await network.remove();
  });

  it("gets a replica while it has items and is being written", async () => {
    await us.client().createTable(tableRequest(TableName, "pk:S"));
    const writer = startMixedWriter(us);
    await writer.more(WRITES);
    await forEachBounded(OLD_KEYS, 8, (key) => us.put(key));

    const before = [...OLD_KEYS, ...writer.acknowledged];
    await us.client().updateTable({ TableName, ReplicaUpdates: [{ Create: { RegionName: EU } }] });
    await until("the replica is ACTIVE", async () => {
      const { Table } = await us.client().describeTable({ TableName });
      return Table!.Replicas![0]!.ReplicaStatus === "ACTIVE";
    });
    expect(missing(before, await eu.scan())).toEqual([]);
    await converged([writer]);
  });

  it("takes writes in both regions while the link is cut and nodes are killed, and then converges", async () => {
    const writers = [us, eu].map(startMixedWriter);
    await Promise.all(writers.map((writer) => writer.more(WRITES)));
    cutLink();
    const healAtMs = performance.now() + CUT_MS;
    await Promise.all([
      us.delete("old-0"),
      eu.delete("old-1"),
      us.put("old-2", "early"),
      eu.put("old-3", "early"),
    ]);
    for (const i of IS_LONG ? [0, 1, 2] : [0]) await killAndRestart(i, writers);
    await sleep(Math.max(0, healAtMs - performance.now()));
    await Promise.all([eu.put("old-2", "late"), us.put("old-3", "late")]);
    expect(missing(OLD_KEYS, await us.scan())).toEqual(["old-0"]);
    expect(missing(OLD_KEYS, await eu.scan())).toEqual(["old-1"]);

    network.heal();
    if (IS_LONG) await killAndRestart(1, writers);
    const items = await converged(writers);
    expect(missing(OLD_KEYS, items)).toEqual(["old-0", "old-1"]);
    expect([items["old-2"], items["old-3"]]).toEqual(["late", "late"]);
    expect(
      await shell.run(`covey global verify ${TableName} ${pairFlags(us.nodes, eu.nodes)}`),
    ).toMatchObject({
      status: 0,
      stderr: expect.stringContaining("no difference"),
    });
  });

  it("loses nothing in a planned failover, and leaves transactions whole", async () => {
    let active = us;
    const writer = startWriter((id) => transact(active, id));
    await writer.more(WRITES);
    // The cut gives the wait something to wait for.
    cutLink();
    await writer.more(5);
    await coveyGlobal(us, "freeze");
    await expect(us.put("refused")).rejects.toThrow("is frozen");
    await expect(coveyGlobal(us, "wait", "--timeout 1s")).rejects.toThrow(EU);
    network.heal();
    await coveyGlobal(us, "wait", "--timeout 3m");
    cutLink();

    const items = await eu.scan();
    expect(items).toEqual(await us.scan());
    const begun = Object.entries(items).flatMap(([key, id]) => (key.startsWith("part-") ? [id] : []));
    expect(missing([...writer.acknowledged, ...begun].flatMap(partsOf), items)).toEqual([]);

    network.heal();
    active = eu;
    await writer.more(WRITES);
    await coveyGlobal(us, "thaw");
  });

  it("keeps all that was acknowledged before the last watermark when a region is lost", async () => {
    const watermarkMs = async () =>
      (await admin(eu).call("regions")).tables[0]!.replicas[0]!.receivedUntilMs ?? 0;
    const acknowledged: { id: string; atMs: number }[] = [];
    const writer = startWriter(async (id) => {
      await transact(us, id);
      acknowledged.push({ id, atMs: Date.now() });
    });
    await writer.more(WRITES);
    const writtenMs = Date.now();
    await until("the watermark has passed the first writes", async () => (await watermarkMs()) > writtenMs);
    cutLink();
    await writer.more(WRITES);
    await writer.stop();
    await us.nodes.stopAll("SIGKILL");

    const lastMs = await watermarkMs();
    const items = await eu.scan();
    const lost = acknowledged.filter(({ id }) => missing(partsOf(id), items).length > 0);
    expect(lastMs).toBeGreaterThan(writtenMs);
    expect(lost).not.toEqual([]);
    expect(lost.filter(({ atMs }) => atMs < lastMs)).toEqual([]);

    await coveyGlobal(eu, "remove", `${US} --yes`);
    await until(
      "the table is an ordinary one",
      async () => (await admin(eu).call("regions")).tables.length === 0,
    );
    await eu.put("alone");
    expect(await eu.scan()).toEqual({ ...items, alone: EU });
  });
});
