/** Temporary credentials. The token holds the whole session, so any node can verify it and nothing is stored (U4). */
import type { ClusterSecrets } from "../secret/cluster-secrets.js";

export interface RoleSession {
  readonly secretAccessKey: string;
  /** Not its name: a role that is deleted and created again does not revive sessions. */
  readonly roleId: string;
  readonly name: string;
  readonly issuedAtMs: number;
  readonly expiresAtMs: number;
  /** The inline session policy, as JSON. */
  readonly policy?: string | undefined;
  /** Of the managed session policies. */
  readonly policyIds: readonly string[];
}

export function sealSession(secrets: ClusterSecrets, accessKeyId: string, session: RoleSession): string {
  return secrets.seal("session", Buffer.from(JSON.stringify(session)), accessKeyId).toString("base64");
}

/** Undefined unless this cluster issued the token for this access key. The session may have expired. */
export function openSession(
  secrets: ClusterSecrets,
  accessKeyId: string,
  token: string,
): RoleSession | undefined {
  const sealed = Buffer.from(token, "base64");
  // Node's decoder skips what is not base64.
  if (sealed.toString("base64") !== token) return undefined;
  const plain = secrets.open("session", sealed, accessKeyId);
  return plain && (JSON.parse(plain.toString()) as RoleSession);
}
