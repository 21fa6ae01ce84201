import { expect, it, onTestFinished } from "vitest";
import { adminRequest, startAdmin } from "../security/gate/admin-port.js";
import { TestGate } from "../security/gate/test-gate.js";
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
])("a request that repeats a header which must be unique (%s) is refused and not executed", async (name) => {
  const endpoint = await new Endpoint({}).start();
  onTestFinished(() => endpoint.stop());
  const client = await RawClient.connect(endpoint.port);
  client.write(rawRequest("{}", { [name]: "localhost", [name.toUpperCase()]: "localhost" }));
  expect((await client.respond()).status).toBe(400);
  expect(endpoint.database.calls).toEqual([]);
});

it.each([0, 1_100, 2_100])(
  "the DynamoDB and admin ports refuse a duplicate Host header that follows %i other headers",
  async (count) => {
    const endpoint = await new Endpoint({}).start();
    onTestFinished(() => endpoint.stop());
    const world = new TestGate();
    for (const [port, request] of [
      [endpoint.port, String(rawRequest("{}"))],
      [await startAdmin(world), adminRequest(world, "GET /status")],
    ] as const) {
      const client = await RawClient.connect(port);
      client.write(request.replace("\r\n\r\n", `\r\n${"a: b\r\n".repeat(count)}Host: b\r\n\r\n`));
      expect((await client.respond()).status).toBe(400);
    }
  },
);
