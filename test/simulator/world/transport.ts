/**
 * A node's links to its peers, on top of the simulated network. As with `PeerTransport`, a link opens only if both ends
 * list each other and accept each other's hello, and it carries only control messages until both belong to a cluster.
 * If the end with the smaller id lists the other as on demand, the link also needs a `connect` from either end.
 */
import type { ClusterId, NodeId, StoreId } from "../../../core/ids.js";
import { CLUSTER_VERSION_0_3 } from "../../../core/version.js";
import { InvariantViolation } from "../../checkers/violation.js";
import { validateHello, type Hello } from "../../../node/peer/hello.js";
import { PROTOCOL_VERSION } from "../../../node/peer/peer-limits.js";
import type { PeerNetwork, TransportOptions } from "../../../node/runtime/platform.js";
import type { PeerMessage } from "../../../replication/messages.js";
import type { Transport } from "../../../replication/transport.js";
import type { SimulatedClock } from "./clock.js";
import type { Network } from "./network.js";

/** How often a node dials the peers that have refused it. */
const REDIAL_MS = 500;
/** How long it takes to open a link on demand. */
const HANDSHAKE_MS = 5;
const FEW_PEERS = 16;
const NONE = new Uint8Array();

export interface SimulatedTransportOptions extends TransportOptions {
  /** The node's address in the network. */
  readonly name: string;
  readonly network: Network;
  readonly clock: SimulatedClock;
  readonly afterMessage: () => void;
  /** Returns the transport of the process that runs at an address. */
  readonly at: (name: string) => SimulatedTransport | undefined;
}

interface Link {
  readonly nodeId: NodeId;
  readonly name: string;
  readonly other: SimulatedTransport;
  up: boolean;
}

export class SimulatedTransport implements PeerNetwork {
  readonly #options: SimulatedTransportOptions;
  readonly #wire: Transport;
  /** The open links, by the peer's address and by its id. */
  readonly #byName = new Map<string, Link>();
  readonly #byId = new Map<NodeId, Link>();
  /** The addresses that the network connects this node to. */
  readonly #connected = new Set<string>();
  /** The other ends of the links that open and close at both ends together, as those on demand do. */
  readonly #dialed = new Set<SimulatedTransport>();
  #peers: Parameters<PeerNetwork["setPeers"]>[0] = new Map();
  /** The addresses of the peers whose links stay open. Undefined if all do. */
  #kept: readonly string[] | undefined;
  #fenced: ReadonlySet<StoreId> = new Set();
  #clusterId: ClusterId = "";

