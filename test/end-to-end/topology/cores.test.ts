/**
 * Goal: with several nodes on each of three machines, a machine can fail without a loss (S16, S17).
 * Method: three secured `covey start --cores 2`, and writers on all three DynamoDB ports from start to end. They rest while the
 * test waits for nodes and moves, and are at full speed whenever a node is stopped or killed.
 */
import { readFileSync, rmSync } from "node:fs";
import { Agent } from "node:https";
import { join } from "node:path";
import { DynamoDBClient } from "@aws-sdk/client-dynamodb";
import { afterAll, beforeAll, beforeEach, expect, it } from "vitest";
import { administratorKey } from "../../../access/secret/administrator.js";
import { parseSecrets } from "../../../access/secret/cluster-secret.js";
import { authorityCertificates } from "../../../access/tls/authority.js";
import { ensureSecretFile } from "../../../node/security/secret-file.js";
import { Pace } from "../../chaos/load/pace.js";
import { TemporaryDirectory } from "../../support/guard.js";
import { MAIN } from "../../support/local-nodes.js";
import { CoresMachine } from "../support/cores-machine.js";
import { createTable, missing, putBySdk } from "../support/message-table.js";
import { until } from "../support/waiting.js";
import { Program } from "../support/program.js";
import { Writer } from "../support/writer.js";

const TABLE = "messages";
const LANES = 8;
const WRITES_BETWEEN = 200;
const SIX = ["a", "a-core2", "b", "b-core2", "c", "c-core2"];

const pace = new Pace();
let directory: TemporaryDirectory;
let secretFile: string;
let machines: [CoresMachine, CoresMachine, CoresMachine, CoresMachine];
let clients: DynamoDBClient[];
let writer: Writer;

beforeAll(async () => {
  directory = new TemporaryDirectory("covey-cores-");
  secretFile = join(directory.path, "cluster-secret");
  await ensureSecretFile(secretFile);
  const prepare = (name: string) => CoresMachine.prepare(directory.path, name, secretFile);
  machines = [await prepare("a"), await prepare("b"), await prepare("c"), await prepare("d")];
  const secrets = parseSecrets(readFileSync(secretFile, "utf8"));
  clients = machines.slice(0, 3).map(
    ({ endpoint, name }) =>
      new DynamoDBClient({
        endpoint,
        region: "local",
        credentials: administratorKey(secrets[0]!),
        // Whichever node gets the connection must have the machine's name in its certificate.
        requestHandler: {
          httpsAgent: new Agent({ ca: authorityCertificates(secrets), servername: name, keepAlive: true }),
        },
      }),
  );
});
beforeEach(({ onTestFailed }) =>
  onTestFailed(() => {
    // Machine d has no program until its test starts it.
    for (const { program } of machines) console.log(program?.output.slice(-4_000), program?.errors);
  }),
);
afterAll(async () => {
  for (const client of clients) client.destroy();
  await Promise.all(machines.map((machine) => machine.stop("SIGKILL")));
  await directory.remove();
});

function start(machine: CoresMachine, cores: number): void {
  const seeds = machines.slice(0, 3).map(({ place }) => `127.0.0.1:${place.gossipPort}`);
  machine.start("--cores", String(cores), "--expect", "3", "--partitions", "16", "--seeds", seeds.join());
}

/** Waits for these members, and checks that each partition and the system group have one node on each of three machines. */
async function expectSpread(names: readonly string[]): Promise<void> {
  const { members, partitions, warnings } = await machines[0].untilMembers(names);
  const machineOf = (nodeId: string) => members.find((member) => member.nodeId === nodeId)!.machine;
  const voters = members.filter(({ votes }) => votes).map(({ nodeId }) => nodeId);
  for (const nodeIds of [voters, ...partitions.map(({ replicas }) => replicas)])
    expect([nodeIds.length, new Set(nodeIds.map(machineOf)).size]).toEqual([3, 3]);
  expect(members.filter(({ partitions }) => partitions === 0)).toEqual([]);
  expect(warnings).toEqual([]);
}

async function expectAllWrites(client: DynamoDBClient): Promise<void> {
  expect(await missing(client, TABLE, [...writer.acknowledged], { consistent: true })).toEqual([]);
}

it("with two nodes per machine, no machine gets two replicas of a partition or two voters of the metadata group", async () => {
  for (const machine of machines.slice(0, 3)) start(machine, 2);
  await expectSpread(SIX);
  await createTable(clients[0]!, TABLE, { hash: "id" });
  // Each attempt goes to the next machine, as with a load balancer that has no health checks.
  let turn = 0;
  const put = (id: string) => putBySdk(clients[turn++ % clients.length]!, TABLE)(id);
  writer = new Writer(Array.from({ length: LANES }, () => pace.paced(put)));
  await writer.more(WRITES_BETWEEN);
});

it("no acknowledged write is lost when a machine is killed, and it gets replicas again when it returns wiped", async () => {
  const [, b] = machines;
  await b.stop("SIGKILL");
  rmSync(b.place.data, { recursive: true });
  await writer.more(WRITES_BETWEEN);
  await pace.restDuring(expectAllWrites(clients[0]!));
  start(b, 2);
  await pace.restDuring(b.untilReady());
  await expectSpread(SIX);
});

it("a machine that runs several nodes restarts one that crashes, without restarting the others", async () => {
  const [, , c] = machines;
  process.kill(c.pidsOf("c-core2")[0]!, "SIGKILL");
  await pace.restDuring(until("the node is restarted", () => c.pidsOf("c-core2").length === 2));
  await pace.restDuring(c.untilReady());
  expect(c.pidsOf("c")).toHaveLength(1);
  await writer.more(WRITES_BETWEEN);
});

it("raising --cores on a machine adds a node to the cluster, and lowering it decommissions the surplus nodes", async () => {
  const [, , c] = machines;
  expect(await c.stop()).toBe(0);
  start(c, 3);
  await expectSpread([...SIX, "c-core3"]);
  await writer.more(LANES);
  expect(await c.stop()).toBe(0);
  start(c, 1);
  await expectSpread(SIX.slice(0, -1));
  await pace.restDuring(
    until("their directories are deleted", () => c.coreDirectories().join() === "core-1"),
  );
  await pace.restDuring(c.untilReady());
});

it("covey decommission with a machine's name removes all its nodes, which exit cleanly and cannot rejoin", async () => {
  const [a, b, , d] = machines;
  start(d, 1);
  await expectSpread([...SIX.slice(0, -1), "d"]);
  const admin = ["--admin", `https://127.0.0.1:${a.place.adminPort}`, "--cluster-secret-file", secretFile];
  expect(await new Program(MAIN, ["decommission", "b", "--yes", ...admin]).ended).toBe(0);
  expect(await b.program.ended).toBe(0);
  start(b, 2);
  expect(await pace.restDuring(b.program.ended)).toBe(1);
  expect(b.pidsOf("b-core2")).toEqual([]);
  await expectSpread(["a", "a-core2", "c", "d"]);
});

it("no acknowledged write is lost while machines fail, leave and change their --cores in the tests above", async () => {
  await writer.stop();
  await expectAllWrites(clients[2]!);
  console.log(`${writer.acknowledged.length} writes, longest gap ${writer.gapMsMax.toFixed()} ms`);
});
