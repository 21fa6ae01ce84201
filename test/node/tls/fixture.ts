import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pino } from "pino";
import { onTestFinished } from "vitest";
import type { ClusterSecrets } from "../../../access/secret/cluster-secrets.js";
import { NodeCertificates, type NodeCertificatesOptions } from "../../../access/tls/node-certificates.js";
import { SystemClock } from "../../../core/system.js";
import type { NodeTls } from "../../../node/tls/node-tls.js";

export const DAY_MS = 24 * 3_600_000;
export const SILENT = pino({ level: "silent" });

/** Returns certificates for the `PeerNode` with this id, including its store id. */
export function certificatesOf(
  nodeId: string,
  secrets: ClusterSecrets,
  more: Partial<NodeCertificatesOptions> = {},
): NodeCertificates {
  return new NodeCertificates({
    secrets,
    clock: new SystemClock(),
    nodeId,
    storeId: `store-of-${nodeId}`,
    hosts: [],
    ...more,
  });
}

/** Returns TLS settings for node "b", with a handshake timeout longer than any test. */
export function tlsOf(secrets: ClusterSecrets, more: Partial<NodeTls> = {}): NodeTls {
  return {
    certificates: certificatesOf("b", secrets),
    clock: new SystemClock(),
    logger: SILENT,
    handshakeTimeoutMs: DAY_MS,
    ...more,
  };
}

/** A path in a directory that is removed after the test. */
export function temporaryFile(name: string): string {
  const directory = mkdtempSync(join(tmpdir(), "covey-tls-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  return join(directory, name);
}

/** Generates a self-signed RSA certificate for 127.0.0.1 with OpenSSL. */
export function operatorFiles(): { tlsCertFile: string; tlsKeyFile: string } {
  const files = { tlsCertFile: temporaryFile("cert.pem"), tlsKeyFile: temporaryFile("key.pem") };
  const request = "req -x509 -newkey rsa:2048 -nodes -subj /CN=operator -addext subjectAltName=IP:127.0.0.1";
  execFileSync("openssl", [...request.split(" "), "-out", files.tlsCertFile, "-keyout", files.tlsKeyFile], {
    stdio: "pipe",
  });
  return files;
}
