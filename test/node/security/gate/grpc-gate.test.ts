import { Metadata, type ServiceError } from "@grpc/grpc-js";
import { once } from "node:events";
import { connect } from "node:http2";
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from "vitest";
import { errorFromStatus, UnknownOutcomeError } from "../../../../client/errors.js";
import { CoveyClient, type CredentialsSource } from "../../../../client/index.js";
import type { SigningOptions } from "../../../../core/signature.js";
import { clusterService, databaseService, OPERATION_ID_METADATA } from "../../../../proto/services.js";
import { nodeView, startFixture, type Fixture } from "../../grpc/grpc-fixture.js";
import { TestGate } from "./test-gate.js";

const UNLISTED = { ...clusterService.GetStatus, path: "/covey.v1.New/Method" };
let world: TestGate;
let fixture: Fixture;

beforeEach(async () => {
  world = new TestGate();
  world.clock.nowMs = Date.now();
  const unlisted = { definition: { Method: UNLISTED }, implementation: {} };
  fixture = await startFixture({
    nodeId: "n",
    gate: world,
    services: [unlisted],
    shutdownGraceMs: 10,
  });
  fixture.cluster.topologyView = {
    clusterId: "c",
    epoch: fixture.cluster.epoch,
    nodes: [nodeView("n", fixture.address)],
    partitions: [{ replicas: ["n"], leader: "n" }],
  };
  fixture.database.respond = ({ operation, context }) => {
    context.authorize!({ action: `dynamodb:${operation}`, resource: "*" });
    // The smallest response that lets a stream follower continue.
    return {
      StreamDescription: { Shards: [{ ShardId: "s" }] },
      ShardIterator: "i",
      Records: [],
      NextShardIterator: "i",
    };
  };
});
afterEach(() => fixture.stop());

function signed(path: string, options: Partial<SigningOptions> = {}): Metadata {
  const headers = world.sign(
    { method: "POST", path, headers: { host: fixture.address } },
    { service: "covey-grpc", ...options },
  );
  delete headers.host;
  return Metadata.fromHttp2Headers(headers);
}

/** Calls any method with an empty message, and resolves to "OK" or the error code. */
function call(path: string, metadata = new Metadata(), staysOpen = false): Promise<string> {
  const same = (bytes: Buffer): Buffer => bytes;
  const stream = fixture.client.makeBidiStreamRequest(path, same, same, metadata).resume();
  if (!staysOpen) stream.end(Buffer.alloc(0));
  return once(stream, "status").then(
    () => "OK",
    (error: ServiceError) => errorFromStatus(error, true).code,
  );
}

function clientWith(credentials: CredentialsSource | undefined): CoveyClient {
  const client = new CoveyClient({ endpoints: [fixture.address], credentials });
  onTestFinished(() => client.close());
  return client;
}

it("every gRPC method refuses a call that is unsigned, or signed for another method or service", async () => {
  // This call keeps the connection open (W7), but must not authenticate the calls that follow.
  await call(clusterService.GetStatus.path, signed(clusterService.GetStatus.path));
  for (const { path } of Object.values({ ...databaseService, ...clusterService })) {
    world.clock.nowMs += 1_000;
    expect(await call(path), path).toBe("MissingAuthenticationTokenException");
    for (const metadata of [
      signed(UNLISTED.path),
      signed(path, { service: "covey" }),
      signed(path, { service: "dynamodb" }),
    ])
      expect(await call(path, metadata), path).toBe("InvalidSignatureException");
  }
  expect(fixture.database.executions).toEqual([]);
});

it("a principal without permissions is denied every gRPC method except reading the topology and opening a stream for multiplexed calls", async () => {
  const credentials = world.user("nobody", "s3:*");
  const allowed = [];
  for (const [name, { path }] of Object.entries({ ...databaseService, ...clusterService }))
    if ((await call(path, signed(path, { credentials }))) !== "AccessDeniedException") allowed.push(name);
  expect(allowed).toEqual(["Pipeline", "GetTopology"]);
});

