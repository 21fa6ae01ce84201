/**
 * Goal: no handler runs for a principal without the route's permission, however the request is spelled, and changes reach
 * the audit log. Method: a real gate and server, with handlers that only record that they ran.
 */
import { describe, expect, it } from "vitest";
import { administratorOf } from "../../../access/identities/principals.js";
import type { Credentials } from "../../../core/signature.js";
import type { AdminHandlers } from "../../../node/admin/admin-handlers.js";
import { ADMIN_ROUTES, type RouteName } from "../../../node/admin/api/routes.js";
import { TABLES } from "../../support/policies.js";
import { RawClient } from "../http/raw-client.js";
import { TestGate } from "../security/gate/test-gate.js";
import { startAdminServer } from "./admin-fixture.js";

const ACTIONS = ["Read", "ChangeTopology", "RecoverUnsafely", "ManageKeys", "Administer"] as const;

interface Expected {
  /** Absent for public routes. */
  readonly action?: (typeof ACTIONS)[number];
  readonly input?: object;
  readonly audit?: "call" | "body";
  /** What the log has in place of the body. */
  readonly logged?: object;
  /** What the caller needs besides the action: to be the administrator, or this action on the table. */
  readonly also?: "administrator" | `dynamodb:${string}`;
}

/**
 * The expected permission for each route. It is deliberately not derived from the route table, so that weakening a
 * permission there fails this test.
 */
const EXPECTED: Record<RouteName, Expected> = {
  liveness: {},
  readiness: {},
  majorityReadiness: {},
  metrics: {},
  authentication: {},
  status: { action: "Read" },
  load: { action: "Read" },
  nodes: { action: "Read" },
  history: { action: "Read", input: {} },
  partitions: { action: "Read" },
  tables: { action: "Read" },
  events: { action: "Read", input: {} },
  hot: { action: "Read" },
  heat: { action: "Read", input: {} },
  locate: { action: "Read", input: { table: "t", key: "k" } },
  backupStatus: { action: "Read" },
  adoptStore: { action: "Administer", input: { forgetBackups: true }, audit: "call" },
  skipLastBackup: { action: "Administer", input: { table: "Orders", tableId: "id" }, audit: "body" },
  cancelJob: { action: "Administer", input: { id: "id" }, audit: "body" },
  regions: { action: "Read" },
  subscriptions: { action: "Read" },
  linkRegion: {
    action: "Administer",
    input: {
      region: "b",
      accountId: "1",
      clusterId: "c",
      urls: ["https://u:secret@b/secret", "secret"],
      credentials: { accessKeyId: "A", secretAccessKey: "secret" },
    },
    audit: "body",
    logged: { region: "b", urls: ["https://b", "invalid"], clusterId: "c", accessKeyId: "A" },
    also: "administrator",
  },
  checkLink: { action: "Read", input: { region: "b" } },
  unlinkRegion: { action: "Administer", input: { region: "b" }, audit: "body" },
  globalWait: { action: "Administer", input: { table: "t", timeoutMs: 0 } },
  globalFreeze: { action: "Administer", input: { table: "t" }, audit: "body" },
  globalThaw: { action: "Administer", input: { table: "t" }, audit: "body" },
  globalResync: { action: "Administer", input: { table: "t" }, audit: "body", also: "dynamodb:changeItems" },
  globalRemove: { action: "Administer", input: { table: "t", region: "b" }, audit: "body" },
  topology: { action: "Read" },
  drain: { action: "ChangeTopology", input: {}, audit: "body" },
  undrain: { action: "ChangeTopology", input: {}, audit: "body" },
  drainMember: { action: "ChangeTopology", input: { node: "a", draining: true }, audit: "body" },
  plan: { action: "ChangeTopology", input: { change: "rebalance" } },
  commit: { action: "ChangeTopology", input: { change: "rebalance", planId: "1" }, audit: "body" },
  planSplit: { action: "ChangeTopology", input: {} },
  startSplit: { action: "ChangeTopology", input: { basedOn: 1 }, audit: "body" },
  cancelSplit: { action: "ChangeTopology", input: {}, audit: "body" },
  balancing: { action: "Read" },
  pauseBalancing: { action: "ChangeTopology", input: {}, audit: "body" },
  resumeBalancing: { action: "ChangeTopology", input: {}, audit: "body" },
  cancel: { action: "ChangeTopology", input: {}, audit: "body" },
  finishUpgrade: { action: "ChangeTopology", input: { version: 1 }, audit: "body" },
  planRecovery: { action: "RecoverUnsafely", input: { lost: ["a"] } },
  commitRecovery: {
    action: "RecoverUnsafely",
    input: { lost: ["a"], planId: "1", confirmation: "yes" },
    audit: "body",
  },
  secret: { action: "ManageKeys" },
  rewrap: { action: "ManageKeys", input: {}, audit: "call" },
  endLinks: { action: "Administer", input: {}, audit: "call" },
  rotateKey: { action: "ManageKeys", input: { table: "t" }, audit: "body" },
  reseal: { action: "ManageKeys", input: { table: "t" }, audit: "body", also: "dynamodb:readItems" },
  verifyBackup: { action: "Administer", input: { table: "t" }, audit: "body" },
  verification: { action: "Read", input: { id: "1" } },
  planRestore: { action: "Administer", input: {} },
  restoreItems: {
    action: "Administer",
    input: { table: "t", backupArn: "a" },
    audit: "body",
    also: "administrator",
  },
  restoreProgress: { action: "Read", input: { table: "t" } },
  restoreSettings: {
    action: "Administer",
    input: { cluster: "c", table: "t", settings: [] },
    audit: "body",
    also: "administrator",
  },
  restoreIdentities: { action: "Administer", input: { cluster: "c" }, audit: "body", also: "administrator" },
  reset: { action: "Administer", input: {}, audit: "body", also: "administrator" },
  advanceTime: { action: "Administer", input: { milliseconds: 1 }, audit: "body", also: "administrator" },
  waitForTriggers: { action: "Administer", input: {} },
};

