/** A node's three servers: gRPC (which also carries peer streams), the DynamoDB endpoint and the admin port. */
import { join } from "node:path";
import type { IamApi } from "../access/iam/iam-api.js";
import { createAdminHandlers, requireCluster } from "./admin/admin-handlers.js";
import { createAdminServer } from "./admin/admin-server.js";
import { consoleDataRefusal, consoleUrl } from "./admin/console-access.js";
import { ConsoleFiles } from "./admin/console-files.js";
import { Admission } from "./admission/admission.js";
import { registerAdmissionMetrics } from "./admission/admission-metrics.js";
import { DevMode } from "./composition/dev-mode.js";
import type { GatedDatabase } from "./runtime/gated-database.js";
import type { Drain } from "./runtime/drain.js";
import type { RefusedAttempts } from "./refused-attempts.js";
import type { ProcessContext } from "./composition/process-context.js";
import { subscriptionList } from "./composition/subscription-list.js";
import { NodeLoad } from "./composition/node-load.js";
import type { NodeStatus } from "./composition/node-status.js";
import { BackupAdmin } from "./composition/backup-admin.js";
import type { ClusterServices } from "./runtime/cluster-services.js";
import { coreContention } from "./core-contention.js";
import { createClusterService } from "./grpc/cluster-service.js";
import { createDatabaseService } from "./grpc/database-service.js";
import { GrpcIntake } from "./grpc/grpc-intake.js";
import { createGrpcServer, type BareMethods } from "./grpc/grpc-server.js";
import { CallRunner } from "./grpc/call-runner.js";
import { PipelineHandler } from "./grpc/pipeline-service.js";
import { createDynamoDbServer, type DynamoDbServer } from "./http/dynamodb-server.js";
import { staleAfterMs, type Arrivals } from "../core/connections/arrivals.js";
import { browserHostsOf, hostsOf } from "./known-hosts.js";
import { BoundedReads } from "./memory/bounded-reads.js";
import type { MemoryAccount } from "./memory/memory-account.js";
import type { Metrics } from "./metrics/metrics.js";
import { sharedScrape } from "./metrics/shared-scrape.js";
import type { ClusterMonitor } from "./monitor/cluster-monitor.js";
import { PageGuard } from "./page-guard.js";
import type { PeerTransport } from "./peer/peer-transport.js";
import type { Gate } from "./security/gate.js";
import type { Supervise, SupervisedNode } from "./supervision.js";
import { memberOf } from "../ring/topology.js";
import type { Ports } from "./listener.js";
import { gateInterceptor } from "./grpc/grpc-gate.js";
import { openGate } from "./composition/open-gate.js";
import { openIdentities } from "./composition/open-identities.js";
import type { TopologyAdmin } from "../cluster/topology/topology-admin.js";
import { warnIfSlowToStop } from "../core/async/slow-stop.js";
import { pause } from "../core/async/pause.js";

export interface EndpointsOptions extends ProcessContext {
  readonly metrics: Metrics;
  readonly memory: MemoryAccount;
  readonly database: GatedDatabase;
  readonly status: NodeStatus;
  readonly transport: PeerTransport;
  /** The gRPC service that other nodes call to compare store records. */
  readonly stores: BareMethods;
  /** Returns the reason to restart the process, or "" if it is healthy. */
  readonly livenessError: () => string;
  readonly drain: Drain;
  readonly arrivals: Arrivals;
  readonly refusedAttempts: RefusedAttempts;
  /** Present if the node is one of several on its machine. */
  readonly supervise: Supervise | undefined;
  /** Returns undefined until the node belongs to a cluster. */
  readonly services: () => ClusterServices | undefined;
  /** Returns undefined until the node belongs to a cluster. */
  readonly topology: () => TopologyAdmin | undefined;
  /** Returns undefined until the node belongs to a cluster. */
  readonly monitor: () => ClusterMonitor | undefined;
  readonly splitAdvice: () => Promise<string | undefined>;
}

