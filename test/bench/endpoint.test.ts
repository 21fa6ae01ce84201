import { once } from "node:events";
import { createServer, type IncomingHttpHeaders } from "node:http";
import type { AddressInfo } from "node:net";
import { json } from "node:stream/consumers";
import { describe, expect, onTestFinished, test } from "vitest";
import { openEndpoint } from "../../bench/comparison/endpoint.js";

const KEYS = { AWS_ACCESS_KEY_ID: "id", AWS_SECRET_ACCESS_KEY: "secret" };

/** Records its requests, and refuses one operation. The first description of a table says CREATING. */
async function startServer(refused?: string) {
  const requests: { operation: string; table: string; headers: IncomingHttpHeaders }[] = [];
  const server = createServer((request, response) => {
    void json(request).then((input) => {
      const { headers } = request;
      const operation = String(headers["x-amz-target"]).split(".")[1]!;
      requests.push({ operation, headers, table: (input as { TableName: string }).TableName });
      response.statusCode = operation === refused ? 400 : 200;
      response.end(JSON.stringify({ Table: { TableStatus: requests.length > 2 ? "ACTIVE" : "CREATING" } }));
    });
  }).listen(0, "127.0.0.1");
  await once(server, "listening");
  onTestFinished(() => void server.close());
  return { url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`, requests };
}

describe("at someone else's endpoint, the benchmark", () => {
  test("creates a table of its own, waits for it, and deletes only that", async () => {
    const { url, requests } = await startServer();
    const endpoint = await openEndpoint(url, [], KEYS);
    await endpoint.stop();
    const operations = ["CreateTable", "DescribeTable", "DescribeTable", "DeleteTable"];
    expect(requests).toMatchObject(operations.map((operation) => ({ operation, table: endpoint.table })));
    expect((await openEndpoint(url, [], KEYS)).table).not.toBe(endpoint.table);
  });

  test("signs with the region and the session token of the environment", async () => {
    const { url, requests } = await startServer();
    await openEndpoint(url, [], { ...KEYS, AWS_REGION: "eu-west-1", AWS_SESSION_TOKEN: "token" });
    expect(requests[0]!.headers).toMatchObject({
      "x-amz-security-token": "token",
      authorization: expect.stringMatching(/=id\/\d+\/eu-west-1\/.*;x-amz-security-token;/),
    });
  });

  test("deletes its table if it cannot use it", async () => {
    const { url, requests } = await startServer("DescribeTable");
    await expect(openEndpoint(url, [], KEYS)).rejects.toThrow("DescribeTable failed");
    expect(requests.at(-1)!.operation).toBe("DeleteTable");
  });

  test("names the table that it could not delete", async () => {
    const endpoint = await openEndpoint((await startServer("DeleteTable")).url, [], KEYS);
    await expect(endpoint.stop()).rejects.toThrow(`${endpoint.table} may be left`);
  });
});
