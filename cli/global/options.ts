/** How these commands reach one cluster, or two. */
import { CommandError, type CommandContext } from "../command-context.js";
import type { DataContext, DataOptions } from "../data/context.js";

export type GlobalContext = CommandContext & DataContext;

export interface ClusterOptions extends DataOptions {
  readonly admin: string;
  readonly endpoint: string;
  /** Where the other cluster's nodes reach this one, and the certificates that they expect there. */
  readonly url?: readonly string[] | undefined;
  readonly urlCa?: string | undefined;
  readonly serverName?: string | undefined;
}

/** As the command line gives them. `endpointOf` finds a missing endpoint. */
export type OwnOptions = DataOptions & Omit<ClusterOptions, "endpoint">;

/** The second cluster has the same flags, after `--peer-`. */
export type PairOptions = OwnOptions & {
  readonly [Name in keyof ClusterOptions as `peer${Capitalize<Name>}`]: ClusterOptions[Name];
};

/** The first cluster's variables do not apply to the second. It has its own, which start with COVEY_PEER_. */
export function peerOf(options: PairOptions): ClusterOptions {
  const variables = Object.entries(process.env).filter(([name]) => name.startsWith("COVEY_PEER_"));
  return {
    side: "peer",
    admin: options.peerAdmin,
    endpoint: options.peerEndpoint,
    clusterSecretFile: options.peerClusterSecretFile,
    caFile: options.peerCaFile,
    url: options.peerUrl,
    urlCa: options.peerUrlCa,
    serverName: options.peerServerName,
    environment: Object.fromEntries(variables.map(([name, value]) => [name.replace("_PEER", ""), value])),
  };
}

/** Rethrows an error from the first contact with the second cluster, and says that it came from there. */
export function blamePeer(error: unknown): never {
  if (!(error instanceof CommandError)) throw error;
  throw new CommandError(`the other cluster: ${error.message}; check the --peer-* flags`, error.exitCode);
}