async function start() {
  const world = new TestGate();
  const ran: string[] = [];
  const handlers = Object.fromEntries(
    Object.keys(ADMIN_ROUTES).map((name) => [name, () => String(ran.push(name))]),
  ) as unknown as AdminHandlers;
  const itemPermissions = (table: string, reach: readonly string[]) =>
    Promise.resolve(reach.map((one) => ({ action: `dynamodb:${one}`, resource: TABLES + table })));
  const options = { handlers, itemPermissions, gate: world.gate, clock: world.clock };
  const { port } = await startAdminServer({}, options);
  const principal = administratorOf("000000000000");
  const administrator = world.user("root", "none", { principal });
  const consoleLink = world.user("link", "none", { principal: { ...principal, issuedAtMs: 0 } });

  /** Sends `path` exactly as written, signed if there are credentials. Resolves to the status. */
  const send = async (
    method: string,
    path: string,
    credentials?: Credentials,
    input: object | string = "",
  ) => {
    const body = Buffer.from(typeof input === "string" ? input : JSON.stringify(input));
    const unsigned = { host: "a", "content-type": "application/json" };
    const signed =
      credentials && world.sign({ method, path, headers: unsigned, body }, { service: "covey", credentials });
    const headers = { ...(signed ?? unsigned), "content-length": body.length, connection: "close" };
    const lines = Object.entries(headers).map(([name, value]) => `${name}: ${value}\r\n`);
    const client = await RawClient.connect(port);
    client.write(`${method} ${path} HTTP/1.1\r\n${lines.join("")}\r\n${body.toString()}`);
    await client.closed;
    return Number(client.unread().split(" ")[1]);
  };
  const changes = () => world.events.filter(({ errorCode }) => errorCode !== "AccessDeniedException");
  return { world, ran, send, changes, administrator, consoleLink };
}

