/**
 * The cluster under test: `LocalNodes` on hosts of a private network. Some bootstrap the cluster and the rest are spares
 * that can join later. All faults are injected through this class, and everything is cleaned up when the process exits.
 */
import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { LOCAL_HOST } from "../../../cli/local-cluster/plan.js";
import { V8_FLAGS } from "../../../node/v8-flags.js";
import { adminPage } from "../../support/admin-page.js";
import { faketimeLibrary, removeFaketimeFiles } from "../../support/faketime.js";
import { LocalNodes, MAIN } from "../../support/local-nodes.js";
import { LoopDisk } from "../../support/loop-disk.js";
import { signIn, type Access } from "../../support/signed-fetch.js";
import { SyncShim } from "../../support/sync-shim.js";
import { Gateway } from "../../support/network/gateway.js";
import { Network } from "../../support/network/network.js";
import { clockFile, Host } from "./host.js";

/** The disk images are sparse, so only written data takes up space. */
const DISK_BYTES = 2048 * 1024 * 1024;
/** Maximum delay before a clock jump takes effect. libfaketime caches the clock file for this long. */
const CLOCK_CACHE_SECONDS = 1;
const OBJECT_STORE = "buckets";
const PROBE_TIMEOUT_MS = 3_000;
/**
 * The host that runs the clients and operator commands. A fault cuts this host's links only if it targets the host
 * explicitly.
 */
export const CLIENT_HOST = "client";

export interface ClusterOptions {
  readonly initialMembers: number;
  /** Number of extra hosts whose nodes may join later. */
  readonly spares: number;
  readonly partitions: number;
  /** `COVEY_*` settings for every node. */
  readonly settings?: Readonly<Record<string, string>>;
  /** The bundled program to run. Defaults to this repository's. */
  readonly build?: string | undefined;
  /**
   * Makes it a secured cluster with an object store, on a network that it shares with other regions. The network must
   * have `CLIENT_HOST`, and the caller removes it.
   */
  readonly region?: { readonly name: string; readonly network: Network };
}

/** A node's status report on itself and its peers. */
export interface NodeReport {
  readonly node: { readonly nodeId: string };
  readonly members: readonly { readonly nodeId: string; readonly state: string }[];
}

export class Cluster {
  /** Their HTTP and admin URLs lead through `CLIENT_HOST`. */
  readonly nodes: LocalNodes;
  readonly network: Network;
  /** It exists only if the option `region` is set. */
  readonly objectStore: string;
  readonly #shim: SyncShim;
  readonly #isRegion: boolean;
  readonly #hosts: ReadonlyMap<string, Host>;
  readonly #gateway: Gateway;

  /** Starts the cluster and resolves when all bootstrap nodes are ready. */
  static async start(options: ClusterOptions): Promise<Cluster> {
    const cluster = await Cluster.#prepare(options);
    const { nodes, names, access } = cluster;
    try {
      for (const [i, name] of names.entries())
        for (const url of [nodes.http[i]!, nodes.admin[i]!])
          await cluster.#gateway.mirror(Number(new URL(url).port), name);
      if (access !== undefined) {
        mkdirSync(cluster.objectStore);
        signIn(nodes.admin, access);
      }
      const initialMembers = names.slice(0, options.initialMembers);
      for (const name of initialMembers) cluster.host(name).launch();
      await cluster.untilReady(initialMembers);
      return cluster;
    } catch (error) {
      const failure = new Error(`${String(error)}\n${nodes.logTails()}`, { cause: error });
      await cluster.remove();
      throw failure;
    }
  }

