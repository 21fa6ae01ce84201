/** Records the files and messages of the current release: `npm run build && node dist/test/releases/record.js`. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import {
  DynamoDB,
  type AttributeValue,
  type CreateTableInput,
  type Projection,
} from "@aws-sdk/client-dynamodb";
import { IAM } from "@aws-sdk/client-iam";
import fc from "fast-check";
import { VERSION } from "../../core/version.js";
import { decodePacket } from "../../gossip/wire/packet.js";
import { ADMIN_ROUTES } from "../../node/admin/api/routes.js";
import { readFrame } from "../../node/peer/frame-reader.js";
import { FrameWriter } from "../../node/peer/frame-writer.js";
import { StringCache } from "../../node/peer/string-cache.js";
import type { PeerMessage } from "../../replication/messages.js";
import { pairFlags } from "../end-to-end/support/pair-flags.js";
import { Program } from "../end-to-end/support/program.js";
import { untilAtRest } from "../end-to-end/support/topology-admin.js";
import { messagesByKind } from "../node/peer/messages.js";
import { TemporaryDirectory } from "../support/guard.js";
import { LocalNodes, MAIN, type LocalNodesOptions } from "../support/local-nodes.js";
import { buildPatched } from "../support/patched-build.js";
import { listOf, vectorIndex, vectorTable } from "../support/vectors.js";
import { fillApplication } from "./application.js";
import {
  OWNERS,
  packFiles,
  PAINTS,
  plain,
  TABLE,
  UPGRADE_ROUTES,
  USER,
  writeRecording,
  type Recordings,
} from "./recording.js";

const ITEMS = 40;
/** How many recorded frames or packets to keep for each kind of content. */
const EXAMPLES = 3;

function itemOf(id: number): Record<string, AttributeValue> {
  return {
    chat: { S: "garden" },
    id: { N: String(id) },
    author: { S: `author ${id % 4}` },
    text: { S: `message ${id} ✓` },
    expires: { N: "99999999999" },
    more: {
      M: {
        list: { L: [{ NULL: true }, { BOOL: true }, { N: "-1.5E-20" }, { B: Uint8Array.of(0, 255, id) }] },
        strings: { SS: ["a", "b"] },
        numbers: { NS: ["1", "2"] },
      },
    },
  };
}

async function until(condition: () => Promise<boolean>): Promise<void> {
  while (!(await condition())) await delay(200);
}

/** Uses each feature that stores something. `midway` runs after the backup. */
async function fill(nodes: LocalNodes, midway: () => Promise<void>) {
  const dynamo = new DynamoDB(nodes.sdkConfig(0));
  const iam = new IAM(nodes.sdkConfig(0));
  const table = { TableName: TABLE };
  const key = (AttributeName: string, KeyType: "HASH" | "RANGE") => ({ AttributeName, KeyType });
  const keyOf = (id: number) => ({ chat: { S: "garden" }, id: { N: String(id) } });
  const Projection: Projection = { ProjectionType: "ALL" };
  const scan = async () => plain((await dynamo.scan({ ...table, ConsistentRead: true })).Items!);

  await dynamo.createTable({
    ...table,
    BillingMode: "PAY_PER_REQUEST",
    AttributeDefinitions: [
      { AttributeName: "chat", AttributeType: "S" },
      { AttributeName: "id", AttributeType: "N" },
      { AttributeName: "author", AttributeType: "S" },
    ],
    KeySchema: [key("chat", "HASH"), key("id", "RANGE")],
    LocalSecondaryIndexes: [
      { IndexName: "local", KeySchema: [key("chat", "HASH"), key("author", "RANGE")], Projection },
    ],
    GlobalSecondaryIndexes: [{ IndexName: "global", KeySchema: [key("author", "HASH")], Projection }],
    StreamSpecification: { StreamEnabled: true, StreamViewType: "NEW_AND_OLD_IMAGES" },
    Tags: [{ Key: "team", Value: "chat" }],
  });
  await until(async () => (await dynamo.describeTable(table)).Table!.TableStatus === "ACTIVE");
  await dynamo.updateTimeToLive({
    ...table,
    TimeToLiveSpecification: { Enabled: true, AttributeName: "expires" },
  });
  await dynamo.updateContinuousBackups({
    ...table,
    PointInTimeRecoverySpecification: { PointInTimeRecoveryEnabled: true },
  });
  await iam.createUser({ UserName: USER });
  await iam.createAccessKey({ UserName: USER });
  const Statement = [{ Effect: "Allow", Action: "dynamodb:Query", Resource: "*" }];
  await iam.putUserPolicy({
    UserName: USER,
    PolicyName: "read",
    PolicyDocument: JSON.stringify({ Version: "2012-10-17", Statement }),
  });

  for (let id = 0; id < ITEMS / 2; id++) await dynamo.putItem({ ...table, Item: itemOf(id) });
  // Wait for the base, so that the backup consists of both a base and later changes.
  await until(async () => {
    const { ContinuousBackupsDescription: backups } = await dynamo.describeContinuousBackups(table);
    return backups!.PointInTimeRecoveryDescription!.LatestRestorableDateTime !== undefined;
  });
  await dynamo.deleteItem({ ...table, Key: keyOf(0) });
  await dynamo.transactWriteItems({
    TransactItems: [
      {
        Update: {
          ...table,
          Key: keyOf(1),
          UpdateExpression: "ADD likes :one",
          ExpressionAttributeValues: { ":one": { N: "1" } },
        },
      },
      ...["a", "b", "c"].map((chat) => ({ Delete: { ...table, Key: { ...keyOf(1), chat: { S: chat } } } })),
    ],
  });
  const backedUp = await scan();
  const { BackupArn } = (await dynamo.createBackup({ ...table, BackupName: "kept" })).BackupDetails!;
  await until(
    async () =>
      (await dynamo.describeBackup({ BackupArn })).BackupDescription!.BackupDetails!.BackupStatus ===
      "AVAILABLE",
  );
  await midway();
  for (let id = ITEMS / 2; id < ITEMS; id++) await dynamo.putItem({ ...table, Item: itemOf(id) });
  const items = await scan();
  dynamo.destroy();
  iam.destroy();
  return { backupArn: BackupArn!, backedUp, items, streamRecords: ITEMS + 2 };
}

