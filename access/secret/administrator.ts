/**
 * Derives the built-in administrator's access key from the cluster secret, so nobody who has the secret can be locked
 * out (U2).
 */
import type { ClusterSecret } from "./cluster-secret.js";

export function administratorKey(secret: ClusterSecret): {
  readonly accessKeyId: string;
  readonly secretAccessKey: string;
} {
  return {
    // Derive the id separately from the fingerprint, which appears in every certificate. The id should be hard to
    // guess, because a node reads the body of any request that has a valid id.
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
