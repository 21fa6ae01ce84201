// One client against three real gRPC servers, each with a fake database. The requests that each fake receives show how
// the client routes.
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import {
  ConditionalCheckFailedError,
  CoveyClient,
  CoveyError,
  UnknownOutcomeError,
  type CoveyClientOptions,
} from "../../client/index.js";
import { encodeKeyValue } from "../../core/items/key-encoding.js";
import { PartitionMap } from "../../core/partition-map.js";
import { SystemClock } from "../../core/system.js";
import { tokenOf } from "../../core/token.js";
import type { Execution } from "../node/grpc/fake-database.js";
import { nodeView, startFixture, type Fixture } from "../node/grpc/grpc-fixture.js";
import { SteppedClock } from "../node/http/stepped-clock.js";

const PARTITIONS = 8;
/** Long timeouts, so that a busy test machine does not cause retries. */
const LONG_WAIT = { attemptTimeoutMs: 60_000, requestTimeoutMs: 120_000 };

const DESCRIPTION = {
  Table: {
    TableName: "chat",
    KeySchema: [
      { AttributeName: "chat_id", KeyType: "HASH" },
      { AttributeName: "message_id", KeyType: "RANGE" },
    ],
    AttributeDefinitions: [
      { AttributeName: "chat_id", AttributeType: "S" },
      { AttributeName: "message_id", AttributeType: "N" },
    ],
  },
};

function partitionOf(chatId: string): number {
  return PartitionMap.of(PARTITIONS).of(tokenOf(encodeKeyValue("S", chatId)));
}

