/**
 * Tests web page access to the DynamoDB endpoint, using the headers that browsers send. See
 * test/end-to-end/security/web-page.test.ts for a real browser.
 */
import { DynamoDBClient, GetItemCommand } from "@aws-sdk/client-dynamodb";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { PageGuard } from "../../../node/page-guard.js";
import { Endpoint, WAYS } from "./endpoint.js";

const FOREIGN = "https://evil.example";

let endpoint: Endpoint;
afterEach(() => endpoint.stop());

describe.each(WAYS)(
  "the DynamoDB endpoint's protection against malicious web pages (HTTP parser: %s)",
  (way) => {
    beforeEach(async () => {
      endpoint = await new Endpoint({ way }).start();
    });

    it.each([
      ["a foreign origin", { origin: FOREIGN }, /allowedOrigins/],
      ["an allowed origin with another port", { origin: "https://app.example:444" }, /allowedOrigins/],
      ["a page that hides its origin", { origin: "null" }, /allowedOrigins/],
      ["another site, without an origin", { "sec-fetch-site": "cross-site" }, /other origins/],
      ["another port of this machine, without an origin", { "sec-fetch-site": "same-site" }, /other origins/],
      ["a host name pointed at this node", { host: "evil.example:8000" }, /allowedHosts/],
      [
        "such a name and an origin of that name",
        { host: "evil.example", origin: "http://evil.example" },
        /allowedHosts/,
      ],
    ])(
      "a request from an origin that is not allowed (%s) is denied, is not executed and gets no CORS headers",
      async (_, headers, message) => {
        const reply = await endpoint.call("GetItem", {}, headers);
        expect(reply.status).toBe(400);
        expect(JSON.parse(reply.text)).toEqual({
          __type: "com.amazon.coral.service#AccessDeniedException",
          Message: expect.stringMatching(message) as string,
        });
        expect(reply.headers["access-control-allow-origin"]).toBeUndefined();
        expect(endpoint.database.calls).toEqual([]);
      },
    );

    it.each([
      "127.0.0.1:8000",
      "203.0.113.7",
      "[::1]:8000",
      "LocalHost:8000",
      "db.localhost",
      "dynamodb:8000",
      "a.example",
      "A.example.:80",
    ])(
      "a request whose Host header is an IP address, a local name or an allowed name (%s) is served",
      async (host) => {
        expect((await endpoint.call("GetItem", {}, { host })).status).toBe(200);
      },
    );
  },
);

describe("GET and OPTIONS requests from a browser", () => {
  beforeEach(async () => {
    endpoint = await new Endpoint().start();
  });

  it("a CORS preflight from an origin that is not allowed gets 400 and no CORS headers", async () => {
    const headers = { origin: FOREIGN, "access-control-request-method": "POST" };
    const reply = await endpoint.send({ method: "OPTIONS", headers });
    expect(reply.status).toBe(400);
    expect(Object.keys(reply.headers).filter((name) => name.startsWith("access-control-"))).toEqual([]);
  });

  it("an unknown host name is refused for /localnodes, but accepted for the health check", async () => {
    const host = "balancer.example";
    expect((await endpoint.send({ method: "GET", path: "/localnodes", headers: { host } })).status).toBe(400);
    const health = await endpoint.send({ method: "GET", headers: { host } });
    expect([health.status, health.text]).toEqual([200, `healthy: ${host} `]);
  });
});

it("allowedOrigins = * accepts every origin, but an unknown Host header is still refused", async () => {
  endpoint = await new Endpoint({ pageGuard: new PageGuard({ hosts: [], origins: ["*"] }) }).start();
  const reply = await endpoint.call("GetItem", {}, { origin: "null" });
  expect([reply.status, reply.headers["access-control-allow-origin"]]).toEqual([200, "*"]);
  expect((await endpoint.call("GetItem", {}, { host: "evil.example" })).status).toBe(400);
});

it("the AWS SDK passes the server's Host header check even with account-based endpoints on, as it sends the configured host name unchanged", async () => {
  endpoint = await new Endpoint().start();
  const hosts: (string | undefined)[] = [];
  const client = new DynamoDBClient({
    endpoint: `http://localhost:${endpoint.port}`,
    region: "us-east-1",
    credentials: { accessKeyId: "any", secretAccessKey: "any", accountId: "123456789012" },
    accountIdEndpointMode: "required",
  });
  client.middlewareStack.add(
    (next) => (args) => {
      hosts.push((args.request as { headers: Record<string, string> }).headers["host"]);
      return next(args);
    },
    { step: "finalizeRequest", priority: "low" },
  );
  await client.send(new GetItemCommand({ TableName: "chat", Key: { id: { S: "1" } } }));
  client.destroy();
  expect(hosts).toEqual([`localhost:${endpoint.port}`]);
});
