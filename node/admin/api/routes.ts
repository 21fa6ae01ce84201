/**
 * Defines every admin route. The server dispatches from this table, the CLI commands use it to make requests, and
 * docs/admin-api.md is generated from it. This folder must also load in a browser, so a lint rule restricts its
 * imports.
 */
import { z } from "zod";
import { adoptedStore, backupStatus } from "./backup-status-schemas.js";
import * as backup from "./backup-schemas.js";
import * as cluster from "./cluster-schemas.js";
import * as node from "./node-schemas.js";
import * as restore from "./restore-schemas.js";
import * as topology from "./topology-schemas.js";

/** An action that a policy must allow on the resource `*`. */
export type AdminPermission =
  "covey:Read" | "covey:ChangeTopology" | "covey:RecoverUnsafely" | "covey:ManageKeys" | "covey:Administer";

/** The permission checked for unknown paths. Callers without it are denied instead of getting a 404. */
export const UNKNOWN_PATH_PERMISSION: AdminPermission = "covey:Administer";

export const BODY_BYTES_MAX = 64 * 1024;

/** The body of a successful `/livez`. */
export const LIVE = "live\n";

interface RouteBase {
  /** Matched exactly, without the query string and without percent-decoding. */
  readonly path: `/${string}`;
  /** One-line description for docs/admin-api.md. */
  readonly description: string;
  readonly output: z.ZodType;
  /** How long a client should wait for the response. Default: 10 seconds. */
  readonly timeoutMs?: number;
}

/** A GET route, which also serves HEAD requests. */
interface GetRoute extends RouteBase {
  readonly method: "GET";
  /** "public" needs no signature. */
  readonly permission: AdminPermission | "public";
  /** Content type of a text response. If absent, the output is sent as JSON. */
  readonly contentType?: string;
  /**
   * If present, the route is a health probe, and responds with status 503 when this returns false. Probes skip the host
   * and origin checks, because a rejected probe would get a healthy node restarted.
   */
  isHealthy?(output: unknown): boolean;
}

interface PostRoute extends RouteBase {
  readonly method: "POST";
  readonly permission: AdminPermission;
  readonly input: z.ZodType;
  /** Level of detail in the audit log (W4). Use "body" only if the body cannot contain a secret. */
  readonly audit: "nothing" | "call" | "body";
}

export type AdminRoute = GetRoute | PostRoute;

/** Client timeout for routes that commit a change, which have to wait for a majority of the system group. */
const COMMIT_TIMEOUT_MS = 60_000;

const noInput = z.strictObject({});