  static async #prepare(options: ClusterOptions): Promise<Cluster> {
    const { initialMembers, spares, partitions, settings, build = MAIN, region } = options;
    const count = initialMembers + spares;
    const names = Array.from({ length: count }, (_, i) => `${region?.name ?? "node"}-${i + 1}`);
    const network = region?.network ?? new Network([CLIENT_HOST]);
    for (const name of names) network.add(name);
    const disks = names.map(() => new LoopDisk({ bytes: DISK_BYTES }));
    const shim = new SyncShim();
    const clockLibrary = faketimeLibrary("libfaketimeMT")!;
    const environmentOf = (i: number, directory: string) => ({
      ...shim.environment(i),
      LD_PRELOAD: `${shim.environment(i).LD_PRELOAD}:${clockLibrary}`,
      FAKETIME_TIMESTAMP_FILE: clockFile(directory, i),
      FAKETIME_CACHE_DURATION: CLOCK_CACHE_SECONDS,
      FAKETIME_DONT_FAKE_MONOTONIC: 1,
      COVEY_PARTITIONS: partitions,
      ...(region === undefined
        ? { COVEY_INSECURE: true }
        : {
            COVEY_REGION: region.name,
            COVEY_OBJECT_STORE: join(directory, OBJECT_STORE),
            COVEY_AUDIT_LOG_FILE: join(directory, `${names[i]}.audit`),
          }),
      ...settings,
    });
    const nodes = await LocalNodes.prepare({
      count,
      initialMembers,
      hosts: names,
      security: region === undefined ? "none" : "full",
      nodeFlags: V8_FLAGS,
      program: () => build,
      disk: (i) => disks[i]!.path,
      wrapper: (i, directory) => [
        ...network.command(names[i]!),
        "env",
        ...Object.entries(environmentOf(i, directory)).map(([name, value]) => `${name}=${value}`),
      ],
    });
    const hosts = names.map((name, i) => new Host(name, disks[i]!, nodes, i));
    return new Cluster(nodes, hosts, network, shim, region !== undefined);
  }

  private constructor(nodes: LocalNodes, hosts: Host[], network: Network, shim: SyncShim, isRegion: boolean) {
    this.nodes = nodes;
    this.network = network;
    this.objectStore = join(nodes.directory, OBJECT_STORE);
    this.#shim = shim;
    this.#isRegion = isRegion;
    this.#hosts = new Map(hosts.map((host) => [host.name, host]));
    this.#gateway = new Gateway(network, CLIENT_HOST);
  }

  get names(): readonly string[] {
    return [...this.#hosts.keys()];
  }

  get running(): readonly string[] {
    return this.names.filter((name) => this.host(name).isRunning);
  }

  /** The administrator's access to a secured cluster. */
  get access(): Access | undefined {
    return this.#isRegion ? { ca: this.nodes.ca, credentials: this.nodes.credentials } : undefined;
  }

  host(name: string): Host {
    return this.#hosts.get(name)!;
  }

  /** Makes a node's syncs slow down or fail. */
  controlSyncs(name: string, fault: Parameters<SyncShim["control"]>[1]): void {
    this.#shim.control(this.names.indexOf(name), fault);
  }

  /** Returns how many of a node's syncs were delayed or failed. */
  syncsHit(name: string): number {
    return this.#shim.hits(this.names.indexOf(name));
  }

  /** Returns the URL at which this process can reach a node's admin port. */
  admin(name: string): string {
    return this.nodes.admin[this.names.indexOf(name)]!;
  }

  /** Returns the nodes' client endpoints on the cluster's network. */
  endpoints(names: readonly string[]): { readonly http: string[]; readonly grpc: string[] } {
    const onHosts = (addresses: readonly string[]) =>
      names.map((name) => addresses[this.names.indexOf(name)]!.replace(LOCAL_HOST, name));
    return { http: onHosts(this.nodes.http), grpc: onHosts(this.nodes.grpc) };
  }

  /** Returns the reason that a node is not ready, or "" if it is ready. */
  async readiness(name: string): Promise<string> {
    if (!this.host(name).isRunning) return `ended with ${await this.host(name).ended}`;
    try {
      const response = await this.#probe(name, "readyz");
      return response.ok ? "" : ((await response.json()) as { reasons: string[] }).reasons.join(", ");
    } catch (error) {
      return `the admin port does not respond: ${String(error)}`;
    }
  }

  /**
   * Waits for the nodes to be ready. If a node exits or the wait times out, rejects with the reason that the node was
   * not ready.
   */
  async untilReady(names: readonly string[], waitMs?: number): Promise<void> {
    for (const name of names) await this.host(name).untilReady(waitMs);
  }

  /** Starts a stopped node and resolves when it is ready. */
  async restart(name: string, waitMs?: number): Promise<void> {
    this.host(name).launch();
    await this.untilReady([name], waitMs);
  }

  async report(name: string): Promise<NodeReport> {
    return (await (await this.#probe(name, "status")).json()) as NodeReport;
  }

  /** Returns a node's wall-clock time, with one-second resolution. */
  async clockOf(name: string): Promise<number> {
    return Date.parse((await this.#probe(name, "livez")).headers.get("date")!);
  }

  async remove(): Promise<void> {
    this.#gateway.close();
    await this.nodes.remove();
    await Promise.all([...this.#hosts.values()].map(({ disk }) => disk.remove()));
    removeFaketimeFiles();
    if (!this.#isRegion) await this.network.remove();
    await this.#shim.remove();
  }

  #probe(name: string, page: string): Promise<Response> {
    return adminPage(`${this.admin(name)}/${page}`, { signal: AbortSignal.timeout(PROBE_TIMEOUT_MS) });
  }
}