/** Uses the features of cluster version 2, and resolves to the items of `PAINTS`. */
async function fillPaints(nodes: LocalNodes) {
  const [dynamo, TableName, region] = [new DynamoDB(nodes.sdkConfig(0)), PAINTS, "eu-west-1"];
  const other = await LocalNodes.start({ count: 1, environment: { COVEY_REGION: region } });
  await Program.run(MAIN, `region link --tables ${PAINTS} ${pairFlags(nodes, other)}`.split(" "));
  await dynamo.createTable(vectorTable(TableName, [vectorIndex("near", "EUCLIDEAN")]) as CreateTableInput);
  await dynamo.updateContinuousBackups({
    TableName,
    PointInTimeRecoverySpecification: { PointInTimeRecoveryEnabled: true },
  });
  await dynamo.updateTable({ TableName, ReplicaUpdates: [{ Create: { RegionName: region } }] });
  const put = async (count: number): Promise<void> => {
    for (let id = 0; id < count; id++)
      await dynamo.putItem({
        TableName,
        Item: { description: { S: "red ✓" }, pk: { S: `paint ${id}` }, v: listOf([id, 0, 0]) },
      });
  };
  while (!nodes.http.some((_, i) => nodes.log(i).includes("table dictionary extended"))) await put(ITEMS);
  // The other half stays in the old form.
  await put(ITEMS / 2);
  await Program.run(MAIN, [
    "split",
    "--yes",
    "--admin",
    nodes.admin[0]!,
    "--cluster-secret-file",
    nodes.secretFile,
  ]);
  await other.remove();
  await dynamo.deleteItem({ TableName, Key: { pk: { S: "paint 0" } } });
  const deletedAtMs = Date.now();
  await until(async () => {
    const { ContinuousBackupsDescription: backups } = await dynamo.describeContinuousBackups({ TableName });
    return Number(backups!.PointInTimeRecoveryDescription!.LatestRestorableDateTime) > deletedAtMs + 2_000;
  });
  const { Items } = await dynamo.scan({ TableName, ConsistentRead: true });
  dynamo.destroy();
  return plain(Items!);
}

async function withNodes<T>(
  options: LocalNodesOptions,
  work: (nodes: LocalNodes, store: string) => Promise<T>,
): Promise<T> {
  const store = new TemporaryDirectory("covey-store-");
  const environment = { COVEY_PARTITIONS: "4", COVEY_BALLAST_SIZE: "0", COVEY_OBJECT_STORE: store.path };
  const nodes = await LocalNodes.start({ ...options, environment });
  try {
    return await work(nodes, store.path);
  } finally {
    await nodes.remove();
    await store.remove();
  }
}

function recordFiles(): Promise<Recordings["files"]> {
  return withNodes({ count: 1 }, async (nodes, store) => {
    // The restart puts the first half of the items into table files. The kill leaves the rest in the journal.
    let paints: Record<string, AttributeValue>[] = [];
    const written = await fill(nodes, async () => {
      await fillApplication(nodes);
      paints = await fillPaints(nodes);
      await nodes.kill(0, "SIGTERM");
      await nodes.restart(0);
    });
    await nodes.kill(0, "SIGKILL");
    const secret = readFileSync(nodes.secretFile, "utf8");
    const folders = { dataDirectory: packFiles(nodes.dataDirectory(0)), objectStore: packFiles(store) };
    return { killedAtMs: Date.now(), secret, ...folders, ...written, paints, hasApplication: true };
  });
}