export const ADMIN_ROUTES = {
  liveness: {
    method: "GET",
    path: "/livez",
    permission: "public",
    description: "Reports `live`, or status 503 with the reason why the node should be restarted.",
    output: z.string(),
    contentType: "text/plain; charset=utf-8",
    isHealthy: (output: string) => output === LIVE,
  },
  readiness: {
    method: "GET",
    path: "/readyz",
    permission: "public",
    description: "Reports whether the node should get client requests, with status 503 if not.",
    output: node.readiness,
    isHealthy: ({ ready }: { ready: boolean }) => ready,
  },
  majorityReadiness: {
    method: "GET",
    path: "/readyz/majority",
    permission: "public",
    description:
      "Like `/readyz`, but also 503 while this node cannot reach a majority for most partitions, as when it is cut off.",
    output: node.readiness,
    isHealthy: ({ ready }: { ready: boolean }) => ready,
  },
  metrics: {
    method: "GET",
    path: "/metrics",
    permission: "public",
    description: "Returns the Prometheus metrics, which include table names and sizes.",
    output: z.string(),
    contentType: "text/plain; version=0.0.4; charset=utf-8",
  },
  authentication: {
    method: "GET",
    path: "/authentication",
    permission: "public",
    description: "Tells the console whether to ask for an access key.",
    output: z.object({ verifiesSignatures: z.boolean() }),
  },
  status: {
    method: "GET",
    path: "/status",
    permission: "covey:Read",
    description: "Describes this node, its replicas, and the members that it knows from gossip.",
    output: node.status,
  },
  load: {
    method: "GET",
    path: "/load",
    permission: "covey:Read",
    description: "Returns this node's CPU, disk and request totals, for the autoscaler.",
    output: node.load,
  },
  nodes: {
    method: "GET",
    path: "/cluster/nodes",
    permission: "covey:Read",
    description: "Returns the state and current load of every node.",
    output: cluster.nodes,
  },
  history: {
    method: "POST",
    path: "/cluster/history",
    permission: "covey:Read",
    description: "Returns the load of the last hour.",
    input: cluster.historyInput,
    output: cluster.history,
    audit: "nothing",
  },
  partitions: {
    method: "GET",
    path: "/cluster/partitions",
    permission: "covey:Read",
    description: "Returns each partition's leader, and the replicas that are behind.",
    output: cluster.partitions,
  },
  tables: {
    method: "GET",
    path: "/cluster/tables",
    permission: "covey:Read",
    description: "Returns each table's size, and its requests and capacity units of the last hour.",
    output: cluster.tables,
  },
  events: {
    method: "POST",
    path: "/cluster/events",
    permission: "covey:Read",
    description: "Returns the latest 200 events, such as a node's death or a new table.",
    input: cluster.newerInput,
    output: cluster.events,
    audit: "nothing",
  },
  hot: {
    method: "GET",
    path: "/cluster/hot",
    permission: "covey:Read",
    description:
      "Returns the busiest tables, partitions and keys of the last 5 to 10 seconds, estimated from a sample.",
    output: cluster.hot,
  },
  heat: {
    method: "POST",
    path: "/cluster/heat",
    permission: "covey:Read",
    description: "Returns the load of the partitions over the last hour, for a heat map.",
    input: cluster.newerInput,
    output: cluster.heat,
    audit: "nothing",
  },
  locate: {
    method: "POST",
    path: "/cluster/locate",
    permission: "covey:Read",
    description: "Returns the token, partition, replicas and leader of a key, whether or not an item has it.",
    input: cluster.locateInput,
    output: cluster.location,
    audit: "nothing",
  },
  drain: {
    method: "POST",
    path: "/drain",
    permission: "covey:ChangeTopology",
    description: "Hands this node's leadership to other nodes and marks it not ready, before a stop.",
    input: node.drainInput,
    output: node.drainState,
    audit: "body",
  },
  undrain: {
    method: "POST",
    path: "/undrain",
    permission: "covey:ChangeTopology",
    description: "Returns a drained node to service.",
    input: noInput,
    output: node.drainState,
    audit: "body",
  },
  drainMember: {
    method: "POST",
    path: "/cluster/drain",
    permission: "covey:ChangeTopology",
    description: "Starts or ends the drain of any member, without waiting for the handover.",
    input: z.strictObject({
      node: z.string().max(255).describe("A node's id or name."),
      draining: z.boolean(),
    }),
    output: z.object({ draining: z.boolean() }),
    audit: "body",
  },
  backupStatus: {
    method: "GET",
    path: "/backups/status",
    permission: "covey:Read",
    description:
      "Returns the state of the object store, each table's restorable times, and running and failed jobs.",
    output: backupStatus,
  },
  topology: {
    method: "GET",
    path: "/topology",
    permission: "covey:Read",
    description: "Describes the members, the partitions and the progress of moves.",
    output: topology.view,
  },
  plan: {
    method: "POST",
    path: "/topology/plan",
    permission: "covey:ChangeTopology",
    description: "Shows which partitions a change would move. Changes nothing.",
    input: topology.change,
    output: topology.plan,
    audit: "nothing",
  },
  commit: {
    method: "POST",
    path: "/topology/commit",
    permission: "covey:ChangeTopology",
    description: "Starts a planned change. Fails with `stale` if the plan is out of date.",
    input: topology.commitInput,
    output: topology.committed,
    audit: "body",
    timeoutMs: COMMIT_TIMEOUT_MS,
  },
  cancel: {
    method: "POST",
    path: "/topology/cancel",
    permission: "covey:ChangeTopology",
    description: "Reverts unfinished moves and keeps the members that were leaving.",
    input: noInput,
    output: topology.committed,
    audit: "body",
    timeoutMs: COMMIT_TIMEOUT_MS,
  },
  planRecovery: {
    method: "POST",
    path: "/topology/recovery/plan",
    permission: "covey:RecoverUnsafely",
    description: "Shows what may be lost by continuing without a majority (R33). Changes nothing.",
    input: topology.recoveryInput,
    output: topology.recoveryPlan,
    audit: "nothing",
  },
  commitRecovery: {
    method: "POST",
    path: "/topology/recovery/commit",
    permission: "covey:RecoverUnsafely",
    description: "Continues without the lost nodes, permanently. Acknowledged writes may be lost.",
    input: topology.recoveryCommitInput,
    output: topology.committed,
    audit: "body",
    timeoutMs: COMMIT_TIMEOUT_MS,
  },
  adoptStore: {
    method: "POST",
    path: "/backups/adopt-store",
    permission: "covey:Administer",
    description:
      "Switches to the new, empty object store that all nodes are set to, and forgets all backups (B18).",
    input: z.strictObject({ forgetBackups: z.literal(true) }),
    output: adoptedStore,
    audit: "call",
    timeoutMs: COMMIT_TIMEOUT_MS,
  },
  secret: {
    method: "GET",
    path: "/secret",
    permission: "covey:ManageKeys",
    description: "Lists the fingerprints of the cluster secrets, never the secrets themselves.",
    output: node.secretFingerprints,
  },
  rewrap: {
    method: "POST",
    path: "/secret/rewrap",
    permission: "covey:ManageKeys",
    description: "Wraps all stored keys with this node's first secret (K2).",
    input: noInput,
    output: node.rewrapResult,
    audit: "call",
    // Allow extra time, because rewrapping takes one commit for each table and each user.
    timeoutMs: 10 * COMMIT_TIMEOUT_MS,
  },
  rotateKey: {
    method: "POST",
    path: "/keys/rotate",
    permission: "covey:ManageKeys",
    description: "Gives a table a new key for future writes (E5). Every member must be up.",
    input: node.rotateInput,
    output: node.keyState,
    audit: "body",
    timeoutMs: COMMIT_TIMEOUT_MS,
  },
  reseal: {
    method: "POST",
    path: "/keys/reseal",
    permission: "covey:ManageKeys",
    description: "Encrypts a table's rows with its newest key, for about a second per call.",
    input: node.resealInput,
    output: node.resealStep,
    audit: "body",
    timeoutMs: COMMIT_TIMEOUT_MS,
  },
  verifyBackup: {
    method: "POST",
    path: "/backups/verify",
    permission: "covey:Administer",
    description:
      "Starts to open every object of a backup or of a table's window, unless that is already running.",
    input: backup.verifyInput,
    output: backup.verification,
    audit: "body",
    timeoutMs: COMMIT_TIMEOUT_MS,
  },
  verification: {
    method: "POST",
    path: "/backups/verification",
    permission: "covey:Read",
    description: "Returns the progress or the result of a verification, on whichever node it runs.",
    input: backup.verificationInput,
    output: backup.verification,
    audit: "nothing",
  },
  planRestore: {
    method: "POST",
    path: "/restore/plan",
    permission: "covey:Administer",
    description: "Compares a lost cluster's backups with this cluster. Changes nothing.",
    input: restore.planInput,
    output: restore.plan,
    audit: "nothing",
    timeoutMs: COMMIT_TIMEOUT_MS,
  },
  restoreItems: {
    method: "POST",
    path: "/restore/items",
    permission: "covey:Administer",
    description:
      "Starts to restore a table of the plan, unless that has been done. Only for the administrator.",
    input: restore.itemsInput,
    output: restore.started,
    audit: "body",
    timeoutMs: COMMIT_TIMEOUT_MS,
  },
  restoreProgress: {
    method: "POST",
    path: "/restore/progress",
    permission: "covey:Read",
    description: "Describes the latest restore into a table.",
    input: restore.progressInput,
    output: restore.progress,
    audit: "nothing",
    timeoutMs: COMMIT_TIMEOUT_MS,
  },
  restoreSettings: {
    method: "POST",
    path: "/restore/settings",
    permission: "covey:Administer",
    description:
      "Gives a restored table the settings that it had in the lost cluster. Only for the administrator.",
    input: restore.settingsInput,
    output: restore.restored,
    audit: "body",
    timeoutMs: COMMIT_TIMEOUT_MS,
  },
  restoreIdentities: {
    method: "POST",
    path: "/restore/identities",
    permission: "covey:Administer",
    description:
      "Adds a lost cluster's identities, with their ids and access keys. Only for the administrator.",
    input: restore.identitiesInput,
    output: restore.restored,
    audit: "body",
    timeoutMs: 10 * COMMIT_TIMEOUT_MS,
  },
  reset: {
    method: "POST",
    path: "/dev/reset",
    permission: "covey:Administer",
    description:
      "Only in `covey dev`: deletes all tables, backups and identities, and undoes `/dev/advance-time`.",
    input: noInput,
    output: node.resetResult,
    audit: "call",
    timeoutMs: COMMIT_TIMEOUT_MS,
  },
  advanceTime: {
    method: "POST",
    path: "/dev/advance-time",
    permission: "covey:Administer",
    description: "Only in `covey dev`: moves the TTL clock forward, and deletes the items that have expired.",
    input: node.advanceTimeInput,
    output: node.advanceTimeResult,
    audit: "body",
    timeoutMs: COMMIT_TIMEOUT_MS,
  },
} as const satisfies Record<string, AdminRoute>;

/** The body of every failed request, except for an unhealthy probe. */
export const errorBody = z.object({ error: z.object({ code: z.string(), message: z.string() }) });

type Routes = typeof ADMIN_ROUTES;
export type RouteName = keyof Routes;

/** The request body that a client sends; `undefined` for a GET route. */
export type RouteInput<Name extends RouteName> = Routes[Name] extends { input: infer Schema }
  ? DeepReadonly<z.input<Schema>>
  : undefined;

/** The request body after validation, with defaults filled in. */
export type ParsedInput<Name extends RouteName> = Routes[Name] extends { input: infer Schema }
  ? z.output<Schema>
  : undefined;

export type RouteOutput<Name extends RouteName> = DeepReadonly<z.output<Routes[Name]["output"]>>;

type DeepReadonly<T> = { readonly [Key in keyof T]: DeepReadonly<T[Key]> };
