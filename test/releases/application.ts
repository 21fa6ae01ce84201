/** The features of cluster version 4 that store something: what `record.ts` writes with them, and how a test reads it. */
import { join } from "node:path";
import { DynamoDB } from "@aws-sdk/client-dynamodb";
import { IAM } from "@aws-sdk/client-iam";
import { Program } from "../end-to-end/support/program.js";
import { until } from "../end-to-end/support/waiting.js";
import { MAIN, type LocalNodes } from "../support/local-nodes.js";
import { RELEASES_FOLDER } from "./recording.js";

/** A table with a stream, which the trigger of the function `FUNCTION` reads. */
export const ORDERS = "orders";
export const FUNCTION = "book";
/** A role that trusts the tokens of `PROVIDER`. */
export const ROLE = "pod";
export const PROVIDER = "127.0.0.1:1/recorded";

/** Runs a command of the data API against the first node, and resolves to what it printed. */
export function dataCommand(nodes: LocalNodes, command: string): Promise<string> {
  return Program.run(MAIN, [...command.split(" "), "--endpoint", nodes.http[0]!]);
}

/** Runs a worker during `work`, and resolves to the orders that its function has got. It fails on the order `failOn`. */
export async function ordersDeliveredDuring(
  nodes: LocalNodes,
  work: (worker: Program) => Promise<unknown>,
  { failOn = "", environment = {} }: { failOn?: string; environment?: NodeJS.ProcessEnv } = {},
): Promise<string[]> {
  const handler = ["--handler", join(RELEASES_FOLDER, "book.handler"), "--env", `FAIL_ON=${failOn}`];
  const worker = new Program(
    MAIN,
    ["function", "run", FUNCTION, ...handler, "--endpoint", nodes.http[0]!],
    environment,
  );
  try {
    await work(worker);
  } finally {
    worker.signal("SIGTERM");
    await worker.ended;
  }
  return [...worker.output.matchAll(/got order (\w+)/g)].map(([, id]) => id!);
}

/** Leaves a trigger that has delivered the order "done", has given up "failed", and has not seen "waiting". */
export async function fillApplication(nodes: LocalNodes): Promise<void> {
  const [dynamo, iam] = [new DynamoDB(nodes.sdkConfig(0)), new IAM(nodes.sdkConfig(0))];
  const put = (...ids: string[]) =>
    dynamo.batchWriteItem({
      RequestItems: {
        // One partition key, so that the writes of a batch form a group.
        [ORDERS]: ids.map((id) => ({ PutRequest: { Item: { shop: { S: "main" }, id: { S: id } } } })),
      },
    });
  await dataCommand(nodes, `table create ${ORDERS} --key shop:S,id:S --stream new-image`);
  await dynamo.updateContinuousBackups({
    TableName: ORDERS,
    PointInTimeRecoverySpecification: { PointInTimeRecoveryEnabled: true },
  });
  await dataCommand(nodes, `trigger create ${FUNCTION} --table ${ORDERS} --batch 1 --retries 0`);
  await put("done", "failed");
  const hasFailure = async () =>
    (await dataCommand(nodes, `trigger failures ${FUNCTION} --output jsonl`)).includes('"failed"');
  const deliver = async (worker: Program): Promise<void> => {
    await worker.shown(/got order done/);
    await until("the failure is stored", hasFailure);
  };
  await ordersDeliveredDuring(nodes, deliver, { failOn: "failed" });
  await put("waiting");

  const { OpenIDConnectProviderArn: Federated } = await iam.createOpenIDConnectProvider({
    Url: `https://${PROVIDER}`,
    ClientIDList: ["covey"],
  });
  const Condition = { StringEquals: { [`${PROVIDER}:sub`]: "shop" } };
  const Statement = [
    { Effect: "Allow", Principal: { Federated }, Action: "sts:AssumeRoleWithWebIdentity", Condition },
  ];
  await iam.createRole({
    RoleName: ROLE,
    AssumeRolePolicyDocument: JSON.stringify({ Version: "2012-10-17", Statement }),
  });
  const admin = ["--admin", nodes.admin[0]!, "--cluster-secret-file", nodes.secretFile];
  await Program.run(MAIN, ["balancing", "pause", ...admin]);
  dynamo.destroy();
  iam.destroy();
}
