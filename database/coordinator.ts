/**
 * Takes a request through the steps that all operations share: it validates and authorizes the request, runs its operation,
 * and counts it. The operation sends commands to the right partitions, where `machine.ts` executes them.
 */
import { withoutStoreAddress } from "./backup/store/store-errors.js";
import { isReplicaArn, operationFor } from "./operations/forwarding.js";
import { checkArnScope } from "./operations/resource-arn.js";
import type { Background } from "../core/background.js";
import { CoveyError, isFinalRefusal, type ErrorCode } from "../core/errors.js";
import { ChangeAttempt } from "../replication/system-group/change-attempt.js";
import { Freshness } from "../replication/system-group/freshness.js";
import { requireRoom, TENANT_BYTES_MAX } from "../replication/system-group/system-group.js";
import type { RequestContext } from "./database.js";
import type { Jobs, JobsOptions } from "./jobs/jobs.js";
import { operationNamed } from "./operations/index.js";
import { AuthorizedTables } from "./operations/permissions/authorized-tables.js";
import type { Operation, Services } from "./operations/operation.js";
import { refusalMessage } from "./operations/refusals.js";
import { severalTablesOf } from "./operations/request-tables.js";
import { SUBSCRIPTIONS_API } from "./operations/traits.js";
import { wasCatalogStale } from "./operations/stale-catalog.js";
import type { TableCatalog } from "./tables/table-catalog.js";
import { requireShare } from "./tenant-share.js";
import { checkConstraints } from "./validation/constraint-check.js";
import { tableNameOf } from "./validation/table-name.js";
import { checkAttributeTypes, checkTypes } from "./validation/type-check.js";

export interface CoordinatorOptions {
  readonly services: Services;
  /** The whole catalog, with the tables that clients do not see. */
  readonly tables: TableCatalog;
  readonly tableChanges: Pick<Jobs["tableChanges"], "untilComplete">;
  readonly background: Background;
  readonly logger: JobsOptions["logger"];
}

export class Coordinator {
  readonly #services: Services;
  /** The same, but with the whole catalog. */
  readonly #internalServices: Services;
  readonly #tableChanges: CoordinatorOptions["tableChanges"];
  readonly #background: Background;
  readonly #logger: JobsOptions["logger"];
  readonly #freshness: Freshness;

  constructor({ services, tables, tableChanges, background, logger }: CoordinatorOptions) {
    this.#services = services;
    this.#internalServices = { ...services, tables };
    this.#tableChanges = tableChanges;
    this.#background = background;
    this.#logger = logger;
    this.#freshness = new Freshness(() => tables.refresh(), services.clock);
  }

  stop(): void {
    this.#freshness.stop();
  }

  async execute(name: string, input: unknown, context: RequestContext): Promise<Uint8Array> {
    const operation = operationNamed(name);
    if (operation === undefined)
      throw new CoveyError("UnknownOperationException", refusalMessage(name) ?? "");
    const startMs = this.#services.clock.monotonicMs();
    // A client that only asks whether its index or restore is done must not slow that work down, and neither must a heartbeat.
    const isIdle =
      operation.describesCatalog === true ||
      operation.api === SUBSCRIPTIONS_API ||
      context.isInternal === true;
    if (operation.effect !== "definition" && !isIdle) this.#background.clientSeen(startMs);
    let failure: ErrorCode | undefined;
    try {
      const response = await this.#run(operation, input, context);
      if (operation.effect === "definition") {
        const { TableName: table } = input as { readonly TableName?: unknown };
        const tableName = typeof table === "string" ? tableNameOf(table) : undefined;
        await this.#tableChanges.untilComplete(tableName, context.deadlineMs);
      }
      return response;
    } catch (error) {
      failure = error instanceof CoveyError ? error.code : "InternalServerError";
      // We check attribute values as we read them, but DynamoDB checks the JSON types of the whole request first. So if
      // the request also has a type error, that error takes precedence.
      if (error instanceof CoveyError && error.code === "ValidationException") {
        checkAttributeTypes(operation.shape, input);
      }
      throw withoutStoreAddress(error, context.tenant, this.#logger);
    } finally {
      this.#count(operation, input, startMs, failure);
    }
  }

  /**
   * Records per-table request metrics. Skips tables that do not exist, because clients could send an unbounded number
   * of names.
   */
  #count(operation: Operation, input: unknown, startMs: number, failure: ErrorCode | undefined): void {
    const { tables, meter, clock } = this.#services;
    const durationMs = clock.monotonicMs() - startMs;
    const countFor = (nameOrArn: string): void => {
      const name = tableNameOf(nameOrArn);
      if (tables.byName(name) !== undefined) meter.recordRequest(name, operation.name, durationMs, failure);
    };
    // The input may be invalid if the request was rejected.
    const members = (input ?? {}) as Readonly<Record<string, unknown>>;
    const { TableName: one } = members;
    if (typeof one === "string") countFor(one);
    else severalTablesOf(operation, members).forEach(countFor);
  }

