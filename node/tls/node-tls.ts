/** TLS configuration for a node's listeners and outgoing connections. */
import type { ClusterSecrets } from "../../access/secret/cluster-secrets.js";
import { NodeCertificates } from "../../access/tls/node-certificates.js";
import type { Clock } from "../../core/clock.js";
import type { NodeId, StoreId } from "../../core/ids.js";
import type { NodeConfig } from "../config/settings.js";
import { hostsOf } from "../known-hosts.js";
import type { Logger } from "../logging.js";
import { OperatorCertificate } from "./operator-certificate.js";

export interface NodeTls {
  readonly certificates: NodeCertificates;
  /** If absent, clients get the node's own certificate. */
  readonly operator?: OperatorCertificate | undefined;
  readonly handshakeTimeoutMs: number;
  readonly clock: Clock;
  readonly logger: Logger;
}

interface NodeTlsOptions {
  readonly config: NodeConfig;
  readonly directory: { readonly nodeId: NodeId; readonly storeId: StoreId };
  readonly clock: Clock;
  readonly logger: Logger;
}

/** Resolves to undefined if TLS is off. Rejects with StartError. */
export async function openTls(
  { config, directory: { nodeId, storeId }, clock, logger }: NodeTlsOptions,
  secrets: ClusterSecrets | undefined,
): Promise<NodeTls | undefined> {
  if (!config.tls) return undefined;
  if (secrets === undefined) throw new Error("TLS needs a cluster secret");
  const { tlsCertFile, tlsKeyFile } = config;
  const hasFiles = tlsCertFile !== undefined && tlsKeyFile !== undefined;
  const hosts = [...hostsOf(config), config.grpcHost];
  return {
    certificates: new NodeCertificates({ secrets, clock, nodeId, storeId, hosts }),
    operator: hasFiles ? await OperatorCertificate.open({ tlsCertFile, tlsKeyFile }, logger) : undefined,
    handshakeTimeoutMs: config.httpHeadersTimeoutMs,
    clock,
    logger,
  };
}
