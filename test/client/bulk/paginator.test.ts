import { beforeEach, describe, expect, it } from "vitest";
import { CoveyError, ScanSegmentError } from "../../../client/index.js";
import { throttled } from "../../../core/errors.js";
import {
  collect,
  gate,
  messages,
  NEVER,
  ScriptedCluster,
  sortedNumbers,
  type Message,
} from "../scripted-cluster.js";

const cluster = new ScriptedCluster();
const ALL = messages(40, 10);
beforeEach(() => cluster.chat.putAll(ALL).then(() => undefined));

describe("a paginator", () => {
  it("continues past empty pages of a query", async () => {
    const pages = cluster.chat.paginateQuery({
      keyConditionExpression: "chat = :chat",
      filterExpression: "attribute_exists(#text)",
      expressionAttributeNames: { "#text": "text" },
      expressionAttributeValues: { ":chat": "chat-0" },
      limit: 2,
    });
    const last = { chat: "chat-0", number: 99, text: "last" };
    await cluster.chat.put(last);
    expect((await collect(pages)).map(({ count }) => count)).toEqual([0, 0, 1]);
    expect(await collect(pages.items())).toEqual([last]);
  });

  it("reads all pages of a PartiQL statement", async () => {
    const pages = cluster.client.paginateExecuteStatement({ statement: "SELECT * FROM chat", limit: 15 });
    expect(await collect(pages.items())).toHaveLength(40);
    expect(cluster.requests("ExecuteStatement")).toHaveLength(3);
  });

  it("requests only the pages that the loop asks for", async () => {
    const items = cluster.chat.paginateScan({ limit: 2 }).items();
    await cluster.settle();
    expect(cluster.requests("Scan")).toHaveLength(0);
    let count = 0;
    for await (const item of items) if (item && ++count === 3) break;
    await cluster.settle();
    expect(cluster.requests("Scan")).toHaveLength(2);
  });

  it("throws the abort signal's reason if it is aborted in the middle of a page", async () => {
    const abort = new AbortController();
    const items = cluster.chat.paginateScan({}, { signal: abort.signal }).items();
    await items.next();
    abort.abort("enough");
    await expect(items.next()).rejects.toBe("enough");
  });

  it("does not wait for or retry a request after an abort", async () => {
    const slow = gate();
    cluster.intercept("Scan", () => slow.opened.then(() => Promise.reject(throttled("test"))));
    const abort = new AbortController();
    const reading = collect(cluster.chat.paginateScan({}, { signal: abort.signal }));
    await expect.poll(() => cluster.requests("Scan")).toHaveLength(1);
    abort.abort("enough");
    await expect(reading).rejects.toBe("enough");
    slow.open();
    await cluster.settle();
    expect(cluster.requests("Scan")).toHaveLength(1);
  });
});

describe("a parallel scan", () => {
  it.each([1, 3, 20])("yields every item once with concurrency %i", async (concurrency) => {
    const pages = cluster.chat.paginateParallelScan({ totalSegments: 7, limit: 3 }, { concurrency });
    expect(sortedNumbers(await collect(pages.items()))).toEqual(sortedNumbers(ALL));
  });

  it("fetches only one page ahead per active segment, and no more once the caller stops iterating", async () => {
    for await (const page of cluster.chat.paginateParallelScan(
      { totalSegments: 5, limit: 1 },
      { concurrency: 3 },
    )) {
      await cluster.settle();
      if (page) break;
    }
    await cluster.settle();
    expect(
      cluster
        .requests("Scan")
        .map((input) => input["Segment"])
        .sort(),
    ).toEqual([0, 1, 2]);
  });

  it("reports a failed segment and where to resume it", async () => {
    cluster.intercept("Scan", (input, run) => {
      if (input["Segment"] === 0) return NEVER;
      return input["ExclusiveStartKey"]
        ? Promise.reject(new CoveyError("AccessDeniedException", "no"))
        : run();
    });
    const seen: Message[] = [];
    const reading = async () => {
      for await (const item of cluster.chat.paginateParallelScan({ totalSegments: 2, limit: 1 }).items())
        seen.push(item);
    };
    const error = await reading().catch((thrown: unknown) => thrown);
    expect(error).toBeInstanceOf(ScanSegmentError);
    expect(seen).toHaveLength(1);
    expect(error).toMatchObject({ code: "AccessDeniedException", segment: 1, exclusiveStartKey: seen[0] });
  });

  it("throws the abort signal's reason if it is aborted while waiting for a response", async () => {
    const abort = new AbortController();
    cluster.intercept("Scan", () => (abort.abort("enough"), NEVER));
    const pages = cluster.chat.paginateParallelScan({ totalSegments: 2 }, { signal: abort.signal });
    await expect(collect(pages)).rejects.toBe("enough");
  });

  it("rejects a segment count or a concurrency of zero", () => {
    expect(() => cluster.chat.paginateParallelScan({ totalSegments: 0 })).toThrow(RangeError);
    expect(() => cluster.chat.paginateParallelScan({ totalSegments: 2 }, { concurrency: 0 })).toThrow(
      RangeError,
    );
  });
});
