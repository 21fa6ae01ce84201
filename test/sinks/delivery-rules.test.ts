/** Lambda's rules for delivering a stream to a function, and what Covey adds to them. */
import { afterEach, describe, expect, it } from "vitest";
import { pause } from "../../core/async/pause.js";
import type { ChangeEvent } from "../../sinks/change-event.js";
import { keyOf, SubscribedNode, type Handler } from "./subscribed-node.js";

const REPORTS = { FunctionResponseTypes: ["ReportBatchItemFailures"] };
const BISECTS = { BisectBatchOnFunctionError: true };
const filterOf = (...patterns: object[]) => ({
  FilterCriteria: { Filters: patterns.map((pattern) => ({ Pattern: JSON.stringify(pattern) })) },
});
const throwsOn = (bad: string) => (records: ChangeEvent[]) => {
  if (records.some((record) => bad.includes(keyOf(record)))) throw new Error("no good");
};
const names = (bad: string) => (records: ChangeEvent[]) => ({
  batchItemFailures: records
    .filter((record) => bad.includes(keyOf(record)))
    .map(({ dynamodb }) => ({ itemIdentifier: dynamodb.SequenceNumber }))
    .reverse(),
});

let db: SubscribedNode;
afterEach(() => db.stop());

/** Delivers one write for each letter, and resolves to the calls and the failures. */
async function deliver(keys: string, members: object, handler?: Handler) {
  db = await SubscribedNode.start();
  await db.trigger(members);
  await db.put(keys);
  await db.serve(handler);
  await db.idle();
  return {
    calls: db.called.join(" "),
    failed: (await db.failures()).map(({ event }) => keyOf(event)).join(""),
  };
}

describe("a batch", () => {
  it("has records in Lambda's format", async () => {
    db = await SubscribedNode.start();
    await db.trigger();
    await db.put("aa", { n: { N: "12345678901234567890.5" }, b: { B: "AQI=" } });
    await db.serve();
    await db.idle();
    const image = { pk: { S: "a" }, n: { N: "12345678901234567890.5" }, b: { B: "AQI=" } };
    expect(db.calls[0]![0]).toEqual({
      ...{ eventID: expect.stringMatching(/^\w{32}$/), eventName: "INSERT", eventVersion: "1.1" },
      ...{ eventSource: "aws:dynamodb", awsRegion: "us-east-1", eventSourceARN: db.streamArn },
      dynamodb: {
        ...{ ApproximateCreationDateTime: expect.any(Number), Keys: { pk: { S: "a" } }, NewImage: image },
        ...{ SequenceNumber: expect.stringMatching(/^\d{29}$/), SizeBytes: expect.any(Number) },
        StreamViewType: "NEW_AND_OLD_IMAGES",
      },
    });
  });

  it("has at most BatchSize records", async () => {
    expect(await deliver("abcdefg", { BatchSize: 3 })).toEqual({ calls: "abc def g", failed: "" });
  });

  it("can be larger than a page of the stream", async () => {
    db = await SubscribedNode.start();
    await db.trigger({ BatchSize: 1_100 });
    await db.put(Array.from({ length: 1_150 }, (_, i) => `key ${i}`));
    await db.serve();
    await db.idle();
    expect(db.calls.map(({ length }) => length)).toEqual([1_100, 50]);
  });

  it("has at most 6 MB", async () => {
    db = await SubscribedNode.start();
    await db.trigger({ MaximumBatchingWindowInSeconds: 5 });
    // JSON takes six bytes for each of these.
    await db.put("abcdefg", { text: { S: "\u0001".repeat(300_000) } });
    await db.serve();
    await db.idle();
    expect(db.called).toEqual(["abc", "def", "g"]);
  });

  it("has the records of one shard", async () => {
    db = await SubscribedNode.start(4);
    await db.trigger();
    await db.put("abcdefghijklmnopqrstuvwxyz");
    await db.serve();
    await db.idle();
    expect(db.calls).toHaveLength(4);
    expect(db.called.join("").split("").sort().join("")).toBe("abcdefghijklmnopqrstuvwxyz");
  });

  it("waits for its window, unless it is full", async () => {
    db = await SubscribedNode.start();
    await db.trigger({ BatchSize: 3, MaximumBatchingWindowInSeconds: 30 });
    await db.serve();
    for (const key of "ab") await db.put(key).then(() => db.wait(10));
    expect(db.called).toEqual([]);
    await db.wait(12);
    expect(db.called).toEqual(["ab"]);
    for (const key of "cde") await db.put(key).then(() => db.wait(2));
    expect(db.called).toEqual(["ab", "cde"]);
  });

  it("runs beside others of its shard with a factor above 1, but an item's changes stay in order", async () => {
    db = await SubscribedNode.start();
    await db.trigger({ BatchSize: 2, ParallelizationFactor: 4 });
    for (const N of "01234") await db.put("abcdefghijkl", { n: { N } });
    const running: string[][] = [];
    let most = 0;
    await db.serve(async (records) => {
      const keys = records.map(keyOf);
      if (running.flat().some((key) => keys.includes(key)))
        db.errors.push(new Error("an item is in two calls"));
      most = Math.max(most, running.push(keys));
      await pause(db.node.clock, (100 * keys[0]!.charCodeAt(0)) % 700);
      running.splice(running.indexOf(keys), 1);
    });
    await db.idle();
    expect([most, db.errors]).toEqual([4, []]);
    for (const key of "abcdefghijkl") {
      const own = db.calls.flat().filter((record) => keyOf(record) === key);
      expect(own.map(({ dynamodb }) => dynamodb.NewImage!["n"]!.N).join("")).toBe("01234");
    }
  });
});

