/**
 * Divides the process's open file limit between connections and the store. Failing to open a table file would crash the
 * node, so the store gets a reserved share, and connections beyond their own share are refused.
 *
 * Node.js raises the soft limit to the hard limit at startup, so this module uses the limit that the running process
 * sees.
 */
import { existsSync, readFileSync } from "node:fs";
import type { NodeConfig } from "./config/settings.js";
import { StartError } from "../core/start-error.js";
import { GOSSIP_CONNECTIONS_MAX } from "../gossip/sockets.js";
import { TOPOLOGY_LIMITS } from "../ring/topology.js";

/**
 * Connection limit for the admin port. It is low because the port serves only a few probes and scrapers, never database
 * clients.
 */
export const ADMIN_CONNECTIONS_MAX = 100;
/** Files reserved for logs, listeners and the peer streams of a small cluster. Their number hardly depends on load. */
const OWN_FILES = 128;
/** In a large cluster, a node may open two connections to every other. The store gives up to a third of its share for them. */
const OUTGOING_MAX = 2 * TOPOLOGY_LIMITS.members;
/**
 * Minimum number of files that must remain after the fixed reservations. It is enough for a few connections and for the
 * store to run, if slowly.
 */
const SHARED_FILES_MIN = 256;

const FIXED_FILES = OWN_FILES + ADMIN_CONNECTIONS_MAX + GOSSIP_CONNECTIONS_MAX;

const LIMITS_FILE = "/proc/self/limits";

type Connections = Pick<NodeConfig, "httpConnectionsMax" | "grpcConnectionsMax">;

export interface Wanted extends Connections {
  /** RocksDB keeps one directory handle open per partition. */
  readonly partitions: number;
}

export interface OpenFiles extends Connections {
  /** Maximum number of open table files. At the limit, the store closes some to open others. */
  readonly storeFilesMax: number;
}

/** Returns this process's open file limit, or Infinity if it has none. */
export function openFilesLimit(): number {
  const listed = existsSync(LIMITS_FILE) && /^Max open files +(\d+)/m.exec(readFileSync(LIMITS_FILE, "utf8"));
  if (listed) return Number(listed[1]);
  // The report works on every system, but is slow, because it describes the whole process.
  const { userLimits } = process.report.getReport() as {
    userLimits?: { open_files?: { soft: number | "unlimited" } };
  };
  const soft = userLimits?.open_files?.soft;
  return typeof soft === "number" ? soft : Infinity;
}

/** Says what to do if `limit` is too low to run a node with so many partitions. */
export function lackOfFiles(limit: number, partitions: number): string | undefined {
  const needed = FIXED_FILES + partitions + SHARED_FILES_MIN;
  if (limit >= needed) return undefined;
  return `this process can open ${limit} files but needs at least ${needed}: raise the limit with "ulimit -n" or LimitNOFILE in systemd`;
}

/**
 * Divides `limit` between connections and the store. The connection limits are kept as configured, unless they exceed
 * two thirds of the available files. Throws StartError if the limit is too low to run a node.
 */
export function shareOpenFiles(limit: number, wanted: Wanted): OpenFiles {
  const { httpConnectionsMax: http, grpcConnectionsMax: grpc, partitions } = wanted;
  const lack = lackOfFiles(limit, partitions);
  if (lack !== undefined) throw new StartError("open-files", lack);
  const rest = limit - FIXED_FILES - partitions;
  const connections = Math.min(http + grpc, Math.floor((rest * 2) / 3));
  const httpConnectionsMax = Math.floor((connections * http) / (http + grpc));
  const outgoing = Math.min(OUTGOING_MAX, Math.floor((rest - connections) / 3));
  return {
    httpConnectionsMax,
    grpcConnectionsMax: connections - httpConnectionsMax,
    storeFilesMax: rest - connections - outgoing,
  };
}
