/**
 * Tests requests recorded from four AWS SDKs. Each SDK sent a PutItem with an access key and a GetItem with a session
 * token to a bare TCP listener, using default settings and the made-up credentials below. `sdk-requests.json` holds the
 * received bytes as Latin-1, split at CRLF.
 *
 * `npm run test:long properties` tries all 255 other values of each byte instead of three.
 */
import { readFileSync } from "node:fs";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import type { SignatureClaim } from "../../../../access/signatures/verifier.js";
import { CoveyError } from "../../../../core/errors.js";
import { readHead } from "../../../../node/http/fast-path/request-head.js";
import { PageGuard } from "../../../../node/page-guard.js";
import { IS_LONG } from "../../../harness/mode.js";
import { Endpoint } from "../../http/endpoint.js";
import { RawClient } from "../../http/raw-client.js";
import { TestGate } from "./test-gate.js";

const RECORDED = JSON.parse(readFileSync(new URL("sdk-requests.json", import.meta.url), "utf8")) as {
  sdk: string;
  operation: string;
  lines: string[];
}[];
const MASKS = IS_LONG ? Array.from({ length: 255 }, (_, i) => i + 1) : [0x02, 0x0c, 0x20];
const REFUSAL =
  /(MissingAuthenticationToken|IncompleteSignature|InvalidSignature|UnrecognizedClient)Exception/;

const world = new TestGate();
const { gate } = world;
const secretAccessKey = "example-secret";
world.user("key", "*", { accessKeyId: "AKIDEXAMPLE", secretAccessKey });
world.user("session", "*", {
  accessKeyId: "ASIDEXAMPLE",
  secretAccessKey,
  sessionToken: "example/session+token==",
});
const endpoint = new Endpoint({
  authentication: "verify",
  gate,
  pageGuard: new PageGuard({ hosts: ["*"], origins: [] }),
});
beforeAll(async () => void (await endpoint.start()));
afterAll(() => endpoint.stop());

/** Changing a `frame` byte alters or breaks the HTTP framing. `name` and `value` bytes are covered by the signature. */
type Part = "unsigned" | "frame" | "name" | "value";

function partsOf(lines: readonly string[]): Part[] {
  const signed = ["authorization", .../SignedHeaders=([^,]+)/.exec(lines.join())![1]!.split(";")];
  const run = (part: Part, { length }: string): Part[] => Array<Part>(length).fill(part);
  const headers = lines.slice(1, -2).flatMap((line) => {
    const [name, value] = line.toLowerCase().split(/:(.*)/) as [string, string];
    if (!signed.includes(name)) return run("unsigned", `${line}\r\n`);
    const valuePart = name === "content-length" ? "frame" : "value";
    return [...run("name", name), ...run("frame", ":"), ...run(valuePart, value), ...run("frame", "\r\n")];
  });
  const requestLine = [...run("frame", "POST / "), ...run("unsigned", "HTTP/1.1"), ...run("frame", "\r\n")];
  return [...requestLine, ...headers, ...run("frame", "\r\n"), ...run("value", lines.at(-1)!)];
}

function changed(bytes: Buffer, at: number, mask: number): Buffer {
  const copy = Buffer.from(bytes);
  copy[at]! ^= mask;
  return copy;
}

/** Returns the gate's verdict on a request, or undefined if the fast path does not recognize the bytes as one. */
function verdictOn(bytes: Buffer): string | undefined {
  const head = readHead(bytes);
  if (typeof head === "symbol") return undefined;
  const request = {
    method: "POST",
    url: "/",
    rawHeaders: head.headers.raw,
    services: ["dynamodb"],
    connection: {},
    name: "",
  };
  try {
    gate.admit(
      request,
      gate.check(request) as SignatureClaim,
      bytes.subarray(head.bodyStart, head.bodyStart + head.bodyBytes),
    );
    return "accepted";
  } catch (error) {
    if (error instanceof CoveyError) return error.code;
    throw error;
  }
}

describe.each(RECORDED)("a recorded $operation request from $sdk", ({ lines, operation }) => {
  const bytes = Buffer.from(lines.join("\r\n"), "latin1");
  const parts = partsOf(lines);

  it("is accepted both by the server's own fast HTTP parser and by its fallback, node:http", async () => {
    const before = await endpoint.handedOver();
    const client = await RawClient.connect(endpoint.port);
    for (const [i, request] of [bytes, "GET / HTTP/1.1\r\nHost: a\r\n\r\n", bytes].entries()) {
      client.write(request);
      expect((await client.respond()).status).toBe(200);
      expect(await endpoint.handedOver()).toBe(before + Math.min(i, 1));
    }
    const call = { operation, input: JSON.parse(Buffer.from(lines.at(-1)!, "latin1").toString()) };
    expect(endpoint.database.calls.slice(-2)).toMatchObject([call, call]);
    client.socket.destroy();
  });

  it("is refused by the HTTP endpoint if any signed byte is changed", async () => {
    expect(parts).toHaveLength(bytes.length);
    const served = endpoint.database.calls.length;
    const client = await RawClient.connect(endpoint.port);
    client.write(bytes);
    await client.respond();
    for (const [at, part] of parts.entries()) {
      if (part === "value") {
        client.write(changed(bytes, at, 1));
        const { status, text } = await client.respond();
        if (status !== 400 || !REFUSAL.test(text)) expect.fail(`byte ${at}: ${status} ${text}`);
      } else if (part !== "unsigned") {
        // Use a separate connection, because the server may wait for more bytes of the altered request.
        const other = await RawClient.connect(endpoint.port);
        other.socket.end(changed(bytes, at, 1));
        await other.closed;
      }
    }
    expect(endpoint.database.calls).toHaveLength(served + 1);
    client.socket.destroy();
  }, 60_000);

  it("fails the signature check if a signed byte is altered, unless only a header name's case changes", () => {
    for (const [at, part] of parts.entries()) {
      if (part === "unsigned") continue;
      for (const mask of MASKS) {
        const verdict = verdictOn(changed(bytes, at, mask));
        const expected: RegExp = part === "name" && mask === 0x20 ? /accepted/ : REFUSAL;
        if (verdict !== undefined && !expected.test(verdict)) expect.fail(`byte ${at} ^ ${mask}: ${verdict}`);
      }
    }
    expect(verdictOn(bytes)).toBe("accepted");
  }, 120_000);
});
