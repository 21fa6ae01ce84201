/** Handlers for the admin routes. The server has already checked the permission and the reach, and validated the input. */
import type { Identities } from "../../access/identities/identities.js";
import type { Caller } from "../../access/principal.js";
import type { Refused } from "../../cluster/changes/refusal.js";
import { nameSome, needsSplit } from "../../cluster/changes/split-policy.js";
import type { ChangeOutcome } from "../../cluster/changes/topology-change.js";
import type { TopologyAdmin } from "../../cluster/topology/topology-admin.js";
import { CoveyError } from "../../core/errors.js";
import type { Verifications } from "../../database/backup/records/verifications.js";
import type { ClusterRestore } from "../../database/cluster-restore/cluster-restore.js";
import type { Regions } from "../../database/global/regions.js";
import type { KeyRotation } from "../../database/jobs/key-rotation.js";
import type { BackupAdmin } from "../composition/backup-admin.js";
import type { DevMode } from "../composition/dev-mode.js";
import type { ClusterMonitor } from "../monitor/cluster-monitor.js";
import type { SecretLoader } from "../security/secret-loader.js";
import { HttpError } from "./admin-errors.js";
import { LIVE, type ParsedInput, type RouteName, type RouteOutput } from "./api/routes.js";
import { globalHandlers } from "./global-handlers.js";
import { roomWarnings } from "./room-warnings.js";
import { drainSafely } from "./safe-drain.js";

const RESEAL_STEP_MS = 1_000;
const STORE_WAIT_MS = 30_000;

/** A handler's return type. The metrics handler returns an encoded buffer, which concurrent scrapes can share. */
type Result<Name extends RouteName> = Name extends "metrics" ? Buffer : RouteOutput<Name>;

/** A handler reports a failure by throwing CoveyError or HttpError. `caller` is undefined if no signature was verified. */
export type AdminHandlers = {
  readonly [Name in RouteName]: (
    input: ParsedInput<Name>,
    caller: Caller | undefined,
  ) => Result<Name> | Promise<Result<Name>>;
};

/** The parts of a node that the admin port exposes. */
export interface AdminServices {
  /** Returns a one-line reason to restart the process, or "" if it is healthy. */
  readonly livenessError: () => string;
  /** Returns the not-ready reason, or "" if the node is ready. */
  readonly notReadyReason: () => string;
  /** Returns the reason why the node seems to be cut off from its cluster, or "". */
  readonly cutOffReason: () => string;
  readonly metrics: () => Promise<Buffer>;
  readonly status: () => RouteOutput<"status">;
  readonly load: () => Promise<Omit<RouteOutput<"load">, "waitingFor">>;
  readonly drain: {
    begin(timeoutMs: number): Promise<RouteOutput<"drain">>;
    end(): RouteOutput<"undrain">;
  };
  /** Undefined if the node has no cluster secret. */
  readonly secrets: Pick<SecretLoader, "report" | "rewrap"> | undefined;
  /** Returns undefined until the node belongs to a cluster. */
  readonly topology: () => TopologyAdmin | undefined;
  /** Resolves to sentences if the cluster needs a split. */
  readonly splitAdvice: () => Promise<string | undefined>;
  /** Returns undefined until the node belongs to a cluster. */
  readonly backups: () => BackupAdmin | undefined;
  /** Returns undefined until the node belongs to a cluster. */
  readonly keys: () => Pick<KeyRotation, "rotate" | "reseal"> | undefined;
  /** Returns undefined until the node belongs to a cluster. */
  readonly monitor: () => ClusterMonitor | undefined;
  /** Returns undefined until the node belongs to a cluster. */
  readonly verifications: () => Pick<Verifications, "start" | "report"> | undefined;
  /** Returns undefined until the node belongs to a cluster. */
  readonly restore: () => ClusterRestore | undefined;
  /** Returns undefined until the node belongs to a cluster. */
  readonly regions: () => Regions | undefined;
  /** Rejects with CoveyError. */
  readonly subscriptions: () => Promise<RouteOutput<"subscriptions">>;
  /** Undefined if the node has no cluster secret. */
  readonly identities: Identities | undefined;
  readonly verifiesSignatures: boolean;
  /** Present only in `covey dev`. */
  readonly dev?: Pick<DevMode, "reset" | "advanceTime" | "waitForTriggers"> | undefined;
}

