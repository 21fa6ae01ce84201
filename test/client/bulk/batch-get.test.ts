import { describe, expect, it } from "vitest";
import { ATTEMPTS_MAX, collect, messages, ScriptedCluster } from "../scripted-cluster.js";

const cluster = new ScriptedCluster();

describe("batchGetAll", () => {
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

  it("reads only the batches that the loop asks for", async () => {
    for await (const result of cluster.chat.getAll(messages(500), { consistentRead: true }))
      if (result) break;
    await cluster.settle();
    expect(cluster.requests("BatchGetItem")).toMatchObject([
      { RequestItems: { chat: { ConsistentRead: true } } },
    ]);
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
