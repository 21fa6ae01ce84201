/**
 * The directory of a local cluster. It has one subdirectory per node, and a marker file that records the total node
 * count and the bootstrap node count. A directory that contains unrelated files is never modified.
 */
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { z } from "zod";
import { REGION_PATTERN } from "../../core/ids.js";
import { parseDocument } from "../../core/json-document.js";
import { StartError } from "../../core/start-error.js";
import { BUCKETS_FOLDER } from "../../node/config/backup-settings.js";
import { DEFAULT_NODES } from "./options.js";

const MARKER = "local-cluster.json";
const MARKER_BYTES_MAX = 4_096;
const FORMAT = 1;

const markerSchema = z
  .object({
    format: z.literal(FORMAT),
    nodes: z.int().min(1),
    initialMembers: z.int().min(1).optional(),
    regions: z.array(z.string().regex(REGION_PATTERN)).min(1).optional(),
  })
  .refine(({ nodes, initialMembers = nodes }) => initialMembers <= nodes, "more bootstrap nodes than nodes");

export interface ClusterSize {
  readonly nodes: number;
  /** Number of nodes that bootstrap the cluster. These are the lowest-numbered nodes, and the rest join later. */
  readonly initialMembers: number;
  /** Only for the first of several regions: all of them, in the order of their ports. */
  readonly regions?: readonly string[] | undefined;
}

/** The target size of the cluster and its previous size. */
export interface ClusterGrowth extends ClusterSize {
  /** 0 for a new cluster. */
  readonly nodesBefore: number;
}

/**
 * Returns the size of the cluster to run. An existing cluster keeps its size or grows to `nodesAsked`, and a directory
 * without nodes gets a new cluster. Modifies nothing. Throws StartError if the directory contains unrelated files or a
 * cluster larger than `nodesAsked`.
 */
export function sizeOfDirectory(
  path: string,
  nodesAsked: number | undefined,
  nodesIfNew = DEFAULT_NODES,
): ClusterGrowth {
  const names = list(path);
  if (names.length === 0) {
    const nodes = nodesAsked ?? nodesIfNew;
    return { nodes, initialMembers: nodes, nodesBefore: 0 };
  }
  if (!names.includes(MARKER)) {
    throw new StartError(
      "directory-foreign",
      `${path} contains other files ("${names[0]}"): choose another directory with --data`,
    );
  }
  const { nodes, initialMembers, regions } = recordedSize(path);
  // All nodes were deleted, as when one practices a restore. Nothing is left for more nodes to join.
  if (!names.some((name) => name.startsWith("node-")))
    return { nodes: nodesAsked ?? nodes, initialMembers: nodesAsked ?? nodes, nodesBefore: 0, regions };
  if (nodesAsked !== undefined && nodesAsked < nodes) {
    throw new StartError(
      "directory-foreign",
      `${path} contains a cluster of ${nodes} nodes and cannot be started with ${nodesAsked}, because every node holds data: omit --nodes, or choose another directory with --data`,
    );
  }
  return { nodes: nodesAsked ?? nodes, initialMembers, nodesBefore: nodes, regions };
}

/** Creates the directory if necessary and writes the marker file. Throws StartError if it is not writable. */
export function claimDirectory(path: string, { nodes, initialMembers, regions }: ClusterSize): void {
  try {
    mkdirSync(path, { recursive: true, mode: 0o700 });
    writeFileSync(
      join(path, MARKER),
      `${JSON.stringify({ format: FORMAT, nodes, initialMembers, regions })}\n`,
    );
  } catch (error) {
    throw unusable(path, error);
  }
}

/** Creates the object store that the nodes share, and returns its path. Throws StartError. */
export function createBucketsFolder(path: string): string {
  const folder = join(path, BUCKETS_FOLDER);
  try {
    mkdirSync(folder, { recursive: true, mode: 0o700 });
  } catch (error) {
    throw unusable(folder, error);
  }
  return folder;
}

function list(path: string): string[] {
  try {
    return readdirSync(path);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "ENOENT") return [];
    throw unusable(path, error);
  }
}

function recordedSize(path: string): ClusterSize {
  const file = join(path, MARKER);
  try {
    const {
      nodes,
      initialMembers = nodes,
      regions,
    } = parseDocument(markerSchema, readFileSync(file), MARKER_BYTES_MAX);
    return { nodes, initialMembers, regions };
  } catch (cause) {
    throw new StartError(
      "directory-foreign",
      `${file} cannot be read, or was written by another version of Covey: ${(cause as Error).message}`,
      { cause },
    );
  }
}

function unusable(path: string, error: unknown): StartError {
  const { code, message } = error as NodeJS.ErrnoException;
  const why =
    code === "EACCES" || code === "EPERM" || code === "EROFS"
      ? "permission denied"
      : code === "ENOTDIR" || code === "EEXIST"
        ? "it is not a directory"
        : message;
  return new StartError(
    "directory-unwritable",
    `${path} cannot be used: ${why}; choose another with --data`,
    {
      cause: error,
    },
  );
}
