/**
 * Follows docs/upgrades.md under load, from this build to one with a new kind of row and message (S27 to S29). The AWS SDK and
 * CoveyClient both have their default retries, and any error that reaches the application fails the test.
 */
import { createHash } from "node:crypto";
import { cpSync, readdirSync, readFileSync, renameSync, rmSync } from "node:fs";
import { join } from "node:path";
import { DynamoDBClient, GetItemCommand } from "@aws-sdk/client-dynamodb";
import { afterAll, beforeAll, expect, it } from "vitest";
import { CoveyClient } from "../../../client/index.js";
import { CLUSTER_VERSIONS, VERSION } from "../../../core/version.js";
import { Pace } from "../../chaos/load/pace.js";
import type { TemporaryDirectory } from "../../support/guard.js";
import { MAIN } from "../../support/local-nodes.js";
import { buildPatched } from "../../support/patched-build.js";
import { createMessageTable, missing, putByCovey, putBySdk } from "../support/message-table.js";
import { Program } from "../support/program.js";
import { useNodes } from "../support/use-nodes.js";
import { Writer, type Put } from "../support/writer.js";
import { startLoadBalancer } from "./load-balancer.js";
import { NEW_FORMATS, NEXT_RELEASE, NEXT_RELEASE_PATCHES, NEXT_VERSION } from "./next-release.js";

const TABLE = "messages";
const MEMBERS = [0, 1, 2];
const NEWCOMER = 3;
/** Four for each partition. More follow while the next node is drained. */
const WRITES_BETWEEN = 64;
const WRITES_AFTER_FINISH = 200;

const programs = [MAIN, MAIN, MAIN, MAIN];
const nodes = useNodes({
  count: 4,
  initialMembers: 3,
  environment: { COVEY_PARTITIONS: "16", COVEY_BALLAST_SIZE: "0" },
  program: (i) => programs[i]!,
});

/**
 * The load is full while a node is drained and stopped, after each start, and while the upgrade is finished. Otherwise it
 * rests, but for one lane of CoveyClient, which keeps trying a starting node. The load balancer keeps the SDK from that node.
 */
const pace = new Pace();

let build: TemporaryDirectory;
beforeAll(async () => void (build = await buildPatched(NEXT_RELEASE_PATCHES)));
afterAll(() => build.remove());

