/**
 * The table of admin routes. The server dispatches from this table, the CLI commands use it to make requests, and
 * docs/admin-api.md is generated from it. This folder must also load in a browser, so a lint rule restricts its
 * imports.
 */
import { z } from "zod";
import { BACKUP_ROUTES } from "./backup-routes.js";
import * as cluster from "./cluster-schemas.js";
import { GLOBAL_ROUTES } from "./global-routes.js";
import * as node from "./node-schemas.js";
import { COMMIT_TIMEOUT_MS, type AdminPermission, type AdminRoute } from "./route.js";
import * as subscription from "./subscription-schemas.js";
import * as topology from "./topology-schemas.js";

/** The permission checked for unknown paths. Callers without it are denied instead of getting a 404. */
export const UNKNOWN_PATH_PERMISSION: AdminPermission = "covey:Administer";

export const BODY_BYTES_MAX = 64 * 1024;

/** The body of a successful `/livez`. */
export const LIVE = "live\n";

const noInput = z.strictObject({});

export const ADMIN_ROUTES = {
  liveness: {
    method: "GET",
    path: "/livez",
    permission: "public",
    reach: [],
    description: "Reports `live`, or status 503 with the reason why the node should be restarted.",
    output: z.string(),
    contentType: "text/plain; charset=utf-8",
    isHealthy: (output: string) => output === LIVE,
  },
  readiness: {
    method: "GET",
    path: "/readyz",
    permission: "public",
    reach: [],
    description: "Reports whether the node should get client requests, with status 503 if not.",
    output: node.readiness,
    isHealthy: ({ ready }: { ready: boolean }) => ready,
  },
  majorityReadiness: {
    method: "GET",
    path: "/readyz/majority",
    permission: "public",
    reach: [],
    description:
      "Like `/readyz`, but also 503 while this node cannot reach a majority for most partitions, as when it is cut off.",
    output: node.readiness,
    isHealthy: ({ ready }: { ready: boolean }) => ready,
  },
  metrics: {
    method: "GET",
    path: "/metrics",
    permission: "public",
    reach: [],
    description: "Returns the Prometheus metrics, which include table names and sizes.",
    output: z.string(),
    contentType: "text/plain; version=0.0.4; charset=utf-8",
  },
  authentication: {
    method: "GET",
    path: "/authentication",
    permission: "public",
    reach: [],
    description: "Tells the console whether to ask for an access key, and which region to sign for.",
    output: z.object({
      verifiesSignatures: z.boolean(),
      region: z.string().optional().describe("Absent until the node belongs to a cluster."),
    }),
  },
  status: {
    method: "GET",
    path: "/status",
    permission: "covey:Read",
    reach: [],
    description: "Describes this node, its replicas, and the members that it knows from gossip.",
    output: node.status,
  },
  load: {
    method: "GET",
    path: "/load",
    permission: "covey:Read",
    reach: [],
    description: "Returns this node's CPU, disk and request totals, for the controller.",
    output: node.load,
  },
  nodes: {
    method: "GET",
    path: "/cluster/nodes",
    permission: "covey:Read",
    reach: [],
    description: "Returns the state and current load of every node.",
    output: cluster.nodes,
  },
  history: {
    method: "POST",
    path: "/cluster/history",
    permission: "covey:Read",
    reach: [],
    description: "Returns the load of the last hour.",
    input: cluster.historyInput,
    output: cluster.history,
    audit: "nothing",
  },
  partitions: {
    method: "GET",
    path: "/cluster/partitions",
    permission: "covey:Read",
    reach: [],
    description: "Returns each partition's leader, and the replicas that are behind.",
    output: cluster.partitions,
  },
  tables: {
    method: "GET",
    path: "/cluster/tables",
    permission: "covey:Read",
    reach: [],
    description: "Returns each table's size, and its requests and capacity units of the last hour.",
    output: cluster.tables,
  },
  subscriptions: {
    method: "GET",
    path: "/cluster/subscriptions",
    permission: "covey:Read",
    reach: [],
    description: "Returns every trigger and sink, with its workers, its lag and its failures.",
    output: subscription.subscriptions,
  },
  events: {
    method: "POST",
    path: "/cluster/events",
    permission: "covey:Read",
    reach: [],
    description:
      "Returns the latest 200 events, such as a node's death or a new table. A large cluster keeps four per node.",
    input: cluster.newerInput,
    output: cluster.events,
    audit: "nothing",
  },
  hot: {
    method: "GET",
    path: "/cluster/hot",
    permission: "covey:Read",
    reach: ["readItems"],
    filtersItems: true,
    description:
      "Returns the busiest tables, partitions and keys of the last 5 to 10 seconds, estimated from a sample.",
    output: cluster.hot,
  },
  heat: {
    method: "POST",
    path: "/cluster/heat",
    permission: "covey:Read",
    reach: [],
    description: "Returns the load of the partitions over the last hour, for a heat map.",
    input: cluster.newerInput,
    output: cluster.heat,
    audit: "nothing",
  },
  locate: {
    method: "POST",
    path: "/cluster/locate",
    permission: "covey:Read",
    reach: [],
    description: "Returns the token, partition, replicas and leader of a key, whether or not an item has it.",
    input: cluster.locateInput,
    output: cluster.location,
    audit: "nothing",
  },
  drain: {
    method: "POST",
    path: "/drain",
    permission: "covey:ChangeTopology",
    reach: [],
    description: "Hands this node's leadership to other nodes and marks it not ready, before a stop.",
    input: node.drainInput,
    output: node.drainState,
    audit: "body",
  },
  undrain: {
    method: "POST",
    path: "/undrain",
    permission: "covey:ChangeTopology",
    reach: [],
    description: "Returns a drained node to service.",
    input: noInput,
    output: node.drainState,
    audit: "body",
  },
  drainMember: {
    method: "POST",
    path: "/cluster/drain",
    permission: "covey:ChangeTopology",
    reach: [],
    description: "Starts or ends the drain of any member, without waiting for the handover.",
    input: z.strictObject({
      node: z.string().max(255).describe("A node's id or name."),
      draining: z.boolean(),
      force: node.forceDrain,
    }),
    output: z.object({ draining: z.boolean(), stop: node.stopJudgement }),
    audit: "body",
  },
  topology: {
    method: "GET",
    path: "/topology",
    permission: "covey:Read",
    reach: [],
    description: "Describes the members, the partitions and the progress of moves and splits.",
    output: topology.view,
  },
  plan: {
    method: "POST",
    path: "/topology/plan",
    permission: "covey:ChangeTopology",
    reach: [],
    description: "Shows which partitions a change would move. Changes nothing.",
    input: topology.change,
    output: topology.plan,
    audit: "nothing",
  },
  commit: {
    method: "POST",
    path: "/topology/commit",
    permission: "covey:ChangeTopology",
    reach: [],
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
    reach: [],
    description: "Reverts unfinished moves and keeps the members that were leaving.",
    input: noInput,
    output: topology.committed,
    audit: "body",
    timeoutMs: COMMIT_TIMEOUT_MS,
  },
  planSplit: {
    method: "POST",
    path: "/topology/split/plan",
    permission: "covey:ChangeTopology",
    reach: [],
    description: "Shows what doubling the number of partitions would take. Changes nothing.",
    input: noInput,
    output: topology.splitPlan,
    audit: "nothing",
  },
  startSplit: {
    method: "POST",
    path: "/topology/split/start",
    permission: "covey:ChangeTopology",
    reach: [],
    description:
      "Starts a planned split, which cannot be undone. Fails with `stale` if the plan is out of date.",
    input: topology.splitInput,
    output: topology.committed,
    audit: "body",
    timeoutMs: COMMIT_TIMEOUT_MS,
  },
  cancelSplit: {
    method: "POST",
    path: "/topology/split/cancel",
    permission: "covey:ChangeTopology",
    reach: [],
    description: "Stops a split. Partitions that have split stay split.",
    input: noInput,
    output: topology.committed,
    audit: "body",
    timeoutMs: COMMIT_TIMEOUT_MS,
  },
  balancing: {
    method: "GET",
    path: "/balancing",
    permission: "covey:Read",
    reach: [],
    description: "Says whether leaders and replicas follow the load, and lists their latest moves.",
    output: cluster.balancing,
  },
  pauseBalancing: {
    method: "POST",
    path: "/balancing/pause",
    permission: "covey:ChangeTopology",
    reach: [],
    description:
      "Begins no further move for the load until balancing is resumed. Moves that have begun go on.",
    input: noInput,
    output: topology.committed,
    audit: "body",
    timeoutMs: COMMIT_TIMEOUT_MS,
  },
  resumeBalancing: {
    method: "POST",
    path: "/balancing/resume",
    permission: "covey:ChangeTopology",
    reach: [],
    description: "Lets leaders and replicas follow the load again.",
    input: noInput,
    output: topology.committed,
    audit: "body",
    timeoutMs: COMMIT_TIMEOUT_MS,
  },
  finishUpgrade: {
    method: "POST",
    path: "/upgrade/finish",
    permission: "covey:ChangeTopology",
    reach: [],
    description:
      "Raises the cluster version, after which older releases cannot run. Every member must be up.",
    input: z.strictObject({ version: z.int().min(1).describe("The new cluster version.") }),
    output: topology.committed,
    audit: "body",
    timeoutMs: COMMIT_TIMEOUT_MS,
  },
  planRecovery: {
    method: "POST",
    path: "/topology/recovery/plan",
    permission: "covey:RecoverUnsafely",
    reach: [],
    description: "Shows what may be lost by continuing without a majority (R33). Changes nothing.",
    input: topology.recoveryInput,
    output: topology.recoveryPlan,
    audit: "nothing",
  },
  commitRecovery: {
    method: "POST",
    path: "/topology/recovery/commit",
    permission: "covey:RecoverUnsafely",
    reach: ["changeItems", "grantAccess"],
    description: "Continues without the lost nodes, permanently. Acknowledged writes may be lost.",
    input: topology.recoveryCommitInput,
    output: topology.committed,
    audit: "body",
    timeoutMs: COMMIT_TIMEOUT_MS,
  },
  secret: {
    method: "GET",
    path: "/secret",
    permission: "covey:ManageKeys",
    reach: [],
    description: "Lists the fingerprints of the cluster secrets, never the secrets themselves.",
    output: node.secretFingerprints,
  },
  rewrap: {
    method: "POST",
    path: "/secret/rewrap",
    permission: "covey:ManageKeys",
    reach: [],
    description: "Wraps all stored keys with this node's first secret (K2).",
    input: noInput,
    output: node.rewrapResult,
    audit: "call",
    // Allow extra time, because rewrapping takes one commit for each table and each user.
    timeoutMs: 10 * COMMIT_TIMEOUT_MS,
  },
  endLinks: {
    method: "POST",
    path: "/console/end-links",
    permission: "covey:Administer",
    reach: [],
    description: "Ends all of the administrator's console links (U9).",
    input: noInput,
    output: z.object({}),
    audit: "call",
    timeoutMs: COMMIT_TIMEOUT_MS,
  },
  rotateKey: {
    method: "POST",
    path: "/keys/rotate",
    permission: "covey:ManageKeys",
    reach: [],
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
    // Its cursor is the stored key of a row, which shows the sort key.
    reach: ["readItems"],
    description: "Encrypts a table's rows with its newest key, for about a second per call.",
    input: node.resealInput,
    output: node.resealStep,
    audit: "body",
    timeoutMs: COMMIT_TIMEOUT_MS,
  },
  ...BACKUP_ROUTES,
  ...GLOBAL_ROUTES,
  reset: {
    method: "POST",
    path: "/dev/reset",
    permission: "covey:Administer",
    reach: ["changeItems", "grantAccess"],
    description:
      "Only in `covey dev`: deletes all tables, backups and identities, and undoes `/dev/advance-time`. With `--template`, it then applies the template again.",
    input: noInput,
    output: node.resetResult,
    audit: "body",
    timeoutMs: COMMIT_TIMEOUT_MS,
  },
  advanceTime: {
    method: "POST",
    path: "/dev/advance-time",
    permission: "covey:Administer",
    reach: ["changeItems"],
    description: "Only in `covey dev`: moves the TTL clock forward, and deletes the items that have expired.",
    input: node.advanceTimeInput,
    output: node.advanceTimeResult,
    audit: "body",
    timeoutMs: COMMIT_TIMEOUT_MS,
  },
  waitForTriggers: {
    method: "POST",
    path: "/dev/wait-for-triggers",
    permission: "covey:Administer",
    reach: [],
    description:
      "Only in `covey dev`: waits until the enabled triggers and sinks have handled everything written so far.",
    input: subscription.waitInput,
    output: z.object({}),
    audit: "nothing",
    timeoutMs: subscription.WAIT_MS_MAX + COMMIT_TIMEOUT_MS,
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
