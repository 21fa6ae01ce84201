import { expect, it, onTestFinished } from "vitest";
import { Endpoint } from "./endpoint.js";
import { RawClient, rawRequest } from "./raw-client.js";

it.each([
  "Host",
  "Authorization",
  "Content-Type",
  "X-Amz-Target",
  "Amz-Sdk-Invocation-Id",
  "Amz-Sdk-Request",
  "Sec-Fetch-Site",
])("refuses two %s headers, and executes nothing", async (name) => {
  const endpoint = await new Endpoint({}).start();
  onTestFinished(() => endpoint.stop());
  const client = await RawClient.connect(endpoint.port);
  client.write(rawRequest("{}", { [name]: "localhost", [name.toUpperCase()]: "localhost" }));
  expect((await client.answer()).status).toBe(400);
  expect(endpoint.database.calls).toEqual([]);
});