it("GetStatus requires the permission covey:Read", async () => {
  const { path } = clusterService.GetStatus;
  const callWith = (action: string) => call(path, signed(path, { credentials: world.user("bob", action) }));
  expect(await callWith("covey:Read")).toBe("OK");
  expect(await callWith("covey:ChangeTopology")).toBe("AccessDeniedException");
});

it.each([
  ["policy", "AccessDeniedException"],
  ["key", "ServiceUnavailable"],
])("refuses a call whose %s is revoked after the call is opened", async (what, code) => {
  const { path } = clusterService.GetStatus;
  const same = (bytes: Buffer): Buffer => bytes;
  const stream = fixture.client.makeBidiStreamRequest(path, same, same, signed(path)).resume();
  stream.write(Buffer.alloc(0));
  await vi.waitFor(() => expect(world.gate.counts.verified).toBe(1), 10_000);
  if (what === "key") world.known.clear();
  else world.user("alice", "s3:*");
  const [error] = await once(stream.end(), "error");
  expect(errorFromStatus(error, true)).toMatchObject({
    code,
    message: expect.stringMatching(/not authorized|no longer valid/),
  });
});

it("GetTopology, which clients use as a health check, does not wait for a credential cache refresh", async () => {
  world.freshness.recent = () => new Promise(() => undefined);
  const { path } = clusterService.GetTopology;
  expect(await call(path, signed(path))).toBe("OK");
});

it.each(Object.entries(clusterService).filter(([name]) => name !== "GetTopology"))(
  "%s refreshes stale cached credentials first, so a deleted access key is refused (F6)",
  async (_, { path }) => {
    world.freshness.recent = () => Promise.resolve().then(() => world.known.clear());
    expect(await call(path, signed(path))).toBe("UnrecognizedClientException");
    expect(world.events).toMatchObject([{ errorCode: "UnrecognizedClientException" }]);
  },
);

it("refuses a call that adds a second, unsigned idempotency id header to the signed one", async () => {
  const { path } = databaseService.PutItem;
  const headers = world.sign(
    { method: "POST", path, headers: { host: fixture.address, [OPERATION_ID_METADATA]: "signed" } },
    { service: "covey-grpc" },
  );
  delete headers.host;
  const metadata = Metadata.fromHttp2Headers({ ...headers, [OPERATION_ID_METADATA]: ["other", "signed"] });
  expect(await call(path, metadata)).toBe("InvalidSignatureException");
});

it("denies access to a gRPC method for which no required permission is defined", async () => {
  expect(await call(UNLISTED.path, signed(UNLISTED.path))).toBe("AccessDeniedException");
});

it.each(["key", "session"])(
  "ends idle gRPC streams when the caller's credentials (%s) are no longer valid",
  async (what) => {
    const credentials = world.user("bob", "*", { expiresAtMs: world.clock.nowMs + 1 });
    const timers = world.clock.regular;
    const ends = [databaseService.Pipeline, databaseService.FollowStream].map(({ path, requestStream }) =>
      call(path, signed(path, { credentials }), requestStream),
    );
    await vi.waitFor(() => expect(world.clock.regular).toBe(timers + 2), 10_000);
    if (what === "key") world.known.clear();
    else world.clock.nowMs++;
    world.clock.pass(1_000);
    expect(await Promise.all(ends)).toEqual(["OK", "ServiceUnavailable"]);
    await vi.waitFor(() => expect(world.clock.regular).toBe(timers), 10_000);
  },
);

it("a write in progress still gets its response if its access key is deleted meanwhile", async () => {
  fixture.database.respond = () => {
    world.known.clear();
    world.clock.pass(1_000);
    return {};
  };
  await expect(clientWith(world.alice).raw("PutItem", {})).resolves.toEqual({});
});

