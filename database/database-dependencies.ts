/** What a node gives `createDatabase`. */
import type { Identities } from "../access/identities/identities.js";
import type { RegionDependencies } from "./global/regions.js";
import type { Background } from "../core/background.js";
import type { Clock } from "../core/clock.js";
import type { Epoch, NodeId, PartitionId } from "../core/ids.js";
import type { Random } from "../core/random.js";
import type { Scheduler } from "../core/scheduler.js";
import type { CachedPartitions, LocalPartitions } from "../replication/local-partitions.js";
import type { PartitionRouter } from "../replication/partitions.js";
import type { BackupDependencies } from "./backup/backup-services.js";
import type { CapacityPeers } from "./capacity/grant-exchange.js";
import type { DatabaseConfig } from "./database-config.js";
import type { JobsOptions } from "./jobs/jobs.js";
import type { Services } from "./operations/operation.js";
import type { IndexMode } from "./tables/indexes-tag.js";
import type { TableCatalog } from "./tables/table-catalog.js";
import type { TableMeter } from "./tables/table-meter.js";
import type { TransactionsOptions } from "./transactions/transactions.js";
import type { VectorCache } from "./vectors/vector-cache.js";

export interface DatabaseDependencies {
  readonly partitions: PartitionRouter;
  /** The partition replicas on this node. */
  readonly local: LocalPartitions & CachedPartitions;
  /** Shared with this node's state machine. */
  readonly tables: TableCatalog;
  /** Shared with the state machine too. */
  readonly vectors: VectorCache;
  /** Returns the topology epoch of the last unsafe recovery. Defaults to 0, meaning there has been none. */
  readonly lastRecovery?: () => Epoch;
  /** Defaults to the newest that this build supports. */
  readonly clusterVersion?: () => number;
  /** Whether this node is the first live node in the partition's replica list. Defaults to true. */
  readonly isFirstReplica?: (partition: PartitionId) => boolean;
  /** See `ExpirerOptions`. */
  readonly expiryLeadMs?: () => number;
  /** The setting `clockStepDelay`. */
  readonly clockStepDelayMs?: number;
  /** Dependencies for key rotation. By default there are no cluster secrets and no other members to wait for. */
  readonly keys?: Pick<JobsOptions, "secrets" | "membersBehind">;
  readonly backup: BackupDependencies;
  readonly regions: RegionDependencies;
  /** See `FeedDriverOptions`. */
  readonly commandBytesMax?: number | undefined;
  readonly commandPauseMs?: number | undefined;
  readonly rangeRowsMin?: number | undefined;
  readonly targetBytesMax?: number | undefined;
  /** See `DictionaryBuilderOptions`. */
  readonly sampleWrites?: number | undefined;
  /** See `JobContext`. */
  readonly jobPollMsMax?: number | undefined;
  /** The mode of tables without the tag `covey:indexes`. Defaults to "asynchronous". */
  readonly indexes?: IndexMode;
  /** Receives the failures of background jobs. */
  readonly logger: JobsOptions["logger"];
  /** Records per-table metrics. By default nothing is recorded. */
  readonly meter?: TableMeter;
  readonly clock: Clock;
  readonly random: Random;
  /** Schedules the jobs' work. The database tells it about clients. */
  readonly background: Background;
  readonly scheduler: Scheduler;
  /** Returns a random UUID string from the operating system's generator. */
  readonly newUuid: () => string;
  /** Identifies this node as a transaction coordinator. Unique across nodes and restarts. */
  readonly coordinator: TransactionsOptions["coordinator"];
  /** Whether this node has a link to the given node. Defaults to true. */
  readonly isLinked?: (nodeId: NodeId) => boolean;
  /** The nodes that share the capacity of tables. Defaults to this node alone. */
  readonly capacityPeers?: CapacityPeers;
  /** The users and roles that resource policies can refer to. Defaults to none. */
  readonly account?: Services["account"] | undefined;
  /** Finds out who started a job. By default, nobody has credentials. */
  readonly principalOf?: Identities["principalOf"] | undefined;
  readonly config?: Partial<DatabaseConfig>;
}
