/**
 * Goal: nobody can shut down a node by impersonating another node. A process started on a copy of a node's data
 * directory really does have that node's identity. It must exit before serving, or, if the node is down and its peers
 * remember a later store, be rebuilt before it votes (R16). Method: an outsider, who has no key but can query the gossip
 * state, sends forged packets to real processes. The cluster has no secret, since that would keep the outsider out.
 */
import { Client, credentials } from "@grpc/grpc-js";
import { cpSync, rmSync, writeFileSync } from "node:fs";
import { connect } from "node:net";
import { join } from "node:path";
import { buffer } from "node:stream/consumers";
import protobuf from "protobufjs";
import { expect, it, vi } from "vitest";
import { CLUSTER_VERSIONS } from "../../../core/version.js";
import { encodeClaim, encodeRecord } from "../../../gossip/wire/claim.js";
import type { MemberRecord } from "../../../gossip/wire/member.js";
import {
  decodePacket,
  encodeHeader,
  encodePacket,
  type Message,
  type Packet,
} from "../../../gossip/wire/packet.js";
import { frameLength } from "../../../gossip/wire/stream-frame.js";
import { readFrame } from "../../../node/peer/frame-reader.js";
import { PROTOCOL_VERSION } from "../../../node/peer/peer-limits.js";
import { PEER_SERVICE } from "../../node/peer/grpc-peer-service.js";
import { StringCache } from "../../../node/peer/string-cache.js";
import { adminPage } from "../../support/admin-page.js";
import { untilFoundAlone } from "../support/alone.js";
import { createMessageTable, putBySdk, sdkClient } from "../support/message-table.js";
import { identityOf, untilStartIsRemembered } from "../support/remembered-start.js";
import { useNodes } from "../support/use-nodes.js";

const FRAME = new protobuf.Root()
  .loadSync("proto/covey/peer/v1/peer.proto")
  .lookupType("covey.peer.v1.Frame");

const OUTSIDER = { nodeId: "00000000000000aa", name: "outsider" };
const EXITS_AS_COPY = /exit code 1.*that the node at 127\.0\.0\.1:\d+ runs on/s;

const nodes = useNodes({
  count: 4,
  initialMembers: 3,
  security: "none",
  environment: { COVEY_PARTITIONS: "8" },
});

/** Sends one gossip message over TCP and returns the reply, if any. */
async function say(
  to: number,
  as: Pick<MemberRecord, "nodeId" | "name">,
  message: Message,
  claims: readonly MemberRecord[] = [],
): Promise<Packet | undefined> {
  const header = encodeHeader({ ...as, clusterId: "" });
  const state = { state: "alive", accusers: [], ageMs: 0 } as const;
  const packet = encodePacket(
    header,
    message,
    claims.map((record) => encodeClaim({ ...state, recordBytes: encodeRecord(record) })),
  );
  const connection = connect(nodes().gossipPort(to), "127.0.0.1");
  connection.write(frameLength(packet));
  connection.write(packet);
  const response = decodePacket((await buffer(connection)).subarray(4));
  return response.kind === "packet" ? response.packet : undefined;
}

/** Waits until the other members have the current record of node 0. */
async function untilOriginalIsKnown(): Promise<void> {
  const recordAt = async (i: number): Promise<MemberRecord | undefined> => {
    const { claims } = (await say(i, OUTSIDER, { kind: "syncRequest" }))!;
    return claims.find(({ record }) => record.name === "node-1")?.record;
  };
  for (const i of [1, 2])
    await vi.waitFor(async () => expect(await recordAt(i)).toEqual(await recordAt(0)), { timeout: 60_000 });
}

/** Kills node 0, and gives node 3 a copy of its data directory. */
async function copyOriginal(): Promise<void> {
  await nodes().kill(0);
  rmSync(nodes().dataDirectory(3), { recursive: true, force: true });
  cpSync(nodes().dataDirectory(0), nodes().dataDirectory(3), { recursive: true });
}

/** A copy from before then starts with a lower boot count than gossip knows, although its own start adds one. */
async function restartOriginalTwice(): Promise<void> {
  for (let start = 0; start < 2; start++) {
    if (nodes().isRunning(0)) await nodes().kill(0);
    await nodes().restart(0);
    await untilOriginalIsKnown();
  }
}

