/**
 * A private network on one machine, with a network namespace for each host and one for the switch. Links can be cut in
 * one direction, drop packets and add delay. Tests that use one declare `needs("network namespaces")`.
 *
 * The addresses are unreachable from outside, so any number of networks can coexist. Tests connect through
 * `gateway.ts`. A guard process waits for this process to exit, even by a crash, then kills the hosts' processes and
 * removes the namespaces.
 */
import { execFileSync } from "node:child_process";
import { randomBytes } from "node:crypto";
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { Guard } from "../guard.js";
import { DelayLine, type Delay } from "./delay-line.js";
import { packetRules, packetsDropped } from "./packet-rules.js";

const HOSTS_MAX = 250;
/** Prefix of the namespace names, as listed by `ip netns`. */
const PREFIX = "covey-test";

/** `ip netns exec` mounts a namespace's files from this directory over the files with the same names in /etc. */
const ETC = "/etc/netns";

/** Shell snippet that takes a hostname followed by the command to run with it. */
const WITH_HOSTNAME = 'hostname "$0" && exec "$@"';

const CLEAN_UP = `
for file in /run/netns/"$1"-*; do
  name=$(basename "$file")
  for pid in $(ip netns pids "$name"); do kill -KILL "$pid" 2> /dev/null; done
  ip netns delete "$name"
  rm -rf "/etc/netns/$name"
done
`;

interface Host {
  readonly number: number;
  /** Fraction of incoming packets to drop, keyed by sending host. */
  readonly loss: Map<string, number>;
  delayLine: DelayLine | undefined;
}

export class Network {
  readonly #id = `${PREFIX}-${randomBytes(4).toString("hex")}`;
  readonly #hosts = new Map<string, Host>();
  readonly #services = new Map<string, readonly string[]>();
  readonly #subnet: string;
  readonly #guard: Guard;
  #numbers = 0;
  /** Packets dropped by rules that have since been replaced. */
  #droppedBefore = 0;

