/**
 * `covey provision cluster-secret` creates the cluster's Secret once and publishes the CA certificates derived from it.
 */
import { existsSync } from "node:fs";
import { ClusterSecret } from "../../access/secret/cluster-secret.js";
import { readSecrets } from "../../access/secret/secret-source.js";
import { authorityCertificates } from "../../access/tls/authority.js";
import { CommandError } from "../command-context.js";
import type { KubernetesObjects } from "./objects.js";

const KEY = "cluster-secret";
/**
 * Blocks deletion of the Secret, because volumes and snapshots that need it may outlive the namespace (K5). No
 * controller removes this finalizer, so an operator has to.
 */
const FINALIZER = "covey/back-up-before-deleting";

export interface ClusterSecretOptions {
  /** The path where the Secret is mounted, if it exists. */
  readonly mounted: string;
  /** Names of the Secret, and of the ConfigMap with the certificates. */
  readonly secret: string;
  readonly caConfigMap: string;
  readonly protect?: true;
}

/**
 * Creates the Secret unless it exists, and publishes the CA certificates in a ConfigMap. Resolves to the line to print.
 * Rejects with CommandError, ApiError or StartError, and is safe to retry.
 */
export async function provisionClusterSecret(
  objects: KubernetesObjects,
  options: ClusterSecretOptions,
): Promise<string> {
  const existing = existsSync(options.mounted)
    ? await readSecrets({ clusterSecretFile: options.mounted })
    : undefined;
  const secrets = existing ?? [await create(objects, options)];
  await objects.putConfigMap(options.caConfigMap, { "ca.pem": authorityCertificates(secrets) });
  return existing ? `kept the Secret ${options.secret}` : `created the Secret ${options.secret}: back it up`;
}

async function create(
  objects: KubernetesObjects,
  { mounted, secret: name, caConfigMap, protect }: ClusterSecretOptions,
): Promise<ClusterSecret> {
  if (await objects.has("Secret", name))
    throw new CommandError(`the Secret ${name} exists, but its key ${KEY} has not appeared as ${mounted}`);
  if (await objects.has("ConfigMap", caConfigMap))
    throw new CommandError(
      `the Secret ${name} was deleted, and a new one could not decrypt the data: restore it, or delete the volumes and the ConfigMap ${caConfigMap}`,
    );
  const secret = new ClusterSecret();
  await objects.createSecret(name, { [KEY]: secret.toLine() }, protect ? [FINALIZER] : []);
  return secret;
}