it("closes unauthenticated calls that are left open, and a connection that floods the server", async () => {
  const session = connect(`http://${fixture.address}`);
  const closed = once(session, "close");
  for (const path of ["/unknown/Method", ...Array<string>(21).fill(databaseService.Pipeline.path)]) {
    const stream = session.request({ ":method": "POST", ":path": path, "content-type": "application/grpc" });
    await once(stream.resume(), "close");
    expect(stream.rstCode).toBe(0);
  }
  await closed;
  expect(world.gate.counts.connectionsClosed).toBe(1);
});

it("a changed policy or a deleted access key takes effect on the next call of an open gRPC stream", async () => {
  const client = clientWith(world.alice);
  await client.raw("ListTables", {});
  world.user("alice", "s3:*");
  await expect(client.raw("ListTables", {})).rejects.toMatchObject({ code: "AccessDeniedException" });
  world.known.clear();
  await expect(client.raw("ListTables", {})).rejects.toMatchObject({
    code: "UnrecognizedClientException",
    outcome: "none",
  });
});

it("a client with a credentials provider keeps working after its session expires", async () => {
  let credentials = world.user("first", "*", { sessionToken: "t", expiresAtMs: world.clock.nowMs + 1 });
  const client = clientWith(() => Promise.resolve(credentials));
  await client.raw("ListTables", {});
  credentials = world.alice;
  world.clock.nowMs++;
  await client.raw("DeleteTable", { TableName: "things" });
  expect(world.events).toMatchObject([{ eventName: "DeleteTable", userIdentity: { principalId: "alice" } }]);
});

it("a client gets distinct errors for missing credentials, a failing provider and a wrong secret key", async () => {
  const cause = new Error("the vault is sealed");
  await expect(clientWith(undefined).listTables()).rejects.toMatchObject({
    code: "MissingAuthenticationTokenException",
  });
  await expect(clientWith(() => Promise.reject(cause)).listTables()).rejects.toMatchObject({ cause });
  await expect(clientWith({ ...world.alice, secretAccessKey: "x" }).listTables()).rejects.toMatchObject({
    code: "InvalidSignatureException",
  });
});

it("a client that is denied DescribeTable does not ask again for the key schema on later requests", async () => {
  const client = clientWith(world.user("reader", "dynamodb:GetItem"));
  for (const id of ["a", "b"]) await client.raw("GetItem", { TableName: "things", Key: { id: { S: id } } });
  expect(fixture.database.executions.map(({ operation }) => operation)).toEqual([
    "DescribeTable",
    "GetItem",
    "GetItem",
  ]);
});

it("a write that may have been applied is still reported as such if its retry fails authentication", async () => {
  fixture.database.respond = () => {
    world.known.clear();
    throw new Error("the outcome is lost");
  };
  await expect(clientWith(world.alice).raw("PutItem", {})).rejects.toMatchObject({ outcome: "unknown" });
});

it.each([
  ["UnrecognizedClientException", () => world.known.clear()],
  ["AccessDeniedException", () => world.user("alice", "s3:*")],
])("a write refused with %s is reported as possibly applied if it may be a retry", async (code, revoke) => {
  revoke();
  const client = clientWith(world.alice);
  await expect(client.raw("PutItem", {})).rejects.toMatchObject({ code, outcome: "none" });
  const repeated = client.raw("PutItem", {}, { operationId: "again" });
  await expect(repeated).rejects.toMatchObject({ code, outcome: "unknown" });
  await expect(repeated).rejects.toBeInstanceOf(UnknownOutcomeError);

  const { path } = databaseService.PutItem;
  const metadata = signed(path);
  metadata.set(OPERATION_ID_METADATA, "again");
  const same = (bytes: Buffer): Buffer => bytes;
  const error = await new Promise<ServiceError | null>((resolve) =>
    fixture.client.makeUnaryRequest(path, same, same, Buffer.alloc(0), metadata, resolve),
  );
  expect(errorFromStatus(error!, true)).toMatchObject({ code, outcome: "unknown" });
});