async function recordMessages(): Promise<Recordings["messages"]> {
  const log = (kind: string): string =>
    `process.stderr.write("${kind} " + Buffer.from(bytes).toString("base64") + "\\n");`;
  const build = await buildPatched([
    {
      file: "node/peer/frame-reader.ts",
      from: "): Frame | FrameRefusal {",
      to: `) { ${log("frame")}`,
    },
    {
      file: "gossip/wire/packet.ts",
      from: "(bytes: Uint8Array): Decoded {",
      to: `(bytes) { ${log("packet")}`,
    },
  ]);
  const program = (): string => join(build.path, "covey", "covey.cjs");
  const adminResponses: Record<string, string> = {};
  const lines = await withNodes({ count: 4, initialMembers: 3, program }, async (nodes) => {
    await fill(nodes, async () => {
      await nodes.restart(3);
      for (const page of ["nodes", "partitions", "tables", "hot"])
        await nodes.adminPage(0, `/cluster/${page}`);
      for (const name of UPGRADE_ROUTES)
        adminResponses[name] = await (await nodes.adminPage(0, ADMIN_ROUTES[name].path)).text();
      // This is refused, but only after all nodes have been asked for their versions.
      await nodes.adminPage(0, "/upgrade/finish", {
        method: "POST",
        headers: { "content-type": "application/json" },
        body: '{"version": 1000}',
      });
    });
    await untilAtRest(nodes.admin, ["node-1", "node-2", "node-3", "node-4"]);
    await fillApplication(nodes);
    await fillPaints(nodes);
    await nodes.stopAll();
    return [0, 1, 2, 3].flatMap((i) => nodes.log(i).split("\n"));
  });
  await build.remove();
  const recorded = (kind: string): Buffer[] =>
    lines
      .filter((line) => line.startsWith(`${kind} `))
      .map((line) => Buffer.from(line.slice(kind.length + 1), "base64"));
  const generated = Object.values(messagesByKind).flatMap((messages) =>
    fc.sample(messages as fc.Arbitrary<PeerMessage>, EXAMPLES).map((message) => {
      const frame = new FrameWriter();
      frame.message(message);
      return frame.take();
    }),
  );
  const decodeFrame = (bytes: Buffer) => readFrame(bytes, new StringCache(), OWNERS);
  const frames = examplesOf(recorded("frame"), (bytes) => {
    const frame = decodeFrame(bytes);
    if (frame.kind === "refused") throw new Error(frame.why);
    return [
      ...frame.messages.map(contentOf),
      ...(frame.hello ? ["hello"] : []),
      ...(frame.goodbye ? ["goodbye"] : []),
    ];
  });
  const packets = examplesOf(recorded("packet"), (bytes) => {
    const decoded = decodePacket(bytes);
    return decoded.kind === "packet"
      ? [`${decoded.packet.message.kind} ${decoded.packet.claims.length > 0}`]
      : [];
  });
  const entry = (decode: (bytes: Buffer) => object) => (bytes: Buffer) => ({
    bytes: bytes.toString("base64"),
    decoded: plain(decode(bytes)),
  });
  return {
    frames: frames.map(entry(decodeFrame)),
    generatedFrames: generated.map(entry(decodeFrame)),
    packets: packets.map(entry(decodePacket)),
    adminResponses,
  };
}

/** Names what a message holds, including the kind of its payload. */
function contentOf(message: PeerMessage): string {
  if (message.kind === "forward") return `forward ${message.operation} ${message.command[0]}`;
  if (message.kind !== "control") return message.kind;
  const kinds =
    Buffer.from(message.bytes)
      .toString()
      .match(/^\{"kind":"\w+"|"question":"\w+"/g) ?? [];
  return `${message.topic} ${kinds.join()}`;
}

function examplesOf(all: readonly Buffer[], contentsOf: (bytes: Buffer) => string[]): Buffer[] {
  const counts = new Map<string, number>();
  return all.filter((bytes) => {
    const rare = contentsOf(bytes).filter((content) => (counts.get(content) ?? 0) < EXAMPLES);
    for (const content of rare) counts.set(content, (counts.get(content) ?? 0) + 1);
    return rare.length > 0;
  });
}

writeRecording(VERSION, "files", await recordFiles());
writeRecording(VERSION, "messages", await recordMessages());
