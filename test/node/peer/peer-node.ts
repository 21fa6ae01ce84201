/** One end of a peer link for tests: a transport, its gRPC server, and a record of its listener's events. */
import { Server, ServerCredentials } from "@grpc/grpc-js";
import { pino } from "pino";
import { vi } from "vitest";
import { SeededRandom } from "../../../core/random.js";
import { SystemClock } from "../../../core/system.js";
import type { NodeId } from "../../../core/ids.js";
import { http2ServersOf, type GrpcIntake } from "../../../node/grpc/grpc-intake.js";
import { serveBare } from "../../../node/grpc/grpc-server.js";
import type { PeerLimits } from "../../../node/peer/peer-limits.js";
import type { LinkStatistics } from "../../../node/peer/peer-link.js";
import { PeerTransport } from "../../../node/peer/peer-transport.js";
import type { ControlMessage, PeerMessage } from "../../../replication/messages.js";
import type { NodeCertificates } from "../../../access/tls/node-certificates.js";
import type { NodeTls } from "../../../node/tls/node-tls.js";
import type { OperatorCertificate } from "../../../node/tls/operator-certificate.js";
import { TlsAcceptor } from "../../../node/tls/tls-acceptor.js";
import type { VersionRange } from "../../../core/version.js";

export const CLUSTER = "c1";

/** The system clock, except that interval callbacks run only when `beat` is called. */
export class BeatClock extends SystemClock {
  readonly #callbacks = new Set<() => void>();

  override every(_intervalMs: number, callback: () => void): () => void {
    this.#callbacks.add(callback);
    return () => this.#callbacks.delete(callback);
  }

  beat(): void {
    for (const callback of this.#callbacks) callback();
  }
}

export interface PeerNodeOptions {
  readonly storeId?: string;
  readonly bootCount?: number;
  readonly startId?: string;
  readonly versions?: () => VersionRange;
  /** Enables TLS. */
  readonly certificates?: NodeCertificates;
  readonly operator?: OperatorCertificate;
  readonly clusterId?: string;
  readonly limits?: Partial<PeerLimits>;
  /** Creates the intake that enforces limits on the node's server. */
  readonly intake?: (transport: PeerTransport) => GrpcIntake;
}

export class PeerNode {
  readonly nodeId: NodeId;
  readonly storeId: string;
  readonly clock = new BeatClock();
  readonly transport: PeerTransport;
  readonly received: { from: NodeId; message: PeerMessage }[] = [];
  /** The warnings and errors that the node has logged. */
  readonly logged: { msg: string }[] = [];
  readonly linkChanges: { peer: NodeId; up: boolean }[] = [];
  address = "";
  readonly #intake: GrpcIntake | undefined;
  readonly #tls: NodeTls | undefined;
  #server = new Server();

  static async start(nodeId: NodeId, options: PeerNodeOptions = {}): Promise<PeerNode> {
    const node = new PeerNode(nodeId, options);
    node.transport.start();
    await node.listen();
    return node;
  }

  private constructor(nodeId: NodeId, options: PeerNodeOptions) {
    this.nodeId = nodeId;
    this.storeId = options.storeId ?? `store-of-${nodeId}`;
    const logger = pino({ level: "warn" }, { write: (line) => this.logged.push(JSON.parse(line)) });
    const { certificates, operator } = options;
    this.#tls = certificates && {
      certificates,
      operator,
      clock: this.clock,
      logger,
      handshakeTimeoutMs: 60_000,
    };
    this.transport = new PeerTransport({
      self: {
        nodeId,
        storeId: this.storeId,
        bootCount: options.bootCount ?? 1,
        startId: options.startId ?? "s",
        startGeneration: 1,
      },
      clock: this.clock,
      random: new SeededRandom(1),
      ...(options.versions && { versions: options.versions }),
      logger,
      certificates,
      limits: { backoffMinMs: 1, backoffMaxMs: 4, ...options.limits },
      listener: {
        onMessage: (from, message) => this.received.push({ from, message }),
        onLink: (peer, up) => this.linkChanges.push({ peer, up }),
      },
    });
    this.#intake = options.intake?.(this.transport);
    const clusterId = options.clusterId ?? CLUSTER;
    if (clusterId !== "") this.transport.setClusterId(clusterId);
  }

  /** Binds a new server to a new port. */
  async listen(): Promise<void> {
    this.#server = new Server();
    const port = await new Promise<number>((resolve, reject) => {
      this.#server.bindAsync("127.0.0.1:0", ServerCredentials.createInsecure(), (error, bound) => {
        if (error) reject(error);
        else resolve(bound);
      });
    });
    serveBare(http2ServersOf(this.#server)[0]!, this.transport.methods);
    if (this.#tls !== undefined) new TlsAcceptor(http2ServersOf(this.#server)[0]!, this.#tls, "h2");
    this.#intake?.start(this.#server);
    this.address = `127.0.0.1:${port}`;
  }

  /** Drops all incoming connections. */
  breakServer(): void {
    this.#server.forceShutdown();
  }

  /** Sets the node's peers. `through` overrides the addresses of individual peers. */
  setPeers(peers: readonly PeerNode[], through: ReadonlyMap<PeerNode, string> = new Map()): void {
    this.transport.setPeers(
      new Map(
        peers.map((peer) => [
          peer.nodeId,
          { storeId: peer.storeId, address: through.get(peer) ?? peer.address },
        ]),
      ),
    );
  }

  /** Sends a control message with a number in it. */
  sendNumber(to: PeerNode, number: number): void {
    this.transport.send(to.nodeId, numbered(number));
  }

  /** The numbers received, in order. */
  get numbers(): number[] {
    return this.received.map(({ message }) => Number((message as ControlMessage).topic));
  }

  linkTo(peer: PeerNode): LinkStatistics {
    return this.transport.links().find(({ nodeId }) => nodeId === peer.nodeId)!;
  }

  isLinked(peer: PeerNode): boolean {
    return this.transport.isLinked(peer.nodeId);
  }

  async stop(): Promise<void> {
    await this.transport.stop();
    this.#server.forceShutdown();
    this.#intake?.stop();
  }
}

export function numbered(number: number, bytes = new Uint8Array(0)): ControlMessage {
  return { kind: "control", topic: String(number), bytes };
}

/** Polls until the condition holds. */
export function until(what: () => boolean): Promise<void> {
  return vi.waitFor(
    () => {
      if (!what()) throw new Error(`not so yet: ${what}`);
    },
    { timeout: 60_000, interval: 2 },
  );
}

export async function linked(a: PeerNode, b: PeerNode): Promise<void> {
  await until(() => a.isLinked(b) && b.isLinked(a));
}
