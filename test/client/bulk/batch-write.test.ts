import { describe, expect, it } from "vitest";
import { BatchWriteError, CoveyError, DecimalNumber, type WriteRequest } from "../../../client/index.js";
import { unknownOutcome, validationError } from "../../../core/errors.js";
import {
  ATTEMPTS_MAX,
  collect,
  gate,
  messages,
  NEVER,
  ScriptedCluster,
  sortedNumbers,
} from "../scripted-cluster.js";

const cluster = new ScriptedCluster();

const writesOf = (input: object) => (input as { RequestItems: { chat: object[] } }).RequestItems.chat;
const batchSizes = () => cluster.requests("BatchWriteItem").map((input) => writesOf(input).length);
const stored = () => collect(cluster.chat.paginateScan({ consistentRead: true }).items());
const indexes = (writes: BatchWriteError["uncertain"]) => writes.map(({ index }) => index);
const range = (first: number, end: number) => Array.from({ length: end - first }, (_, i) => first + i);

async function failureOf(writing: Promise<unknown>): Promise<BatchWriteError> {
  const error = await writing.catch((thrown: unknown) => thrown);
  expect(error).toBeInstanceOf(BatchWriteError);
  return error as BatchWriteError;
}

/** Makes the database apply only the first `count` writes of each request. */
function processOnly(count: (request: number) => number): void {
  cluster.intercept("BatchWriteItem", async (input, run, request) => {
    const chat = writesOf(input);
    const applied = chat.splice(0, count(request));
    if (applied.length > 0) await run({ RequestItems: { chat: applied } });
    return { UnprocessedItems: chat.length > 0 ? { chat } : {} };
  });
}