describe("a batch that fails", () => {
  it.each([0, 3])("is called once more than its %i retries, on a quiet table", async (retries) => {
    expect(await deliver("ab", { MaximumRetryAttempts: retries }, throwsOn("b"))).toEqual({
      calls: Array(retries + 1)
        .fill("ab")
        .join(" "),
      failed: "ab",
    });
  });

  it("is retried for ever by default, and holds its shard up", async () => {
    db = await SubscribedNode.start();
    const UUID = await db.trigger({ BatchSize: 1 });
    await db.put("ab");
    await db.serve(throwsOn("a"));
    await db.wait(400);
    expect(new Set(db.called)).toEqual(new Set(["a"]));
    const lastError = { summary: "The function failed: Error", detail: undefined };
    expect(await db.status()).toMatchObject({ isFailing: true, failures: 0, lastError });
    expect((await db.run("GetEventSourceMapping", { UUID })).LastProcessingResult).toBe(
      `PROBLEM: ${lastError.summary}`,
    );
    // A new limit applies to the batch that is stuck.
    await db.run("UpdateEventSourceMapping", { UUID, MaximumRetryAttempts: 2 });
    await db.idle();
    expect(db.called.at(-1)).toBe("b");
    expect(await db.status()).toMatchObject({ isFailing: false, failures: 1 });
  });

  it("uses no retry if the function has not run", async () => {
    const invocation = {
      kind: "notRun",
      errorType: "Runtime.ImportModuleError",
      errorMessage: "no such file",
    };
    const handler = () => (db.calls.length <= 5 ? { invocation } : null);
    expect(await deliver("ab", { MaximumRetryAttempts: 0, ...BISECTS }, handler)).toEqual({
      calls: "ab ab ab ab ab ab",
      failed: "",
    });
  });

  it("is halved with bisecting, which uses no retry", async () => {
    expect(await deliver("abcde", { MaximumRetryAttempts: 1, ...BISECTS }, throwsOn("b"))).toEqual({
      calls: "abcde abc ab a b b c de",
      failed: "b",
    });
  });

  it("is given up once its records are too old, and later ones go on", async () => {
    db = await SubscribedNode.start();
    await db.trigger({ MaximumRecordAgeInSeconds: 60 });
    await db.put("a");
    await db.wait(40);
    await db.put("b");
    await db.serve(throwsOn("a"));
    await db.wait(15);
    expect(await db.failures()).toEqual([]);
    await db.idle();
    expect(db.called.at(-1)).toBe("b");
    expect(await db.failures()).toMatchObject([
      { reason: "older than 60 seconds, after: The function failed: Error: no good" },
    ]);
  });
});