describe("CoveyClient", () => {
  let nodes: Fixture[];
  let clients: CoveyClient[];

  beforeEach(async () => {
    clients = [];
    nodes = await Promise.all(["a", "b", "c"].map((nodeId) => startFixture({ nodeId, shutdownGraceMs: 50 })));
    tell(1, (partition) => partition % 3);
    respondToAll(() => ({}));
  });

  afterEach(async () => {
    for (const client of clients) client.close();
    await Promise.all(nodes.map((node) => node.stop()));
  });

  /**
   * Gives every node the same topology. All nodes hold all partitions, and `leader` picks each partition's leader.
   */
  function tell(epoch: number, leader: (partition: number) => number, dead: readonly number[] = []): void {
    const topologyView = {
      clusterId: "c1",
      epoch,
      nodes: nodes.map(({ cluster, address }, i) => ({
        ...nodeView(cluster.nodeId, address),
        zone: `zone-${i}`,
        state: dead.includes(i) ? ("dead" as const) : ("alive" as const),
      })),
      partitions: Array.from({ length: PARTITIONS }, (_, partition) => ({
        replicas: nodes.map((_node, i) => nodes[(leader(partition) + i) % 3]!.cluster.nodeId),
        leader: nodes[leader(partition)]!.cluster.nodeId,
      })),
    };
    for (const { cluster } of nodes) {
      cluster.topologyView = topologyView;
      cluster.epoch = epoch;
    }
  }

  function respondToAll(respond: (execution: Execution, node: number) => unknown): void {
    nodes.forEach(({ database }, i) => {
      database.respond = (execution) =>
        execution.operation === "DescribeTable" ? DESCRIPTION : respond(execution, i);
    });
  }

  function connect(options: Partial<CoveyClientOptions> = {}): CoveyClient {
    const client = new CoveyClient({ endpoints: [nodes[0]!.address], ...LONG_WAIT, ...options });
    clients.push(client);
    return client;
  }

  const executions = (operation: string) =>
    nodes.map(({ database }) => database.executions.filter((e) => e.operation === operation));

  const chat = (chatId: string) => ({ tableName: "chat", item: { chat_id: chatId, message_id: 1 } });

  it("sends each write straight to the leader of its partition", async () => {
    const client = connect();
    const chatIds = Array.from({ length: 60 }, (_, i) => `chat-${i}`);
    await Promise.all(chatIds.map((chatId) => client.putItem(chat(chatId))));
    executions("PutItem").forEach((executed, node) => {
      const expected = chatIds.filter((chatId) => partitionOf(chatId) % 3 === node);
      const received = executed.map(({ input }) => (input["Item"] as { chat_id: { S: string } }).chat_id.S);
      expect(received.sort()).toEqual(expected.sort());
    });
    expect(executions("DescribeTable").flat().length).toBe(1);
  });

  it("sends strong reads and queries to the leader, and spreads eventual reads over the replicas", async () => {
    const client = connect();
    const key = { chat_id: "x", message_id: 1 };
    const leader = partitionOf("x") % 3;
    for (let i = 0; i < 6; i++) {
      await client.getItem({ tableName: "chat", key, consistentRead: true });
      await client.query({
        tableName: "chat",
        keyConditionExpression: "#c = :c AND message_id > :m",
        expressionAttributeNames: { "#c": "chat_id" },
        expressionAttributeValues: { ":c": "x", ":m": 0 },
        consistentRead: true,
      });
    }
    expect(executions("GetItem").map((e) => e.length)).toEqual([0, 1, 2].map((i) => (i === leader ? 6 : 0)));
    expect(executions("Query").map((e) => e.length)).toEqual([0, 1, 2].map((i) => (i === leader ? 6 : 0)));
    for (const { database } of nodes) database.executions.length = 0;
    for (let i = 0; i < 6; i++) await client.getItem({ tableName: "chat", key });
    expect(executions("GetItem").map((e) => e.length)).toEqual([2, 2, 2]);
  });

  describe("with a zone", () => {
    const get = { tableName: "chat", key: { chat_id: "x", message_id: 1 } };
    /** Its timers run, but no request seems slow, however busy the machine is. */
    const clock = Object.assign(new SystemClock(), { monotonicMs: () => 0 });

    /** Sends 30 requests, and returns how many each zone received. */
    async function spread(operation: string, send: () => Promise<unknown>): Promise<number[]> {
      for (const { database } of nodes) database.executions.length = 0;
      for (let i = 0; i < 30; i++) await send();
      return executions(operation).map(({ length }) => length);
    }

    it.each([
      [undefined, [10, 10, 10]],
      ["unknown", [10, 10, 10]],
      ["zone-1", [0, 30, 0]],
    ])("spreads eventual reads from the zone %s as %j", async (zone, counts) => {
      const client = connect({ zone, clock });
      expect(await spread("GetItem", () => client.getItem(get))).toEqual(counts);
      expect(await spread("Scan", () => client.scan({ tableName: "chat" }))).toEqual(counts);
    });

    it("still sends writes and strong reads to the leader", async () => {
      tell(2, () => 2);
      const client = connect({ zone: "zone-1", clock });
      expect(await spread("PutItem", () => client.putItem(chat("x")))).toEqual([0, 0, 30]);
      expect(await spread("GetItem", () => client.getItem({ ...get, consistentRead: true }))).toEqual([
        0, 0, 30,
      ]);
    });

    it("follows a stream at its own node, and in another zone if that node keeps refusing", async () => {
      const asked: number[] = [];
      respondToAll((_, node) => {
        asked.push(node);
        throw new CoveyError(node === 1 ? "ThrottlingException" : "ResourceNotFoundException", "refused");
      });
      const streamArn = "arn:aws:dynamodb:local:000000000000:table/chat/stream/2026-01-01T00:00:00.000";
      const pages = connect({ zone: "zone-1", clock }).followStream({ streamArn });
      await expect(pages.next()).rejects.toMatchObject({ code: "ResourceNotFoundException" });
      expect(asked[0]).toBe(1);
    });

    it("uses the other zones if its own node is dead", async () => {
      tell(2, () => 0, [1]);
      const client = connect({ zone: "zone-1", clock });
      expect(await spread("GetItem", () => client.getItem(get))).toEqual([15, 0, 15]);
    });

    it.each([
      ["ThrottlingException", [10, 10, 10]],
      ["ServiceUnavailable", [10, 10, 10]],
      ["ValidationException", [0, 30, 0]],
    ] as const)("after one %s from its own node, spreads reads as %j", async (code, counts) => {
      const client = connect({
        zone: "zone-1",
        clock,
        retryPolicy: { attemptsMax: 1, delayMsMin: 1, delayMsMax: 1 },
      });
      respondToAll(() => Promise.reject(new CoveyError(code, "refused")));
      await expect(client.getItem(get)).rejects.toMatchObject({ code });
      respondToAll(() => ({}));
      expect(await spread("GetItem", () => client.getItem(get))).toEqual(counts);
    });
  });

  it("reads its own write even if a split has just moved the key to a new partition (L18)", async () => {
    const client = connect();
    const parent = partitionOf("x");
    const token = tokenOf(encodeKeyValue("S", "x"));
    const holder = PartitionMap.of(PARTITIONS, 4 * PARTITIONS).of(token);
    expect(holder).not.toBe(parent);
    const write = async (partition: number, index: number) => {
      respondToAll(({ context }) => (context.session!.wrote(partition, index), {}));
      await client.putItem(chat("x"));
    };
    /** Returns the partition count that a read names, and its positions in the parent and the child. */
    const read = async () => {
      let told: unknown;
      respondToAll(({ context: { session } }) => {
        told = [session!.partitionCount, session!.writtenTo(parent), session!.writtenTo(holder)];
        return {};
      });
      await client.getItem({ tableName: "chat", key: { chat_id: "x", message_id: 1 } });
      return told;
    };
    await write(parent, 5);
    expect(await read()).toEqual([PARTITIONS, 5, 0]);
    await write(holder, 7);
    expect(await read()).toEqual([0, 5, 0]);
    // Replies still name the old epoch, so only the unknown partition makes the client ask.
    for (const { cluster } of nodes) {
      const view = cluster.topologyView!;
      cluster.foundedWith = PARTITIONS;
      cluster.topologyView = { ...view, epoch: 2, partitions: Array(4).fill(view.partitions).flat() };
    }
    await expect.poll(read, { timeout: 5_000 }).toEqual([4 * PARTITIONS, 0, 7]);
  });

  it("converts items to attribute values and back", async () => {
    const client = connect();
    let stored: unknown;
    respondToAll(({ operation, input }) => {
      if (operation === "PutItem") stored = input["Item"];
      return operation === "GetItem" ? { Item: stored } : {};
    });
    const item = {
      chat_id: "x",
      message_id: 12345678901234567890n,
      bytes: Uint8Array.of(1, 2),
      tags: new Set(["a", "b"]),
      nested: { list: [1, "two", null, true] },
    };
    await client.putItem({ tableName: "chat", item });
    expect(stored).toEqual({
      chat_id: { S: "x" },
      message_id: { N: "12345678901234567890" },
      bytes: { B: "AQI=" },
      tags: { SS: ["a", "b"] },
      nested: { M: { list: { L: [{ N: "1" }, { S: "two" }, { NULL: true }, { BOOL: true }] } } },
    });
    const response = await client.getItem({ tableName: "chat", key: { chat_id: "x", message_id: 1 } });
    expect(response.item).toEqual(item);
  });

  it("passes the values of a statement as parameters, and reads all its pages", async () => {
    const client = connect();
    respondToAll(({ input }) =>
      input["NextToken"] === undefined
        ? { Items: [{ id: { N: "1" } }], NextToken: "more" }
        : { Items: [{ id: { N: "2" } }] },
    );
    const found = await client.sql`SELECT id FROM chat WHERE chat_id = ${"it's"} AND message_id > ${0}`;
    expect(found).toEqual([{ id: 1 }, { id: 2 }]);
    const request = {
      Statement: "SELECT id FROM chat WHERE chat_id = ? AND message_id > ?",
      Parameters: [{ S: "it's" }, { N: "0" }],
    };
    const inputs = executions("ExecuteStatement").flatMap((executed) => executed.map(({ input }) => input));
    expect(inputs).toHaveLength(2);
    expect(inputs).toEqual(expect.arrayContaining([request, { ...request, NextToken: "more" }]));
  });

  it("sends and returns DynamoDB JSON without conversion when called through raw()", async () => {
    const client = connect();
    respondToAll(({ input }) => ({ Attributes: input["Item"] }));
    const item = { chat_id: { S: "x" }, message_id: { N: "1.50" } };
    expect(await client.raw("PutItem", { TableName: "chat", Item: item })).toEqual({ Attributes: item });
  });

  it("throws a dedicated error class, with the item, when a condition fails", async () => {
    const client = connect();
    respondToAll(() => {
      throw new CoveyError("ConditionalCheckFailedException", "The conditional request failed", {
        details: { Item: { chat_id: { S: "x" }, n: { N: "5" } } },
      });
    });
    const error = await client.putItem(chat("x")).catch((thrown: unknown) => thrown);
    expect(error).toBeInstanceOf(ConditionalCheckFailedError);
    expect(error).toMatchObject({ code: "ConditionalCheckFailedException", outcome: "none" });
    expect((error as ConditionalCheckFailedError).item).toEqual({ chat_id: "x", n: 5 });
    expect(executions("PutItem").flat().length).toBe(1);
  });

  it("repeats a write of unknown outcome with the same operation id", async () => {
    const client = connect();
    let failures = 2;
    respondToAll(() => {
      if (failures-- > 0) throw new CoveyError("InternalServerError", "lost", { outcome: "unknown" });
      return {};
    });
    await client.putItem(chat("x"));
    await client.putItem(chat("x"));
    const ids = executions("PutItem")
      .flat()
      .map(({ context }) => context.operationId);
    expect(ids.length).toBe(4);
    expect(new Set(ids).size).toBe(2);
  });

  it("reports an unknown outcome when it runs out of attempts and one may have taken effect", async () => {
    const client = connect({ retryPolicy: { attemptsMax: 2, delayMsMin: 1, delayMsMax: 1 } });
    let attempt = 0;
    respondToAll(() => {
      throw attempt++ === 0
        ? new CoveyError("InternalServerError", "lost", { outcome: "unknown" })
        : new CoveyError("ServiceUnavailable", "no quorum");
    });
    const error = await client.putItem(chat("x")).catch((thrown: unknown) => thrown);
    expect(error).toBeInstanceOf(UnknownOutcomeError);
    expect(error).toMatchObject({ outcome: "unknown" });
  });

  it("marks an attempt as a retry only if an earlier one may have taken effect (R11)", async () => {
    const client = connect({ retryPolicy: { attemptsMax: 4, delayMsMin: 1, delayMsMax: 1 } });
    const failures = [
      new CoveyError("ThrottlingException", "an index is behind"),
      new CoveyError("InternalServerError", "lost", { outcome: "unknown" }),
      new CoveyError("ThrottlingException", "an index is behind"),
    ];
    const retries: unknown[] = [];
    respondToAll(({ context }) => {
      retries.push(context.retry);
      const failure = failures.shift();
      if (failure !== undefined) throw failure;
      return {};
    });
    await client.putItem(chat("x"));
    expect(retries).toEqual([false, false, true, true]);
  });

  it("reports a throttled write as not applied, or as possibly applied if the caller supplied an idempotency id it may have used before (R11)", async () => {
    const client = connect({ requestsInFlightMax: 0 });
    const refusal = (options?: object) =>
      client.putItem(chat("x"), options).catch((thrown: unknown) => thrown);
    expect(await refusal()).toMatchObject({ code: "ThrottlingException", outcome: "none" });
    expect(await refusal({ operationId: "mine" })).toBeInstanceOf(UnknownOutcomeError);
  });

  it("does not retry a CreateTable that may have succeeded", async () => {
    const client = connect();
    respondToAll(() => {
      throw new CoveyError("InternalServerError", "lost", { outcome: "unknown" });
    });
    const made = client.createTable({
      tableName: "chat",
      attributeDefinitions: [{ attributeName: "id", attributeType: "S" }],
      keySchema: [{ attributeName: "id", keyType: "HASH" }],
    });
    await expect(made).rejects.toBeInstanceOf(UnknownOutcomeError);
    expect(executions("CreateTable").flat().length).toBe(1);
  });

  it("fails over to the other nodes when one dies", async () => {
    const client = connect({ endpoints: nodes.map(({ address }) => address) });
    const chatIds = Array.from({ length: 30 }, (_, i) => `chat-${i}`);
    await Promise.all(chatIds.map((chatId) => client.putItem(chat(chatId))));
    const begun = Promise.all(chatIds.map((chatId) => client.putItem(chat(chatId))));
    await nodes[1]!.server.stop();
    tell(2, (partition) => (partition % 2) * 2, [1]);
    await begun;
    await Promise.all(chatIds.map((chatId) => client.putItem(chat(chatId))));
  });

  it("learns of a new partition leader from a reply, and reloads the topology when its version changes", async () => {
    const client = connect();
    await client.putItem(chat("x"));
    const partition = partitionOf("x");
    const [before, after, last] = [partition % 3, (partition + 1) % 3, (partition + 2) % 3];
    tell(1, () => after);
    await client.putItem(chat("x"));
    await client.putItem(chat("x"));
    const counts = () => executions("PutItem").map((e) => e.length);
    expect([counts()[before], counts()[after], counts()[last]]).toEqual([2, 1, 0]);
    tell(2, () => last);
    const strongRead = () =>
      client.getItem({ tableName: "chat", key: { chat_id: "x", message_id: 1 }, consistentRead: true });
    await expect
      .poll(async () => (await strongRead(), executions("GetItem")[last]!.length))
      .toBeGreaterThan(0);
  });

  it("waits for a cluster that is not formed yet", async () => {
    for (const { cluster } of nodes) cluster.topologyView = undefined;
    const client = connect();
    const put = client.putItem(chat("x"));
    setTimeout(() => tell(1, (partition) => partition % 3), 50);
    await put;
  });

  it("fails a write, and reports it as not applied, when no node can be reached", async () => {
    const client = connect({ endpoints: ["127.0.0.1:1"], requestTimeoutMs: 300, attemptTimeoutMs: 100 });
    const error = await client.putItem(chat("x")).catch((thrown: unknown) => thrown);
    const message = expect.stringMatching(/^no node responds at 127\.0\.0\.1:1 \(.*ECONNREFUSED/);
    expect(error).toMatchObject({ code: "ServiceUnavailable", outcome: "none", message });
  });

  it("tries another node when one does not respond", async () => {
    const client = connect({ attemptTimeoutMs: 100 });
    const leader = partitionOf("x") % 3;
    respondToAll((_execution, node) => (node === leader ? new Promise(() => {}) : {}));
    await client.putItem(chat("x"));
    const asked = executions("PutItem").map((executed) => executed.length > 0);
    expect(asked[leader]).toBe(true);
    expect(asked.filter(Boolean).length).toBeGreaterThan(1);
  });

  it("immediately throttles requests beyond its limit on pending requests", async () => {
    const client = connect({ requestsInFlightMax: 3 });
    await client.putItem(chat("x"));
    const results = await Promise.allSettled(Array.from({ length: 5 }, () => client.putItem(chat("x"))));
    expect(results.filter(({ status }) => status === "fulfilled").length).toBe(3);
    for (const result of results.slice(3)) {
      expect(result).toMatchObject({ reason: { code: "ThrottlingException", outcome: "none" } });
    }
  });

  it("queues calls beyond its concurrency limit, and still completes them all", async () => {
    const client = connect({ callsInFlightMax: 4 });
    let running = 0;
    let most = 0;
    respondToAll(async ({ operation }) => {
      if (operation !== "PutItem") return {};
      most = Math.max(most, ++running);
      await new Promise((resolve) => setImmediate(resolve));
      running--;
      return {};
    });
    await Promise.all(Array.from({ length: 100 }, () => client.putItem(chat("x"))));
    expect(most).toBeLessThanOrEqual(4);
  });

  it("throttles a call that has spent half of its timeout in the queue, instead of sending it", async () => {
    const clock = new SteppedClock();
    const retryPolicy = { attemptsMax: 1, delayMsMin: 1, delayMsMax: 1 };
    const client = connect({ callsInFlightMax: 2, clock, retryPolicy });
    await client.putItem(chat("x"));
    const held: (() => void)[] = [];
    respondToAll(() => (held.length < 2 ? new Promise((resolve) => held.push(() => resolve({}))) : {}));
    const [first, second, late] = [1, 2, 3].map(() => client.putItem(chat("x")));
    await expect.poll(() => held.length, { timeout: 10_000 }).toBe(2);
    clock.pass(LONG_WAIT.attemptTimeoutMs / 2 + 1);
    held[0]!();
    await expect(late).rejects.toMatchObject({ code: "ThrottlingException", outcome: "none" });
    held[1]!();
    await Promise.all([first, second]);
  });

  it("iterates over the pages of a result", async () => {
    const client = connect();
    respondToAll(({ input }) => {
      const start = input["ExclusiveStartKey"] as { message_id: { N: string } } | undefined;
      const first = start ? Number(start.message_id.N) + 1 : 0;
      const page = [first, first + 1].map((n) => ({ chat_id: { S: "x" }, message_id: { N: `${n}` } }));
      return { Items: page, Count: 2, ScannedCount: 2, ...(first < 4 && { LastEvaluatedKey: page[1] }) };
    });
    const seen: unknown[] = [];
    for await (const page of client.paginateScan({ tableName: "chat" })) {
      seen.push(...page.items!.map((item) => item["message_id"]));
    }
    expect(seen).toEqual([0, 1, 2, 3, 4, 5]);
  });

  it("fails pending requests when it is closed, and rejects new ones", async () => {
    const client = connect();
    await client.getItem({ tableName: "chat", key: { chat_id: "x", message_id: 1 } });
    respondToAll(() => new Promise(() => {}));
    const pending = client.putItem(chat("x")).catch((thrown: unknown) => thrown);
    await expect.poll(() => executions("PutItem").flat().length).toBe(1);
    client.close();
    expect(await pending).toBeInstanceOf(UnknownOutcomeError);
    await expect(client.putItem(chat("x"))).rejects.toBeInstanceOf(CoveyError);
  });
});