describe.each(Object.entries(EXPECTED))(
  "the admin route %s",
  (name, { action, input, audit, logged = input, also }) => {
    const { method, path } = ADMIN_ROUTES[name as RouteName];

    it(action === undefined ? "is public" : `needs covey:${action}`, async () => {
      const { world, ran, send } = await start();
      const bob = (granted: string) => world.user("bob", [`covey:${granted}`, "dynamodb:*", "iam:*"]);
      for (const verb of method === "GET" ? ["GET", "HEAD"] : [method])
        for (const url of [path, `${path}?x=/livez`])
          for (const granted of [undefined, ...ACTIONS]) {
            const status = await send(verb, url, granted && bob(granted), input);
            const isAllowed = action === undefined || (granted === action && also !== "administrator");
            expect([status === 403, ran.splice(0)], `${verb} ${url} with ${granted}`).toEqual(
              isAllowed ? [false, [name]] : [true, []],
            );
          }
    });

    it(`needs ${also ?? "nothing"} besides, and is refused to a console link if it reaches data (P9)`, async () => {
      const { world, ran, send, administrator, consoleLink } = await start();
      const runs = async (credentials: Credentials) => {
        await send(method, path, credentials, input);
        return ran.splice(0).length === 1;
      };
      expect(await runs(administrator)).toBe(true);
      expect(await runs(world.user("bob", "covey:*"))).toBe(also === undefined);
      if (also?.startsWith("dynamodb:")) expect(await runs(world.user("bob", ["covey:*", also]))).toBe(true);
      expect(await runs(consoleLink)).toBe(also === undefined && name !== "commitRecovery");
    });

    it("is not reachable through a variant of its path (case, slashes, escapes) or another HTTP method", async () => {
      const { world, ran, send } = await start();
      const encoded = `/%${path.charCodeAt(1).toString(16)}${path.slice(2)}`;
      for (const url of [`${path}/`, `/${path}`, encoded, `/livez/..${path}`, path.toUpperCase()]) {
        expect(await send(method, url, undefined, input), url).toBe(403);
        // `Administer` is also the permission for unknown paths.
        expect(await send(method, url, world.user("bob", `covey:${action ?? "Read"}`), input), url).toBe(
          action === "Administer" ? 404 : 403,
        );
        expect(await send(method, url, world.alice, input), url).toBe(404);
      }
      for (const verb of method === "GET" ? ["POST", "PUT"] : ["GET", "HEAD", "PUT"])
        expect(await send(verb, path, world.alice, input), verb).toBe(405);
      expect(ran).toEqual([]);
    });

    it(audit === undefined ? "is not audited" : `has its ${audit} audited`, async () => {
      const { administrator, send, changes } = await start();
      await send(method, path, administrator, input);
      const parameters = audit === "body" ? { body: JSON.stringify(logged) } : null;
      expect(changes().map((event) => [event.eventName, event.requestParameters, event.errorCode])).toEqual(
        audit === undefined ? [] : [[`POST ${path}`, parameters, undefined]],
      );
    });
  },
);

it("a failed admin POST is written to the audit log with its HTTP status", async () => {
  const { world, send, changes } = await start();
  await send("POST", "/topology/commit", world.alice, {});
  await send("POST", "/new", world.alice, { secret: "s" });
  await send("POST", "/regions/link", world.alice, { region: "b", secret: "s" });
  expect(changes().map((event) => [event.eventName, event.requestParameters, event.errorCode])).toEqual([
    ["POST /topology/commit", { body: "{}" }, "400"],
    ["POST /new", null, "404"],
    ["POST /regions/link", null, "400"],
  ]);
});

it("if a request repeats a JSON field, the audit log records the value that takes effect", async () => {
  const { world, send, changes } = await start();
  await send("POST", "/keys/rotate", world.alice, `{"table":"${"x".repeat(60_000)}","table":"real"}`);
  expect(changes()).toMatchObject([{ requestParameters: { body: '{"table":"real"}' } }]);
});

it("an admin request refreshes stale cached credentials first, so a deleted access key is refused (F6)", async () => {
  const { world, ran, send } = await start();
  world.freshness.recent = () => Promise.resolve().then(() => world.known.clear());
  expect(await send("POST", "/undrain", world.alice, {})).toBe(403);
  expect(ran).toEqual([]);
});
