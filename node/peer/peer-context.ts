/** State shared by all links of one transport. */
import type { Logger } from "pino";
import type { NodeCertificates } from "../../access/tls/node-certificates.js";
import type { Clock } from "../../core/clock.js";
import type { NodeId, StoreId } from "../../core/ids.js";
import type { NodeKey } from "../../core/node-key.js";
import type { Random } from "../../core/random.js";
import type { StoreStart } from "../../storage/directory/store-generation.js";
import type { MemoryShare } from "../memory/memory-share.js";
import type { LocalIdentity } from "./hello.js";
import type { PeerLimits } from "./peer-limits.js";
import type { StreamKind } from "./peer-service.js";
import type { PeerStream } from "./peer-stream.js";

export interface PeerSelf extends StoreStart {
  readonly nodeId: NodeId;
  readonly bootCount: number;
}

/** A node to link to. */
export interface PeerAddress {
  readonly nodeId: NodeId;
  /** If `undefined`, the store is not known yet and any unfenced store is accepted. */
  readonly storeId: StoreId | undefined;
  /** `host:port` or `[v6]:port`. */
  readonly address: string;
  /** If true, the link opens only when either end calls `connect` (S19). */
  readonly isOnDemand?: boolean | undefined;
}

export interface PeerContext {
  readonly self: PeerSelf;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly limits: PeerLimits;
  /** `limits`, adjusted for each kind of stream. */
  readonly streamLimits: Readonly<Record<StreamKind, PeerLimits>>;
  /** The memory share that send queues are charged to. */
  readonly queueMemory: MemoryShare;
  /** The key from which this node's id is derived, if any. */
  readonly key: NodeKey | undefined;
  /** If undefined, links use plaintext. */
  readonly certificates: NodeCertificates | undefined;
  identity(): LocalIdentity;
  isFenced(storeId: StoreId): boolean;
  /** Returns true if a peer started from an outdated copy of its store, according to this node's records. */
  isOutdated(start: StoreStart): boolean;
  /** What all streams have sent. */
  readonly sent: { messages: number; frames: number; bytes: number };
  /** Counts a message that was dropped because it cannot fit in a frame. */
  countOversized(): void;
  /** Registers a new stream, so that `stop` can wait for it to end. */
  track(stream: PeerStream): void;
}
