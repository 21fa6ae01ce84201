/** Mutual TLS between nodes, over real connections (C2, C5). */
import { Client, status } from "@grpc/grpc-js";
import { once } from "node:events";
import { connect } from "node:http2";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { ClusterSecret } from "../../../access/secret/cluster-secret.js";
import { ClusterSecrets } from "../../../access/secret/cluster-secrets.js";
import type { NodeCertificates } from "../../../access/tls/node-certificates.js";
import { channelCredentialsOf } from "../../../client/tls.js";
import { SystemClock } from "../../../core/system.js";
import { createGrpcServer } from "../../../node/grpc/grpc-server.js";
import { PEER_PATHS } from "../../../node/peer/peer-service.js";
import { StoreQueryClient } from "../../../node/peer/store-query-client.js";
import { storeQueryMethods } from "../../../node/peer/store-query-server.js";
import { OperatorCertificate } from "../../../node/tls/operator-certificate.js";
import { PeerIdentity } from "../../../node/tls/peer-tls.js";
import { storesService } from "../../../proto/peer-services.js";
import { needs } from "../../harness/requirements.js";
import { linked, PeerNode, until, type PeerNodeOptions } from "../peer/peer-node.js";
import { certificatesOf, DAY_MS, operatorFiles, SILENT, tlsOf } from "./fixture.js";

const [OLD, NEW] = [new ClusterSecret(), new ClusterSecret()];
const ours = (): ClusterSecrets => new ClusterSecrets([OLD]);

/** Starts two nodes, with valid certificates unless overridden. "a" opens the streams. */
async function pair(
  options: Partial<Record<string, PeerNodeOptions>> = {},
): Promise<Record<"a" | "b", PeerNode>> {
  const start = async (id: string): Promise<PeerNode> => {
    const node = await PeerNode.start(id, { certificates: certificatesOf(id, ours()), ...options[id] });
    onTestFinished(() => node.stop());
    return node;
  };
  const [a, b] = [await start("a"), await start("b")];
  b.setPeers([a]);
  a.setPeers([b]);
  return { a, b };
}

/** Sends a heartbeat from each node, followed by a message. */
async function beat(a: PeerNode, b: PeerNode): Promise<void> {
  for (const [from, to] of [
    [a, b],
    [b, a],
  ] as const) {
    const count = to.received.length;
    from.clock.beat();
    expect(from.isLinked(to)).toBe(true);
    from.sendNumber(to, count);
    await until(() => to.received.length > count);
  }
}

function logs(node: PeerNode, pattern: RegExp): Promise<void> {
  return expect.poll(() => JSON.stringify(node.logged)).toMatch(pattern);
}

function anonymousClient(address: string): Client {
  const client = new Client(
    address,
    channelCredentialsOf({ ca: certificatesOf("x", ours()).current.pem.ca }),
  );
  onTestFinished(() => client.close());
  return client;
}

describe.each([
  ["opener", "a", "b"],
  ["acceptor", "b", "a"],
] as const)("the node at either end (%s) of a TLS connection between two nodes", (_role, suspect, judge) => {
  it.each([
    ["node", { nodeId: "c" }],
    ["store", { storeId: "other" }],
  ])("is refused if it presents a certificate issued for a different %s id", async (what, wrong) => {
    const nodes = await pair({ [suspect]: { certificates: certificatesOf(suspect, ours(), wrong) } });
    await logs(nodes[judge], new RegExp(`is not for ${what}`));
    expect(nodes[judge].linkChanges).toEqual([]);
  });

  it("is refused if its certificate comes from an untrusted certificate authority", async () => {
    const certificates = certificatesOf(suspect, new ClusterSecrets([NEW, OLD]));
    const nodes = await pair({ [suspect]: { certificates } });
    await logs(
      nodes[judge],
      judge === "b" ? new RegExp(`Covey node a.*${NEW.fingerprint}`) : /"peer":"b".*certificate/,
    );
    expect(nodes[judge].linkChanges).toEqual([]);
  });

  it("is disconnected once the other node stops trusting its certificate authority", async () => {
    const secrets = ours();
    const nodes = await pair({ [judge]: { certificates: certificatesOf(judge, secrets) } });
    await linked(nodes.a, nodes.b);
    secrets.replace([NEW]);
    nodes[judge].clock.beat();
    expect(nodes[judge].linkTo(nodes[suspect])).toMatchObject({
      up: false,
      exchange: { lastGoodbye: "certificate" },
    });
  });
});

it("a connection between nodes survives rotating the cluster secret and the expiry of its certificates", async () => {
  let aheadMs = 0;
  const clock = { wallMs: () => Date.now() + aheadMs };
  const [ofA, ofB] = [ours(), ours()];
  const { a, b } = await pair({
    a: { certificates: certificatesOf("a", ofA, { clock }) },
    b: { certificates: certificatesOf("b", ofB, { clock }) },
  });
  await linked(a, b);
  for (const step of [[OLD, NEW], [NEW, OLD], [NEW]]) {
    for (const secrets of [ofA, ofB]) {
      secrets.replace(step);
      await beat(a, b);
    }
  }
  for (; aheadMs < 200 * DAY_MS; aheadMs += 20 * DAY_MS) await beat(a, b);
  expect([...a.linkChanges, ...b.linkChanges].map(({ up }) => up)).toEqual([true, true]);
});

