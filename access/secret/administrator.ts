/**
 * Derives the built-in administrator's access key, so anyone who has the cluster secret can never be locked out (U2).
 */
import type { ClusterSecret } from "./cluster-secret.js";

export function administratorKey(secret: ClusterSecret): {
  readonly accessKeyId: string;
  readonly secretAccessKey: string;
} {
  return {
    // Do not use the fingerprint, which appears in every certificate. Knowing a valid id is enough to make a node read
    // a request's body.
    accessKeyId: `AKIA${secret.key("administrator id").toString("hex", 0, 8).toUpperCase()}`,
    // 40 characters, like an AWS secret key.
    secretAccessKey: secret.key("administrator").toString("base64", 0, 30),
  };
}

/** Returns the contents of an AWS credentials file with the administrator as the default profile. */
export function administratorProfile(secret: ClusterSecret): string {
  const { accessKeyId, secretAccessKey } = administratorKey(secret);
  return `[default]\naws_access_key_id = ${accessKeyId}\naws_secret_access_key = ${secretAccessKey}\n`;
}
