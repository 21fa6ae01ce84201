/** Tests error responses for malformed requests, bad credentials and database errors. */
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { CoveyError, type ErrorCode } from "../../../core/errors.js";
import { Endpoint, SIGNED, WAYS, signedRequest } from "./endpoint.js";
import { expectError } from "./expect-error.js";

describe.each(WAYS)("the DynamoDB endpoint (HTTP parser: %s)", (way) => {
  let endpoint: Endpoint;

  beforeEach(async () => {
    endpoint = await new Endpoint({ way }).start();
  });

  afterEach(() => endpoint.stop());

  describe("requests that do not follow the protocol", () => {
    it.each([
      ["PUT", "/", {}, undefined],
      ["DELETE", "/", {}, undefined],
      ["OPTIONS", "/", {}, undefined],
      ["GET", "/anything", {}, undefined],
      ["POST", "/", {}, "a body without a type"],
      ["POST", "/", { "content-type": "text/plain" }, "hi"],
      ["POST", "/", { "content-type": "application/x-amz-json-1.1" }, "hi"],
      ["POST", "/", { "content-type": "application/x-amz-json-1.1; charset=utf-8" }, "[]"],
    ])(
      "a request with method %s, path %s and headers %j gets DynamoDB's 404 page",
      async (method, path, headers, body) => {
        const reply = await endpoint.send({ method, path, headers, ...(body === undefined ? {} : { body }) });
        expect(reply.status).toBe(404);
        expect(reply.text).toBe("<UnknownOperationException/>\n");
        expect(reply.headers["x-amz-crc32"]).toBe("3552371480");
        expect(reply.headers["x-amzn-requestid"]).toMatch(/^[0-9A-Z]{52}$/);
      },
    );

    it.each(["hi", "{", '{"a":1}}', "\u0000", "[]", "null", '"text"', "1"])(
      "a body that is not a JSON object (%j) gets an error without a message (like DynamoDB as of mid-2026)",
      async (body) => {
        const reply = await endpoint.call("GetItem", body);
        expectError(reply, 400, "com.amazon.coral.service#SerializationException", undefined);
        expect(reply.headers["x-amz-crc32"]).toBe("3948637019");
      },
    );

    it("a body that is not UTF-8 is refused rather than repaired", async () => {
      const body = Buffer.from([0x7b, 0x22, 0xff, 0x22, 0x3a, 0x31, 0x7d]);
      const reply = await endpoint.send({ headers: signedRequest("GetItem"), body });
      expectError(reply, 400, "com.amazon.coral.service#SerializationException", undefined);
    });

    it("a signed request with a valid X-Amz-Target but no body gets SerializationException", async () => {
      const reply = await endpoint.send({ headers: signedRequest("GetItem") });
      expectError(reply, 400, "com.amazon.coral.service#SerializationException", undefined);
      expect(reply.headers["content-type"]).toBe("application/x-amz-json-1.0");
    });

    it("a refused operation gets an error that says what to use instead", async () => {
      const reply = await endpoint.send({
        headers: signedRequest("EnableKinesisStreamingDestination"),
        body: "{}",
      });
      const message =
        "EnableKinesisStreamingDestination is not supported: Covey cannot write to Kinesis; use `covey sink kafka` to send a table's changes to Kafka";
      expectError(reply, 400, "com.amazon.coral.service#UnknownOperationException", message);
    });

    it.each([undefined, "whatever", "DynamoDB_20120810.ListTable", "DynamoDB_20120810.", "Other.GetItem"])(
      "an unrecognized X-Amz-Target (%s) gets UnknownOperationException without a message (like DynamoDB as of mid-2026)",
      async (target) => {
        const headers: Record<string, string> = { ...signedRequest("GetItem") };
        delete headers["x-amz-target"];
        if (target !== undefined) headers["x-amz-target"] = target;
        const reply = await endpoint.send({ headers, body: "{}" });
        expectError(reply, 400, "com.amazon.coral.service#UnknownOperationException", undefined);
        expect(reply.headers["x-amz-crc32"]).toBe("1368724161");
      },
    );

    it("headers over 16 KiB get status 400 (like DynamoDB as of mid-2026)", async () => {
      const before = await endpoint.handedOver();
      const long = { one: "x".repeat(8_192), two: "y".repeat(8_192) };
      expect((await endpoint.call("GetItem", {}, long)).status).toBe(400);
      expect((await endpoint.send({ path: `/${"x".repeat(17_000)}`, body: "{}" })).status).toBe(400);
      expect(await endpoint.handedOver()).toBe(before + 2);
      expect(endpoint.database.calls).toEqual([]);
    });
  });

  describe("credentials", () => {
    const unsigned = { "content-type": "application/json", "x-amz-target": "DynamoDB_20120810.GetItem" };

    it.each([{}, { authorization: "AWS4" }, { authorization: "Bearer token" }])(
      "a request without usable credentials (headers: %j) gets MissingAuthenticationTokenException",
      async (headers) => {
        const reply = await endpoint.send({ headers: { ...unsigned, ...headers }, body: "{}" });
        expectError(
          reply,
          400,
          "com.amazon.coral.service#MissingAuthenticationTokenException",
          "Request is missing Authentication Token",
        );
      },
    );

    it("an empty signature gets IncompleteSignatureException", async () => {
      const reply = await endpoint.send({ headers: { ...unsigned, authorization: "AWS4-" }, body: "{}" });
      expectError(reply, 400, "com.amazon.coral.service#IncompleteSignatureException", /^/);
      expect(reply.headers["x-amz-crc32"]).toBe("1828866742");
    });

    it("a signature is accepted in the query string, unless it is incomplete or also sent as a header", async () => {
      const query =
        "X-Amz-Algorithm=a&X-Amz-Credential=b&X-Amz-Signature=c&X-Amz-SignedHeaders=d&X-Amz-Date=e";
      expect((await endpoint.send({ path: `/?${query}`, headers: unsigned, body: "{}" })).status).toBe(200);
      const partial = await endpoint.send({ path: "/?X-Amz-Algorithm=a", headers: unsigned, body: "{}" });
      expectError(
        partial,
        400,
        "com.amazon.coral.service#IncompleteSignatureException",
        /must include 'X-Amz-Date'\. Re-examine the query-string parameters\.$/,
      );
      const both = await endpoint.send({
        path: `/?${query}`,
        headers: { ...unsigned, ...SIGNED },
        body: "{}",
      });
      expectError(both, 400, "com.amazon.coral.service#InvalidSignatureException", /Found both/);
    });

    it("are not required if authentication is turned off", async () => {
      const open = await new Endpoint({ way, authentication: "none" }).start();
      expect((await open.send({ headers: unsigned, body: "{}" })).status).toBe(200);
      await open.stop();
    });
  });

  describe("errors of the database", () => {
    const dynamoDb = "com.amazonaws.dynamodb.v20120810#";
    const service = "com.amazon.coral.service#";
    it.each<[ErrorCode, number, string, string]>([
      ["ValidationException", 400, "com.amazon.coral.validate#", "message"],
      ["SerializationException", 400, service, "Message"],
      ["AccessDeniedException", 400, service, "Message"],
      ["UnrecognizedClientException", 400, service, "message"],
      ["ResourceNotFoundException", 400, dynamoDb, "message"],
      ["ConditionalCheckFailedException", 400, dynamoDb, "message"],
      ["TransactionCanceledException", 400, dynamoDb, "Message"],
      ["TransactionConflictException", 400, dynamoDb, "message"],
      ["TransactionInProgressException", 400, dynamoDb, "Message"],
      ["IdempotentParameterMismatchException", 400, dynamoDb, "Message"],
      ["ThrottlingException", 400, "com.amazon.coral.availability#", "message"],
      ["ServiceUnavailable", 503, dynamoDb, "message"],
      ["InternalServerError", 500, dynamoDb, "message"],
    ])("%s is sent with HTTP status %d and the __type prefix %s", async (code, status, prefix, member) => {
      endpoint.database.respond = () => {
        throw new CoveyError(code, "what went wrong");
      };
      expectError(await endpoint.call("GetItem", {}), status, prefix + code, "what went wrong", member);
    });

    it("include extra fields, such as the Item of a failed condition check", async () => {
      const Item = { id: { S: "1" } };
      endpoint.database.respond = () => {
        throw new CoveyError("ConditionalCheckFailedException", "no", { details: { Item } });
      };
      expect(JSON.parse((await endpoint.call("PutItem", {})).text).Item).toEqual(Item);
    });

    it("that are unexpected exceptions are logged with the request id, and the client gets a generic 500", async () => {
      endpoint.database.respond = () => {
        throw new Error("secret detail");
      };
      const reply = await endpoint.call("PutItem", {});
      expectError(reply, 500, `${dynamoDb}InternalServerError`, /^The request processing has failed/);
      expect(reply.text).not.toContain("secret");
      const [line] = endpoint.logLines.map((text) => JSON.parse(text));
      expect(line.requestId).toBe(reply.headers["x-amzn-requestid"]);
      expect(line.err.stack).toContain("secret detail");
    });
  });
});
