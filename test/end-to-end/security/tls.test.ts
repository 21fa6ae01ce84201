/**
 * Goal: a secure cluster sends no plaintext, the operator's certificate can be replaced under load (C3), and CLI
 * commands can connect. Method: three real nodes, tcpdump, and the built program.
 */
import { GetItemCommand, PutItemCommand } from "@aws-sdk/client-dynamodb";
import { execFile } from "node:child_process";
import { generateKeyPairSync, randomUUID } from "node:crypto";
import { once } from "node:events";
import { readFileSync, writeFileSync } from "node:fs";
import { Agent } from "node:https";
import { join } from "node:path";
import { connect } from "node:tls";
import { promisify } from "node:util";
import { afterAll, beforeAll, expect, it, vi } from "vitest";
import { parseSecrets } from "../../../access/secret/cluster-secret.js";
import { authorityOf } from "../../../access/tls/authority.js";
import { leafCertificate } from "../../../access/tls/certificate.js";
import { CoveyClient } from "../../../client/index.js";
import { needs } from "../../harness/requirements.js";
import { LocalNodes, MAIN } from "../../support/local-nodes.js";
import { createTable } from "../support/message-table.js";
import { WAIT_MS } from "../support/waiting.js";
import { capture } from "./capture.js";

const ALL = [0, 1, 2];
const TABLE = "messages";
const DAY_MS = 24 * 3_600_000;
let nodes: LocalNodes;

beforeAll(async () => {
  nodes = await LocalNodes.prepare({
    security: "full",
    environment: { COVEY_PARTITIONS: "8" },
    wrapper: (_i, directory) => [
      "env",
      `COVEY_TLS_CERT_FILE=${directory}/cert.pem`,
      `COVEY_TLS_KEY_FILE=${directory}/key.pem`,
    ],
  });
  installCertificate("first");
  await nodes.startAll();
  const sdk = nodes.sdk(0);
  await createTable(sdk, TABLE, { hash: "id", range: { name: "sort", type: "S" } });
  sdk.destroy();
});
afterAll(() => nodes.remove());

/**
 * Installs a certificate signed by the cluster's CA, so that the fixture's clients trust it. It is not a node
 * certificate.
 */
function installCertificate(name: string): void {
  const { privateKey } = generateKeyPairSync("ec", { namedCurve: "P-256" });
  const issuer = authorityOf(parseSecrets(readFileSync(nodes.secretFile, "utf8"))[0]!);
  const holder = { name, privateKey, hosts: ["127.0.0.1"], uri: "test:operator" };
  const validity = { fromMs: Date.now() - DAY_MS, untilMs: Date.now() + DAY_MS };
  writeFileSync(join(nodes.directory, "cert.pem"), leafCertificate(holder, issuer, validity).toString());
  writeFileSync(join(nodes.directory, "key.pem"), privateKey.export({ type: "pkcs8", format: "pem" }));
}

function tlsPorts(): number[] {
  return [...nodes.http, ...nodes.grpc, ...nodes.admin].map((address) => Number(address.split(":").at(-1)));
}

async function servedNames(): Promise<Set<unknown>> {
  const names = tlsPorts().map(async (port) => {
    const socket = connect({ host: "127.0.0.1", port, ca: nodes.ca, ALPNProtocols: ["h2", "http/1.1"] });
    await once(socket, "secureConnect");
    const name = socket.getPeerCertificate().subject.CN;
    socket.destroy();
    return name;
  });
  return new Set(await Promise.all(names));
}

async function covey(args: readonly string[], env: NodeJS.ProcessEnv = {}): Promise<string> {
  return (await promisify(execFile)(process.execPath, [MAIN, ...args], { env })).stdout;
}

it(
  "a packet capture between nodes and to clients shows no item data, table name or access key in plaintext",
  needs("tcpdump"),
  async () => {
    const marker = randomUUID();
    const packets = await capture([...tlsPorts(), ...ALL.map((i) => nodes.gossipPort(i))], async () => {
      await using client = new CoveyClient({ ...nodes.clientOptions(), requestTimeoutMs: WAIT_MS });
      for (const i of ALL) {
        // Sort keys are not sealed (E4), so only TLS protects them between nodes.
        const Key = { id: { S: `${marker}-${i}` }, sort: { S: marker } };
        const sdk = nodes.sdk(i);
        await sdk.send(new PutItemCommand({ TableName: TABLE, Item: { ...Key, text: { S: marker } } }));
        const { Item } = await sdk.send(new GetItemCommand({ TableName: TABLE, Key, ConsistentRead: true }));
        expect(Item?.["text"]).toEqual({ S: marker });
        sdk.destroy();
        await client.putItem({ tableName: TABLE, item: { id: `grpc-${i}`, sort: marker } });
        expect(JSON.stringify(await nodes.status(i))).toContain("node-1");
      }
    });
    const hidden = [marker, TABLE, "node-1", nodes.credentials.accessKeyId];
    expect(hidden.filter((text) => packets.includes(text))).toEqual([]);
  },
);

it("nodes start serving a replaced TLS certificate on every port without failing a request", async () => {
  expect(await servedNames()).toEqual(new Set(["first"]));
  const done = new AbortController();
  const writers = ALL.map(async (i) => {
    // One writer reuses its connection. The others perform a handshake for every request.
    const httpsAgent = new Agent({ ca: nodes.ca, keepAlive: i === 0 });
    const sdk = nodes.sdk(i, { maxAttempts: 1, requestHandler: { httpsAgent } });
    const put = new PutItemCommand({ TableName: TABLE, Item: { id: { S: `w${i}` }, sort: { S: "s" } } });
    while (!done.signal.aborted) await sdk.send(put);
    await sdk.send(put);
    sdk.destroy();
  });
  installCertificate("second");
  const replaced = vi.waitFor(async () => expect(await servedNames()).toEqual(new Set(["second"])), {
    timeout: WAIT_MS,
    interval: 500,
  });
  await Promise.all([...writers, replaced.finally(() => done.abort())]);
});

it("CLI commands connect over TLS with the cluster secret, or with an access key and the CA from `covey ca`", async () => {
  const status = ["status", "--admin", new URL(nodes.admin[0]!).host];
  const sink = ["sink", "files", nodes.directory, "--table", "missing", "--nodes", nodes.grpc[0]!];
  const caFile = join(nodes.directory, "ca.pem");
  writeFileSync(caFile, await covey(["ca", "--cluster-secret-file", nodes.secretFile]));
  const { accessKeyId, secretAccessKey } = nodes.credentials;
  const key = { AWS_ACCESS_KEY_ID: accessKeyId, AWS_SECRET_ACCESS_KEY: secretAccessKey };
  await Promise.all([
    expect(covey(status, { COVEY_CLUSTER_SECRET_FILE: nodes.secretFile })).resolves.toContain("node-3"),
    expect(covey(status, { ...key, AWS_CA_BUNDLE: caFile })).resolves.toContain("node-3"),
    // This error proves that the sink was authenticated.
    expect(covey([...sink, "--ca-file", caFile], key)).rejects.toThrow("table missing does not exist"),
    expect(covey(status)).rejects.toThrow("This port uses TLS"),
    expect(covey(status, { COVEY_TLS: "true" })).rejects.toThrow("pass the secret or the CA file"),
  ]);
});