export function createAdminHandlers(services: AdminServices): AdminHandlers {
  const topology = () => requireCluster(services.topology());
  const keys = () => requireCluster(services.keys());
  const monitor = () => requireCluster(services.monitor());
  const restore = () => requireCluster(services.restore());
  const secrets = () => {
    if (services.secrets === undefined) throw noSecret();
    // Fail until the node has joined a cluster. Before then it has not read the stored keys, so it would wrongly report
    // that no secret is in use.
    requireCluster(services.topology());
    return services.secrets;
  };
  const dev = () => {
    if (services.dev !== undefined) return services.dev;
    throw new CoveyError("ResourceNotFoundException", 'this route exists only in "covey dev"');
  };
  return {
    liveness: () => {
      const error = services.livenessError();
      return error === "" ? LIVE : `${error}\n`;
    },
    readiness: () => readinessOf(services.notReadyReason()),
    majorityReadiness: () => readinessOf(services.notReadyReason(), services.cutOffReason()),
    metrics: () => services.metrics(),
    authentication: () => ({
      verifiesSignatures: services.verifiesSignatures,
      region: services.regions()?.options.region,
    }),
    status: () => services.status(),
    load: async () => ({ waitingFor: services.notReadyReason(), ...(await services.load()) }),
    nodes: () => monitor().nodes(),
    history: (input) => monitor().history(input),
    partitions: () => monitor().partitions(),
    tables: () => monitor().tables(),
    subscriptions: () => services.subscriptions(),
    events: (input) => monitor().events(input),
    hot: (_input, caller) => monitor().hot(caller),
    heat: (input) => monitor().heat(input),
    locate: (input) => monitor().locate(input),
    drain: ({ timeoutMs, force }) =>
      drainSafely(
        force,
        async () => services.monitor()?.drains.judgeStop(),
        () => services.drain.begin(timeoutMs),
      ),
    undrain: () => services.drain.end(),
    drainMember: ({ node, draining, force }) => {
      const change = () => monitor().drains.drainMember({ node, draining });
      return draining ? drainSafely(force, () => monitor().drains.judgeStop(node), change) : change();
    },
    topology: async () => {
      const splitAdvice = await services.splitAdvice();
      const view = topology().view();
      const staying = view.members.filter(({ state }) => state !== "leaving");
      return {
        ...view,
        needsSplit: view.split === undefined && needsSplit(staying.length, view.partitions.length),
        splitAdvice,
        // `covey dev` has one replica by design, and cannot add the nodes that the warnings would ask for.
        ...(services.dev && { warnings: [] }),
      };
    },
    plan: async (change) => {
      const plan = await topology().plan(change);
      if (plan.kind === "refused") throw conflict(plan);
      const { planId, basedOn, changes, summary, targets, bytes, moves } = plan;
      const reports = bytes === 0 ? [] : (await monitor().nodes()).nodes;
      const warnings = [...plan.warnings, ...roomWarnings(moves, reports)];
      return { planId, basedOn, changes, summary, warnings, partitions: targets.length, bytes, moves };
    },
    commit: async ({ planId, basedOn, ...change }) =>
      epochOf(await topology().commit(change, planId === undefined ? { basedOn: basedOn! } : { planId })),
    cancel: async () => epochOf(await topology().cancel()),
    planSplit: async () => {
      const plan = await topology().planSplit(await monitor().freeBytes());
      if (plan.kind === "refused") throw conflict(plan);
      const { basedOn, from, to, bytes, diskBytes, durationMs } = plan;
      const warnings = streamWarnings(monitor().tablesWithStreams());
      return { basedOn, from, to, bytes, diskBytes, durationMs, warnings };
    },
    startSplit: async ({ basedOn }) =>
      epochOf(await topology().startSplit(basedOn, await monitor().freeBytes())),
    cancelSplit: async () => epochOf(await topology().cancelSplit()),
    balancing: () => monitor().balancing(),
    pauseBalancing: async () => epochOf(await topology().pauseBalancing(true)),
    resumeBalancing: async () => epochOf(await topology().pauseBalancing(false)),
    finishUpgrade: async ({ version }) => epochOf(await topology().finishUpgrade(version)),
    planRecovery: async ({ lost }) => {
      const plan = await topology().planRecovery(lost);
      if ("kind" in plan) throw conflict(plan);
      return plan;
    },
    commitRecovery: async ({ lost, ...plan }) => epochOf(await topology().commitRecovery(lost, plan)),
    backupStatus: () => requireCluster(services.backups()).status(),
    adoptStore: () => requireCluster(services.backups()).adoptStore(),
    skipLastBackup: (table) => requireCluster(services.backups()).skipLastBackup(table),
    cancelJob: ({ id }) => requireCluster(services.backups()).cancelJob(id),
    ...globalHandlers(() => requireCluster(services.regions())),
    secret: () => secrets().report(),
    rewrap: async () => ({ rewrapped: await secrets().rewrap() }),
    endLinks: async () => {
      if (services.identities === undefined) throw noSecret();
      await services.identities.catalog.endLinks();
      return {};
    },
    rotateKey: ({ table }) => keys().rotate(table),
    reseal: async ({ table, from }) => {
      const cursor = from && {
        ...from,
        after: from.after === undefined ? undefined : Buffer.from(from.after, "base64"),
      };
      const { next, ...step } = await keys().reseal(table, cursor, RESEAL_STEP_MS);
      const after = next?.after && Buffer.from(next.after).toString("base64");
      return { ...step, next: next && { ...next, after } };
    },
    verifyBackup: (target) =>
      requireCluster(services.verifications()).start(target, AbortSignal.timeout(STORE_WAIT_MS)),
    verification: ({ id }) => requireCluster(services.verifications()).report(id),
    planRestore: (input) => restore().plan(input),
    restoreItems: async ({ table, backupArn }) => {
      await restore().items(table, backupArn);
      return {};
    },
    restoreProgress: ({ table }) => restore().progress(table),
    restoreSettings: async ({ cluster, table, settings }) => ({
      restored: await restore().settings(cluster, table, settings),
    }),
    restoreIdentities: async ({ cluster }) => {
      if (services.identities === undefined) throw noSecret();
      return { restored: await restore().identities(cluster, services.identities) };
    },
    reset: async () => ({ tablesDeleted: await dev().reset() }),
    advanceTime: async ({ milliseconds }) => ({ aheadMs: await dev().advanceTime(milliseconds) }),
    waitForTriggers: async ({ timeoutMs }) => {
      await dev().waitForTriggers(timeoutMs);
      return {};
    },
  };
}

function streamWarnings(tables: readonly string[]): string[] {
  if (tables.length === 0) return [];
  return [
    `The streams of ${nameSome(tables)} get new shards. A reader that does not follow them must be upgraded first, or restarted afterwards: see "Split the partitions" in "covey docs operations".`,
  ];
}

function readinessOf(...problems: readonly string[]): RouteOutput<"readiness"> {
  const reasons = problems.filter((problem) => problem !== "");
  return { ready: reasons.length === 0, reasons };
}

/** Throws ServiceUnavailable if the service is absent, as it is until the node belongs to a cluster. */
export function requireCluster<Service>(service: Service | undefined): Service {
  if (service !== undefined) return service;
  throw new CoveyError("ServiceUnavailable", "this node does not belong to a cluster yet");
}

function noSecret(): CoveyError {
  return new CoveyError("ResourceNotFoundException", "this node has no cluster secret");
}

function epochOf(outcome: ChangeOutcome): { epoch: number } {
  if (outcome.kind === "refused") throw conflict(outcome);
  return { epoch: outcome.topology.epoch };
}

function conflict({ code, reason }: Refused): HttpError {
  return new HttpError(409, code, reason);
}
