import { crc32 } from "node:zlib";
import { expect } from "vitest";
import type { Reply } from "./endpoint.js";

/**
 * Asserts that a reply is a DynamoDB-style error. `member` names the field that holds this error type's message, if
 * any.
 */
export function expectError(
  reply: Reply,
  status: number,
  type: string,
  message: string | RegExp | undefined,
  member = "message",
): void {
  expect(reply.status).toBe(status);
  const body = JSON.parse(reply.text);
  expect(body.__type).toBe(type);
  if (message === undefined) expect(Object.keys(body)).toEqual(["__type"]);
  else expect(body[member]).toMatch(message);
  expect(reply.headers["x-amz-crc32"]).toBe(String(crc32(reply.body)));
  expect(reply.headers["x-amzn-requestid"]).toMatch(/^[0-9A-Z]{52}$/);
}
