/**
 * Encodes the topology as JSON, with partitions referring to nodes by their index in the member list. That is about 4
 * KB for 128 partitions on 5 nodes, and 40 KB for 1,024 on 100. The topology rarely changes and is kept in decoded
 * form.
 *
 * Decoding validates everything. It either returns a topology that satisfies every invariant in `topology.ts`, or
 * throws.
 */
import { z } from "zod";
import { ACCOUNT_ID_PATTERN, REGION_PATTERN, type NodeId } from "../core/ids.js";
import { FormatError, list, parseDocument, row, text } from "../core/json-document.js";
import { PARTITIONS_MAX } from "../core/partition-map.js";
import { runningVersion } from "../core/version.js";
import { replicationFactorSchema } from "./replication-factor.js";
import { TOPOLOGY_LIMITS, type OwnershipState, type MovePhase, type Topology } from "./topology.js";

const BYTES_MAX = 16 * 1024 * 1024;
const STATES: readonly OwnershipState[] = ["joining", "active", "leaving"];
const PHASES: readonly MovePhase[] = ["stable", "learners", "joint"];

/** Schemas shared by the topology document and the topology messages. */
export const nameSchema = text(1, TOPOLOGY_LIMITS.text);
export const epochSchema = z.int().min(1);
export const clusterVersionSchema = z.int().min(1);
export const partitionIdSchema = z
  .int()
  .min(0)
  .max(TOPOLOGY_LIMITS.partitions - 1);
export const arnScopeSchema = z.object({
  region: z.string().regex(REGION_PATTERN),
  accountId: z.string().regex(ACCOUNT_ID_PATTERN),
});
export const memberSchema = z.object({
  nodeId: nameSchema,
  storeId: nameSchema,
  name: nameSchema,
  zone: text(0, TOPOLOGY_LIMITS.text),
  machine: nameSchema,
  weight: z.number().positive().max(TOPOLOGY_LIMITS.weight),
});

const shareSchema = z.number().min(0).max(1);
/** The fields of a recorded move, in the order of its row. */
const LOAD_MOVE = {
  epoch: epochSchema,
  atMs: z.number(),
  kind: z.enum(["leader", "replica"]),
  partition: partitionIdSchema,
  from: nameSchema,
  to: nameSchema,
  fromCpu: shareSchema,
  toCpu: shareSchema,
  meanCpu: shareSchema,
};
const LOAD_MOVE_FIELDS = Object.keys(LOAD_MOVE) as (keyof typeof LOAD_MOVE)[];

const documentSchema = z.object({
  clusterVersion: clusterVersionSchema,
  clusterId: nameSchema,
  arnScope: arnScopeSchema,
  epoch: epochSchema,
  replicationFactor: replicationFactorSchema,
  members: list(
    row({ ...memberSchema.shape, state: oneOf(STATES), replaces: nameSchema.optional() }),
    1,
    TOPOLOGY_LIMITS.members,
  ).refine(
    (members) =>
      areDistinct(members.map(({ nodeId }) => nodeId)) && areDistinct(members.map(({ storeId }) => storeId)),
    "two members have the same node id or store",
  ),
  voters: nodes(1, TOPOLOGY_LIMITS.voters),
  votersEpoch: epochSchema,
  lineage: z
    .object({ id: nameSchema, epoch: epochSchema, lost: list(nameSchema, 1, TOPOLOGY_LIMITS.members) })
    .optional(),
  fenced: list(nameSchema, 0, TOPOLOGY_LIMITS.fenced).refine(areDistinct, "a store is named twice"),
  partitions: list(
    row({
      epoch: epochSchema,
      phase: oneOf(PHASES),
      replicas: nodes(1, TOPOLOGY_LIMITS.replicationFactor),
      next: nodes(0, TOPOLOGY_LIMITS.replicationFactor).optional(),
      target: nodes(0, TOPOLOGY_LIMITS.replicationFactor).optional(),
      recoveredAt: epochSchema.optional(),
    }).refine(({ phase, next = [] }) => (phase === "stable") === (next.length === 0), {
      path: ["next"],
      error: "must be present if and only if the partition is moving",
    }),
    1,
    TOPOLOGY_LIMITS.partitions,
  ),
  /** The stored name of `cutoverTimes`. */
  sealTimes: list(z.int().min(0), 0, PARTITIONS_MAX).default([]),
  split: z
    .object({ id: epochSchema, count: z.int().max(PARTITIONS_MAX), openTo: z.int(), isCanceled: z.boolean() })
    .optional(),
  splitCanceledAtMs: z.int().min(0).optional(),
  /** For each partition, the position of its preferred leader among its replicas. Absent if all are 0. */
  leaders: list(z.int().min(0), 0, TOPOLOGY_LIMITS.partitions).default([]),
  balancing: z
    .object({
      isPaused: z.boolean(),
      copying: list(partitionIdSchema, 0, TOPOLOGY_LIMITS.partitions),
      planEpoch: epochSchema.optional(),
    })
    .optional(),
  /** Apart from `balancing`, so that a patch repeats the moves only when there are new ones. */
  loadMoves: list(row(LOAD_MOVE), 0, TOPOLOGY_LIMITS.loadMoves).default([]),
});