describe("batchItemFailures", () => {
  it("are ignored unless the trigger enables them", async () => {
    expect(await deliver("abc", {}, names("b"))).toEqual({ calls: "abc", failed: "" });
  });

  it("resume delivery at the lowest record that they name", async () => {
    expect(await deliver("abcd", { ...REPORTS, MaximumRetryAttempts: 2 }, names("bd"))).toEqual({
      calls: "abcd bcd bcd",
      failed: "bcd",
    });
  });

  it("move the checkpoint, so that the next worker resumes there too", async () => {
    db = await SubscribedNode.start();
    await db.trigger(REPORTS);
    await db.put("abc");
    const first = await db.serve(names("b"));
    await db.until(() => db.calls.length > 0);
    await db.through(first.stop());
    await db.serve();
    await db.idle();
    expect(db.called.at(-1)).toBe("bc");
  });

  it("cut the batch at the named record with bisecting", async () => {
    expect(await deliver("abcde", { ...REPORTS, ...BISECTS, MaximumRetryAttempts: 0 }, names("c"))).toEqual({
      calls: "abcde cde c de",
      failed: "c",
    });
  });

  it.each([
    [null],
    [{}],
    [{ batchItemFailures: [] }],
    [{ batchItemFailures: null }],
    ["done"],
    [{ errorMessage: "data" }],
  ])("mean success as %j", async (reply) => {
    expect(await deliver("ab", REPORTS, () => reply)).toEqual({ calls: "ab", failed: "" });
  });

  it.each([
    [{ batchItemFailures: [{ itemIdentifier: "" }] }],
    [{ batchItemFailures: [{ itemIdentifier: null }] }],
    [{ batchItemFailures: [{ itemIdentifier: "1" }] }],
    [{ batchItemFailures: [{ id: "1" }] }],
    [{ batchItemFailures: "all" }],
    [{ invocation: { kind: "returned", body: "not JSON" } }],
  ])("fail the whole batch as %j", async (reply) => {
    expect(await deliver("ab", { ...REPORTS, MaximumRetryAttempts: 1 }, () => reply)).toEqual({
      calls: "ab ab",
      failed: "ab",
    });
  });
});

describe("a filter", () => {
  it("lets the records through that match one pattern, and the others advance the checkpoint", async () => {
    const keyIs = (S: unknown) => ({ dynamodb: { Keys: { pk: { S: [S] } } } });
    expect(await deliver("abcd", filterOf(keyIs("a"), keyIs({ prefix: "c" })))).toEqual({
      calls: "ac",
      failed: "",
    });
    await db.put("xyz");
    await db.idle();
    expect(db.called).toEqual(["ac"]);
  });

  it("that cannot match makes the worker warn", async () => {
    await deliver("a", filterOf({ dynamodb: { Keys: { pk: ["a"] } } }));
    expect(db.warnings).toEqual([expect.stringContaining("must end with the attribute's type")]);
  });

  it("sees eventName, and the userIdentity of an expiry", async () => {
    db = await SubscribedNode.start();
    const userIdentity = { type: ["Service"], principalId: ["dynamodb.amazonaws.com"] };
    await db.trigger(filterOf({ eventName: ["REMOVE"], userIdentity }));
    await db.put("ab", { ttl: { N: String(db.node.clock.nowMs / 1_000 - 10) } });
    await db.run("DeleteItem", { TableName: "Things", Key: { pk: { S: "a" } } });
    db.node.database.start();
    await db.run("UpdateTimeToLive", {
      TableName: "Things",
      TimeToLiveSpecification: { Enabled: true, AttributeName: "ttl" },
    });
    await db.serve();
    await db.until(() => db.calls.length > 0);
    expect(db.called).toEqual(["b"]);
    await db.through(db.node.database.stop());
  });
});

