/**
 * Who may open how many files. Sockets and the store's table files come out of one limit of the process, and a store that
 * cannot open a file ends the node: so the store has its part, and connections are refused past theirs.
 *
 * Node.js raises the soft limit to the hard one when it starts: what counts is what the process sees.
 */
import type { NodeConfig } from "./config/settings.js";
import { StartError } from "../core/start-error.js";
import { GOSSIP_CONNECTIONS_MAX } from "../gossip/sockets.js";

/** A handful of probes and scrapers, never clients. */
export const ADMIN_CONNECTIONS_MAX = 100;
/** Logs, listeners, streams to peers: nearly all of them are there once, whatever the load. */
const OWN_FILES = 128;
/** What must remain: enough for the store to work, slowly, and for some connections. */
const SHARED_FILES_MIN = 256;

type Connections = Pick<NodeConfig, "httpConnectionsMax" | "grpcConnectionsMax">;

export interface Wanted extends Connections {
  /** RocksDB keeps the directory open once for each. */
  readonly partitions: number;
}

export interface OpenFiles extends Connections {
  /** Of table files; past it the store closes some to open others. */
  readonly storeFilesMax: number;
}

/** Of this process; infinite where there is none. */
export function openFilesLimit(): number {
  const { userLimits } = process.report.getReport() as {
    userLimits?: { open_files?: { soft: number | "unlimited" } };
  };
  const soft = userLimits?.open_files?.soft;
  return typeof soft === "number" ? soft : Infinity;
}

/**
 * Connections get what is configured, and at most two thirds of what there is. Throws StartError when the limit is too low
 * for any node.
 */
export function shareOpenFiles(limit: number, wanted: Wanted): OpenFiles {
  const { httpConnectionsMax: http, grpcConnectionsMax: grpc, partitions } = wanted;
  const rest = limit - OWN_FILES - ADMIN_CONNECTIONS_MAX - GOSSIP_CONNECTIONS_MAX - partitions;
  if (rest < SHARED_FILES_MIN)
    throw new StartError(
      "open-files",
      `this process can open ${limit} files but needs at least ${limit - rest + SHARED_FILES_MIN}: raise the limit with "ulimit -n" or LimitNOFILE in systemd`,
    );
  const connections = Math.min(http + grpc, Math.floor((rest * 2) / 3));
  const httpConnectionsMax = Math.floor((connections * http) / (http + grpc));
  return {
    httpConnectionsMax,
    grpcConnectionsMax: connections - httpConnectionsMax,
    storeFilesMax: rest - connections,
  };
}
