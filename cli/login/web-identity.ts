/** The credentials of a command that has a token in a file, such as that of its pod's service account. */
import { readFile } from "node:fs/promises";
import { hostname } from "node:os";
import { decodeJwt } from "jose/jwt/decode";
import type { Clock } from "../../core/clock.js";
import { DEFAULT_ARN_SCOPE } from "../../core/ids.js";
import type { Credentials } from "../../core/signature.js";
import { decodeText } from "../../core/text.js";
import { hasCode } from "../../toolkit/api.js";
import type { IamApi } from "../../toolkit/iam.js";
import { assumeRoleWithToken, sessionNameFrom, type RoleSession } from "../../toolkit/role-session.js";
import { CommandError } from "../command-context.js";

/** A session lasts an hour, so a failure leaves time for repairs, and one that was revoked is soon replaced. */
const RENEW_AFTER_MS = 5 * 60_000;
const RETRY_AFTER_MS = 10_000;
const AWS_AUDIENCE = "sts.amazonaws.com";
const VARIABLES = ["WEB_IDENTITY_TOKEN_FILE", "ROLE_ARN", "ROLE_SESSION_NAME"];

export interface WebIdentity {
  readonly tokenFile: string;
  readonly roleArn: string;
  readonly sessionName: string;
}

/**
 * Returns the token and role that `COVEY_*` name, or else `AWS_*`. Those may be there for AWS itself, as on EKS, and
 * such a token must not reach Covey. Rejects with CommandError.
 */
export async function webIdentityOf(environment: NodeJS.ProcessEnv): Promise<WebIdentity | undefined> {
  const prefix = environment["COVEY_WEB_IDENTITY_TOKEN_FILE"] ? "COVEY" : "AWS";
  const [tokenFile, roleArn, sessionName] = VARIABLES.map((name) => environment[`${prefix}_${name}`]);
  if (!tokenFile) return undefined;
  if (!roleArn) throw new CommandError(`${prefix}_WEB_IDENTITY_TOKEN_FILE needs ${prefix}_ROLE_ARN`);
  const mayBeForAws = prefix === "AWS" && !isOnlyInCovey(roleArn);
  if (mayBeForAws && (await mayBeAwsToken(tokenFile))) return undefined;
  return { tokenFile, roleArn, sessionName: sessionName || sessionNameFrom(hostname()) };
}

/**
 * Renames the `AWS_*` variables that name this token to `COVEY_*`. Otherwise an AWS SDK in this process or in a child,
 * such as the one that writes a sink's files to S3, would send the token to AWS.
 */
export function hideFromAwsSdks(
  { tokenFile, roleArn }: Omit<WebIdentity, "sessionName">,
  environment: NodeJS.ProcessEnv,
): void {
  if (environment["AWS_WEB_IDENTITY_TOKEN_FILE"] !== tokenFile || environment["AWS_ROLE_ARN"] !== roleArn)
    return;
  for (const name of VARIABLES) {
    environment[`COVEY_${name}`] ||= environment[`AWS_${name}`] ?? "";
    Reflect.deleteProperty(environment, `AWS_${name}`);
  }
}

/**
 * Does the same if the token in `AWS_*` is for a cluster, by its role or its audience, even if this command will not use it.
 * Rejects with CommandError.
 */
export async function hideCoveyToken(environment: NodeJS.ProcessEnv): Promise<void> {
  const { AWS_WEB_IDENTITY_TOKEN_FILE: tokenFile, AWS_ROLE_ARN: roleArn = "" } = environment;
  if (!tokenFile) return;
  const isLeftToAws = (environment["COVEY_WEB_IDENTITY_TOKEN_FILE"] || tokenFile) !== tokenFile;
  if (isOnlyInCovey(roleArn) || !(isLeftToAws || (await mayBeAwsToken(tokenFile))))
    hideFromAwsSdks({ tokenFile, roleArn }, environment);
}

interface Attempt {
  /** The newest session, which may be that of an earlier attempt. */
  readonly session: RoleSession | undefined;
  readonly error?: CommandError;
}

export class RenewingSession {
  readonly #identity: WebIdentity;
  readonly #sts: IamApi;
  readonly #clock: Clock;
  #latest: Promise<Attempt> = Promise.resolve({ session: undefined });
  /** By the wall clock, which also counts the time that a machine has slept. */
  #attempted = { atMs: 0, nextAfterMs: 0 };

  /** `sts` must not sign its requests. */
  constructor(identity: WebIdentity, sts: IamApi, clock: Clock) {
    this.#identity = identity;
    this.#sts = sts;
    this.#clock = clock;
  }

  /**
   * Resolves to valid credentials, with the error of their renewal if that has failed. Rejects with CommandError if there
   * are none.
   */
  async current(): Promise<{ readonly credentials: Credentials; readonly renewalError: Error | undefined }> {
    const nowMs = this.#clock.wallMs();
    if (Math.abs(nowMs - this.#attempted.atMs) >= this.#attempted.nextAfterMs) {
      this.#attempted = { atMs: nowMs, nextAfterMs: Infinity };
      this.#latest = this.#latest.then(({ session }) => this.#renew(session));
    }
    const { session, error } = await this.#latest;
    if (error !== undefined && (session?.expiresAtMs ?? 0) <= nowMs) throw error;
    return { credentials: session!.credentials, renewalError: error };
  }

  async #renew(previous: RoleSession | undefined): Promise<Attempt> {
    const { tokenFile, roleArn } = this.#identity;
    try {
      // The kubelet replaces the token before it expires.
      const token = await readToken(tokenFile);
      const session = await assumeRoleWithToken(this.#sts, { ...this.#identity, token });
      this.#attempted.nextAfterMs = RENEW_AFTER_MS;
      return { session };
    } catch (cause) {
      this.#attempted.nextAfterMs = RETRY_AFTER_MS;
      const { message, code } = cause as NodeJS.ErrnoException;
      const isRefusal = hasCode(cause, "AccessDenied") || hasCode(cause, "InvalidIdentityToken");
      const hint = isRefusal ? '; "covey policy check --token-file" tells an administrator why' : "";
      const problem = `cannot assume ${roleArn} with the token in ${tokenFile}: ${message || code}${hint}`;
      return { session: previous, error: new CommandError(problem) };
    }
  }
}

/** A cluster may also have the id of a real account. */
function isOnlyInCovey(roleArn: string): boolean {
  return roleArn.split(":")[4] === DEFAULT_ARN_SCOPE.accountId;
}

async function readToken(file: string): Promise<string> {
  return decodeText(await readFile(file)).trim();
}

/** AWS also accepts tokens that are no JWT, and Covey does not. */
async function mayBeAwsToken(file: string): Promise<boolean> {
  const token = await readToken(file).catch(({ message }: Error) => {
    throw new CommandError(`cannot read AWS_WEB_IDENTITY_TOKEN_FILE: ${message}`);
  });
  try {
    return [decodeJwt(token).aud].flat().includes(AWS_AUDIENCE);
  } catch {
    return true;
  }
}
