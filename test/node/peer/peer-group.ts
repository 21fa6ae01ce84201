/** Tracks a test's nodes and proxies so that they can be stopped together. */
import { CutProxy } from "./cut-proxy.js";
import { linked, PeerNode, type PeerNodeOptions } from "./peer-node.js";

export class PeerGroup {
  readonly #running: { stop(): Promise<void> }[] = [];

  async stop(): Promise<void> {
    for (const part of this.#running.splice(0).reverse()) await part.stop();
  }

  async node(nodeId: string, options: PeerNodeOptions = {}): Promise<PeerNode> {
    const started = await PeerNode.start(nodeId, options);
    this.#running.push(started);
    return started;
  }

  /** Starts two linked nodes. `a` dials `b`. */
  async pair(options: PeerNodeOptions = {}): Promise<[a: PeerNode, b: PeerNode]> {
    const [a, b] = [await this.node("a", options), await this.node("b", options)];
    a.setPeers([b]);
    b.setPeers([a]);
    await linked(a, b);
    return [a, b];
  }

  /** Like `pair`, but `a` connects through a proxy. */
  async pairThroughProxy(
    options: PeerNodeOptions = {},
  ): Promise<[a: PeerNode, b: PeerNode, proxy: CutProxy]> {
    const [a, b] = [await this.node("a", options), await this.node("b", options)];
    const proxy = await CutProxy.start(b.address);
    this.#running.push(proxy);
    a.setPeers([b], new Map([[b, proxy.address]]));
    b.setPeers([a]);
    await linked(a, b);
    return [a, b, proxy];
  }
}