  constructor(options: SimulatedTransportOptions) {
    const { name, network, clock, listener, afterMessage } = options;
    this.#options = options;
    this.#wire = network.attach(name, clock, {
      afterMessage,
      onMessage: (from, message) => {
        const link = this.#byName.get(from);
        if (link !== undefined && (link.up || message.kind === "control"))
          listener.onMessage(link.nodeId, message);
      },
      onLink: (peer, up) => {
        if (up) this.#connected.add(peer);
        else this.#connected.delete(peer);
        this.#refresh(peer);
      },
    });
    clock.every(REDIAL_MS, () => {
      for (const peer of this.#watched()) if (!this.#byName.has(peer)) this.#refresh(peer);
    });
  }

  send(to: NodeId, message: PeerMessage, way: "send" | "sendBulk" = "send"): void {
    if (to === this.#options.self.nodeId) throw new Error("a node cannot send messages to itself");
    const link = this.#byId.get(to);
    if (
      message.kind === "barrierRequest" &&
      link?.up &&
      link.other.#options.versions().max < CLUSTER_VERSION_0_3
    )
      throw new InvariantViolation("S28", `${to} gets a barrier, but its build does not know them`);
    if (link !== undefined && (link.up || message.kind === "control")) this.#wire[way](link.name, message);
  }

  sendBulk(to: NodeId, message: PeerMessage): void {
    this.send(to, message, "sendBulk");
  }

  isLinked(to: NodeId): boolean {
    return this.#byId.get(to)?.up === true;
  }

  waitingBytes(): number {
    return 0;
  }

  links(): ReturnType<PeerNetwork["links"]> {
    return Array.from(this.#byId.values(), ({ nodeId, up }) => ({
      nodeId,
      up,
      exchange: { lastGoodbye: undefined },
    }));
  }

  setClusterId(clusterId: ClusterId): void {
    this.#clusterId = clusterId;
    this.#changed();
  }

  setFencedStores(fenced: ReadonlySet<StoreId>): void {
    this.#fenced = fenced;
    this.#changed();
  }

  setPeers(peers: Parameters<PeerNetwork["setPeers"]>[0]): void {
    const before = this.#peers;
    this.#peers = peers;
    const hasOnDemand = [...peers.values()].some(({ isOnDemand }) => isOnDemand);
    this.#kept = hasOnDemand
      ? [...peers.keys()].filter((id) => !peers.get(id)!.isOnDemand).map(nameOf)
      : undefined;
    if (peers.size <= FEW_PEERS) return this.#changed();
    // Looking at all links after every gossip event would take most of the time of a large cluster.
    const differs = (id: NodeId): boolean =>
      peers.get(id)?.storeId !== before.get(id)?.storeId ||
      peers.get(id)?.isOnDemand !== before.get(id)?.isOnDemand;
    const kept = [...peers.keys()].filter((id) => !peers.get(id)!.isOnDemand);
    this.#changed([...kept, ...this.#byId.keys()].filter(differs).map(nameOf));
  }

  peerAlive(): void {
    if (this.#peers.size <= FEW_PEERS) this.#changed();
  }

  connect(nodeId: NodeId): void {
    const { name, at, clock, network } = this.#options;
    clock.after(HANDSHAKE_MS, () => {
      const other = at(nameOf(nodeId));
      // A paused process accepts nothing until it resumes.
      if (other !== undefined)
        other.#options.clock.deliver(() => {
          if (clock.stopped || !network.isLinked(name, nameOf(nodeId)) || network.isCut(name, nameOf(nodeId)))
            return;
          this.#pair(other);
          other.#refresh(name);
          clock.deliver(() => this.#refresh(nameOf(nodeId)));
        });
    });
  }

  disconnect(nodeId: NodeId): void {
    const link = this.#byId.get(nodeId);
    if (link === undefined) return;
    this.#pair(link.other);
    this.#close(link);
  }

  /** Returns the addresses whose link may have to open or close. */
  #watched(): Iterable<string> {
    return this.#kept === undefined ? this.#connected : new Set([...this.#kept, ...this.#byName.keys()]);
  }

  #pair(other: SimulatedTransport): void {
    this.#dialed.add(other);
    other.#dialed.add(this);
  }

  #close(link: Link): void {
    if (this.#byName.get(link.name) !== link) return;
    const { other } = link;
    const theirs = other.#byName.get(this.#options.name);
    if (this.#dialed.delete(other) && other.#dialed.delete(this) && theirs?.other === this)
      other.#options.clock.after(HANDSHAKE_MS / 2, () => other.#close(theirs));
    this.#byName.delete(link.name);
    this.#byId.delete(link.nodeId);
    if (link.up) this.#options.listener.onLink(link.nodeId, false);
  }

  #isDialed(other: SimulatedTransport): boolean {
    const [opener, acceptor] =
      this.#options.self.nodeId < other.#options.self.nodeId ? [this, other] : [other, this];
    return this.#dialed.has(other) || opener.#peers.get(acceptor.#options.self.nodeId)?.isOnDemand === false;
  }

  /** Makes both ends of every connection look at their link again. */
  #changed(peers = this.#watched()): void {
    const { name, at, clock } = this.#options;
    for (const peer of peers) {
      clock.after(0, () => this.#refresh(peer));
      const other = at(peer);
      if (other !== undefined) other.#options.clock.after(0, () => other.#refresh(name));
    }
  }

  #refresh(name: string): void {
    const { at, listener } = this.#options;
    const before = this.#byName.get(name);
    const other = this.#connected.has(name) ? at(name) : undefined;
    // A hello is checked when a stream opens, and when it announces a cluster. A store that is outdated is refused only then.
    const isSettled = before?.other === other && before?.up === true;
    const isWanted = other !== undefined && (before?.other === other || this.#isDialed(other));
    const isOpen = isWanted && this.#accepts(other, isSettled) && other.#accepts(this, isSettled);
    if (before !== undefined && (!isOpen || before.other !== other)) this.#close(before);
    if (!isOpen) return;
    const link = this.#byName.get(name) ?? { nodeId: other.#options.self.nodeId, name, other, up: false };
    this.#byName.set(name, link);
    this.#byId.set(link.nodeId, link);
    if (link !== before && (this.#kept ?? other.#kept) !== undefined) {
      // The other end may not be watching this link.
      this.#pair(other);
      other.#options.clock.after(0, () => other.#refresh(this.#options.name));
    }
    if (link.up || this.#clusterId === "" || other.#clusterId === "") return;
    link.up = true;
    listener.onLink(link.nodeId, true);
  }

  #accepts(other: SimulatedTransport, isSettled: boolean): boolean {
    const { self, versions, isOutdated } = this.#options;
    const hello = other.#helloTo(self.nodeId);
    const peer = this.#peers.get(hello.nodeId);
    const refusal = validateHello(hello, {
      self: { nodeId: self.nodeId, storeId: self.storeId, clusterId: this.#clusterId, versions: versions() },
      peer: peer && { nodeId: hello.nodeId, storeId: peer.storeId },
      isFenced: (storeId) => this.#fenced.has(storeId),
      isOutdated: (start) => !isSettled && isOutdated(start),
    });
    return refusal === undefined;
  }

  #helloTo(targetNodeId: NodeId): Hello {
    const { nodeId, storeId, bootCount, startId, startGeneration } = this.#options.self;
    const { min: clusterVersionMin, max: clusterVersionMax } = this.#options.versions();
    return {
      nodeId,
      storeId,
      bootCount,
      startId,
      startGeneration,
      clusterVersionMin,
      clusterVersionMax,
      protocolVersion: PROTOCOL_VERSION,
      clusterId: this.#clusterId,
      attempt: 0,
      targetNodeId,
      targetStoreId: "",
      proof: NONE,
      certificate: NONE,
    };
  }
}

/** A simulated node's id is its address, perhaps with a suffix for its data directory. */
export function nameOf(nodeId: NodeId): string {
  return nodeId.split(".")[0]!;
}
