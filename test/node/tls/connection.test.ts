/** Tests how CLI commands and the client library connect to nodes with and without TLS. */
import { Client } from "@grpc/grpc-js";
import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { expect, it, onTestFinished, vi } from "vitest";
import { administratorKey } from "../../../access/secret/administrator.js";
import { ClusterSecret } from "../../../access/secret/cluster-secret.js";
import { ClusterSecrets } from "../../../access/secret/cluster-secrets.js";
import { authorityCertificates } from "../../../access/tls/authority.js";
import { Connection } from "../../../cli/connection.js";
import { channelCredentialsOf, type TlsOptions } from "../../../client/tls.js";
import { createGrpcServer } from "../../../node/grpc/grpc-server.js";
import type { NodeTls } from "../../../node/tls/node-tls.js";
import { OperatorCertificate } from "../../../node/tls/operator-certificate.js";
import { TlsAcceptor } from "../../../node/tls/tls-acceptor.js";
import { needs } from "../../harness/requirements.js";
import { SteppedClock } from "../http/stepped-clock.js";
import { operatorFiles, SILENT, temporaryFile, tlsOf } from "./fixture.js";
import { Scheduler, type TimeSlice } from "../../../core/scheduler.js";
import { ManualClock } from "../../support/manual-clock.js";

const [OLD, NEW] = [new ClusterSecret(), new ClusterSecret()];

/** Starts a server. The returned function sends a request and resolves to the access key that signed it. */
async function serve(
  tls?: NodeTls,
  slice?: TimeSlice,
): Promise<(connection: Connection, host?: string) => Promise<string>> {
  const server = createServer(({ headers }, response) =>
    response.end(/Credential=(\w+)/.exec(headers.authorization ?? "")?.[1]),
  );
  if (tls !== undefined) new TlsAcceptor(server, tls, "http/1.1", undefined, slice);
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => void server.close());
  const { port } = server.address() as AddressInfo;
  return async (connection, host = "127.0.0.1") =>
    (await connection.send({ address: `${host}:${port}`, path: "/", service: "covey" })).text;
}

function fileWith(content: string): string {
  const file = temporaryFile("file");
  writeFileSync(file, content);
  return file;
}

/**
 * Starts a gRPC server without services. The returned function resolves to a call's error, which is UNIMPLEMENTED if
 * the call reached the server.
 */
async function grpcCaller(
  secret: ClusterSecret,
  options: boolean | TlsOptions | undefined,
): Promise<() => Promise<string>> {
  const tls = tlsOf(new ClusterSecrets([secret]));
  const server = createGrpcServer({
    host: "127.0.0.1",
    port: 0,
    services: [],
    tls,
    clock: tls.clock,
    shutdownGraceMs: 0,
  });
  const { port } = await server.start();
  const client = new Client(`127.0.0.1:${port}`, channelCredentialsOf(options), {
    "grpc.initial_reconnect_backoff_ms": 10,
  });
  onTestFinished(() => {
    client.close();
    return server.stop();
  });
  return () =>
    new Promise((resolve) => client.makeUnaryRequest("/a/b", Buffer.from, String, "", resolve)).then(String);
}

it("a CLI command trusts only the cluster whose secret is in its secret file, and rereads that file", async () => {
  const secrets = new ClusterSecrets([OLD]);
  const signer = await serve(tlsOf(secrets));
  const clock = new SteppedClock();
  const clusterSecretFile = fileWith(OLD.toLine());
  const connection = Connection.of({ clusterSecretFile }, {}, clock);
  expect(await signer(connection)).toBe(administratorKey(OLD).accessKeyId);
  secrets.replace([NEW]);
  await expect(signer(connection)).rejects.toThrow(/certificate/);
  writeFileSync(clusterSecretFile, NEW.toLine());
  clock.pass(2_000);
  expect(await signer(connection)).toBe(administratorKey(NEW).accessKeyId);
});

it(
  "a CLI command connects over TLS with just an access key and the cluster's or a custom CA certificate",
  needs("openssl"),
  async () => {
    const files = operatorFiles();
    const operator = await OperatorCertificate.open(files, SILENT);
    const signer = await serve(tlsOf(new ClusterSecrets([OLD]), { operator }));
    const aws = { AWS_ACCESS_KEY_ID: "aws", AWS_SECRET_ACCESS_KEY: "s" };
    const both = { ...aws, COVEY_ACCESS_KEY_ID: "covey", COVEY_SECRET_ACCESS_KEY: "s" };
    expect(await signer(Connection.of({ caFile: fileWith(authorityCertificates([OLD])) }, aws))).toBe("aws");
    expect(await signer(Connection.of({ caFile: files.tlsCertFile }, both))).toBe("covey");
    await expect(signer(Connection.of({ caFile: fileWith("") }, aws))).rejects.toThrow(
      /contains no certificate/,
    );
    expect((await Connection.of({}, { AWS_CA_BUNDLE: files.tlsCertFile }).settings()).usesTls).toBe(false);
  },
);

it("a CLI command falls back to plaintext only for a loopback address, and never if COVEY_TLS is true", async () => {
  const signer = await serve();
  const options = { clusterSecretFile: fileWith(OLD.toLine()) };
  expect(await signer(Connection.of(options, {}))).toBe(administratorKey(OLD).accessKeyId);
  await expect(signer(Connection.of(options, {}), "0.0.0.0")).rejects.toThrow(/does not use TLS/);
  await expect(signer(Connection.of(options, { COVEY_TLS: "true" }))).rejects.toThrow(/does not use TLS/);
});

it("a running gRPC client picks up a changed CA file, and reports an error if the file is empty", async () => {
  const clock = new SteppedClock();
  const caFile = fileWith(authorityCertificates([OLD]));
  const errors: Error[] = [];
  const { options, stop } = await Connection.of({ caFile }, {}, clock).follow((error) => errors.push(error));
  onTestFinished(stop);
  const call = await grpcCaller(NEW, options.tls);
  expect(await call()).toMatch(/UNAVAILABLE.*certificate/);
  writeFileSync(caFile, "");
  clock.pass(2_000);
  await expect.poll(() => errors).toHaveLength(1);
  writeFileSync(caFile, authorityCertificates([NEW]));
  clock.pass(2_000);
  await expect.poll(call).toMatch(/UNIMPLEMENTED/);
});

it("the gRPC client rejects a server certificate that does not match the expected host name", async () => {
  const call = await grpcCaller(OLD, { ca: authorityCertificates([OLD]), serverName: "other.example" });
  expect(await call()).toMatch(/does not match certificate/);
});

it.each(["they have time", "they have waited too long"])("handshakes wait until %s", async (until) => {
  const [schedulerClock, clock] = [new ManualClock(), new ManualClock()];
  const turnEnds = vi.spyOn(schedulerClock, "atTurnEnd").mockImplementation(() => undefined);
  const slice = new Scheduler(schedulerClock).ownSlice("handshakes");
  const nextTurn = vi.spyOn(slice, "nextTurn");
  const signer = await serve(tlsOf(new ClusterSecrets([OLD]), { clock }), slice);
  slice.spend(1_000);
  const response = signer(
    Connection.of({ clusterSecretFile: fileWith(OLD.toLine()) }, { COVEY_TLS: "true" }),
  );
  await expect.poll(() => nextTurn.mock.calls.length, { timeout: 10_000 }).toBe(1);
  expect(slice.usedMs).toBe(1_000);
  if (until === "they have time") turnEnds.mock.lastCall![0]();
  else clock.advance(2_000);
  await response;
  expect(slice.usedMs).toBe(1_001);
});
