/** What all links of one transport share. */
import type { Logger } from "pino";
import type { NodeCertificates } from "../../access/tls/node-certificates.js";
import type { Clock } from "../../core/clock.js";
import type { ClusterId, NodeId, StoreId } from "../../core/ids.js";
import type { NodeKey } from "../../core/node-key.js";
import type { Random } from "../../core/random.js";
import type { StoreStart } from "../../storage/directory/store-edition.js";
import type { MemoryShare } from "../memory/memory-share.js";
import type { PeerLimits } from "./peer-limits.js";
import type { StreamKind } from "./peer-service.js";
import type { PeerStream } from "./peer-stream.js";

export interface PeerSelf extends StoreStart {
  readonly nodeId: NodeId;
  readonly bootCount: number;
}

/** A node to be linked to. */
export interface PeerAddress {
  readonly nodeId: NodeId;
  /** `undefined`: not known yet; any store that is not fenced will do. */
  readonly storeId: StoreId | undefined;
  /** `host:port` or `[v6]:port`. */
  readonly address: string;
}

export interface PeerContext {
  readonly self: PeerSelf;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly limits: PeerLimits;
  /** `limits` as they hold for either stream. */
  readonly streamLimits: Readonly<Record<StreamKind, PeerLimits>>;
  /** What all that waits to leave is taken from. */
  readonly queueMemory: MemoryShare;
  /** The one that this node's id is made of, if it is made of one. */
  readonly key: NodeKey | undefined;
  /** Absent: plaintext. */
  readonly certificates: NodeCertificates | undefined;
  /** The cluster id is empty until the node belongs to a cluster. */
  identity(): { readonly nodeId: NodeId; readonly storeId: StoreId; readonly clusterId: ClusterId };
  isFenced(storeId: StoreId): boolean;
  /** Whether a peer's start found less than is remembered of its store. */
  isOutdated(start: StoreStart): boolean;
  /** A message was dropped because no frame can carry it. */
  countOversized(): void;
  /** Every stream that was made, so that `stop` can wait for its end. */
  track(stream: PeerStream): void;
}