/** Poll interval while waiting for gRPC requests to finish. */
const DRAIN_POLL_MS = 20;
/** How often `drain` checks whether to stop waiting for requests in flight. */
const ABANDON_POLL_MS = 50;
const READY_POLL_MS = 100;
/** In the package, this code runs from the folder `chunks`, which is next to `console`. */
const CONSOLE_DIRECTORY = join(import.meta.dirname, "../console");

export class Endpoints {
  /** See `OpenIdentities`. */
  failingProviders = (): string[] => [];
  readonly #options: EndpointsOptions;
  readonly #drains: (() => Promise<void>)[] = [];
  /** Cleanups for the started parts, in start order. */
  readonly #cleanups: (() => Promise<void>)[] = [];

  /** Shared by the HTTP and gRPC servers. */
  readonly #database: BoundedReads;
  readonly #admission: Admission;
  readonly #dev: DevMode | undefined;
  #ports: Ports | undefined;

  constructor(options: EndpointsOptions) {
    this.#options = options;
    this.#dev = options.config.isDev === true ? new DevMode(options) : undefined;
    this.#database = new BoundedReads(this.#dev ?? options.database, options.memory, options.clock);
    this.#admission = new Admission({
      clock: options.clock,
      costMax: options.config.admissionCostMax,
      contention: coreContention(options.clock),
    });
    registerAdmissionMetrics(options.metrics.registry, this.#admission);
  }

  /**
   * Starts the servers and resolves to the bound ports. Rejects with StartError, after which `stop` cleans up the parts
   * already started.
   */
  async start(): Promise<Ports> {
    const stopWatching = this.#options.tls?.operator?.watch(this.#options.clock);
    this.#cleanups.push(async () => stopWatching?.());
    const { config, metrics, services } = this.#options;
    const accountId = (): string => (services()?.topology.topology.arnScope ?? config).accountId;
    const resourcePolicies = () =>
      (services()?.tables.all() ?? []).flatMap(({ policies = {} }) => Object.values(policies));
    const { gate, close } = await openGate(this.#options, metrics.registry, {
      accountId,
      resourcePolicies,
      hasReachedGroup: () => this.#options.database.isOpen,
    });
    this.#cleanups.push(close);
    const grpcPort = await this.#startGrpc(gate);
    const { port: httpPort, server } = await this.#startHttp(gate, this.#startIam());
    const adminPort = await this.#startAdmin(gate, server);
    return (this.#ports = { grpcPort, httpPort, adminPort });
  }

  /** Resolves to the bound ports once the node is ready. */
  async whenReady(): Promise<Ports> {
    const { database, status, clock } = this.#options;
    await database.opened;
    while (status.waitingFor !== "") await pause(clock, READY_POLL_MS);
    return this.#ports!;
  }

  /**
   * Stops accepting client requests. Resolves when requests in flight have finished, the grace period expires, or
   * `shouldAbandon` returns true. Peer streams and the admin port stay open.
   */
  async drain(shouldAbandon: () => boolean): Promise<void> {
    let isDrained = false;
    const drained = Promise.all(this.#drains.map((drain) => drain())).then(() => (isDrained = true));
    // Suppress an unhandled rejection if the drain fails after this method returns. `stop` reports that failure.
    drained.catch(() => undefined);
    while (!isDrained && !shouldAbandon()) {
      const poll = pause(this.#options.clock, ABANDON_POLL_MS);
      await Promise.race([drained, poll]);
    }
  }

  async stop(): Promise<void> {
    for (const end of this.#cleanups.splice(0).reverse()) await end();
  }

  async #startGrpc(gate: Gate | undefined): Promise<number> {
    const { config, clock, logger, tracer, metrics, memory, status, transport, stores, arrivals } =
      this.#options;
    const { requestTimeoutMs, requestsInFlightMax, shutdownGraceMs, grpcHost, grpcPort } = config;
    const runner = new CallRunner({
      database: this.#database,
      admission: this.#admission,
      scheduler: this.#options.scheduler,
      memory,
      clock,
      arrivedMs: () => arrivals.earliestMs(),
      logger,
      tracer,
      metrics: metrics.requests,
      requestTimeoutMs,
      requestsInFlightMax,
    });
    const pipeline = new PipelineHandler({
      runner,
      cluster: status,
      scheduler: this.#options.scheduler,
      clock,
      memory,
      callsInFlightMax: requestsInFlightMax,
    });
    const intake = new GrpcIntake({
      clock,
      memory: memory.messages,
      receiveTimeoutMs: config.httpReceiveTimeoutMs,
      sendTimeoutMs: config.httpSendTimeoutMs,
      connectionsMax: config.grpcConnectionsMax,
      hasGate: gate !== undefined,
      isMember: (remote) => {
        const nodeId = transport.peerFrom(remote);
        return nodeId !== undefined && status.isMember(nodeId);
      },
    });
    const versionOf = (partition: number): number | undefined =>
      this.#options.services()?.replication.versionOf(partition);
    const heads = () => this.#options.services()?.database.streamHeads;
    const server = createGrpcServer({
      host: grpcHost,
      port: grpcPort,
      tls: this.#options.tls,
      services: [
        createDatabaseService({ runner, pipeline, clock, responses: memory.responses, versionOf, heads }),
        createClusterService(status),
      ],
      bareMethods: new Map([...transport.methods, ...stores]),
      gate: gate && gateInterceptor({ gate, unauthenticated: intake.unauthenticated, clock, logger }),
      intake,
      arrivals,
      clock,
      shutdownGraceMs,
    });
    const { port } = await server.start();
    this.#cleanups.push(() => warnIfSlowToStop(this.#options, "gRPC server", server.stop()));
    this.#drains.push(async () => {
      const untilMs = clock.monotonicMs() + shutdownGraceMs;
      server.drain();
      while (runner.requestsInFlight > 0 && clock.monotonicMs() < untilMs) await pause(clock, DRAIN_POLL_MS);
    });
    transport.start();
    arrivals.onStale(() => transport.abandonStreams());
    this.#cleanups.push(() => warnIfSlowToStop(this.#options, "peer streams", transport.stop()));
    return port;
  }

  #startIam(): IamApi | undefined {
    const { identities, metrics, services, database } = this.#options;
    if (identities === undefined) return undefined;
    const { iam, flush, stop, failingProviders } = openIdentities(
      this.#options,
      identities,
      metrics.registry,
      {
        agreedMs: () => services()?.replication.agreedMs(),
        isOpen: () => database.isOpen,
      },
    );
    this.failingProviders = failingProviders;
    this.#drains.push(flush);
    this.#cleanups.push(async () => stop());
    return iam;
  }

  async #startHttp(
    gate: Gate | undefined,
    iam: IamApi | undefined,
  ): Promise<{ port: number; server: DynamoDbServer }> {
    const { config, clock, logger, tracer, metrics, memory, status, arrivals } = this.#options;
    const server = createDynamoDbServer({
      tls: this.#options.tls,
      database: this.#database,
      admission: this.#admission,
      scheduler: this.#options.scheduler,
      clock,
      arrivals,
      arrivedMs: () => arrivals.earliestMs(),
      logger,
      tracer,
      metrics,
      limits: config,
      memory,
      authentication: config.auth,
      usesRequestRegion: config.isDev,
      refusedAttempts: this.#options.refusedAttempts,
      gate,
      iam,
      pageGuard: new PageGuard({
        hosts: hostsOf(config),
        browserHosts: browserHostsOf(config),
        origins: config.allowedOrigins,
      }),
      liveNodes: (port) => status.liveEndpoints(port),
      consoleUrl: (host) => this.#ports && consoleUrl(config, this.#ports.adminPort, host),
    });
    // A supervisor listens on the port itself.
    const { port } = this.#options.supervise
      ? { port: config.httpPort }
      : await server.start(config.httpHost, config.httpPort);
    let ended: Promise<void> | undefined;
    const stop = (): Promise<void> =>
      (ended ??= warnIfSlowToStop(this.#options, "HTTP server", server.stop()));
    this.#drains.push(stop);
    this.#cleanups.push(stop);
    return { port, server };
  }

  async #startAdmin(gate: Gate | undefined, dynamoDb: DynamoDbServer): Promise<number> {
    const { config, clock, logger, metrics, livenessError, drain, status, topology, services } =
      this.#options;
    const isVerified = config.auth === "verify";
    const load = new NodeLoad(config, () => metrics.requests.totals(), services);
    const handlers = createAdminHandlers({
      livenessError,
      notReadyReason: () => status.waitingFor,
      cutOffReason: () => services()?.majority.cutOffReason ?? "",
      metrics: sharedScrape(metrics.registry, clock),
      status: () => status.report(),
      load: () => load.read(),
      drain,
      secrets: this.#options.secretLoader,
      topology,
      backups: () => {
        const [cluster, monitor] = [services(), this.#options.monitor()];
        return cluster && monitor && new BackupAdmin(this.#options.config, cluster, monitor);
      },
      monitor: this.#options.monitor,
      splitAdvice: this.#options.splitAdvice,
      regions: () => services()?.database.regions,
      subscriptions: subscriptionList(clock, () =>
        requireCluster(services()).database.subscriptions.statuses(),
      ),
      keys: () => services()?.database.jobs.keyRotation,
      verifications: () => services()?.database.backup.verifications,
      restore: () => services()?.database.clusterRestore,
      identities: this.#options.identities,
      dev: this.#dev,
      verifiesSignatures: isVerified,
    });
    // Without signatures, only the host name keeps a rebound page from passing for one of this port's own.
    const browserHosts = isVerified ? undefined : browserHostsOf(config);
    const server = createAdminServer({
      tls: this.#options.tls,
      clock,
      arrivals: this.#options.arrivals,
      logger,
      // Allow no other origins here. `allowedOrigins` gives web pages access to data, not to admin operations such as
      // removing nodes.
      pageGuard: new PageGuard({ hosts: hostsOf(config), browserHosts, origins: [], hasPages: true }),
      gate,
      handlers: this.#options.supervise?.(this.#supervised(handlers, dynamoDb)) ?? handlers,
      itemPermissions: (table, reach) =>
        requireCluster(services()).database.inspector.itemPermissions(table, reach),
      consoleFiles: new ConsoleFiles(CONSOLE_DIRECTORY),
      data: {
        handle: dynamoDb.handle,
        refusal: (address) => consoleDataRefusal(config.consoleData, address),
        unverifiedBytesMax: isVerified ? this.#options.memory.requests.bytesMax / 16 : Infinity,
      },
    });
    const { port } = await server.start(config.adminHost, config.adminPort);
    this.#cleanups.push(() => warnIfSlowToStop(this.#options, "admin server", server.stop()));
    return port;
  }

  #supervised(admin: SupervisedNode["admin"], dynamoDb: DynamoDbServer): SupervisedNode {
    const { services, directory, config, drain, monitor } = this.#options;
    const membership: SupervisedNode["membership"] = () => {
      const topology = services()?.topology.topology;
      return topology === undefined ? "none" : (memberOf(topology, directory.nodeId)?.state ?? "left");
    };
    const take = dynamoDb.share();
    const accept: SupervisedNode["accept"] = (socket, waitedMs) => {
      if (waitedMs < staleAfterMs(config.requestTimeoutMs)) return take(socket);
      socket.destroy();
      return true;
    };
    const judgeStop = async () => monitor()?.drains.judgeStop();
    return { admin, drain, judgeStop, accept, finishRequests: () => this.drain(() => false), membership };
  }
}
