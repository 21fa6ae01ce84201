/**
 * Everything that the runtime needs from outside. A process hands it the real things
 * (`../composition/system-platform.ts`), and the simulator hands it simulated ones.
 */
import type { Identities } from "../../access/identities/identities.js";
import type { BalancingTuning } from "../../cluster/balancing/balancer.js";
import type { AskStore } from "../../cluster/peer-store-tracker.js";
import type { Clock } from "../../core/clock.js";
import type { NodeId } from "../../core/ids.js";
import type { Random, RandomBytes } from "../../core/random.js";
import type { Scheduler } from "../../core/scheduler.js";
import type { ArchiveTuning } from "../../database/backup/archive/archive-context.js";
import type { BackupDependencies } from "../../database/backup/backup-services.js";
import type { RegionClient } from "../../database/global/links.js";
import type { GlobalTuning } from "../../database/global/regions.js";
import type { GossipNetwork } from "../../gossip/sockets.js";
import type { GossipConfig } from "../../gossip/swim/gossip-config.js";
import type { ReplicationSettings } from "../../replication/settings.js";
import type { Transport } from "../../replication/transport.js";
import type { NodeIdentity, SmallFile } from "../../storage/directory/node-identity.js";
import type { RocksStore } from "../../storage/rocks/rocks-store.js";
import type { Store, Families } from "../../storage/store.js";
import type { NodeConfig } from "../config/settings.js";
import type { Logger } from "../logging.js";
import type { GoodbyeReason } from "../peer/hello.js";
import type { PeerTransport, PeerTransportOptions } from "../peer/peer-transport.js";
import type { SecretLoader } from "../security/secret-loader.js";
import type { RequestTracer } from "../tracing/request-tracer.js";

/** Dependencies shared by all parts of the runtime. */
export interface RuntimeContext<T extends PeerNetwork = PeerNetwork> {
  readonly config: NodeConfig;
  readonly directory: NodeIdentity;
  readonly clock: Clock;
  readonly scheduler: Scheduler;
  readonly random: Random;
  readonly logger: Logger;
  readonly platform: Platform<T>;
  /** Absent if requests are not traced. */
  readonly tracer?: RequestTracer | undefined;
  /** Absent if the node has no cluster secret. */
  readonly secretLoader?: Pick<SecretLoader, "secrets" | "protect" | "startupNotReadyReason"> | undefined;
  /** Present if there is a cluster secret. */
  readonly identities?: Identities | undefined;
}

export interface Platform<T extends PeerNetwork = PeerNetwork> {
  readonly randomBytes: RandomBytes;
  /** Returns 16 random hex digits. */
  readonly newId: () => string;
  readonly newUuid: () => string;
  /** See `coreContention`. */
  readonly contention: () => number;
  readonly createTransport: (options: TransportOptions) => T;
  readonly gossipNetwork: GossipNetwork;
  readonly askStore: AskStore;
  readonly storeFiles: StoreFiles;
  readonly bootstrapFile: SmallFile;
  /** See `DiskWatch`. */
  readonly diskWatch: { readonly stalled: boolean; readonly notReadyReason: string };
  /** Resolves to the size of the file system that holds the data directory. */
  readonly diskBytes: () => Promise<number>;
  readonly freeDiskBytes: () => Promise<number>;
  /** Says why the process could not start again with so many partitions, if it could not. */
  readonly obstacleToGrowth: (partitionCount: number) => string | undefined;
  /** Called once, when the node has entered its cluster. */
  readonly openBackup: () => Pick<BackupDependencies, "objects" | "compression" | "formats" | "scratch">;
  readonly regionClient: RegionClient;
  readonly tuning?: Tuning;
}

export type TransportOptions = Required<
  Pick<PeerTransportOptions, "self" | "versions" | "isOutdated" | "listener">
>;

/** The links to other nodes; see `PeerTransport`. */
export interface PeerNetwork
  extends
    Transport,
    Pick<
      PeerTransport,
      "setClusterId" | "setFencedStores" | "setPeers" | "peerAlive" | "connect" | "disconnect"
    > {
  links(): readonly {
    readonly nodeId: NodeId;
    readonly up: boolean;
    readonly exchange: { readonly lastGoodbye: GoodbyeReason | undefined };
  }[];
}

export type OpenedStore = Store & Pick<RocksStore, "recoveredBelowSync" | "hasDamagedTail">;

/** The place in the data directory that holds the store; see `storage/directory/corrupt-store.ts`. */
export interface StoreFiles {
  /** Creates the store if there is none. Rejects with `StorageError`. `onFailure` is called if it fails later (R15). */
  open(families: Families, onFailure: (cause: unknown) => void): Promise<OpenedStore>;
  setCorruptAside(): Promise<void>;
  removeCorrupt(): Promise<void>;
  /** Resolves to the path at which the other node's store is kept. */
  setForeignAside(): Promise<string>;
}

/** Limits that have no setting. The simulator and tests make them small, so that a run reaches them within seconds. */
export interface Tuning {
  /** See `JobContext`. */
  readonly jobPollMsMax?: number;
  /** See `AutomaticSplit`. */
  readonly splitTimes?: { readonly pollMs: number; readonly settleMs: number; readonly watchMs: number };
  readonly replication?: Partial<ReplicationSettings>;
  /** See `neighborsOf` and `OnDemandLinks`. */
  readonly meshNodesMax?: number;
  readonly linkIdleMs?: number;
  readonly balancing?: BalancingTuning;
  readonly gossip?: Partial<GossipConfig>;
  readonly archive?: Partial<ArchiveTuning>;
  readonly global?: Partial<GlobalTuning>;
  /** See `BackupDependencies`. */
  readonly pageBytes?: number;
  /** See `FeedDriverOptions`. */
  readonly commandBytesMax?: number;
  readonly commandPauseMs?: number;
  readonly rangeRowsMin?: number;
  readonly targetBytesMax?: number;
  /** See `DictionaryBuilderOptions`. */
  readonly sampleWrites?: number;
  /** See `createMachine`. */
  readonly finishBytesMax?: number;
}
