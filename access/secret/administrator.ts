/** The access key of the built-in administrator. It is derived, so whoever has the cluster secret cannot be locked out (U2). */
import type { ClusterSecret } from "./cluster-secret.js";

export function administratorKey(secret: ClusterSecret): {
  readonly accessKeyId: string;
  readonly secretAccessKey: string;
} {
  return {
    // Not the fingerprint, which is in every certificate: a known id gets a request's body read.
    accessKeyId: `AKIA${secret.key("administrator id").toString("hex", 0, 8).toUpperCase()}`,
    // 40 characters, like those of AWS.
    secretAccessKey: secret.key("administrator").toString("base64", 0, 30),
  };
}

/** The text of a credentials file of the AWS SDKs, whose default profile is the administrator. */
export function administratorProfile(secret: ClusterSecret): string {
  const { accessKeyId, secretAccessKey } = administratorKey(secret);
  return `[default]\naws_access_key_id = ${accessKeyId}\naws_secret_access_key = ${secretAccessKey}\n`;
}
