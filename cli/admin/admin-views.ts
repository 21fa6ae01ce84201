/** What the pages of the admin port contain, as far as the commands read it. */
import { z } from "zod";

const count = z.number().min(0);

export const failureSchema = z.object({ error: z.object({ code: z.string(), message: z.string() }) });

export const acceptedSchema = z.object({ epoch: z.int() });

export const drainSchema = z.object({ draining: z.boolean(), handedOver: z.boolean(), leading: count });

/** Fingerprints of the node's secrets, and of those that stored keys need. */
export const secretSchema = z.object({ fingerprints: z.array(z.string()), inUse: z.array(z.string()) });

export const statusSchema = z.object({
  node: z.object({ nodeId: z.string(), name: z.string() }),
  ready: z.boolean(),
  /** Why it is not ready; "" when it is. */
  waitingFor: z.string(),
  /** As gossip sees them. */
  members: z.array(
    z.object({
      nodeId: z.string(),
      name: z.string(),
      state: z.enum(["alive", "suspect", "dead", "left"]),
      adminAddress: z.string(),
      draining: z.boolean(),
      /** How many nodes found a cluster, if there is none. */
      expect: count,
    }),
  ),
});

export const loadSchema = z.object({
  /** Why the node is not ready; "" when it is. */
  waitingFor: z.string(),
  uptimeMs: count,
  cpuMs: count,
  cpuCores: z.number().positive(),
  mainThreadMs: count,
  requests: count,
  requestsThrottled: count,
  diskBytes: count,
  diskBytesUsed: count,
  replicasWithoutVote: count,
  /** Of the topology that the node knows; 0 until it belongs to a cluster. */
  epoch: z.int().min(0),
});

export const topologySchema = z.object({
  clusterId: z.string(),
  epoch: z.int(),
  replicationFactor: z.int(),
  /** Stores that may never return. */
  fenced: z.array(z.string()),
  members: z.array(
    z.object({
      nodeId: z.string(),
      storeId: z.string(),
      name: z.string(),
      zone: z.string(),
      state: z.enum(["joining", "active", "leaving"]),
      partitions: count,
      votes: z.boolean(),
    }),
  ),
  progress: z.object({
    partitionsDone: count,
    partitionsLeft: count,
    bytesDone: count,
    bytesLeft: count,
    msLeft: count.optional(),
  }),
  waiting: z.array(z.object({ partition: count, reason: z.string() })),
  lostMajority: z.object({ systemGroup: z.boolean(), partitions: z.array(count) }),
  warnings: z.array(z.string()),
  partitions: z.array(
    z.object({ phase: z.string(), replicas: z.array(z.string()), target: z.unknown().optional() }),
  ),
});

export const planSchema = z.object({
  planId: z.string(),
  summary: z.array(z.string()),
  warnings: z.array(z.string()),
  partitions: count,
  bytes: count,
  moves: z.array(
    z.object({ partition: count, from: z.string().optional(), to: z.string().optional(), bytes: count }),
  ),
});

export type DrainState = z.infer<typeof drainSchema>;
export type NodeStatus = z.infer<typeof statusSchema>;
export type NodeLoad = z.infer<typeof loadSchema>;
export type SecretView = z.infer<typeof secretSchema>;
export type TopologyView = z.infer<typeof topologySchema>;
export type Plan = z.infer<typeof planSchema>;

export const keyStateSchema = z.object({ keyId: z.int(), otherKeys: z.int() });
export type KeyState = z.infer<typeof keyStateSchema>;

export const resealSchema = keyStateSchema.extend({
  resealed: z.int(),
  unreadable: z.int(),
  /** Where to go on; absent at the end. */
  next: z.looseObject({}).optional(),
});
export type ResealStep = z.infer<typeof resealSchema>;
