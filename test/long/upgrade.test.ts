/**
 * Goal: a user of release 0.2.0 gets to this release and its features without a stop, and can roll back on the way.
 * Method: three secured nodes of the real 0.2.0, with indexes, a stream, a sink, PITR and a user, follow docs/upgrades.md under load.
 * The `CoveyClient` of 0.2.0 and an AWS SDK run throughout with their default retries, and must never see an error.
 */
import { cpSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { DynamoDB } from "@aws-sdk/client-dynamodb";
import { IAM } from "@aws-sdk/client-iam";
import { afterAll, beforeAll, expect, it, onTestFinished } from "vitest";
import type * as client from "../../client/index.js";
import { CLUSTER_VERSIONS, VERSION } from "../../core/version.js";
import { TABLE } from "../chaos/load/table.js";
import { enableRecovery, untilRestorable, useBackupCluster } from "../end-to-end/backup/harness.js";
import { balancedClient } from "../end-to-end/support/balanced-client.js";
import { missing, putByCovey, putBySdk } from "../end-to-end/support/message-table.js";
import { pairFlags } from "../end-to-end/support/pair-flags.js";
import { Program } from "../end-to-end/support/program.js";
import { eventually } from "../end-to-end/support/waiting.js";
import { Writer, type Put } from "../end-to-end/support/writer.js";
import { MemberLoad } from "../end-to-end/topology/member-load.js";
import { startLoadBalancer } from "../end-to-end/upgrade/load-balancer.js";
import { TemporaryDirectory } from "../support/guard.js";
import { LocalNodes, MAIN } from "../support/local-nodes.js";
import { Receiver } from "../support/receiver.js";
import { signIn, type Access } from "../support/signed-fetch.js";
import { tableRequest } from "../support/tables.js";
import { buildRelease } from "./old-releases.js";
import { addReplica, Documents, DOCUMENTS } from "./workloads/documents.js";
import { Ledger, LEDGER } from "./workloads/ledger.js";
import { say } from "./workloads/say.js";

const MESSAGES = "messages";
const EU = "eu-west-1";

const programs = [MAIN, MAIN, MAIN];
let scratch: TemporaryDirectory;
let old: string;
beforeAll(async () => {
  scratch = new TemporaryDirectory("covey-release-");
  old = await buildRelease("0.2.0", scratch.path);
  programs.fill(old);
});
afterAll(() => scratch.remove());
const cluster = useBackupCluster({
  security: "full",
  environment: { COVEY_PARTITIONS: "4" },
  program: (i) => programs[i]!,
});

it(
  "a secured cluster of 0.2.0 is upgraded, rolled back, upgraded, split and given a region under load",
  { timeout: 3_600_000 },
  async () => {
    const { nodes, db } = cluster();
    signIn([...nodes.http, ...nodes.admin], nodes);
    const [ledger, documents] = [new Ledger(db, 4e6), new Documents()];
    await Promise.all([ledger.fill(), documents.create(db), db.createTable(tableRequest(MESSAGES, "id:S"))]);
    await enableRecovery(db, LEDGER);
    const application = await startApplication(await createUser());
    const load = await MemberLoad.start({
      endpoints: () => nodes.http.filter((_, i) => nodes.isRunning(i)),
      clients: 1,
      pauseFactor: 3,
    });
    const writers = [application.writer, ledger.startTransactions(), documents.startWriter(db)];
    const sink = await startSink();
    const stopClients = () => Promise.all([load, ...writers].map((one) => one.stop()));
    onTestFinished(async () => void (await stopClients()));

    const step = async (name: string, work: () => Promise<unknown>): Promise<void> => {
      say(name);
      load.stats.beginStep(name);
      await work();
      await Promise.all(writers.map((writer) => writer.more(10)));
      await expect(application.sdk.scan({ TableName: LEDGER })).rejects.toThrow("not authorized");
      expect.soft(application.errors.splice(0), name).toEqual([]);
    };
    /** Restarts each node with `program`. Resolves to a Unix time, in seconds, when both releases were running. */
    const install = async (program: string, what: string): Promise<number> => {
      let second = 0;
      for (const i of programs.keys()) {
        if (i === 2) second = await untilRestorable(db, LEDGER);
        await step(`node-${i + 1} is ${what}`, async () => {
          expect(await nodes.kill(i, "SIGTERM")).toBe("exit code 0");
          programs[i] = program;
          await nodes.restart(i);
        });
      }
      await sink.replace(program);
      return second;
    };

    await step("release 0.2.0", async () =>
      expect(await covey("upgrade status")).toContain("All nodes run Covey 0.2.0"),
    );
    const mixed = await install(MAIN, "upgraded");
    const upgraded = await untilRestorable(db, LEDGER);
    await install(old, "rolled back");
    await step("0.2.0 restores a point that this release archived", () =>
      ledger.checkRestore(upgraded).then(say),
    );
    await install(MAIN, "upgraded again");
    const copiedSecond = await untilRestorable(db, LEDGER);
    // A time is reported as restorable just before the bucket records it, so wait for one more archive round.
    await untilRestorable(db, LEDGER);
    const copy = copyStore();
    await step("the upgrade is finished", () => covey("upgrade finish --yes"));
    expect(await covey("upgrade status")).toContain(
      `All nodes run Covey ${VERSION}, at cluster version ${CLUSTER_VERSIONS.max}`,
    );
    await step("the partitions split", async () =>
      expect(await covey("split --yes")).toContain("has 8 partitions"),
    );
    await step("a vector index is added", () => documents.addVectorIndex(db));

    const others = await LocalNodes.start({ count: 1, security: "full", environment: { COVEY_REGION: EU } });
    const eu = balancedClient(others.http, others);
    onTestFinished(() => (eu.destroy(), others.remove()));
    await step("a region is added", async () => {
      await covey(`region link --tables * --url ${nodes.http.join()} ${pairFlags(nodes, others)}`);
      await Promise.all([MESSAGES, LEDGER, DOCUMENTS, TABLE].map((table) => addReplica(db, table, EU)));
      writers.push(documents.startWriter(eu));
    });
    const last = await untilRestorable(db, LEDGER);
    await stopClients();
    expect(application.errors).toEqual([]);

    say(`all nodes are killed; a client without retries saw this:\n${load.stats.table()}`);
    await nodes.stopAll("SIGKILL");
    await nodes.startAll();
    await Promise.all([MESSAGES, LEDGER].map((table) => covey(`global wait ${table}`)));
    const { acknowledged, writeMsMax } = application.writer;
    for (const region of [db, eu]) {
      expect(await missing(region, MESSAGES, acknowledged, { consistent: true })).toEqual([]);
      say(await ledger.check(region));
    }
    say(
      `both regions have the user's ${acknowledged.length} writes; the longest took ${writeMsMax.toFixed()} ms`,
    );
    say(await load.check());
    say(await covey(`global verify ${TABLE} ${pairFlags(nodes, others)}`));
    say(await eventually(() => load.checkWebhook(sink.receiver.bodies)));
    say(await documents.check());
    for (const second of [mixed, last]) say(await ledger.checkRestore(second));

    say("a new cluster of 0.2.0 restores the copy of the backups");
    await Promise.all([nodes.stopAll(), others.stopAll()]);
    say(await ledger.checkPoint(LEDGER, copiedSecond, await restoreOld(copy, copiedSecond)));
  },
);

function copyStore(): string {
  const copy = join(scratch.path, "buckets");
  const resume = cluster().nodes.freeze([...programs.keys()]);
  cpSync(cluster().store, copy, { recursive: true });
  resume();
  return copy;
}

/** Restores the copied backups into a new 0.2.0 cluster, as docs/upgrades.md describes. Resolves to a client for it. */
async function restoreOld(store: string, second: number): Promise<DynamoDB> {
  const nodes = await LocalNodes.prepare({
    count: 1,
    program: () => old,
    environment: { COVEY_OBJECT_STORE: store },
  });
  const db = balancedClient(nodes.http);
  onTestFinished(() => (db.destroy(), nodes.remove()));
  cpSync(cluster().nodes.secretFile, nodes.secretFile);
  await nodes.startAll();
  const time = new Date(second * 1_000).toISOString();
  say(
    await Program.run(old, [
      "restore",
      "--yes",
      "--time",
      time,
      "--admin",
      nodes.admin[0]!,
      "--cluster-secret-file",
      nodes.secretFile,
    ]),
  );
  return db;
}

/** Creates a user who may use only the table of messages. */
async function createUser(): Promise<Access["credentials"]> {
  const [iam, UserName] = [new IAM(cluster().nodes.sdkConfig(0)), "application"];
  const Statement = [
    { Effect: "Allow", Action: "dynamodb:*", Resource: `arn:aws:dynamodb:*:*:table/${MESSAGES}` },
  ];
  await iam.createUser({ UserName });
  await iam.putUserPolicy({
    UserName,
    PolicyName: "own",
    PolicyDocument: JSON.stringify({ Version: "2012-10-17", Statement }),
  });
  const { AccessKeyId, SecretAccessKey } = (await iam.createAccessKey({ UserName })).AccessKey!;
  iam.destroy();
  return { accessKeyId: AccessKeyId!, secretAccessKey: SecretAccessKey! };
}

/** Writes and reads messages with the client of 0.2.0, and with an SDK behind a load balancer. */
async function startApplication(credentials: Access["credentials"]) {
  const { nodes } = cluster();
  const { CoveyClient } = (await import(
    pathToFileURL(join(old, "../../client/index.js")).href
  )) as typeof client;
  const oldClient = new CoveyClient({ ...nodes.clientOptions(), credentials });
  const balancer = await startLoadBalancer(nodes);
  const sdk = new DynamoDB({ ...nodes.sdkConfig(0), endpoint: balancer.endpoint, credentials });
  onTestFinished(() => {
    oldClient.close();
    sdk.destroy();
    balancer.stop();
  });
  const errors: string[] = [];
  const andRead =
    (put: Put): Put =>
    async (id) => {
      try {
        await put(id);
        const Key = { id: { S: id } };
        expect(
          await oldClient.raw("GetItem", { TableName: MESSAGES, Key, ConsistentRead: true }),
        ).toMatchObject({ Item: Key });
      } catch (error) {
        errors.push(String(error));
        throw error;
      }
    };
  return {
    sdk,
    errors,
    writer: new Writer([putByCovey(oldClient, MESSAGES), putBySdk(sdk, MESSAGES)].map(andRead)),
  };
}

async function startSink() {
  const { grpc, secretFile } = cluster().nodes;
  const receiver = await new Receiver().start();
  const args = [
    "sink",
    "webhook",
    receiver.url,
    "--table",
    TABLE,
    "--nodes",
    grpc.join(),
    "--cluster-secret-file",
    secretFile,
  ];
  let sink = new Program(old, args);
  onTestFinished(() => (sink.signal("SIGKILL"), receiver.stop()));
  const replace = async (program: string): Promise<void> => {
    sink.signal("SIGTERM");
    expect(await sink.ended, sink.errors).toBe(0);
    sink = new Program(program, args);
  };
  return { receiver, replace };
}

/** Runs a command of this build, which must succeed, and resolves to what it printed. */
function covey(command: string): Promise<string> {
  const { admin, secretFile } = cluster().nodes;
  return Program.run(MAIN, `${command} --admin ${admin[0]!} --cluster-secret-file ${secretFile}`.split(" "));
}