describe("a trigger", () => {
  it("begins at LATEST as of its creation, however late its first worker starts", async () => {
    db = await SubscribedNode.start(4);
    await db.put("abc");
    await db.trigger({ StartingPosition: "LATEST" });
    await db.put("d");
    await db.serve();
    await db.idle();
    expect(db.called).toEqual(["d"]);
  });

  it("keeps its position while it is disabled", async () => {
    db = await SubscribedNode.start();
    const UUID = await db.trigger();
    await db.put("a");
    await db.serve();
    await db.idle();
    const state = async () => (await db.node.run("GetEventSourceMapping", { UUID })).State;
    await db.run("UpdateEventSourceMapping", { UUID, Enabled: false });
    expect(await state()).toBe("Disabling");
    await db.until(async () => (await state()) === "Disabled");
    await db.put("bc");
    await db.wait(60);
    expect(db.called).toEqual(["a"]);
    expect(await db.status()).toMatchObject({ state: "paused", lagMs: expect.closeTo(60_000, -4) });
    await db.run("UpdateEventSourceMapping", { UUID, Enabled: true });
    await db.idle();
    expect(db.called).toEqual(["a", "bc"]);
  });

  it("never fires for a later stream, or a later table of the same name", async () => {
    db = await SubscribedNode.start();
    await db.trigger();
    await db.put("a");
    await db.setStream(undefined);
    await db.setStream("NEW_IMAGE");
    await db.put("b");
    await db.serve();
    await db.until(async () => (await db.status()).state === "ended");
    db.node.database.start();
    await db.run("DeleteTable", { TableName: "Things" });
    await db.through(db.createTable());
    await db.put("c");
    await db.wait(30);
    expect(db.called).toEqual(["a"]);
    expect(await db.run("ListEventSourceMappings", {})).toEqual({ EventSourceMappings: [] });
    await db.through(db.node.database.stop());
  });

  it("is found by a worker that runs already, and dropped when it is deleted", async () => {
    db = await SubscribedNode.start();
    await db.serve();
    expect(db.warnings).toEqual([expect.stringContaining("has no trigger yet")]);
    const UUID = await db.trigger();
    await db.put("a");
    await db.idle();
    await db.run("DeleteEventSourceMapping", { UUID });
    await db.wait(6);
    await db.put("b");
    await db.wait(30);
    expect([db.called, db.errors]).toEqual([["a"], []]);
    expect(db.warnings.at(-1)).toContain(`the trigger ${UUID} gets no more changes`);
  });
});

describe("a copy of the existing items", () => {
  const COPIES = { StartingPosition: "LATEST", CopyExisting: true };

  it("delivers each as a marked insert, before the changes since the trigger's creation", async () => {
    db = await SubscribedNode.start(3);
    const keys = Array.from({ length: 400 }, (_, i) => `key ${i}`);
    await db.put(keys);
    await db.trigger(COPIES);
    await db.put(["key 7"], { n: { N: "1" } });
    expect(await db.status()).toMatchObject({ state: "copying", shardsToCopy: 3 });
    await db.serve();
    await db.idle();
    const copies = db.calls.flat().filter(({ covey }) => covey !== undefined);
    expect(copies.map(keyOf).sort()).toEqual(keys.toSorted());
    expect(copies[0]).toMatchObject({ eventName: "INSERT", covey: { copy: true } });
    const [copy, change] = db.calls.flat().filter((record) => keyOf(record) === "key 7");
    expect(change!.eventName).toBe("MODIFY");
    expect(copy!.dynamodb.SequenceNumber < change!.dynamodb.SequenceNumber).toBe(true);
    for (const call of db.calls)
      expect(new Set(call.map(({ dynamodb }) => dynamodb.SequenceNumber)).size).toBe(call.length);
  });

  it("goes on where the last worker stopped", async () => {
    db = await SubscribedNode.start();
    await db.put(Array.from({ length: 250 }, (_, i) => `key ${i}`));
    await db.trigger(COPIES);
    const first = await db.serve(() => (db.calls.length > 1 ? Promise.reject(new Error("away")) : null));
    await db.until(() => db.calls.length > 1);
    await db.through(first.stop());
    db.calls.length = 0;
    await db.serve();
    await db.idle();
    expect(db.calls.flat()).toHaveLength(150);
  });

  it("shows no more of an item than the stream would", async () => {
    db = await SubscribedNode.start(1, "KEYS_ONLY");
    await db.put("a", { secret: { S: "x" } });
    await db.trigger(COPIES);
    await db.serve();
    await db.idle();
    expect(db.called).toEqual(["a"]);
    expect(JSON.stringify(db.calls)).not.toContain("secret");
  });

  it("waits until every partition feeds the stream", async () => {
    db = await SubscribedNode.start();
    await db.setStream(undefined);
    await db.put("a");
    await db.setStream("NEW_IMAGE", false);
    await db.trigger(COPIES);
    await db.serve();
    await db.wait(20);
    expect(db.called).toEqual([]);
    await db.adopt();
    await db.idle();
    expect(db.called).toEqual(["a"]);
  });
});