it("an attacker with a rotated-out cluster secret cannot stay connected by replaying a node's new certificate", () => {
  const secrets = new ClusterSecrets([NEW]);
  const sslPeerCertificate = certificatesOf("a", ours()).current.certificate.toLegacyObject();
  const thief = new PeerIdentity(
    { getAuthContext: () => ({ sslPeerCertificate }) },
    certificatesOf("b", secrets),
  );
  expect(thief.offer(certificatesOf("a", secrets).current.certificate.raw)).toBe(false);
  expect(thief.offer(Buffer.from("no certificate"))).toBe(false);
  expect(thief.problem({ nodeId: "a" })).toMatch(/not issued by an authority/);
});

it(
  "nodes connect to each other even if one serves clients with a custom RSA certificate",
  needs("openssl"),
  async () => {
    const { a, b } = await pair({ b: { operator: await OperatorCertificate.open(operatorFiles(), SILENT) } });
    await linked(a, b);
    await beat(a, b);
  },
);

it.each(Object.values(PEER_PATHS))(
  "rejects and closes a call of the node-only method %s without a certificate, even if the caller never reads",
  async (path) => {
    const { b } = await pair();
    const session = connect(`https://${b.address}`, {
      rejectUnauthorized: false,
      settings: { initialWindowSize: 0 },
    });
    onTestFinished(() => session.destroy());
    const call = session.request({ ":method": "POST", ":path": path, "content-type": "application/grpc" });
    const [headers] = await once(call.resume(), "response");
    expect(headers["grpc-status"]).toBe(String(status.UNAUTHENTICATED));
    await until(() => call.closed);
    expect(b.logged).toEqual([]);
  },
);

describe("requests that ask a peer for the identity of its data store", () => {
  const own = { storeId: "store-of-b", generation: 1, bootCount: 1, startId: "s", startGeneration: 1 };
  const clock = new SystemClock();

  async function serve(certificates: NodeCertificates): Promise<string> {
    const bareMethods = storeQueryMethods("b", () => ({ own, yours: undefined }), clock, certificates);
    const tls = tlsOf(ours(), { certificates });
    const server = createGrpcServer({
      host: "127.0.0.1",
      port: 0,
      services: [],
      bareMethods,
      tls,
      clock,
      shutdownGraceMs: 0,
    });
    onTestFinished(() => server.stop());
    return `127.0.0.1:${(await server.start()).port}`;
  }

  function asker(address: string, certificates: NodeCertificates): () => Promise<unknown> {
    const queries = new StoreQueryClient("store-of-a", clock, certificates);
    onTestFinished(() => queries.close());
    return () => queries.ask({ nodeId: "b", storeId: "store-of-b", address });
  }

  it("get a reply only while the requester's certificate authority is trusted", async () => {
    const [ofA, ofB] = [ours(), ours()];
    const ask = asker(await serve(certificatesOf("b", ofB)), certificatesOf("a", ofA));
    await expect.poll(ask).toMatchObject({ own });
    ofB.replace([NEW]);
    await expect.poll(ask).toBe("unreachable");
    ofA.replace([NEW]);
    await expect.poll(ask).toMatchObject({ own });
  });

  it("parse the requester's certificate once for a connection, and still notice when it expires", async () => {
    let aheadMs = 0;
    const ofB = certificatesOf("b", ours(), { clock: { wallMs: () => Date.now() + aheadMs } });
    const checks = vi.spyOn(ofB, "problemWith");
    const ask = asker(await serve(ofB), certificatesOf("a", ours()));
    await expect.poll(ask).toMatchObject({ own });
    await expect.poll(ask).toMatchObject({ own });
    expect(new Set(checks.mock.calls.map(([certificate]) => certificate)).size).toBe(1);
    aheadMs = 91 * DAY_MS;
    await expect.poll(ask).toBe("unreachable");
  });

  it.each([
    ["c", "b"],
    ["a", "c"],
  ])(
    "fail if either side presents another node's certificate (requester presents %s, responder %s)",
    async (from, to) => {
      await expect
        .poll(asker(await serve(certificatesOf(to, ours())), certificatesOf(from, ours())))
        .toBe("unreachable");
    },
  );

  it("are refused without a client certificate", async () => {
    const client = anonymousClient(await serve(certificatesOf("b", ours())));
    const { path, requestSerialize, responseDeserialize } = storesService.Compare;
    const error = await new Promise((resolve) =>
      client.makeUnaryRequest(path, requestSerialize, responseDeserialize, { targetNodeId: "b" }, resolve),
    );
    expect(String(error)).toMatch(/UNAUTHENTICATED.*no certificate/);
  });
});
