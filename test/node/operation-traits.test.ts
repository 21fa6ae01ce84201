/**
 * Checks that the servers follow each operation's declared traits, and that the remaining lists of operation names
 * match them.
 */
import { readFileSync } from "node:fs";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { traitsOf } from "../../client/request-route.js";
import { CoveyError, throttled } from "../../core/errors.js";
import { effectOf, OPERATIONS } from "../../database/operations/index.js";
import { ABSENT_FEATURE_OPERATIONS } from "../../database/operations/tables/absent-features.js";
import { errorOfAttempt } from "../../node/attempt.js";
import { unknownTargetMessage } from "../../node/http/targets.js";
import { databaseMethods } from "../../proto/services.js";
import { SingleNode } from "../support/single-node.js";
import { Endpoint } from "./http/endpoint.js";

const NAMES = OPERATIONS.map(({ name }) => name);
const SELECT = { Statement: "SELECT * FROM things WHERE id = 1" };
const UPDATE = { Statement: "UPDATE things SET a = 1 WHERE id = 1" };

describe("lists of operation names", () => {
  it("the client library and the server agree on which operations read and which write", () => {
    const onServer = NAMES.map((name) => [name, effectOf(name, undefined)]);
    expect(NAMES.map((name) => [name, traitsOf(name).effect])).toEqual(onServer);
  });

  it("every operation has its own gRPC method, except DescribeEndpoints, DescribeLimits, and those of bulk loads, Contributor Insights and features that Covey lacks", () => {
    const untyped = [
      ...["Describe", "List", "Update"].map((verb) => `${verb}ContributorInsights`),
      "DescribeEndpoints",
      "DescribeLimits",
      "StartBulkPutItems",
      "DescribeBulkOperation",
      "ListBulkOperations",
      "CancelBulkOperation",
      ...ABSENT_FEATURE_OPERATIONS.map(({ name }) => name),
    ];
    expect([...Object.keys(databaseMethods), ...untyped].sort()).toEqual([...NAMES].sort());
  });

  it("the unsupported-operation error is given for unimplemented DynamoDB operations and no others", () => {
    const page = readFileSync(new URL("../../docs/compatibility.md", import.meta.url), "utf8");
    const all = [...page.matchAll(/^\| ([A-Z][\w, ]+) \| (?:works|refused) \|/gm)].flatMap(([, names]) =>
      names!.split(", "),
    );
    const unsupported = all.filter((name) => unknownTargetMessage(`DynamoDB_20120810.${name}`) !== "");
    expect(unsupported).toEqual(all.filter((name) => !NAMES.includes(name)));
  });
});

it("classifying a request as read or write and estimating its result size never throws on malformed input", () => {
  for (const value of [undefined, null, 5, "x", {}, [null, 5, [], { Statement: 5 }], { a: null }]) {
    const members = ["RequestItems", "TransactItems", "Statement", "Statements", "TransactStatements"];
    const input = Object.fromEntries(members.map((member) => [member, value]));
    for (const { name, resultBytesMax } of OPERATIONS) {
      expect(resultBytesMax(input)).toBeGreaterThanOrEqual(0);
      expect(effectOf(name, input)).toBe(effectOf(name, undefined));
    }
  }
});

it("a throttled retry of a PartiQL statement is reported as possibly applied unless it is a SELECT", () => {
  const attempt = { operation: "ExecuteStatement", operationId: "a", retry: true };
  const outcomes = [SELECT, UPDATE, undefined].map(
    (input) => errorOfAttempt({ ...attempt, input }, throttled("x")).outcome,
  );
  expect(outcomes).toEqual(["none", "unknown", "unknown"]);
});

it("a PartiQL batch that mixes a SELECT and an UPDATE is rejected, even if the SELECT is invalid", async () => {
  const input = { Statements: [{ ...SELECT, Parameters: [{ N: "x" }] }, UPDATE] };
  expect(effectOf("BatchExecuteStatement", input)).toBe("read");
  const error = await new SingleNode().error("BatchExecuteStatement", input);
  expect(error.message).toMatch(/^Read and write requests together/);
});

describe("when the memory for responses is full", () => {
  const Item = { text: { S: "x".repeat(100_000) } };

  async function fullEndpoint(): Promise<Endpoint> {
    const endpoint = await new Endpoint().start();
    onTestFinished(() => endpoint.stop());
    endpoint.memory.responses.add(endpoint.memory.responses.bytesMax);
    endpoint.database.respond = () => ({ Item });
    return endpoint;
  }

  it.each([
    ["ExecuteStatement", (statement: object) => statement],
    ["BatchExecuteStatement", (statement: object) => ({ Statements: [statement] })],
    ["ExecuteTransaction", (statement: object) => ({ TransactStatements: [statement] })],
  ])(
    "a PartiQL request (%s) is refused if it is a SELECT, but succeeds if it is an UPDATE",
    async (operation, inputOf) => {
      const endpoint = await fullEndpoint();
      expect((await endpoint.call(operation, inputOf(SELECT))).text.slice(0, 200)).toMatch(
        /memory for responses/,
      );
      expect((await endpoint.call(operation, inputOf(UPDATE))).status).toBe(200);
    },
  );

  it("an error that returns an item is still sent, and counts against memory", async () => {
    const endpoint = await fullEndpoint();
    endpoint.database.respond = () => {
      throw new CoveyError("ConditionalCheckFailedException", "failed", { details: { Item } });
    };
    const add = vi.spyOn(endpoint.memory.responses, "add");
    const { body } = await endpoint.call("PutItem", {});
    expect(body.length).toBeGreaterThan(100_000);
    expect(add).toHaveBeenCalledWith(body.length);
  });
});
