/** TLS in front of the DynamoDB endpoint (C3, C6). */
import { once } from "node:events";
import { readFileSync, writeFileSync } from "node:fs";
import { request } from "node:https";
import { connect } from "node:net";
import { text } from "node:stream/consumers";
import { connect as connectTls } from "node:tls";
import { pino } from "pino";
import { describe, expect, it, onTestFinished } from "vitest";
import { ClusterSecret } from "../../../access/secret/cluster-secret.js";
import { ClusterSecrets } from "../../../access/secret/cluster-secrets.js";
import { authorityCertificates } from "../../../access/tls/authority.js";
import type { NodeTls } from "../../../node/tls/node-tls.js";
import { OperatorCertificate } from "../../../node/tls/operator-certificate.js";
import { needs } from "../../harness/requirements.js";
import { Endpoint, signedRequest } from "../http/endpoint.js";
import { certificatesOf, operatorFiles, tlsOf } from "./fixture.js";

const secrets = new ClusterSecrets([new ClusterSecret()]);
const CONNECTIONS_MAX = 8;

async function serve(more: Partial<NodeTls> = {}): Promise<Endpoint> {
  const limits = { httpConnectionsMax: CONNECTIONS_MAX, requestBytesMax: 1_000_000 };
  const endpoint = await new Endpoint({ tls: tlsOf(secrets, more), limits }).start();
  endpoint.database.respond = ({ input }) => input;
  onTestFinished(() => endpoint.stop());
  return endpoint;
}

async function echo(
  { port }: Endpoint,
  body = "{}",
  ca = authorityCertificates(secrets.all),
): Promise<string> {
  const headers = { ...signedRequest("PutItem"), connection: "keep-alive" };
  const sent = request({ host: "127.0.0.1", port, method: "POST", headers, ca, agent: false }).end(body);
  return await text((await once(sent, "response"))[0]);
}

it.each([
  [400, 0],
  [60_000, 0],
  [500_000, 1],
])(
  "the HTTPS endpoint serves small and large requests (%i bytes), and falls back to node:http only for large ones (%i fallbacks)",
  async (bytes, handedOver) => {
    const endpoint = await serve();
    const body = JSON.stringify({ text: "x".repeat(bytes) });
    expect(await echo(endpoint, body)).toBe(body);
    expect(await endpoint.handedOver()).toBe(handedOver);
    await expect.poll(() => endpoint.stat("covey_http_connections")).toBe(0);
  },
);

it.each(["localhost", "node.covey.invalid"])(
  "the HTTPS endpoint refuses CBC cipher suites in TLS 1.2 for the server name %s",
  async (servername) => {
    const { port } = await serve();
    const handshake = async (ciphers: string): Promise<void> => {
      const socket = connectTls({
        host: "127.0.0.1",
        port,
        servername,
        ciphers,
        maxVersion: "TLSv1.2",
        rejectUnauthorized: false,
      });
      await once(socket, "secureConnect").finally(() => socket.destroy());
    };
    await handshake("ECDHE-ECDSA-AES128-GCM-SHA256");
    await expect(handshake("ALL:!AESGCM:!CHACHA20")).rejects.toThrow();
  },
);

it("answers a plain HTTP request to the TLS port with advice to use https, and does not execute it", async () => {
  const endpoint = await serve();
  expect(await endpoint.call("PutItem", {})).toMatchObject({
    status: 400,
    text: expect.stringContaining("use https://"),
  });
  expect(endpoint.database.calls).toEqual([]);
});

describe.each([
  ["nothing", ""],
  ["a part of a handshake", "\x16\x03\x01"],
])("connections to the TLS port that send %s and then stall", (_what, bytes) => {
  async function stall({ port }: Endpoint) {
    const socket = connect(port, "127.0.0.1")
      .on("error", () => undefined)
      .resume();
    await once(socket, "connect");
    await new Promise((resolve) => socket.write(bytes, resolve));
    return socket;
  }

  it("are closed after the handshake timeout", async () => {
    const socket = await stall(await serve({ handshakeTimeoutMs: 50 }));
    await expect.poll(() => socket.closed).toBe(true);
  });

  it("stay within the connection limit, do not lock out other clients, and do not block shutdown", async () => {
    const endpoint = await serve();
    for (let i = 0; i < 4 * CONNECTIONS_MAX; i++) await stall(endpoint);
    expect(await echo(endpoint)).toBe("{}");
    expect(await endpoint.stat("covey_http_connections")).toBeLessThanOrEqual(CONNECTIONS_MAX);
    await endpoint.stop();
  });
});

it(
  "keeps serving the old TLS certificate until the new certificate and key files match",
  needs("openssl"),
  async () => {
    const files = operatorFiles();
    const first = readFileSync(files.tlsCertFile, "utf8");
    const errors: string[] = [];
    const logger = pino({ level: "error" }, { write: (line) => errors.push(line) });
    const operator = await OperatorCertificate.open(files, logger);
    const endpoint = await serve({ operator });
    const next = certificatesOf("x", new ClusterSecrets([new ClusterSecret()])).current.pem;

    writeFileSync(files.tlsCertFile, next.cert);
    await operator.reload();
    await operator.reload();
    expect(errors).toEqual([expect.stringContaining("does not match")]);
    expect(await echo(endpoint, "{}", first)).toBe("{}");
    await expect(OperatorCertificate.open(files, logger)).rejects.toThrow(/tlsKeyFile .* does not match/);

    writeFileSync(files.tlsKeyFile, next.key);
    await operator.reload();
    expect(await echo(endpoint, "{}", next.ca)).toBe("{}");
  },
);
