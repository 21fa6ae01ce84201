/**
 * How a node comes by its cluster: it knows it from its disk, founds it with others, or joins the one that is there
 * (R34). Founding and joining go on side by side until one of them has a topology.
 */
import type { NodeId } from "../../core/ids.js";
import { newId } from "../../core/system.js";
import { isLive, type Member } from "../../gossip/wire/member.js";
import { initialTopology, type MemberDescription, type Topology } from "../../ring/topology.js";
import { Founding } from "../../cluster/founding/founding.js";
import type { ProcessContext } from "./process-context.js";
import type { PeerTransport } from "../peer/peer-transport.js";
import { Join } from "../../cluster/topology/join.js";

export interface MembershipOptions extends ProcessContext {
  readonly transport: PeerTransport;
  readonly members: () => readonly Member[];
  /** The node has a cluster. Called again by whichever of founding and joining is slower. */
  readonly onEnter: (topology: Topology) => void;
  readonly fail: (error: unknown) => void;
}

export class Membership {
  readonly #options: MembershipOptions;
  #founding: Founding | undefined;
  #joining: Join | undefined;

  constructor(options: MembershipOptions) {
    this.#options = options;
  }

  /** `stored` is the topology on this node's disk. Enters at once when there is one. */
  async start(stored: Topology | undefined): Promise<void> {
    await this.#startFounding({ mayFound: this.#options.directory.cluster === undefined });
    if (stored !== undefined) this.#enter(stored);
    else if (this.#founding?.status.kind !== "formed") this.#startJoining();
  }

  async stop(): Promise<void> {
    this.#joining?.stop();
    await this.#founding?.stop();
  }

  /** Undefined: for nothing that it could name. */
  get waitingFor(): string | undefined {
    const reason = this.#joining?.waitingFor ?? this.#founding?.status.reason;
    const { cluster } = this.#options.directory;
    if (reason !== undefined || this.#joining === undefined || cluster === undefined) return reason;
    return `the cluster's topology is missing from this node, and no other node of cluster ${cluster.clusterId} can be reached: check --seeds; if none is left, start with an empty data directory`;
  }

  /** A control message of the founding's topic. Throws FormatError when it cannot be read. */
  heardOfFounding(from: NodeId, bytes: Uint8Array): void {
    this.#founding?.receive(from, bytes);
  }

  /** A control message of the topology's topic, while the node has none. Throws FormatError when it cannot be read. */
  heardOfTopology(from: NodeId, bytes: Uint8Array): void {
    this.#joining?.receive(from, bytes);
  }

  async #startFounding({ mayFound }: { mayFound: boolean }): Promise<void> {
    const { config, clock, transport, directory, members, fail } = this.#options;
    const { clusterName, expect, partitions, replicationFactor, seeds, region, accountId } = config;
    const founding = await Founding.open({
      self: this.#description(),
      settings: {
        clusterName,
        expect,
        partitionCount: partitions,
        replicationFactor,
        arnScope: { region, accountId },
      },
      newId,
      clock,
      transport,
      directory: directory.path,
      inCluster: !mayFound,
      seeds,
      members,
      onFormed: (cluster) => this.#enter(initialTopology(cluster)),
      fail,
    });
    // A founder goes on answering those that were late; a node that joined has nothing to say about that.
    if (!mayFound && founding.status.kind !== "formed") return;
    this.#founding = founding;
    founding.start();
  }

  #startJoining(): void {
    const { config, clock, transport, directory, members } = this.#options;
    this.#joining = new Join({
      self: this.#description(),
      clusterName: config.clusterName,
      clock,
      transport,
      members: () =>
        members()
          .filter((member) => member.nodeId !== directory.nodeId && isLive(member) && member.status.formatted)
          .filter(({ status }) => status.clusterId === (directory.cluster?.clusterId ?? status.clusterId))
          .map(({ nodeId }) => nodeId),
      obstacle: () => this.#founding?.commitment ?? "",
      isOwn: ({ clusterId, partitionCount }) => {
        const { cluster } = directory;
        if (cluster === undefined) return true;
        return cluster.clusterId === clusterId && cluster.partitionCount === partitionCount;
      },
      onJoined: (topology) => {
        // From now on this node can found nothing.
        const founding = this.#founding;
        this.#founding = undefined;
        void founding?.stop();
        this.#enter(topology);
      },
    });
    this.#joining.start();
  }

  #enter(topology: Topology): void {
    this.#joining?.stop();
    this.#options.onEnter(topology);
  }

  #description(): MemberDescription {
    const { nodeId, storeId } = this.#options.directory;
    const { name, zone } = this.#options.config;
    return { nodeId, storeId, name, zone, weight: 1 };
  }
}