/** Opens a peer stream posing as the node `as`, and returns the reason it was closed. */
async function greet(to: number, target: MemberRecord, as: MemberRecord): Promise<string | undefined> {
  const client = new Client(nodes().grpc[to]!, credentials.createInsecure());
  const { path, requestSerialize, responseDeserialize } = PEER_SERVICE.exchange;
  const call = client.makeBidiStreamRequest(path, requestSerialize, responseDeserialize);
  const { nodeId, storeId, bootCount, status } = as;
  const hello = {
    protocolVersion: PROTOCOL_VERSION,
    ...{ clusterVersionMin: CLUSTER_VERSIONS.min, clusterVersionMax: CLUSTER_VERSIONS.max },
    clusterId: status.clusterId,
    ...{ nodeId, storeId, bootCount: bootCount + 1, attempt: 1 },
    ...{ targetNodeId: target.nodeId, targetStoreId: target.storeId },
  };
  call.write(Buffer.from(FRAME.encode(FRAME.fromObject({ hello })).finish()));
  const response = await new Promise<Buffer>((resolve, reject) =>
    call.once("data", resolve).on("error", reject),
  );
  call.end();
  client.close();
  const said = readFrame(response, new StringCache());
  return said.kind === "frame" ? said.goodbye?.reason : said.why;
}

it("the cluster stays ready when an outsider forges gossip from its nodes", async () => {
  const told = await say(0, OUTSIDER, { kind: "syncRequest" });
  const records = [1, 2, 3].map(
    (n) => told!.claims.find(({ record }) => record.name === `node-${n}`)!.record,
  );
  const [first, second] = records as [MemberRecord, MemberRecord];

  await say(0, second, { kind: "refusal", reason: "storeFenced", holder: second });
  const later = { ...first, bootCount: first.bootCount + 9, incarnation: 2 ** 40 };
  for (const lie of [{ ...first, incarnation: first.incarnation + 9, port: 9 }, later])
    await say(0, OUTSIDER, { kind: "gossip" }, [lie]);
  await vi.waitFor(() => expect(nodes().log(0)).toContain('"reason":"forged"'), { timeout: 60_000 });

  const byId = records
    .map((record, i) => ({ record, i }))
    .sort((a, b) => (a.record.nodeId < b.record.nodeId ? -1 : 1));
  // Pose as the node with the smaller id, since that is the one that opens the streams.
  expect(await greet(byId[1]!.i, byId[1]!.record, byId[0]!.record)).toBe("unknownNode");

  // The forged claims made the first node query the second. Do a round trip to the second node, so that the first has
  // its reply by the time we check readiness.
  await say(1, OUTSIDER, { kind: "syncRequest" });
  for (const i of [0, 1, 2]) expect((await adminPage(`${nodes().admin[i]!}/readyz`)).status).toBe(200);
});

it("a process started on a copy of a running node's data directory exits before it serves", async () => {
  // A running node renames and deletes files, so a copy could fail to find one that it has listed.
  const thaw = nodes().freeze([0]);
  cpSync(nodes().dataDirectory(0), nodes().dataDirectory(3), { recursive: true });
  thaw();
  await expect(nodes().restart(3)).rejects.toThrow(EXITS_AS_COPY);
  await nodes().kill(3);
  expect(nodes().log(3)).not.toContain('"msg":"ready"');
  expect((await adminPage(`${nodes().admin[0]!}/readyz`)).status).toBe(200);
});

it("a copy that only gossip knows to be outdated exits, even if the original node is down", async () => {
  // While gossip still has the record of the copy in the test above, a restarted original would exit too.
  await untilOriginalIsKnown();
  await restartOriginalTwice();
  // No peer remembers a later store than this one, so only its boot count gives it away.
  await copyOriginal();
  const identity = identityOf(nodes().dataDirectory(3));
  const earlier = { ...identity, bootCount: identity.bootCount - 2 };
  writeFileSync(join(nodes().dataDirectory(3), "covey.json"), JSON.stringify(earlier));
  await expect(nodes().restart(3)).rejects.toThrow(EXITS_AS_COPY);
  await nodes().kill(3);
  await nodes().restart(0);
});

it("a copy whose peers remember a later store is rebuilt if the original node is down, and the original then exits", async () => {
  // Before it joins gossip, the copy asks only the peers that its store remembers.
  await untilStartIsRemembered(nodes(), 1, 0);
  await createMessageTable(nodes().http[0]!, "messages");
  await copyOriginal();
  await restartOriginalTwice();
  const client = sdkClient(nodes().http[0]!);
  const ids = Array.from({ length: 12 }, (_, i) => `later-${i}`);
  await Promise.all(ids.map(putBySdk(client, "messages")));
  client.destroy();
  await untilStartIsRemembered(nodes(), 0, 1);
  await nodes().kill(0);

  await nodes().restart(3);
  expect(nodes().log(3)).toMatch(/the store is an older copy.*all replicas rebuilt/s);
  await untilFoundAlone(nodes(), 3, "messages", ids);
  await expect(nodes().restart(0)).rejects.toThrow(EXITS_AS_COPY);
  await nodes().kill(0);
  expect((await adminPage(`${nodes().admin[3]!}/readyz`)).status).toBe(200);
});
