/**
 * The application that runs in pods, bundled by application.ts.
 *
 * - `sdk HOST` and `client HOST` write numbered items until they are stopped, and print an `Outcome` for each.
 * - `read HOST` prints the id of every item that has the right text.
 */
import { readFileSync } from "node:fs";
import { Agent } from "node:https";
import { DynamoDBClient, paginateScan, PutItemCommand } from "@aws-sdk/client-dynamodb";
import { CoveyClient } from "../../../client/index.js";

export interface Outcome {
  readonly id: string;
  /** From the first attempt to the result, with all retries. */
  readonly ms: number;
  readonly error?: string;
}

/** Writes start at this interval even while earlier ones hang, as the requests of independent users do. */
const INTERVAL_MS = 100;

const [mode, host] = process.argv.slice(2);
const tableName = process.env["TABLE"]!;
/** Keeps ids unique when several applications write to the same global table. */
const idSuffix = process.env["ID_SUFFIX"]!;
const ca = readFileSync(process.env["CA_FILE"]!, "utf8");
const credentials = {
  accessKeyId: process.env["AWS_ACCESS_KEY_ID"]!,
  secretAccessKey: process.env["AWS_SECRET_ACCESS_KEY"]!,
};

const textOf = (id: string): string => `message ${id} `.repeat(20);

/** Retries as the SDK does by default. It has no timeouts by default, and would wait for a dead machine for minutes. */
function sdk(): DynamoDBClient {
  return new DynamoDBClient({
    endpoint: `https://${host}:8000`,
    region: "us-east-1",
    credentials,
    requestHandler: {
      httpsAgent: new Agent({ ca, keepAlive: true }),
      connectionTimeout: 3_000,
      requestTimeout: 10_000,
      throwOnRequestTimeout: true,
    },
  });
}

function keepWriting(put: (id: string) => Promise<unknown>): void {
  let count = 0;
  setInterval(() => {
    const id = `${mode}-${count++}-${idSuffix}`;
    const startedMs = performance.now();
    const print = (result: Pick<Outcome, "error">): void =>
      console.log(JSON.stringify({ id, ms: Math.round(performance.now() - startedMs), ...result }));
    put(id).then(
      () => print({}),
      (error: unknown) => print({ error: String(error) }),
    );
  }, INTERVAL_MS);
}

if (mode === "sdk") {
  const client = sdk();
  keepWriting((id) =>
    client.send(
      new PutItemCommand({ TableName: tableName, Item: { id: { S: id }, text: { S: textOf(id) } } }),
    ),
  );
} else if (mode === "client") {
  const client = new CoveyClient({ endpoints: [`${host}:7000`], tls: { ca }, credentials });
  // The condition fails if a retry takes effect a second time.
  const conditionExpression = "attribute_not_exists(id)";
  keepWriting((id) => client.putItem({ tableName, item: { id, text: textOf(id) }, conditionExpression }));
} else {
  const client = sdk();
  for await (const { Items = [] } of paginateScan({ client }, { TableName: tableName, ConsistentRead: true }))
    for (const { id, text } of Items) if (text?.S === textOf(id!.S!)) console.log(id!.S);
  client.destroy();
}