it("a cluster under load is upgraded, rolled back and upgraded for good with no client error or lost write", async ({
  onTestFinished,
}) => {
  const next = join(build.path, "covey", "covey.cjs");
  await createMessageTable(nodes().http[0]!, TABLE);
  const balancer = await startLoadBalancer(nodes());
  const credentials = { accessKeyId: "any", secretAccessKey: "any" };
  const sdk = new DynamoDBClient({ endpoint: balancer.endpoint, region: "local", credentials });
  const covey = new CoveyClient({ endpoints: nodes().grpc.slice(0, MEMBERS.length) });
  onTestFinished(() => {
    sdk.destroy();
    balancer.stop();
    covey.close();
  });
  const errors: string[] = [];
  const watched =
    (put: Put): Put =>
    (id) =>
      put(id).catch((error: unknown) => {
        errors.push(String(error));
        throw error;
      });
  const putAndRead: Put = async (id) => {
    await putBySdk(sdk, TABLE)(id);
    const read = { TableName: TABLE, Key: { id: { S: id } }, ConsistentRead: true };
    const { Item, ConsumedCapacity } = await sdk.send(
      new GetItemCommand({ ...read, ReturnConsumedCapacity: "TOTAL" }),
    );
    // The old build would take a new row for a huge item.
    expect([Item?.["id"]?.S, ConsumedCapacity?.CapacityUnits]).toEqual([id, 1]);
  };
  const byCovey = putByCovey(covey, TABLE);
  const writer = new Writer(
    [...Array<Put>(6).fill(pace.paced(putAndRead)), pace.paced(byCovey), byCovey].map(watched),
  );

  const restart = async (members: readonly number[], program: string): Promise<void> => {
    for (const i of members) {
      await run(i, "drain");
      expect(await nodes().kill(i, "SIGTERM")).toBe("exit code 0");
      programs[i] = program;
      await start(i);
      await writer.more(WRITES_BETWEEN);
    }
  };
  const formatsRead = () => NEW_FORMATS.filter((line) => MEMBERS.some((i) => nodes().log(i).includes(line)));

  await writer.more(WRITES_BETWEEN);
  await restart([0], next);
  expect(await pace.restDuring(run(1, "upgrade status"))).toContain(
    `${NEXT_RELEASE} on node-1; ${VERSION} on node-2, node-3`,
  );
  expect(await pace.restDuring(run(0, "upgrade finish --yes", 1))).toMatch(
    /node-\d runs Covey .* Nothing was changed/,
  );
  await restart([1, 2], next);
  expect(await pace.restDuring(run(0, "status"))).toContain("so you can roll back");

  await restart(MEMBERS, MAIN);
  expect(await pace.restDuring(run(0, "upgrade finish --yes"))).toContain("nothing to finish");
  await restart(MEMBERS, next);

  // A member that is down blocks the upgrade, and the attempt leaves the way back open.
  await run(2, "drain");
  await nodes().kill(2, "SIGTERM");
  expect(await pace.restDuring(run(0, "upgrade finish --yes", 1))).toMatch(
    /no reply from node-3.* Nothing was changed/,
  );
  const snapshot = join(nodes().directory, "snapshot");
  cpSync(nodes().dataDirectory(2), snapshot, { recursive: true });
  await start(2);
  await restart([0], MAIN);
  await restart([0], next);
  expect(formatsRead()).toEqual([]);

  expect(await run(1, "upgrade finish --yes")).toContain(`The cluster is at version ${NEXT_VERSION}.`);
  await writer.more(WRITES_AFTER_FINISH);
  expect(formatsRead()).toEqual(NEW_FORMATS);

  await run(0, "drain");
  await nodes().kill(0, "SIGTERM");
  const before = checksumsOf(nodes().dataDirectory(0));
  programs[0] = MAIN;
  nodes().launch(0);
  expect(await pace.restDuring(nodes().ended(0))).toBe("exit code 1");
  expect(nodes().log(0)).toMatch(
    new RegExp(
      `needs cluster version ${NEXT_VERSION}, but Covey ${VERSION} .*: start Covey ${NEXT_RELEASE} or newer\n$`,
    ),
  );
  expect(checksumsOf(nodes().dataDirectory(0))).toEqual(before);
  programs[0] = next;
  await start(0);

  nodes().launch(NEWCOMER);
  await pace.restDuring(
    expect
      .poll(() => nodes().log(NEWCOMER))
      .toContain(`the cluster needs version ${NEXT_VERSION}, but Covey ${VERSION}`),
  );
  await nodes().kill(NEWCOMER, "SIGTERM");
  programs[NEWCOMER] = next;
  await start(NEWCOMER);
  await writer.more(WRITES_BETWEEN);

  await writer.stop();
  console.log(
    `${writer.acknowledged.length} writes from version ${CLUSTER_VERSIONS.max} to ${NEXT_VERSION}, longest ${writer.writeMsMax.toFixed()} ms`,
  );
  expect(errors).toEqual([]);

  // A disk snapshot does not know that the upgrade was finished, so the old release starts on it.
  await nodes().kill(2, "SIGTERM");
  rmSync(nodes().dataDirectory(2), { recursive: true });
  renameSync(snapshot, nodes().dataDirectory(2));
  programs[2] = MAIN;
  nodes().launch(2);
  await expect
    .poll(async () => (await nodes().adminPage(2, "/readyz")).text())
    .toContain("other nodes are at a different cluster version");
  await nodes().kill(2, "SIGTERM");
  programs[2] = next;
  await start(2);
  expect(await missing(sdk, TABLE, writer.acknowledged, { consistent: true })).toEqual([]);
});

function start(i: number): Promise<void> {
  return pace.restDuring(nodes().restart(i));
}

/** Runs a command of this build against node `i`, checks its exit code, and resolves to what it printed. */
async function run(i: number, command: string, exitCode = 0): Promise<string> {
  const program = new Program(MAIN, [...command.split(" "), "--admin", new URL(nodes().admin[i]!).host]);
  const code = await program.ended;
  const text = program.output + program.errors;
  expect(code, text).toBe(exitCode);
  if (command !== "drain") console.log(`$ covey ${command}\n${text}`);
  return text;
}

function checksumsOf(directory: string): string[] {
  return readdirSync(directory, { recursive: true, withFileTypes: true }).map((entry) => {
    const path = join(entry.parentPath, entry.name);
    return entry.isFile() ? `${path} ${createHash("sha256").update(readFileSync(path)).digest("hex")}` : path;
  });
}