describe("batchWriteAll, the client helper that writes any number of items in batches", () => {
  it("splits the writes into batches by item count", async () => {
    expect(await cluster.chat.putAll(messages(60), { concurrency: 1 })).toEqual({ writtenCount: 60 });
    expect(batchSizes()).toEqual([25, 25, 10]);
    expect(await stored()).toEqual(messages(60));
  });

  it("splits the writes into batches by encoded size", async () => {
    // Each control character takes one byte in the item and six in JSON.
    const large = messages(5).map((message) => ({ ...message, text: "\x01".repeat(40_000) }));
    await cluster.chat.putAll(large, { concurrency: 1 });
    expect(batchSizes()).toEqual([2, 2, 1]);
  });

  it("sends no batch for an empty input", async () => {
    expect(await cluster.chat.putAll([])).toEqual({ writtenCount: 0 });
    expect(batchSizes()).toEqual([]);
  });

  it("applies writes to one key in order, however the number is spelled", async () => {
    const first = gate();
    cluster.intercept("BatchWriteItem", (_input, run, count) =>
      count === 1 ? first.opened.then(() => run()) : run(),
    );
    const writes: WriteRequest[] = [
      { putRequest: { item: { chat: "a", number: 1, text: "old" } } },
      { putRequest: { item: { chat: "a", number: 2 } } },
      { putRequest: { item: { chat: "a", number: new DecimalNumber("1.0"), text: "new" } } },
      { deleteRequest: { key: { number: 2n, chat: "a" } } },
    ];
    const writing = cluster.client.batchWriteAll({ tableName: "chat", writes });
    await cluster.settle();
    first.open();
    await writing;
    expect(await stored()).toEqual([{ chat: "a", number: 1, text: "new" }]);
  });

  it("treats keys that differ in JavaScript but encode to the same UTF-8 bytes as one key, so the last write wins", async () => {
    // A string that was cut in the middle of an emoji ends with a lone surrogate, which is encoded as U+FFFD.
    const keys = ["a\ud83d", "a\ud83e", "a\ufffd"].map((chat) => ({ chat, number: 1 }));
    await cluster.chat.putAll(keys.map((key, i) => ({ ...key, text: `version ${i}` })));
    const texts = (await collect(cluster.chat.getAll(keys))).map(({ item }) => item?.text);
    expect(texts).toEqual(["version 2", "version 2", "version 2"]);
  });

  it("takes a bounded number of items from its input while the server is slow, and closes the input on abort", async () => {
    const slow = gate();
    cluster.intercept("BatchWriteItem", (_input, run) => slow.opened.then(() => run()));
    let readCount = 0;
    let isClosed = false;
    function* endless() {
      try {
        for (;;) yield { chat: "a", number: readCount++ };
      } finally {
        isClosed = true;
      }
    }
    const abort = new AbortController();
    const failing = failureOf(cluster.chat.putAll(endless(), { concurrency: 2, signal: abort.signal }));
    await expect.poll(batchSizes).toEqual([25, 25]);
    abort.abort("enough");
    slow.open();
    const error = await failing;
    expect(error).toMatchObject({ cause: "enough", readCount: 75, writtenCount: 50, uncertain: [] });
    expect(indexes(error.notWritten)).toEqual(range(50, 75));
    expect(sortedNumbers(await stored())).toEqual(range(0, 50));
    expect({ readCount, isClosed }).toEqual({ readCount: 75, isClosed: true });
  });

  it("resends unprocessed writes for as long as it makes progress", async () => {
    processOnly((request) => request % 2);
    await cluster.chat.putAll(messages(10));
    expect(await stored()).toEqual(messages(10));
  });

  it("resends a batch whose items are all locked by transactions", async () => {
    const conflict = new CoveyError("TransactionConflictException", "locked");
    cluster.intercept("BatchWriteItem", (_input, run, count) =>
      count === 1 ? Promise.reject(conflict) : run(),
    );
    await cluster.chat.putAll(messages(2));
    expect(await stored()).toEqual(messages(2));
  });

  it("gives up on writes that stay unprocessed, and lists them", async () => {
    processOnly((request) => (request === 1 ? 2 : 0));
    const error = await failureOf(cluster.chat.putAll(messages(3)));
    expect(error).toMatchObject({ cause: { code: "ThrottlingException" }, writtenCount: 2, uncertain: [] });
    expect(error.notWritten).toEqual([{ index: 2, write: { putRequest: { item: messages(3)[2] } } }]);
    expect(batchSizes()).toHaveLength(1 + ATTEMPTS_MAX);
  });

  it("reports a batch whose outcome is unknown, and sends no later write to its keys", async () => {
    cluster.intercept("BatchWriteItem", (_input, run, count) =>
      count === 1 ? run() : Promise.reject(unknownOutcome(0, "the leader died")),
    );
    const items = [...messages(30), { chat: "chat-0", number: 27, text: "later" }];
    const error = await failureOf(cluster.chat.putAll(items, { concurrency: 1 }));
    expect(error.message).toContain("31 writes (25 written, 1 not written, 5 uncertain)");
    expect(indexes(error.uncertain)).toEqual(range(25, 30));
    expect(indexes(error.notWritten)).toEqual([30]);
    expect(JSON.stringify(cluster.requests("BatchWriteItem"))).not.toContain("later");
  });

  it("still reports a batch's outcome as unknown if the retry of that batch is rejected", async () => {
    cluster.intercept("BatchWriteItem", async (_input, run, count) => {
      if (count > 1) throw validationError("a new index rejects one of the items");
      await run();
      throw unknownOutcome(0, "the leader died");
    });
    const error = await failureOf(cluster.chat.putAll(messages(2)));
    expect(indexes(error.uncertain)).toEqual([0, 1]);
  });

  it("reports a rejected batch without waiting for more input", async () => {
    async function* stalling() {
      yield* [...messages(24), { chat: "", number: 0 }];
      await NEVER;
    }
    const error = await failureOf(cluster.chat.putAll(stalling()));
    expect(error).toMatchObject({ cause: { code: "ValidationException" }, writtenCount: 0, uncertain: [] });
    expect(indexes(error.notWritten)).toEqual(range(0, 25));
    expect(await stored()).toEqual([]);
  });

  it("names a value that cannot be stored in its error, and lists the writes that were not made", async () => {
    const error = await failureOf(cluster.chat.putAll([...messages(26), { chat: "a", number: NaN }]));
    expect(error.message).toContain("writes[26].putRequest.item.number is NaN");
    expect(indexes(error.notWritten)).toEqual([25, 26]);
    expect(await stored()).toEqual(messages(25));
  });

  it("fails if the input throws, even though every write before that took effect", async () => {
    const cause = new Error("the file is cut off");
    function* broken() {
      yield* messages(25);
      throw cause;
    }
    expect(await failureOf(cluster.chat.putAll(broken()))).toMatchObject({ cause, writtenCount: 25 });
  });

  it("reports a missing table before it reads the input", async () => {
    const error = await failureOf(cluster.client.table("missing").putAll([{ id: 1 }]));
    expect(error).toMatchObject({ cause: { code: "ResourceNotFoundException" }, readCount: 0 });
  });
});
