/**
 * One user sends requests that are small but costly, or fills a shared pool, and another must not suffer (S23, V10). Waits are
 * measured in the nodes' CPU time, which does not grow on a busy machine.
 */
import { setTimeout as sleep } from "node:timers/promises";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { createUser } from "../../../bench/cluster/bench-user.js";
import { createTableInput } from "../../../bench/load/items.js";
import { LOADS, nearItemRequests, setUpRequests, TABLES, type Load } from "../../../bench/overload/loads.js";
import { cpuMicrosecondsOf } from "../../../bench/profile/process-use.js";
import { randomVector, searchInput, tableInput, vectorItem } from "../../../bench/vectors/requests.js";
import { Connection } from "../../../cli/connection.js";
import { CoveyClient } from "../../../client/index.js";
import { V8_FLAGS } from "../../../node/v8-flags.js";
import { needs } from "../../harness/requirements.js";
import type { LocalNodesOptions } from "../../support/local-nodes.js";
import { useNodes } from "../support/use-nodes.js";
import { until } from "../support/waiting.js";

const WAIT_CPU_MS_MAX = 500;
/** The light user sends requests until a node has used this much CPU time. */
const LOAD_CPU_MS = 2_000;
const ALLOW_ALL = {
  Version: "2012-10-17",
  Statement: { Effect: "Allow", Action: "dynamodb:*", Resource: "*" },
};

function send(client: CoveyClient, [operation, input]: [string, object]): Promise<unknown> {
  return client.raw(operation, { ...input });
}

function useTenants(options: LocalNodesOptions) {
  const nodes = useNodes({ security: "full", nodeFlags: V8_FLAGS, ...options });
  const clients = {} as Record<"heavy" | "light", CoveyClient>;
  let connection: Connection;
  beforeAll(async () => {
    connection = Connection.of({ clusterSecretFile: nodes().secretFile }, { COVEY_TLS: "true" });
    const { ca } = await connection.settings();
    const httpAddresses = nodes().http.map((url) => new URL(url).host);
    for (const name of ["heavy", "light"] as const) {
      const credentials = await createUser({ connection, httpAddresses }, name, ALLOW_ALL);
      clients[name] = new CoveyClient({
        endpoints: nodes().grpc,
        tls: { ca: ca! },
        credentials,
        attemptTimeoutMs: 10_000,
        retryPolicy: { attemptsMax: 1, delayMsMin: 1, delayMsMax: 1 },
      });
    }
  });
  afterAll(() => Object.values(clients).forEach((client) => client.close()));

  /** Returns a function that tells the CPU time since this call, of the node that has used most. */
  const cpuSince = (): (() => number) => {
    const now = (): number[] => nodes().grpc.map((_, i) => cpuMicrosecondsOf([nodes().pid(i)]) / 1_000);
    const before = now();
    return () => Math.max(...now().map((ms, i) => ms - before[i]!));
  };
  return {
    clients,
    async metric(name: string): Promise<number> {
      const address = new URL(nodes().admin[0]!).host;
      const { text } = await connection.send({ address, path: "/metrics", service: "covey" });
      return Number(new RegExp(`^${name} (\\S+)$`, "m").exec(text)![1]);
    },
    /** Resolves to the most CPU time that a request of the light user has waited through. Rejects if one fails. */
    async longestWaitBeside(load: Load, concurrency: number): Promise<number> {
      let isDone = false;
      onTestFinished(() => void (isDone = true));
      const repeat = async (i: number): Promise<void> => {
        // Its requests fail or are throttled.
        while (!isDone) await send(clients.heavy, load.request(i % load.count)).catch(() => sleep(50));
      };
      for (let i = 0; i < concurrency; i++) void repeat(i);
      let longestMs = 0;
      const loadMs = cpuSince();
      for (let i = 0; loadMs() < LOAD_CPU_MS; i++) {
        const waitedMs = cpuSince();
        await send(clients.light, LOADS.quiet.request(i % LOADS.quiet.count));
        longestMs = Math.max(longestMs, waitedMs());
        await sleep(20);
      }
      return longestMs;
    },
  };
}

describe.each([1, 3])("on %i nodes", needs("linux"), (count) => {
  const tenants = useTenants({ count });
  const { clients } = tenants;
  beforeAll(async () => {
    // The items with a text serve only other loads.
    for (const [operation, input] of setUpRequests())
      if (!("text" in ((input["Item"] ?? {}) as object))) await clients.heavy.raw(operation, input);
  });

  it("writes whose conditions use up their work budget do not hold up another user", async () => {
    await expect(send(clients.heavy, LOADS.condition.request(0))).rejects.toThrow("too much work");
    expect(await tenants.longestWaitBeside(LOADS.condition, 64)).toBeLessThan(WAIT_CPU_MS_MAX);
  });
});

describe("with little memory for vectors", needs("linux"), () => {
  const tenants = useTenants({ count: 1, flags: ["--vector-memory", "2MiB"] });
  const { clients } = tenants;

  it("a user that has filled vectorMemory does not make another one search from disk", async () => {
    const rowScans = (): Promise<number> => tenants.metric("covey_vector_row_scans_total");
    const fillAndSearch = async (client: CoveyClient, table: string): Promise<void> => {
      await client.raw("CreateTable", tableInput(table, ["COSINE"]));
      const puts = Array.from({ length: 25 }, (_, i) => ({ PutRequest: { Item: vectorItem(i) } }));
      await client.raw("BatchWriteItem", { RequestItems: { [table]: puts } });
      const input = { ...searchInput({ table, distance: "COSINE" }, randomVector(0)), TopK: 25 };
      await until("the index has all items", async () => {
        const { SearchResults } = (await client.raw("SearchVectors", input)) as { SearchResults: unknown[] };
        return SearchResults.length === 25;
      });
    };
    for (let i = 0; (await rowScans()) === 0; i++) await fillAndSearch(clients.heavy, `heavy${i}`);
    const before = await rowScans();
    await fillAndSearch(clients.light, "light");
    expect(await rowScans()).toBe(before);
  });
});

describe("with large, equally near rows", needs("linux"), () => {
  const tenants = useTenants({ count: 1 });
  const { clients } = tenants;

  it("a burst of costly searches after cheap ones does not hold up another user", async () => {
    await clients.light.raw("CreateTable", { ...createTableInput, TableName: TABLES.quiet });
    for (const [operation, input] of nearItemRequests()) await clients.heavy.raw(operation, input);
    // The first ones may time out while the index loads.
    const isServed = (): Promise<boolean> =>
      send(clients.heavy, LOADS.cheapSearch.request()).then(
        () => true,
        () => false,
      );
    for (let i = 0; i < 20; i++) await until("a cheap search is served", isServed);
    expect(await tenants.longestWaitBeside(LOADS.nearSearch, 250)).toBeLessThan(WAIT_CPU_MS_MAX);
  });
});