  async #run(operation: Operation, input: unknown, context: RequestContext): Promise<Uint8Array> {
    operation.checkFirst?.(input);
    const request = checkTypes(operation.shape, input);
    checkConstraints(operation.shape, request);
    const { region, signedRegion, selectsReplica = false } = context;
    if (signedRegion !== undefined && signedRegion !== this.#services.config.region) {
      // With an old catalog, a change that is meant for another replica would be made here.
      if (operation.effect === "definition") await this.#services.tables.refresh();
      operation = operationFor(signedRegion, selectsReplica, operation, request, this.#services);
    }
    const all = context.isInternal === true ? this.#internalServices : this.#services;
    const inRegion = region === undefined ? all : { ...all, config: { ...all.config, region } };
    const { TableName: table } = request;
    // All replicas have the same items, so a client that was moved here may keep its ARN for them (G19).
    const takesReplicaArn = operation.effect !== "definition" && operation.isForwarded !== true;
    for (const one of typeof table === "string" ? [table] : severalTablesOf(operation, request))
      if (!(takesReplicaArn && isReplicaArn(one, inRegion))) checkArnScope(one, operation.name, inRegion);
    if (typeof table === "string") request["TableName"] = tableNameOf(table);
    const confirmation = context.authorize?.confirm?.();
    // Confirm the caller's authorization and refresh the catalog concurrently, because each can take ten seconds on a
    // node that is cut off from the cluster.
    if (operation.describesCatalog === true) await Promise.all([confirmation, this.#freshness.current()]);
    else if (confirmation !== undefined) await confirmation;
    let services = inRegion;
    let hasWaited = confirmation !== undefined;
    if (context.authorize !== undefined) {
      const tables = new AuthorizedTables(
        services.tables,
        () => operation.permissions(request, inRegion),
        context.authorize,
      );
      const admission = tables.admit();
      hasWaited ||= admission !== undefined;
      if (admission !== undefined) await admission;
      services = { ...services, tables };
    }
    if (operation.effect !== "definition")
      return await this.#start(operation, request, context, services, hasWaited);
    if (operation.removes?.(request) !== true) this.#requireRoom(context);
    const attempt = new ChangeAttempt(
      this.#services.backup.group,
      context,
      operation.name + JSON.stringify(request),
    );
    return await attempt.run(
      () => this.#start(operation, request, { ...context, attempt }, services, hasWaited),
      isFinalRefusal,
    );
  }

  /** Runs an authorized operation, and once more if it may have failed because of an old catalog (F3). */
  async #start(
    operation: Operation,
    request: Parameters<Operation["run"]>[0],
    context: RequestContext,
    services: Services,
    hasWaited: boolean,
  ): Promise<Uint8Array> {
    const { generation } = this.#services.tables;
    try {
      // The step that started the request has ended with its first wait, which a client can cause by naming a missing table.
      return await (hasWaited
        ? services.sliceOf(context).run(() => operation.run(request, context, services))
        : operation.run(request, context, services));
    } catch (error) {
      if (!(await wasCatalogStale(error, context, services.tables, generation))) throw error;
      return await services.sliceOf(context).run(() => operation.run(request, context, services));
    }
  }

  /** Throws LimitExceededException if the caller may add nothing more to the system group (W13, W14). */
  #requireRoom({ tenant }: RequestContext): void {
    const { group } = this.#services.backup;
    requireRoom(group, tenant !== undefined);
    if (tenant === undefined) return;
    const held = this.#services.tables.usageOf(tenant).bytes;
    requireShare("bytes of definitions", { held, free: TENANT_BYTES_MAX - group.bytes });
  }
}
