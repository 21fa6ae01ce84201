/** Commands without a key use a token file or a login, renew in time, and show them only to their own cluster. */
import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { UnsecuredJWT } from "jose";
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from "vitest";
import { Connection } from "../../cli/connection.js";
import { migrate } from "../../cli/data/migrate/command.js";
import { withSession } from "../../cli/data/session.js";
import { fingerprintOf, StoredLogins } from "../../cli/login/stored-logins.js";
import { SystemClock } from "../../core/system.js";
import { TemporaryDirectory } from "../support/guard.js";

const MINUTE_MS = 60_000;
const COVEY_ROLE = "arn:aws:iam::000000000000:role/shop";
const REAL_ACCOUNT_ROLE = "arn:aws:iam::111122223333:role/shop";

let directory: TemporaryDirectory;
let tokenFile: string;
let nowMs: number;
const clock = Object.assign(new SystemClock(), { wallMs: () => nowMs });

beforeEach(() => {
  directory = new TemporaryDirectory("covey-token-");
  tokenFile = join(directory.path, "token");
  writeFileSync(tokenFile, "first\n");
  nowMs = Date.now();
});
afterEach(async () => {
  vi.unstubAllEnvs();
  await directory.remove();
});

/** Gives sessions of an hour, named after their token, and responds to other requests with their session's name. */
async function startCluster() {
  const cluster = { address: "", tokens: [] as string[], isRefusing: false };
  const server = createServer((request, response) => {
    void text(request).then((body) => {
      const token = new URLSearchParams(body).get("WebIdentityToken");
      if (token === null) return response.end(request.headers["x-amz-security-token"] ?? "unsigned");
      cluster.tokens.push(token);
      if (cluster.isRefusing)
        return response.writeHead(400).end("<Code>Any</Code><Message>the issuer is down</Message>");
      const expiration = new Date(nowMs + 60 * MINUTE_MS).toISOString();
      const key = "<AccessKeyId>ASIA</AccessKeyId><SecretAccessKey>secret</SecretAccessKey>";
      return response.end(
        `<AssumeRoleWithWebIdentityResponse>${key}<SessionToken>${token}</SessionToken><Expiration>${expiration}</Expiration>`,
      );
    });
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => void server.close());
  cluster.address = `127.0.0.1:${(server.address() as AddressInfo).port}`;
  return cluster;
}

const connect = (environment: NodeJS.ProcessEnv) => Connection.of({}, environment, clock);
const withToken = (role = COVEY_ROLE) => ({ AWS_WEB_IDENTITY_TOKEN_FILE: tokenFile, AWS_ROLE_ARN: role });
const sessionAt = async (connection: Connection, { address }: { address: string }) =>
  (await connection.send({ address, path: "/", service: "covey" })).text;

it("trades the token once, at the first address, and renews with the file's newest token", async () => {
  const [first, second] = [await startCluster(), await startCluster()];
  const connection = connect(withToken());
  expect(await Promise.all([first, second].map((one) => sessionAt(connection, one)))).toEqual([
    "first",
    "first",
  ]);
  writeFileSync(tokenFile, "\uFEFFsecond\r\n");
  nowMs += 6 * MINUTE_MS;
  expect(await sessionAt(connection, second)).toBe("second");
  expect([first.tokens, second.tokens]).toEqual([["first", "second"], []]);
});

it("keeps a session that cannot be renewed until it expires, says so, and recovers", async () => {
  const cluster = await startCluster();
  const connection = connect(withToken());
  const errors: string[] = [];
  const followed = await connection.follow(({ message }) => errors.push(message), cluster.address);
  onTestFinished(followed.stop);
  cluster.isRefusing = true;
  nowMs += 59 * MINUTE_MS;
  for (let i = 0; i < 3; i++) expect(await sessionAt(connection, cluster)).toBe("first");
  await expect
    .poll(() => errors, { timeout: 30_000 })
    .toEqual([expect.stringContaining("the issuer is down")]);
  expect(cluster.tokens).toHaveLength(2);
  nowMs += 2 * MINUTE_MS;
  await expect(sessionAt(connection, cluster)).rejects.toThrow(`cannot assume ${COVEY_ROLE}`);
  cluster.isRefusing = false;
  nowMs += MINUTE_MS;
  expect(await sessionAt(connection, cluster)).toBe("first");
});

it("keeps a token that is for AWS from the cluster, unless COVEY_* name it", async () => {
  const cluster = await startCluster();
  const token = new UnsecuredJWT({ aud: ["sts.amazonaws.com"] }).encode();
  writeFileSync(tokenFile, token);
  expect(await sessionAt(connect(withToken(REAL_ACCOUNT_ROLE)), cluster)).toBe("unsigned");
  expect(cluster.tokens).toEqual([]);
  const bucketKey = { AWS_ACCESS_KEY_ID: "AKIA", AWS_SECRET_ACCESS_KEY: "secret" };
  const own = { COVEY_WEB_IDENTITY_TOKEN_FILE: tokenFile, COVEY_ROLE_ARN: REAL_ACCOUNT_ROLE };
  expect(await sessionAt(connect({ ...bucketKey, ...own }), cluster)).toBe(token);
});

it("hides the cluster's token from the AWS SDKs of this process and its children", async () => {
  const cluster = await startCluster();
  writeFileSync(tokenFile, new UnsecuredJWT({ aud: "covey" }).encode());
  const uses = [
    [REAL_ACCOUNT_ROLE, (connection: Connection) => connection.settings(cluster.address)],
    [COVEY_ROLE, (connection: Connection) => connection.sessionSettings(undefined, undefined)],
    [REAL_ACCOUNT_ROLE, (connection: Connection) => connection.sessionSettings(undefined, undefined)],
    [REAL_ACCOUNT_ROLE, (connection: Connection) => connection.sessionSettings(undefined, "a profile")],
  ] as const;
  for (const [role, use] of uses) {
    for (const name of ["WEB_IDENTITY_TOKEN_FILE", "ROLE_ARN", "ROLE_SESSION_NAME"])
      vi.stubEnv(`COVEY_${name}`, "");
    for (const [name, value] of Object.entries(withToken(role))) vi.stubEnv(name, value);
    await use(connect(withToken(role)));
    expect(process.env["AWS_WEB_IDENTITY_TOKEN_FILE"]).toBeUndefined();
    expect(process.env).toMatchObject({ COVEY_WEB_IDENTITY_TOKEN_FILE: tokenFile, COVEY_ROLE_ARN: role });
  }
});

it.each([
  ["its audience", "sts.amazonaws.com", ""],
  ["a second token in COVEY_*", "gitlab", "another file"],
])("leaves a token to the AWS SDKs if %s shows that it is for AWS", async (_, aud, ownFile) => {
  writeFileSync(tokenFile, new UnsecuredJWT({ aud }).encode());
  const environment = { ...withToken(REAL_ACCOUNT_ROLE), COVEY_WEB_IDENTITY_TOKEN_FILE: ownFile };
  for (const [name, value] of Object.entries(environment)) vi.stubEnv(name, value);
  await connect(environment).sessionSettings(undefined, undefined);
  expect(process.env).toMatchObject(environment);
});

it("sends no token to the other side of a migration", async () => {
  const [source, target] = [await startCluster(), await startCluster()];
  const profiles = join(directory.path, "credentials");
  writeFileSync(profiles, "[old]\naws_access_key_id = AKIA\naws_secret_access_key = secret\n");
  vi.stubEnv("AWS_SHARED_CREDENTIALS_FILE", profiles);
  vi.stubEnv("COVEY_WEB_IDENTITY_TOKEN_FILE", tokenFile);
  vi.stubEnv("COVEY_ROLE_ARN", COVEY_ROLE);
  const context = { clock } as never;
  await expect(
    migrate(context, ["orders"], { from: source.address, to: target.address } as never),
  ).rejects.toThrow("would get your token");
  await withSession({ endpoint: source.address, profile: "old" }, context, () => Promise.resolve());
  await withSession({ endpoint: target.address }, context, () => Promise.resolve());
  expect([source.tokens, target.tokens]).toEqual([[], ["first"]]);
});

it("sends no token in plaintext by accident", async () => {
  const cluster = await startCluster();
  // This spelling of loopback counts as another machine.
  const address = cluster.address.replace("127.0.0.1", "127.1");
  await expect(sessionAt(connect(withToken()), { address })).rejects.toThrow("would get a token without TLS");
  expect(cluster.tokens).toEqual([]);
});

it("uses a login only for its addresses and authorities, and only until it expires", async () => {
  const [own, other] = [await startCluster(), await startCluster()];
  const environment = { HOME: directory.path };
  const credentials = { accessKeyId: "ASIA", secretAccessKey: "secret", sessionToken: "ada" };
  const login = {
    arn: "",
    credentials,
    expiresAtMs: nowMs + MINUTE_MS,
    authorities: fingerprintOf(undefined),
  };
  const logins = new StoredLogins(environment);
  await logins.save([`http://${own.address}/`], login);
  expect(await sessionAt(connect(environment), own)).toBe("ada");
  expect(await sessionAt(connect(environment), other)).toBe("unsigned");
  expect((await connect(environment).sessionSettings(own.address, "a profile")).credentials).toBeUndefined();
  await logins.save([own.address], { ...login, authorities: fingerprintOf("another cluster's") });
  await expect(sessionAt(connect(environment), own)).rejects.toThrow("was made with another CA file");
  nowMs += MINUTE_MS;
  await expect(sessionAt(connect(environment), own)).rejects.toThrow("has expired");
});
