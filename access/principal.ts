/** Who sends a request. */

/** Immutable, and the same object until something about it changes, so that it can be the key of a cache (P3). */
export interface Principal {
  /** The administrator may do everything, whatever policies say. */
  readonly kind: "administrator" | "user" | "session";
  /** `arn:aws:iam::…:root`, `arn:aws:iam::…:user/alice` or `arn:aws:sts::…:assumed-role/role/session`. */
  readonly arn: string;
  /** `aws:userid`: the account id, a user's unique id, or `<id of the role>:<session name>`. */
  readonly id: string;
  /** Of a user. */
  readonly userName?: string | undefined;
  /** Of a session. */
  readonly roleArn?: string | undefined;
  /** Of a session, in milliseconds since the epoch: `aws:TokenIssueTime`. */
  readonly issuedAtMs?: number | undefined;
  readonly tags: ReadonlyMap<string, string>;
  /** Its identity policies as JSON: its own, attached ones, and those of its groups. */
  readonly policies: readonly string[];
  /** As JSON. If present, one of them must allow a request, too (P1). */
  readonly sessionPolicies?: readonly string[] | undefined;
  /** The ids of the managed session policies, then the inline one. Fixed for the life of a session (A5). */
  readonly sessionPolicySources?: readonly string[] | undefined;
}

/** A cluster is one account, so this is also the account of every resource. */
export function accountIdOf({ arn }: Principal): string {
  return arn.split(":", 5)[4]!;
}

/** Immutable, and the same object until something about it changes. */
export interface AccessKey {
  readonly secretAccessKey: string;
  readonly principal: Principal;
  /** Of a session, in milliseconds since the epoch. */
  readonly expiresAtMs?: number | undefined;
}

export interface AccessKeys {
  /** Undefined if the key is unknown or inactive, or the token is not its own. Cheap enough for every request. */
  find(accessKeyId: string, sessionToken: string | undefined): AccessKey | undefined;
}

/** A principal and the circumstances of its request. */
export interface Caller {
  readonly principal: Principal;
  readonly accessKeyId: string;
  readonly sourceIp: string;
  /** The request came over TLS. */
  readonly isSecureTransport: boolean;
}