export function encodeTopology(topology: Topology): Uint8Array {
  const { clusterId, epoch, replicationFactor, votersEpoch, fenced, balancing } = topology;
  const positions = new Map(topology.members.map(({ nodeId }, position) => [nodeId, position]));
  const toPositions = (nodes: readonly NodeId[]): number[] => nodes.map((nodeId) => positions.get(nodeId)!);
  const leaders = topology.partitions.map(({ replicas, leader }) =>
    leader === undefined ? 0 : replicas.indexOf(leader),
  );
  const document = {
    clusterVersion: topology.clusterVersion,
    clusterId,
    arnScope: topology.arnScope,
    epoch,
    replicationFactor,
    members: topology.members.map(({ nodeId, storeId, name, zone, machine, weight, state, replaces }) => {
      const row = [nodeId, storeId, name, zone, machine, weight, STATES.indexOf(state)];
      return replaces === undefined ? row : [...row, replaces];
    }),
    voters: toPositions(topology.voters),
    votersEpoch,
    ...(topology.lineage === undefined ? {} : { lineage: topology.lineage }),
    fenced,
    ...(topology.cutoverTimes.length > 0 && { sealTimes: topology.cutoverTimes }),
    split: topology.split,
    splitCanceledAtMs: topology.splitCanceledAtMs,
    ...(leaders.some((position) => position !== 0) && { leaders }),
    ...(balancing !== undefined && {
      balancing: { isPaused: balancing.isPaused, copying: balancing.copying, planEpoch: balancing.planEpoch },
      loadMoves: balancing.moves.map((move) => LOAD_MOVE_FIELDS.map((field) => move[field])),
    }),
    // Each row is [epoch, phase, replicas, next, target, recoveredAt]. A missing `next` or `target` is [], and trailing
    // empty fields are omitted.
    partitions: topology.partitions.map(
      ({ epoch: own, phase, replicas, next = [], target = [], recoveredAt }) => {
        const row = [own, PHASES.indexOf(phase), toPositions(replicas)];
        if (recoveredAt !== undefined) return [...row, toPositions(next), toPositions(target), recoveredAt];
        if (target.length > 0) return [...row, toPositions(next), toPositions(target)];
        return next.length > 0 ? [...row, toPositions(next)] : row;
      },
    ),
  };
  return new TextEncoder().encode(JSON.stringify(document));
}

/** Encodes a topology as a JSON string, for embedding in another document. */
export const topologyText = (topology: Topology): string =>
  new TextDecoder().decode(encodeTopology(topology));
export const topologyTextSchema = z
  .string()
  .transform((json) => decodeTopology(new TextEncoder().encode(json)));

/** Decodes and validates a topology. Throws only FormatError. */
export function decodeTopology(bytes: Uint8Array): Topology {
  const document = parseDocument(documentSchema, bytes, BYTES_MAX);
  const { clusterId, epoch, replicationFactor, members, voters, votersEpoch, lineage, fenced, partitions } =
    document;
  const { sealTimes: cutoverTimes, split, splitCanceledAtMs, leaders, balancing, loadMoves } = document;
  const foundingCount = partitions.length - cutoverTimes.length;
  if (!Number.isInteger(Math.log2(foundingCount)))
    throw new FormatError("partitions", "the number of partitions is not a power of two");
  if (split !== undefined && !(partitions.length <= split.openTo && split.openTo <= split.count))
    throw new FormatError("split", "the open partitions are not among those to come");
  if (leaders.some((position, id) => partitions[id]?.replicas[position] === undefined))
    throw new FormatError("leaders", "a preferred leader is not a replica");
  if (balancing?.copying.some((id) => id >= partitions.length) === true)
    throw new FormatError("balancing.copying", "there is no such partition");
  const toNodes = (path: string, positions: readonly number[]): NodeId[] =>
    positions.map((position) => {
      if (position >= members.length) throw new FormatError(path, `there is no member ${position}`);
      return members[position]!.nodeId;
    });
  return {
    clusterId,
    arnScope: document.arnScope,
    epoch,
    clusterVersion: runningVersion(document.clusterVersion),
    partitionCount: partitions.length,
    foundingCount,
    cutoverTimes,
    ...(split !== undefined && { split }),
    ...(splitCanceledAtMs !== undefined && { splitCanceledAtMs }),
    ...(balancing !== undefined && { balancing: { ...balancing, moves: loadMoves } }),
    replicationFactor,
    members,
    voters: toNodes("voters", voters),
    votersEpoch,
    lineage,
    fenced,
    partitions: partitions.map(
      ({ epoch: own, phase, replicas, next = [], target = [], recoveredAt }, id) => ({
        epoch: own,
        replicas: toNodes(`partitions.${id}.replicas`, replicas),
        ...((leaders[id] ?? 0) > 0 && { leader: members[replicas[leaders[id]!]!]!.nodeId }),
        phase,
        ...(next.length > 0 && { next: toNodes(`partitions.${id}.next`, next) }),
        ...(target.length > 0 && { target: toNodes(`partitions.${id}.target`, target) }),
        ...(recoveredAt !== undefined && { recoveredAt }),
      }),
    ),
  };
}

/** Schema for a list of nodes, given as indexes into the member list. */
function nodes(lengthMin: number, lengthMax: number) {
  return z.custom<readonly number[]>(
    (value) =>
      Array.isArray(value) &&
      value.length >= lengthMin &&
      value.length <= lengthMax &&
      value.every((position) => Number.isInteger(position) && position >= 0) &&
      areDistinct(value),
    `expected ${lengthMin} to ${lengthMax} different members`,
  );
}

/** Schema for a value that is encoded as its index in `values`. */
function oneOf<T>(values: readonly T[]) {
  return z
    .int()
    .min(0)
    .max(values.length - 1)
    .transform((position) => values[position]!);
}

function areDistinct(values: readonly unknown[]): boolean {
  return new Set(values).size === values.length;
}
