/**
 * Measures what `Gate` costs per request for checking the signature, looking up the key and building the auth context.
 * No policies are evaluated. Run with `node dist/bench/parts/signatures.js`.
 */
import type { AccessKey } from "../../access/principal.js";
import type { SignatureClaim } from "../../access/signatures/verifier.js";
import { signRequest } from "../../core/signature.js";
import { SystemClock } from "../../core/system.js";
import { readHead, type RequestHead } from "../../node/http/fast-path/request-head.js";
import { createLogger } from "../../node/logging.js";
import { Gate } from "../../node/security/gate.js";
import { report } from "./microseconds.js";

const credentials = { accessKeyId: "AKIA0000000000000000", secretAccessKey: "s".repeat(40) };
const key: AccessKey = {
  ...credentials,
  principal: { kind: "user", arn: "arn", id: "id", tags: new Map(), policies: [] },
};
const gate = new Gate({
  authentication: "verify",
  keys: { find: () => key, isAttached: true, refresh: () => Promise.resolve() },
  audit: undefined,
  clock: new SystemClock(),
  logger: createLogger({ level: "silent", node: "bench" }),
});
const connection = { remoteAddress: "127.0.0.1" };
const services = ["dynamodb"];

for (const bodyBytes of [60, 400, 4_096]) {
  const body = Buffer.alloc(bodyBytes, "x");
  // The headers that the JavaScript SDK signs.
  const headers = {
    "content-type": "application/x-amz-json-1.0",
    "x-amz-target": "DynamoDB_20120810.PutItem",
    "content-length": String(bodyBytes),
    "x-amz-user-agent": "aws-sdk-js/3.1163.0",
    host: "127.0.0.1:8000",
    "amz-sdk-invocation-id": "889da06d-06de-43df-b194-4ddae0afe21f",
    "amz-sdk-request": "attempt=1; max=3",
    "x-amz-content-sha256": "0".repeat(64),
  };
  const options = { credentials, service: "dynamodb", region: "us-east-1", nowMs: Date.now() };
  const signed = Object.entries(signRequest({ method: "POST", path: "/", headers, body }, options));
  const head = Buffer.from(
    ["POST / HTTP/1.1", ...signed.map((pair) => pair.join(": ")), "\r\n"].join("\r\n"),
  );
  // Parse the headers on every call, because V8 caches the hash of a string that is reused.
  report(`read the head, body of ${bodyBytes} B`, () => readHead(head));
  report(`read the head and pass the gate, body of ${bodyBytes} B`, () => {
    const rawHeaders = (readHead(head) as RequestHead).headers.raw;
    const request = { method: "POST", url: "/", rawHeaders, services, connection, name: "PutItem" };
    return gate.admit(request, gate.check(request) as SignatureClaim, body);
  });
}
