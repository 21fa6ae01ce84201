/**
 * How commands connect to a cluster: TLS, trusted CAs and signing credentials (docs/security/tls.md). Secrets and CAs
 * are reloaded periodically, so a long-running command picks up rotations. A command without a key gets temporary
 * credentials for the first address that it names, from a token file or from `covey login`.
 */
import { existsSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { decodeText } from "../core/text.js";
import { exchange, UNKNOWN_AUTHORITY } from "../core/connections/http-request.js";
import { administratorKey } from "../access/secret/administrator.js";
import { readSecrets, type SecretSource } from "../access/secret/secret-source.js";
import { ANY_NODE_NAME, authorityCertificates, isClusterBundle } from "../access/tls/authority.js";
import type { CoveyClientOptions } from "../client/index.js";
import type { Clock } from "../core/clock.js";
import { signRequest, type Credentials } from "../core/signature.js";
import { SystemClock } from "../core/system.js";
import { IamApi } from "../toolkit/iam.js";
import { CommandError } from "./command-context.js";
import type { RenewingSession } from "./login/web-identity.js";

const TIMEOUT_MS = 60_000;
const STS_TIMEOUT_MS = 20_000;
/** Reload intervals for secrets and CAs. Nodes use the same values. */
const FILE_RELOAD_MS = 2_000;
const COMMAND_RELOAD_MS = 60_000;
export const LOOPBACK = /^(localhost|127(\.\d+){3}|\[::1\]):\d+$/;

/** The flags added by `withConnectionOptions`. */
export interface ConnectionOptions {
  readonly clusterSecretFile?: string | undefined;
  readonly caFile?: string | undefined;
  /** Only the controller has this flag. See `readKeyFile`. */
  readonly keyFile?: string | undefined;
}

export interface HttpRequest {
  /** "host:port", or a URL whose scheme determines whether to use TLS. */
  readonly address: string;
  /** Includes the query string. */
  readonly path: string;
  /** Service name for the signature. Use "covey" for the admin port. */
  readonly service: "dynamodb" | "iam" | "sts" | "covey";
  /** Defaults to POST if there is a body, and GET otherwise. */
  readonly method?: string | undefined;
  readonly headers?: Readonly<Record<string, string>> | undefined;
  readonly body?: string | undefined;
  /** Default 60,000. */
  readonly timeoutMs?: number | undefined;
}

export interface HttpReply {
  readonly status: number;
  readonly text: string;
}

export interface ConnectionSettings {
  readonly usesTls: boolean;
  /** Trusted CAs as PEM. If undefined, Node.js's default CAs are used. */
  readonly ca: string | undefined;
  /** The name to verify the server's certificate against. Defaults to the host in the address. */
  readonly serverName: string | undefined;
  /** If undefined, requests are not signed. */
  readonly credentials: Credentials | undefined;
  /** Why temporary credentials, which are still valid, could not be renewed. */
  readonly renewalError?: Error | undefined;
}

export interface FollowedOptions {
  readonly options: Pick<CoveyClientOptions, "tls" | "credentials">;
  /** Returns the last settings that could be read. */
  readonly current: () => ConnectionSettings;
  readonly stop: () => void;
}

/** Returns the secret source from the flag, falling back to the environment variables that a node would read. */
export function secretSourceOf(options: ConnectionOptions, environment: NodeJS.ProcessEnv): SecretSource {
  const clusterSecretFile = options.clusterSecretFile ?? environment["COVEY_CLUSTER_SECRET_FILE"];
  if (clusterSecretFile) return { clusterSecretFile };
  return { clusterSecretCommand: environment["COVEY_CLUSTER_SECRET_COMMAND"] || undefined };
}

export const NO_TLS = "the port does not use TLS; if that is intended, set COVEY_TLS=false";

/** Whether a TLS handshake has failed because the other side answered in plaintext. */
export function lacksTls({ message }: Error): boolean {
  return /wrong version number|packet length too long/.test(message);
}

export class Connection {
  readonly #options: ConnectionOptions;
  readonly #environment: NodeJS.ProcessEnv;
  readonly #clock: Clock;
  #cached: { readonly settings: Promise<ConnectionSettings>; readonly untilMs: number } | undefined;
  /** The only address that gets a token. Other nodes of its cluster get signed requests. */
  #home: string | undefined;
  #session: Promise<RenewingSession | undefined> | undefined;

  private constructor(options: ConnectionOptions, environment: NodeJS.ProcessEnv, clock: Clock) {
    this.#options = options;
    this.#environment = environment;
    this.#clock = clock;
  }

  /** Creates a connection. No files are read until first use. */
  static of(
    options: ConnectionOptions,
    environment = process.env,
    clock: Clock = new SystemClock(),
  ): Connection {
    return new Connection(options, environment, clock);
  }

  /**
   * Returns the current settings. They have temporary credentials only once a call has named an `address` of the cluster.
   * Rejects with CommandError if a file, the secret command, a token or a login is unusable.
   */
  async settings(address?: string): Promise<ConnectionSettings> {
    const home = (this.#home ??= address);
    const settings = await this.#configured();
    if (settings.credentials !== undefined || home === undefined) return settings;
    const session = await (this.#session ??= this.#sessionAt(home));
    if (session !== undefined) return { ...settings, ...(await session.current()) };
    const { fingerprintOf, StoredLogins } = await import("./login/stored-logins.js");
    const login = await new StoredLogins(this.#environment).find(home, this.#clock.wallMs());
    if (login !== undefined && login.authorities !== fingerprintOf(settings.ca))
      throw new CommandError(
        `your login to ${home} was made with another CA file; pass the same one, or run "covey login" or "covey logout"`,
      );
    return { ...settings, credentials: login?.credentials };
  }

  /**
   * Like `settings`, for a command that falls back on an AWS SDK's credentials. A `profile` wins over a login. `address` is
   * undefined if it must get no token. The SDK must not find a token for a cluster either.
   */
  async sessionSettings(
    address: string | undefined,
    profile: string | undefined,
  ): Promise<ConnectionSettings> {
    if (!namesToken(process.env)) return await this.settings(profile ? undefined : address);
    await (await import("./login/web-identity.js")).hideCoveyToken(process.env);
    return await this.settings(address);
  }

  /** Whether `settings` would send a token to its address. Rejects like `settings`. */
  async wouldSendToken(): Promise<boolean> {
    if (!namesToken(this.#environment) || (await this.#configured()).credentials !== undefined) return false;
    return (await (await import("./login/web-identity.js")).webIdentityOf(this.#environment)) !== undefined;
  }

  /** Returns a client for the calls that need no signature. It rejects with ApiError or CommandError. */
  unsignedSts(address: string): IamApi {
    return new IamApi(async (form) => {
      const settings = { ...(await this.#configured()), credentials: undefined };
      // Unlike a signature, a token is of use to whoever reads it. So plaintext must be a choice.
      const isChosen = address.includes("://") || this.#environment["COVEY_TLS"] === "false";
      if (!settings.usesTls && !isChosen && !LOOPBACK.test(address))
        throw new CommandError(
          `${address} would get a token without TLS; pass --ca-file, or an https:// URL`,
        );
      const request = { ...form, address, path: "/", timeoutMs: STS_TIMEOUT_MS };
      return await this.#atOrigin(address, settings, (origin) =>
        this.#sendTo(origin, request, settings),
      ).catch(({ message, code }: NodeJS.ErrnoException) => {
        throw new CommandError(`cannot reach ${address}: ${message || code}`);
      });
    });
  }

  async #sessionAt(address: string): Promise<RenewingSession | undefined> {
    if (!namesToken(this.#environment)) return undefined;
    const { hideFromAwsSdks, RenewingSession, webIdentityOf } = await import("./login/web-identity.js");
    const identity = await webIdentityOf(this.#environment);
    if (identity === undefined) return undefined;
    hideFromAwsSdks(identity, process.env);
    return new RenewingSession(identity, this.unsignedSts(address), this.#clock);
  }

  #configured(): Promise<ConnectionSettings> {
    const nowMs = this.#clock.monotonicMs();
    if (this.#cached === undefined || nowMs >= this.#cached.untilMs) {
      const isCommand = secretSourceOf(this.#options, this.#environment).clusterSecretCommand !== undefined;
      const settings = readSettings(this.#options, this.#environment).catch((error: Error) => {
        throw new CommandError(error.message);
      });
      this.#cached = { settings, untilMs: nowMs + (isCommand ? COMMAND_RELOAD_MS : FILE_RELOAD_MS) };
    }
    return this.#cached.settings;
  }

  /**
   * Returns options for a long-running `CoveyClient` that keep picking up rotated secrets and CAs until `stop` is
   * called. If a reload fails, `onError` is called once and the previous settings stay in effect. Rejects with
   * CommandError if the initial load fails. `address` is as for `settings`.
   */
  async follow(onError: (error: Error) => void, address?: string): Promise<FollowedOptions> {
    let settings = await this.settings(address);
    let problem = "";
    const reload = async (): Promise<void> => {
      try {
        const next = await this.settings();
        if (settings.credentials && !next.credentials) throw new Error("you have logged out");
        settings = next;
        if (next.renewalError) throw next.renewalError;
        problem = "";
      } catch (error) {
        if ((error as Error).message !== problem) onError(error as Error);
        problem = (error as Error).message;
      }
    };
    return {
      options: {
        tls: settings.usesTls && { ca: () => settings.ca, serverName: settings.serverName },
        credentials: settings.credentials && (() => settings.credentials!),
      },
      current: () => settings,
      stop: this.#clock.every(FILE_RELOAD_MS, () => void reload()),
    };
  }

  /**
   * Sends one request, signing it if there are credentials. Rejects with CommandError if the settings cannot be loaded,
   * or with the socket's error.
   */
  async send(request: HttpRequest): Promise<HttpReply> {
    const settings = await this.settings(request.address);
    return await this.#atOrigin(request.address, settings, (origin) =>
      this.#sendTo(origin, request, settings),
    );
  }

  /**
   * Returns the URL that `send` would use for the DynamoDB endpoint at `address`. If that depends on whether the port
   * speaks TLS, it sends a request to find out, and rejects like `send`.
   */
  async originOf(address: string): Promise<string> {
    const settings = await this.#configured();
    return await this.#atOrigin(address, settings, async (origin) => {
      if (origin === `https://${address}`)
        await this.#sendTo(
          origin,
          { address, path: "/", service: "dynamodb" },
          { ...settings, credentials: undefined },
        );
      return origin;
    });
  }

  async #atOrigin<T>(
    address: string,
    settings: ConnectionSettings,
    use: (origin: string) => Promise<T>,
  ): Promise<T> {
    if (address.includes("://")) return await use(address);
    if (!settings.usesTls) return await use(`http://${address}`);
    try {
      return await use(`https://${address}`);
    } catch (error) {
      // Retry in plaintext if a loopback port does not speak TLS, because by default a loopback cluster has a secret
      // but no TLS. Never do this for any other address.
      if (!lacksTls(error as Error)) throw error;
      if (!LOOPBACK.test(address) || this.#environment["COVEY_TLS"] === "true")
        throw new Error(NO_TLS, { cause: error });
      return await use(`http://${address}`);
    }
  }

  async #sendTo(
    origin: string,
    request: HttpRequest,
    { ca, serverName, credentials }: ConnectionSettings,
  ): Promise<HttpReply> {
    const {
      path,
      service,
      method = request.body === undefined ? "GET" : "POST",
      timeoutMs = TIMEOUT_MS,
    } = request;
    const url = new URL(origin);
    const body = Buffer.from(request.body ?? "");
    const unsigned = { ...request.headers, host: url.host };
    const scope = {
      service,
      region: this.#environment["AWS_REGION"] || "us-east-1",
      nowMs: this.#clock.wallMs(),
    };
    const headers =
      credentials === undefined
        ? unsigned
        : signRequest({ method, path, headers: unsigned, body }, { ...scope, credentials });
    const trust = { ca, ...(serverName !== undefined && { servername: serverName }) };
    // Disable connection reuse, because the node may close an idle connection just as the next request is sent.
    const options = { method, path, headers, body, agent: false, signal: AbortSignal.timeout(timeoutMs) };
    const reply = await exchange(url, { ...options, ...trust }).catch((error: NodeJS.ErrnoException) => {
      if (UNKNOWN_AUTHORITY.test(error.code ?? ""))
        error.message += "; pass the secret or the CA file of this cluster (see --help)";
      throw error;
    });
    return { status: reply.status, text: reply.body.toString() };
  }
}

async function readSettings(
  options: ConnectionOptions,
  environment: NodeJS.ProcessEnv,
): Promise<ConnectionSettings> {
  const secrets = await readSecrets(secretSourceOf(options, environment));
  const ownCa =
    (await readAuthorities(options.caFile ?? environment["COVEY_CA_FILE"])) ??
    (secrets && authorityCertificates(secrets));
  const ca = ownCa ?? (await readAuthorities(environment["AWS_CA_BUNDLE"]));
  const isClusterCa = ca !== undefined && isClusterBundle(ca);
  // AWS_CA_BUNDLE turns on TLS only if it holds cluster CAs, because it may be meant for something else, such as a
  // corporate proxy.
  const suggestsTls = (ownCa !== undefined || isClusterCa) && environment["COVEY_INSECURE"] !== "true";
  const ownKey =
    options.keyFile === undefined ? accessKeyOf("COVEY", environment) : await readKeyFile(options.keyFile);
  const administrator = secrets && administratorKey(secrets[0]!);
  // Beside a token for Covey, the key in `AWS_*` is for something else, such as a sink's bucket.
  const hasOwnToken = Boolean(environment["COVEY_WEB_IDENTITY_TOKEN_FILE"]);
  return {
    usesTls: environment["COVEY_TLS"] ? environment["COVEY_TLS"] !== "false" : suggestsTls,
    ca,
    serverName: isClusterCa ? ANY_NODE_NAME : undefined,
    credentials: ownKey ?? administrator ?? (hasOwnToken ? undefined : accessKeyOf("AWS", environment)),
  };
}

/** Whether the environment names a token file, which may be for AWS. */
function namesToken(environment: NodeJS.ProcessEnv): boolean {
  return Boolean(environment["COVEY_WEB_IDENTITY_TOKEN_FILE"] || environment["AWS_WEB_IDENTITY_TOKEN_FILE"]);
}

/** Reads a file with an access key's id, a space and its secret. */
export async function readKeyFile(file: string): Promise<Credentials> {
  if (!existsSync(file)) throw new Error(`there is no access key in ${file} yet`);
  const [accessKeyId = "", secretAccessKey = ""] = (await readText(file)).trim().split(" ");
  return { accessKeyId, secretAccessKey };
}

async function readAuthorities(file: string | undefined): Promise<string | undefined> {
  if (!file) return undefined;
  const pem = await readText(file);
  // Reject a file without certificates. Given an empty string, Node.js would fall back to trusting the public CAs.
  if (!pem.includes("CERTIFICATE-----")) throw new Error(`${file} contains no certificate`);
  return pem;
}

async function readText(file: string): Promise<string> {
  const bytes = await readFile(file);
  try {
    return decodeText(bytes);
  } catch (cause) {
    throw new Error(`cannot read ${file}: ${(cause as Error).message}`, { cause });
  }
}

function accessKeyOf(prefix: "COVEY" | "AWS", environment: NodeJS.ProcessEnv): Credentials | undefined {
  const accessKeyId = environment[`${prefix}_ACCESS_KEY_ID`];
  const secretAccessKey = environment[`${prefix}_SECRET_ACCESS_KEY`];
  const sessionToken = environment[`${prefix}_SESSION_TOKEN`];
  if (!accessKeyId) return undefined;
  if (!secretAccessKey) throw new Error(`${prefix}_ACCESS_KEY_ID needs ${prefix}_SECRET_ACCESS_KEY`);
  return { accessKeyId, secretAccessKey, ...(sessionToken && { sessionToken }) };
}
