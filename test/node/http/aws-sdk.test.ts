import { DynamoDBClient, GetItemCommand, PutItemCommand } from "@aws-sdk/client-dynamodb";
import { afterEach, beforeEach, expect, it } from "vitest";
import { CoveyError } from "../../../core/errors.js";
import { Endpoint } from "./endpoint.js";

let endpoint: Endpoint;
let client: DynamoDBClient;

beforeEach(async () => {
  endpoint = await new Endpoint().start();
  client = new DynamoDBClient({
    endpoint: `http://127.0.0.1:${endpoint.port}`,
    region: "us-east-1",
    credentials: { accessKeyId: "any", secretAccessKey: "any" },
  });
});

afterEach(async () => {
  client.destroy();
  await endpoint.stop();
});

const get = new GetItemCommand({ TableName: "chat", Key: { chat_id: { S: "1" } } });

it("a stock SDK reads a response and its request id", async () => {
  endpoint.database.respond = () => ({ Item: { text: { S: "naïve ☃" } } });
  const response = await client.send(get);
  expect(response.Item).toEqual({ text: { S: "naïve ☃" } });
  expect(response.$metadata.requestId).toMatch(/^[0-9A-Z]{52}$/);
});

it("the AWS SDK throws the matching exception for an error response, with its message and extra fields", async () => {
  const Item = { text: { S: "old" } };
  endpoint.database.respond = () => {
    throw new CoveyError("ConditionalCheckFailedException", "The conditional request failed", {
      details: { Item },
    });
  };
  const put = new PutItemCommand({ TableName: "chat", Item: { chat_id: { S: "1" } } });
  await expect(client.send(put)).rejects.toMatchObject({
    name: "ConditionalCheckFailedException",
    message: "The conditional request failed",
    Item,
    $metadata: { httpStatusCode: 400 },
  });
});

it("the AWS SDK's retry after ServiceUnavailable reaches the database with the same idempotency id", async () => {
  endpoint.database.respond = () => {
    if (endpoint.database.calls.length === 1) throw new CoveyError("ServiceUnavailable", "no majority");
    return {};
  };
  await client.send(get);
  const ids = endpoint.database.calls.map(({ context }) => context.operationId);
  expect(ids).toHaveLength(2);
  expect(ids[0]).toBeTypeOf("string");
  expect(ids[1]).toBe(ids[0]);
});
