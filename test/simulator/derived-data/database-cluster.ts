/** A simulated cluster whose nodes run the database layer. Tables are encrypted if the seed is even. */
import { ClusterSecret } from "../../../access/secret/cluster-secret.js";
import { ClusterSecrets } from "../../../access/secret/cluster-secrets.js";
import { CoveyError, errorForRetriedWrite } from "../../../core/errors.js";
import { RecordKind } from "../../../core/record-kind.js";
import { nextBetween, nextInteger, type Random } from "../../../core/random.js";
import type { FeedCommand } from "../../../database/commands/feed-command.js";
import type { RequestContext } from "../../../database/database.js";
import { InvariantViolation } from "../../checkers/violation.js";
import { LOG_END, LOG_START, OPERATIONS_END, PROMISE_KEY } from "../../../replication/log/records.js";
import { ReplicaCluster, type ClusterOptions } from "../log/replica-cluster.js";
import type { FlipPlace } from "../world/flipped-bits.js";
import type { ReplicaNode } from "../log/replica-node.js";
import { request } from "../log/request.js";
import type { World } from "../world/world.js";
import { DatabaseLayer, type DatabaseLayerOptions, type RunningDatabase } from "./database-layer.js";

/**
 * Key ranges in which bits may flip. The database's checksums detect flips in all data that replication does not
 * checksum itself.
 */
const FLIP_PLACES: readonly FlipPlace[] = [
  { gte: Uint8Array.of(RecordKind.item), lt: LOG_START, kind: "noticed" },
  { gte: LOG_END, lt: OPERATIONS_END, kind: "noticed" },
  { gte: LOG_START, lt: LOG_END, kind: "silent" },
  { gte: PROMISE_KEY, lt: Uint8Array.of(...PROMISE_KEY, 0), kind: "silent" },
];

/** Nodes that start after this time do not rotate keys, because the final checks need partitions without writes. */
const ROTATING_LIVES_MS = 5_000;
const CATALOG_LAG_MS = 2_500;
/** Outbox limit per target (X8), enough for a few dozen rows. */
const OUTBOX_BYTES = 4_000;
const REAL_OUTBOX_BYTES = 4 * 1024 * 1024;
/**
 * Upper bound for the outbox check. An outbox can overshoot its limit, because in-flight writes are not counted yet and
 * because a new leader also counts changes that were delivered but not yet deleted.
 */
const OUTBOX_BYTES_MAX = 5 * OUTBOX_BYTES;

export type ApiResponse = Readonly<Record<string, unknown>>;
export type Outcome =
  | { readonly end: "ok"; readonly response: ApiResponse }
  | {
      readonly end: "failed" | "unknown";
      readonly response?: undefined;
      /** Undefined if the node did not respond. */
      readonly error?: CoveyError | undefined;
    };

export class DatabaseCluster extends ReplicaCluster {
  /** Called for every batch of index changes that a node sends to a target partition. */
  onFeed: ((target: number, run: FeedCommand) => void) | undefined;
  /** Undefined if nothing is encrypted. */
  readonly secrets: ClusterSecrets | undefined;
  readonly #layers: Map<ReplicaNode, DatabaseLayer>;

  constructor(
    world: World,
    options: Omit<ClusterOptions, "layer" | "machine"> &
      Partial<Pick<DatabaseLayerOptions, "disturb" | "catalogLagMs">> & {
        /** Called at every start of a node. */
        readonly backupOf?: (node: ReplicaNode) => DatabaseLayerOptions["backup"];
      },
  ) {
    const layers = new Map<ReplicaNode, DatabaseLayer>();
    const secrets = world.seed % 2 === 0 ? new ClusterSecrets([new ClusterSecret()]) : undefined;
    super(world, {
      ...options,
      flipPlaces: () => FLIP_PLACES,
      layer: (node, { clock, transport }) => {
        const random = world.stream(`database of ${node.nodeId}, life ${node.life}`);
        const layer = new DatabaseLayer({
          clock,
          background: node.background,
          random,
          transport,
          nodeId: node.nodeId,
          startId: node.identity.startId,
          catalogLagMs:
            options.catalogLagMs ?? (random.next() < 0.15 ? nextBetween(random, 0, CATALOG_LAG_MS) : 0),
          outboxScale: REAL_OUTBOX_BYTES / OUTBOX_BYTES,
          secrets,
          rotatesKeys: world.nowMs < ROTATING_LIVES_MS,
          others: () => this.nodes.map(({ nodeId }) => nodeId).filter((id) => id !== node.nodeId),
          peers: () =>
            this.nodes
              .map(({ nodeId }) => nodeId)
              .filter((id) => id !== node.nodeId && transport.isLinked(id)),
          lastRecovery: () => this.lastRecovery,
          onFeed: (target, run) => this.onFeed?.(target, run),
          disturb: options.disturb,
          backup: options.backupOf?.(node),
          fail: (error) => {
            if (!clock.stopped) world.fail(error);
          },
        });
        layers.set(node, layer);
        return layer;
      },
    });
    this.#layers = layers;
    this.secrets = secrets;
  }

  /** Increases with every unsafe recovery, like the topology epoch. 0 if there has been none. */
  get lastRecovery(): number {
    return this.configurations.reduce((sum, { recoveryEpoch = 0 }) => sum + recoveryEpoch, 0);
  }

  /** Returns the node's database. The node must be up. */
  databaseOf(node: ReplicaNode): RunningDatabase {
    return this.#layers.get(node)!.running!;
  }

  /** Returns the partition's leader, or undefined if it has none. */
  leaderOf(partition: number): ReplicaNode | undefined {
    const { replicas } = this.partitions[partition]!;
    return replicas.find(({ replica }) => replica.consensus.isOpen)?.node;
  }

  /** Hides catalog changes from a running node for `lateMs`. */
  learnsLate(node: ReplicaNode, lateMs: number): void {
    this.#layers.get(node)!.learnLate(lateMs);
  }

  /** Checks that no outbox grows without limit (X8). Throws InvariantViolation. */
  checkOutboxes(): void {
    for (const node of this.nodesUp)
      for (const { partition, bytes } of this.databaseOf(node).feed.stats())
        if (bytes > this.options.partitionCount * OUTBOX_BYTES_MAX)
          throw new InvariantViolation("X8", `${bytes} bytes wait in the outbox of partition ${partition}`);
  }

  /** Sends an operation to a node that is up. */
  async execute(
    node: ReplicaNode,
    operation: string,
    input: object,
    context: RequestContext = {},
  ): Promise<Outcome> {
    const { database } = this.databaseOf(node);
    // Pass a copy, because the database takes ownership of its input.
    const copy = structuredClone(input);
    let reported: CoveyError | undefined;
    const outcome = await request(this.world, node, async () => {
      try {
        return await database.execute(operation, copy, context);
      } catch (error) {
        if (!(error instanceof CoveyError)) throw error;
        // Convert the error for a retried write just as a real node's endpoints do (R11).
        reported = context.retry === true ? errorForRetriedWrite(error) : error;
        throw reported;
      }
    });
    if (outcome.kind === "mismatch") throw new Error(`${operation} was refused as another operation`);
    if (outcome.kind !== "ok") return { end: outcome.kind, error: reported };
    return { end: "ok", response: JSON.parse(Buffer.from(outcome.result).toString()) as ApiResponse };
  }

  anyNode(random: Random): ReplicaNode | undefined {
    const up = this.nodesUp;
    return up[nextInteger(random, Math.max(1, up.length))];
  }
}
