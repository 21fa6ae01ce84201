/** Lambda's calls for event source mappings, through its SDK, against `covey dev`. */
import { DynamoDB } from "@aws-sdk/client-dynamodb";
import { Lambda, paginateListEventSourceMappings } from "@aws-sdk/client-lambda";
import { afterAll, afterEach, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { createStream, useDev } from "./use-dev.js";

const region = "eu-north-1";
const ARN = `arn:aws:lambda:${region}:000000000000`;
const INVALID = { name: "InvalidParameterValueException", $metadata: { httpStatusCode: 400 } };
const NOT_FOUND = { name: "ResourceNotFoundException", $metadata: { httpStatusCode: 404 } };
const CONFLICT = { name: "ResourceConflictException", $metadata: { httpStatusCode: 409 } };
const DEFAULTS = {
  BatchSize: 100,
  MaximumBatchingWindowInSeconds: 0,
  ParallelizationFactor: 1,
  MaximumRetryAttempts: -1,
  MaximumRecordAgeInSeconds: -1,
  BisectBatchOnFunctionError: false,
  FunctionResponseTypes: [],
};

const dev = useDev();
const config = () => ({ ...dev().config, region, maxAttempts: 1 });
let lambda: Lambda;
let EventSourceArn: string;

beforeAll(async () => {
  lambda = new Lambda(config());
  EventSourceArn = await createStream(config(), "orders");
});
afterEach(async () => {
  for (const { UUID } of await list()) await lambda.deleteEventSourceMapping({ UUID });
});
afterAll(() => lambda?.destroy());

const create = (more: object = {}) =>
  lambda.createEventSourceMapping({
    FunctionName: "book",
    EventSourceArn,
    StartingPosition: "LATEST",
    ...more,
  });
const list = async (input = {}) => (await lambda.listEventSourceMappings(input)).EventSourceMappings!;
const filters = (...patterns: string[]) => ({ Filters: patterns.map((Pattern) => ({ Pattern })) });
const patternOf = (length: number) => `{"a":["${"b".repeat(length - 10)}"]}`;
const invalid = (cause: string) => ({ ...INVALID, message: expect.stringMatching(new RegExp(cause, "i")) });

it("creates a trigger with Lambda's defaults and ARNs in the request's region, and deletes it", async () => {
  const { UUID, ...created } = await create({ StartingPosition: "TRIM_HORIZON" });
  const description = {
    ...DEFAULTS,
    EventSourceArn,
    FunctionArn: `${ARN}:function:book`,
    EventSourceMappingArn: `${ARN}:event-source-mapping:${UUID}`,
    StartingPosition: "TRIM_HORIZON",
    StateTransitionReason: "User action",
    LastProcessingResult: "No records processed",
  };
  expect(UUID).toMatch(/^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/);
  expect(created).toMatchObject({ ...description, State: "Creating", $metadata: { httpStatusCode: 202 } });
  expect(created.LastModified!.getUTCFullYear()).toBe(new Date().getUTCFullYear());
  expect(created.FilterCriteria).toBeUndefined();
  expect(await lambda.getEventSourceMapping({ UUID })).toMatchObject({ ...description, State: "Enabled" });
  expect(await lambda.deleteEventSourceMapping({ UUID })).toMatchObject({ UUID, State: "Deleting" });
  await expect(lambda.getEventSourceMapping({ UUID })).rejects.toMatchObject(NOT_FOUND);
  await expect(lambda.updateEventSourceMapping({ UUID, Enabled: true })).rejects.toMatchObject(NOT_FOUND);
  await expect(lambda.deleteEventSourceMapping({ UUID })).rejects.toMatchObject(NOT_FOUND);
});

it.each<[field: string, valid: unknown[], refused: unknown[]]>([
  ["BatchSize", [1, 10_000], [0, 10_001]],
  ["MaximumBatchingWindowInSeconds", [300, 0], [-1, 301]],
  ["ParallelizationFactor", [10, 1], [0, 11]],
  ["MaximumRetryAttempts", [0, 10_000, -1], [-2, 10_001]],
  ["MaximumRecordAgeInSeconds", [60, 604_800, -1], [-2, 0, 59, 604_801]],
  ["BisectBatchOnFunctionError", [true, false], ["perhaps"]],
  ["FunctionResponseTypes", [["ReportBatchItemFailures"], []], [["Other"]]],
  [
    "FilterCriteria",
    [filters(...Array<string>(5).fill(patternOf(4_096))), filters('{ "eventName": ["INSERT"] }')],
    [
      filters(...Array<string>(6).fill(patternOf(20))),
      filters(patternOf(4_097)),
      filters("{"),
      { Filters: [{}] },
    ],
  ],
])("%s is stored within its range, and refused beyond it", async (field, valid, refused) => {
  const { UUID } = await create({ [field]: valid[0] });
  const expectStored = async (value: unknown) =>
    expect(await lambda.getEventSourceMapping({ UUID })).toMatchObject({ ...DEFAULTS, [field]: value });
  // An update leaves alone what it does not name.
  await lambda.updateEventSourceMapping({ UUID, Enabled: true });
  await expectStored(valid[0]);
  for (const value of valid) {
    expect(await lambda.updateEventSourceMapping({ UUID, [field]: value })).toMatchObject({ [field]: value });
    await expectStored(value);
  }
  for (const value of refused) {
    await expect(create({ FunctionName: "other", [field]: value })).rejects.toMatchObject(INVALID);
    await expect(lambda.updateEventSourceMapping({ UUID, [field]: value })).rejects.toMatchObject(INVALID);
  }
  await expectStored(valid.at(-1));
  expect(await list()).toHaveLength(1);
});

it("is disabled and enabled, and loses its filters to empty criteria", async () => {
  const { UUID } = await create({ Enabled: false, FilterCriteria: filters(patternOf(20)) });
  expect((await lambda.getEventSourceMapping({ UUID })).State).toBe("Disabled");
  await lambda.updateEventSourceMapping({ UUID, Enabled: true, FilterCriteria: {} });
  const { State, FilterCriteria } = await lambda.getEventSourceMapping({ UUID });
  expect([State, FilterCriteria]).toEqual(["Enabled", undefined]);
});

it.each([
  [`${ARN}:function:book`, "book"],
  ["000000000000:function:book", "book"],
  ["book:live", "book:live"],
  [`${ARN}:function:book:$LATEST`, "book:$LATEST"],
])("takes the function %s", async (FunctionName, ending) => {
  expect((await create({ FunctionName })).FunctionArn).toBe(`${ARN}:function:${ending}`);
  expect(await list({ FunctionName })).toHaveLength(1);
});

it.each<[object, string]>([
  [{ FunctionName: undefined }, "FunctionName"],
  [{ FunctionName: "a/b" }, "not the name or ARN of a function"],
  [{ FunctionName: "arn:aws:lambda:eu-north-1:111122223333:function:book" }, "not in this cluster"],
  [{ EventSourceArn: undefined }, "EventSourceArn"],
  [{ EventSourceArn: "arn:aws:sqs:eu-north-1:000000000000:queue" }, "must be the stream of a table"],
  [
    { EventSourceArn: `arn:aws:dynamodb:${region}:000000000000:table/orders/stream/2020-01-01T00:00:00.000` },
    "Stream not found",
  ],
  [{ StartingPosition: undefined }, "StartingPosition"],
  [{ StartingPosition: "AT_TIMESTAMP" }, "StartingPosition"],
  [{ FilterCriteria: filters('{"eventName": "INSERT"}') }, 'at "eventName": a value must be in an array'],
  [{ TumblingWindowInSeconds: 10 }, "Tumbling windows"],
  [{ KMSKeyArn: "arn:aws:kms:eu-north-1:000000000000:key/a" }, "KMS keys"],
  [{ Topics: ["a"] }, "other than DynamoDB"],
  [{ Tags: { "aws:a": "b" } }, "tag"],
])("refuses to create a trigger with %j", async (more, cause) => {
  await expect(create(more)).rejects.toMatchObject(invalid(cause));
  expect(await list()).toEqual([]);
});

it("keeps a destination, and says that nothing is sent there", async () => {
  const DestinationConfig = { OnFailure: { Destination: "arn:aws:sqs:eu-north-1:000000000000:failed" } };
  const { UUID } = await create({ DestinationConfig });
  expect(await lambda.getEventSourceMapping({ UUID })).toMatchObject({
    DestinationConfig,
    StateTransitionReason: expect.stringContaining("Nothing is sent"),
  });
});

it("refuses a second trigger for one stream and function, also at the same time or by an update", async () => {
  const both = await Promise.allSettled([create(), create()]);
  expect(both.flatMap((one) => (one.status === "rejected" ? [one.reason as unknown] : []))).toMatchObject([
    CONFLICT,
  ]);
  const { UUID } = await create({ FunctionName: "other" });
  await expect(lambda.updateEventSourceMapping({ UUID, FunctionName: "book" })).rejects.toMatchObject(
    CONFLICT,
  );
  const renamed = await lambda.updateEventSourceMapping({ UUID, FunctionName: "third" });
  expect(renamed.FunctionArn).toBe(`${ARN}:function:third`);
});

it("lists by function and by stream, in pages, and forgets the triggers of a deleted table", async () => {
  const other = await createStream(config(), "returns");
  const made = [
    await create(),
    await create({ FunctionName: "mail" }),
    await create({ EventSourceArn: other }),
  ];
  const [book, mail, returns] = made.map(({ UUID }) => UUID);
  const ids = async (input: object) => new Set((await list(input)).map(({ UUID }) => UUID));
  expect(await ids({ FunctionName: "book" })).toEqual(new Set([book, returns]));
  expect(await ids({ EventSourceArn })).toEqual(new Set([book, mail]));
  expect(await ids({ EventSourceArn: other, FunctionName: "mail" })).toEqual(new Set());
  const pages = [];
  for await (const page of paginateListEventSourceMappings({ client: lambda, pageSize: 2 }, {}))
    pages.push(page.EventSourceMappings!.map(({ UUID }) => UUID));
  expect([pages.length, pages.flat().map(String).sort()]).toEqual([
    2,
    [book, mail, returns].map(String).sort(),
  ]);
  await expect(list({ MaxItems: 0 })).rejects.toMatchObject(INVALID);

  const dynamodb = new DynamoDB(config());
  onTestFinished(() => dynamodb.destroy());
  await dynamodb.deleteTable({ TableName: "returns" });
  await expect.poll(() => ids({})).toEqual(new Set([book, mail]));
});

describe("tags", () => {
  it("are given at creation, changed and removed", async () => {
    const { EventSourceMappingArn: Resource } = await create({ Tags: { team: "shop", "a b/é": "" } });
    await lambda.tagResource({ Resource, Tags: { team: "sales", "covey:role": "book" } });
    expect((await lambda.listTags({ Resource })).Tags).toEqual({
      team: "sales",
      "a b/é": "",
      "covey:role": "book",
    });
    await lambda.untagResource({ Resource, TagKeys: ["a b/é", "covey:role", "absent"] });
    expect((await lambda.listTags({ Resource })).Tags).toEqual({ team: "sales" });
  });

  it("are limited to 50, and only triggers have them", async () => {
    const Tags = Object.fromEntries(Array.from({ length: 50 }, (_, i) => [`key${i}`, "value"]));
    const { EventSourceMappingArn: Resource } = await create({ Tags });
    await expect(lambda.tagResource({ Resource, Tags: { more: "" } })).rejects.toMatchObject(INVALID);
    expect((await lambda.listTags({ Resource })).Tags).toEqual(Tags);
    await expect(lambda.listTags({ Resource: `${ARN}:event-source-mapping:a` })).rejects.toMatchObject(
      NOT_FOUND,
    );
    await expect(lambda.listTags({ Resource: `${ARN}:function:book` })).rejects.toMatchObject(
      invalid("Only event source mappings"),
    );
  });
});

it.each(["Lambda", "DynamoDB"])("has no target %s_20120810.ListEventSourceMappings", async (api) => {
  const headers = {
    "content-type": "application/x-amz-json-1.0",
    "x-amz-target": `${api}_20120810.ListEventSourceMappings`,
  };
  const response = await fetch(dev().endpoint, { method: "POST", headers, body: "{}" });
  expect(await response.text()).toContain("UnknownOperationException");
});
