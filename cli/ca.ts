/** `covey ca`: prints the certificates that clients must trust (C4). It needs the secret, but no running node. */
import { readSecrets } from "../access/secret/secret-source.js";
import { authorityCertificates } from "../access/tls/authority.js";
import { secretSourceOf, type ConnectionOptions } from "./connection.js";
import { CommandError, type Surroundings } from "./surroundings.js";

export async function printAuthorities(options: ConnectionOptions, { print }: Surroundings): Promise<void> {
  const secrets = await readSecrets(secretSourceOf(options, process.env)).catch((error: Error) => {
    throw new CommandError(error.message);
  });
  if (secrets === undefined)
    throw new CommandError(
      "the cluster secret is needed: use --cluster-secret-file or COVEY_CLUSTER_SECRET_FILE",
    );
  print(authorityCertificates(secrets));
}
