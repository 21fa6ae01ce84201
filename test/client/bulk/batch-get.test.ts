import { describe, expect, it, onTestFinished, vi } from "vitest";
import { ATTEMPTS_MAX, collect, messages, NEVER, ScriptedCluster } from "../scripted-cluster.js";

const cluster = new ScriptedCluster();

describe("batchGetAll, the client helper that reads any number of keys in batches", () => {
  it("yields one result per key in order, for missing, repeated and unprocessed keys too", async () => {
    await cluster.chat.putAll(messages(120, 7));
    cluster.intercept("BatchGetItem", async (input, run) => {
      const { chat } = input["RequestItems"] as { chat: { Keys: object[] } };
      const Keys = chat.Keys.splice(30);
      return { ...(await run()), UnprocessedKeys: Keys.length > 0 ? { chat: { Keys } } : {} };
    });
    const keys = messages(130, 7)
      .reverse()
      .flatMap((key) => [key, { ...key }]);
    expect(await collect(cluster.chat.getAll(keys))).toEqual(
      keys.map((key) => ({ key, item: key.number < 120 ? key : undefined })),
    );
  });

  it("requests no further batches once the caller stops iterating", async () => {
    for await (const result of cluster.chat.getAll(messages(500), { consistentRead: true }))
      if (result) break;
    await cluster.settle();
    expect(cluster.requests("BatchGetItem")).toMatchObject([
      { RequestItems: { chat: { ConsistentRead: true } } },
    ]);
  });

  it("stops when it is aborted while it waits for the next key", async () => {
    const abort = new AbortController();
    async function* stalling() {
      yield* messages(1);
      setImmediate(() => abort.abort("enough"));
      await NEVER;
    }
    await expect(collect(cluster.chat.getAll(stalling(), { signal: abort.signal }))).rejects.toBe("enough");
  });

  it("closes the iterator of keys when the caller stops iterating, even after an abort", async () => {
    const abort = new AbortController();
    const keys = (function* () {
      yield* messages(500);
    })();
    for await (const result of cluster.chat.getAll(keys, { signal: abort.signal })) {
      abort.abort();
      if (result) break;
    }
    await cluster.settle();
    expect(keys.next().done).toBe(true);
  });

  it("does not arm a timer with an infinite delay when timeoutMs is Infinity", async () => {
    const timers = vi.spyOn(globalThis, "setTimeout");
    onTestFinished(() => timers.mockRestore());
    await collect(cluster.chat.getAll(messages(1), { timeoutMs: Infinity }));
    // Node.js would fire such a timer after 1 ms, and so fail the attempt.
    expect(timers.mock.calls.map(([, delayMs]) => delayMs)).not.toContain(Infinity);
  });

  it("throws instead of reporting unprocessed keys as missing", async () => {
    cluster.intercept("BatchGetItem", (input) => ({ Responses: {}, UnprocessedKeys: input["RequestItems"] }));
    await expect(collect(cluster.chat.getAll(messages(1)))).rejects.toMatchObject({
      code: "ThrottlingException",
    });
    expect(cluster.requests("BatchGetItem")).toHaveLength(ATTEMPTS_MAX);
  });

  it("throws instead of reporting items as missing if the projection omits the key", async () => {
    const keys = [{ chat: "a", number: 1 }];
    await cluster.chat.putAll(keys);
    const results = cluster.client.batchGetAll({ tableName: "chat", keys, projectionExpression: "chat" });
    await expect(collect(results)).rejects.toThrow("projectionExpression must include chat and number");
  });
});
