/** The access key of the built-in administrator. It is derived, so whoever has the cluster secret cannot be locked out (I2). */
import type { ClusterSecret } from "./cluster-secret.js";

export function administratorKey(secret: ClusterSecret): {
  readonly accessKeyId: string;
  readonly secretAccessKey: string;
} {
  return {
    accessKeyId: `AKIA${secret.fingerprint.toUpperCase()}`,
    // 40 characters, like those of AWS.
    secretAccessKey: secret.key("administrator").toString("base64", 0, 30),
  };
}