  /** The hosts get the addresses `${subnet}.1`, `${subnet}.2` and so on. */
  constructor(hosts: readonly string[], subnet = "10.77.0") {
    this.#subnet = subnet;
    this.#guard = new Guard(CLEAN_UP, this.#id);
    try {
      run("ip", "netns", "add", this.#switch);
      run("ip", "-n", this.#switch, "link", "add", "switch", "type", "bridge");
      run("ip", "-n", this.#switch, "link", "set", "switch", "up");
      for (const host of hosts) this.add(host);
    } catch (error) {
      void this.#guard.run();
      throw error;
    }
  }

  get hosts(): readonly string[] {
    return [...this.#hosts.keys()];
  }

  /** Adds a host with healthy links. Its name resolves on every host. */
  add(host: string): void {
    if (this.#hosts.has(host)) throw new Error(`there is a host ${host}`);
    const number = ++this.#numbers;
    if (number > HOSTS_MAX) throw new Error(`more than ${HOSTS_MAX} hosts`);
    this.#hosts.set(host, { number, loss: new Map(), delayLine: undefined });
    const namespace = this.#namespace(host);
    run("ip", "netns", "add", namespace);
    const link = ["link", "add", `port${number}`, "type", "veth", "peer", "name", "eth0", "netns", namespace];
    run("ip", "-n", this.#switch, ...link);
    run("ip", "-n", this.#switch, "link", "set", `port${number}`, "master", "switch", "up");
    run("ip", "-n", namespace, "address", "add", `${this.address(host)}/24`, "dev", "eth0");
    for (const device of ["lo", "eth0"]) run("ip", "-n", namespace, "link", "set", device, "up");
    this.#writeNames();
  }

  address(host: string): string {
    return `${this.#subnet}.${this.#host(host).number}`;
  }

  /** Makes `name` resolve to the addresses of `hosts` on every host. With an empty list, the name does not resolve. */
  setService(name: string, hosts: readonly string[]): void {
    this.#services.set(name, hosts);
    this.#writeNames();
  }

  /**
   * Returns a command prefix that runs a program on `host`. It uses exec, so the spawned process is the program itself.
   */
  command(host: string): string[] {
    this.#host(host);
    const enter = ["ip", "netns", "exec", this.#namespace(host)];
    return [...enter, "unshare", "--uts", "sh", "-c", WITH_HOSTNAME, host];
  }

  /** Sets the fraction of packets dropped from one host to another, replacing any earlier value. 1 cuts the link. */
  setPacketLoss(share: number, from: string, to: string): void {
    this.#host(from);
    this.#host(to).loss.set(from, share);
    this.#applyLoss(to);
  }

  /**
   * Cuts the links between hosts that share no group, and restores the links between those that do. A host may be in
   * several groups. Hosts that are in no group are unaffected.
   */
  partition(groups: readonly (readonly string[])[]): void {
    const members = new Set(groups.flat());
    for (const to of members) {
      const reachable = new Set(groups.filter((group) => group.includes(to)).flat());
      for (const from of members) this.#host(to).loss.set(from, reachable.has(from) ? 0 : 1);
      this.#applyLoss(to);
    }
  }

  /** Stops all packet loss. */
  heal(): void {
    for (const [name, { loss }] of this.#hosts) {
      if (loss.size === 0) continue;
      loss.clear();
      this.#applyLoss(name);
    }
  }

  /** Total number of dropped packets, used as evidence that a fault took effect. */
  get dropped(): number {
    return this.hosts.reduce((sum, host) => sum + packetsDropped(this.#namespace(host)), this.#droppedBefore);
  }

  /**
   * Delays all packets to and from `host`, or removes the delay if none is given. Resolves once the change is in
   * effect.
   */
  async delay(host: string, delay?: Delay): Promise<void> {
    const one = this.#host(host);
    if (delay === undefined) {
      await one.delayLine?.remove();
      one.delayLine = undefined;
    } else if (one.delayLine === undefined) {
      one.delayLine = await DelayLine.insert(this.#switch, one.number, delay);
    } else {
      one.delayLine.set(delay);
    }
  }

  /** Kills all processes on the hosts and deletes the namespaces. */
  async remove(): Promise<void> {
    await this.#guard.run();
    const left = execFileSync("ip", ["netns", "list"], { encoding: "utf8" });
    if (left.includes(this.#id)) throw new Error(`a namespace is left: ${left}`);
  }

  get #switch(): string {
    return `${this.#id}-0switch`;
  }

  #namespace(host: string): string {
    return `${this.#id}-${host}`;
  }

  #host(name: string): Host {
    const host = this.#hosts.get(name);
    if (host === undefined) throw new Error(`there is no host ${name}`);
    return host;
  }

  #applyLoss(host: string): void {
    const namespace = this.#namespace(host);
    this.#droppedBefore += packetsDropped(namespace);
    const loss = [...this.#host(host).loss].map(([from, share]) => [this.address(from), share] as const);
    execFileSync("ip", ["netns", "exec", namespace, "nft", "-f", "-"], {
      input: packetRules(new Map(loss)),
      stdio: ["pipe", "ignore", "pipe"],
    });
  }

  /** Rewrites each hosts file in place, so that running processes see the change. */
  #writeNames(): void {
    const lines = ["127.0.0.1 localhost", ...this.hosts.map((host) => `${this.address(host)} ${host}`)];
    for (const [name, hosts] of this.#services)
      lines.push(...hosts.map((host) => `${this.address(host)} ${name}`));
    for (const host of this.hosts) {
      const directory = join(ETC, this.#namespace(host));
      mkdirSync(directory, { recursive: true });
      writeFileSync(join(directory, "hosts"), `${lines.join("\n")}\n`);
    }
  }
}

function run(program: string, ...args: string[]): void {
  execFileSync(program, args, { stdio: ["ignore", "ignore", "pipe"] });
}