describe("a record that is given up", () => {
  it("is kept whole, also if it is larger than an item and the trigger names a destination", async () => {
    db = await SubscribedNode.start();
    const Destination = "arn:aws:sqs:us-east-1:000000000000:failed";
    const UUID = await db.trigger({
      MaximumRetryAttempts: 0,
      BatchSize: 1,
      DestinationConfig: { OnFailure: { Destination } },
    });
    for (const letter of "éü") await db.put("a", { text: { S: letter.repeat(190_000) } });
    let isBroken = true;
    await db.serve((records) => isBroken && throwsOn("a")(records));
    await db.idle();
    expect((await db.failures()).map(({ event }) => event)).toEqual(expect.arrayContaining(db.calls.flat()));
    expect(db.warnings).toEqual([expect.stringContaining(`nothing is sent to ${Destination}`)]);
    expect((await db.run("GetEventSourceMapping", { UUID })).StateTransitionReason).toContain(
      "Nothing is sent",
    );

    isBroken = false;
    await db.run("ReplayFailures", { id: UUID });
    await db.idle();
    expect(db.calls.slice(2)).toEqual(db.calls.slice(0, 2));
    expect((await db.run("Scan", { TableName: (await db.status()).failuresTable })).Count).toBe(0);
  });

  it("is kept and counted even if it has two images of the largest size", async () => {
    db = await SubscribedNode.start();
    await db.trigger({ MaximumRetryAttempts: 0 });
    const numbers = { NS: Array.from({ length: 32_000 }, (_, i) => `${i + 1}e120`) };
    for (const letter of "xy")
      await db.put(["k".repeat(1_500)], { numbers, text: { S: letter.repeat(107_600) } });
    await db.put("a");
    await db.serve(() => Promise.reject(new Error("no good")));
    await db.idle();
    const sizes = (await db.failures()).map(({ event }) => JSON.stringify(event).length);
    expect(Math.max(...sizes)).toBeGreaterThan(8 * 1024 * 1024);
    expect([sizes.length, (await db.status()).failures]).toEqual([3, 3]);
  });

  it("is replayed in the order of the changes, and stays if it fails again", async () => {
    const keys = "abcdefghijklmnopqrstuvwxyz0123456789";
    let bad = keys;
    await deliver(keys, { MaximumRetryAttempts: 0 }, (records) => throwsOn(bad)(records));
    const { id, failuresTable, failures } = await db.status();
    expect(failures).toBe(keys.length);
    await db.run("PutItem", {
      TableName: failuresTable,
      Item: { event_id: { S: "x" }, refused_at: { S: "" }, event: { S: "{" } },
    });
    bad = "k";
    await db.run("ReplayFailures", { id });
    await db.idle();
    expect(db.called.slice(1).join("")).toBe(keys);
    expect(db.warnings).toEqual([expect.stringContaining("hold no whole event")]);
    expect((await db.status()).failures).toBe(2);
  });

  it("does not let the checkpoint pass before it is stored", async () => {
    db = await SubscribedNode.start();
    await db.trigger({ MaximumRetryAttempts: 0 });
    const { failuresTable } = await db.status();
    // Its items cannot go into a table with another key.
    await db.run("CreateTable", {
      ...{
        TableName: failuresTable,
        BillingMode: "PAY_PER_REQUEST",
        KeySchema: [{ AttributeName: "x", KeyType: "HASH" }],
      },
      AttributeDefinitions: [{ AttributeName: "x", AttributeType: "S" }],
    });
    await db.put("a");
    await db.serve(throwsOn("a"));
    await db.wait(60);
    expect(db.called).toEqual(["a"]);
    expect(await db.status()).toMatchObject({ shardsBehind: 1, isFailing: true });
  });
});
