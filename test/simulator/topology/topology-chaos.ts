/**
 * One seeded run that combines client traffic, topology changes and faults. An operator adds, decommissions and
 * replaces nodes, changes zones and the replication factor, and cancels plans. Nodes crash, lose unsynced writes and
 * get cut off, especially those involved in a move. Some clusters start with a single node. When the faults end, the
 * cluster must settle without losing data.
 *
 * The run checks that:
 * - no topology epoch or partition epoch ever has two values (I11)
 * - every register is linearizable (I1)
 * - no acknowledged increment is lost or counted twice (I5)
 * - replicas hold identical data (I6)
 * - the cluster settles (I14), with replicas and voters correctly placed
 */
import { checkLinearizable } from "../../checkers/linearizability.js";
import { InvariantViolation } from "../../checkers/violation.js";
import { CoveyError } from "../../../core/errors.js";
import { nextBetween, nextInteger, shuffle, type Random } from "../../../core/random.js";
import type { MembershipChange } from "../../../cluster/changes/membership-change.js";
import { commitChangesOf, planMoves } from "../../../cluster/changes/move-plan.js";
import type { TopologyChange } from "../../../cluster/changes/topology-change.js";
import { pendingUpdates } from "../../../cluster/topology/member-updates.js";
import { byMachine, machineCountOf } from "../../../ring/machines.js";
import { takesPart, type Topology } from "../../../ring/topology.js";
import { History, printHistory } from "../history.js";
import {
  decodeRead,
  decodeResult,
  encodeCommand,
  encodeRead,
  type RegisterCommand,
} from "../log/register-machine.js";
import type { SeedReport } from "../seeds/tally.js";
import { misplacement } from "./final-placement.js";
import { TopologyCluster, type TopologyNode } from "./topology-cluster.js";
import { TopologyNemesis } from "./topology-nemesis.js";
import { TopologyWatch } from "./topology-watch.js";
import { World } from "../world/world.js";

/** Partition counts to choose from. A count of 1 covers the case in which some members get no replica at all. */
const PARTITION_COUNTS = [1, 4, 4, 4, 4, 4];
const REGISTERS = 2;
const CLIENTS = 5;
const MEMBERS_MAX = 7;
const INITIAL_MEMBERS = [1, 1, 2, 3, 3, 3, 4, 4, 6, 6];
const FACTORS = [1, 2, 3, 3, 4, 5, 5];
const ZONES = ["x", "y", "z"];
/** The nodes are dealt to this many machines in turn. */
const MACHINES = [1, 2, 3, 3, 4, Infinity, Infinity, Infinity, Infinity, Infinity];
const CHAOS_MS = 15_000;
const REST_MS = 60_000;

export function runTopologyChaos(seed: number, log?: (line: string) => void): Promise<SeedReport> {
  return new TopologyChaos(seed, log).run();
}

class TopologyChaos {
  readonly #world: World;
  readonly #cluster: TopologyCluster;
  readonly #history = new History();
  readonly #operator: Random;
  readonly #nemesis: TopologyNemesis;
  readonly #log: (line: string) => void;
  readonly #watch: TopologyWatch;
  readonly #partitionCount: number;
  #chaos = true;
  #active = 0;
  #value = 0;
  #operation = 0;

  constructor(seed: number, log: (line: string) => void = () => undefined) {
    this.#world = new World(seed);
    this.#operator = this.#world.stream("operator");
    this.#partitionCount =
      PARTITION_COUNTS[nextInteger(this.#world.stream("partitions"), PARTITION_COUNTS.length)]!;
    this.#watch = new TopologyWatch(this.#world, this.#partitionCount);
    const initialMembers = INITIAL_MEMBERS[nextInteger(this.#operator, INITIAL_MEMBERS.length)]!;
    const machines = MACHINES[nextInteger(this.#world.stream("machines"), MACHINES.length)]!;
    this.#cluster = new TopologyCluster(this.#world, {
      machineOf: (name) => `machine-${Number(name.slice("node-".length)) % machines}`,
      initialMembers,
      // Small clusters may start with one replica and gain more through a plan.
      replicationFactor: initialMembers < 3 && this.#operator.next() < 0.3 ? 1 : 3,
      partitionCount: this.#partitionCount,
      // Small limits, so that trimming and transfers happen within a run.
      settings: { logBytesKept: 4_000, requestTimeoutMs: 4_000 },
      backgroundPercent: this.#world.stream("background").next() < 0.5 ? 20 : undefined,
      onStarted: (node) => this.#watch.started(node),
      onWritten: (node, disk, mutations) => this.#watch.written(node, disk, mutations),
      onTopology: (node, topology) => {
        this.#watch.saw(node, topology);
        this.#nemesis.saw(node, topology);
      },
    });
    this.#log = (line) => log(`${this.#world.nowMs.toFixed(0)} ${line}`);
    this.#nemesis = new TopologyNemesis(this.#cluster, this.#log);
    this.#cluster.log = (nodeId, message, what) => this.#log(`${nodeId} ${message} ${JSON.stringify(what)}`);
  }

  async run(): Promise<SeedReport> {
    const { world } = { world: this.#world };
    for (const node of this.#cluster.nodes) node.start();
    await world.run(world.nowMs + 1_000);
    for (let i = 0; i < CLIENTS; i++) this.#inBackground(this.#client(world.stream(`client ${i}`)));
    this.#inBackground(this.#operate());
    this.#inBackground(this.#nemesis.injectFaults());
    await world.run(world.nowMs + CHAOS_MS);
    this.#chaos = false;
    await this.#settle();
    await this.#finalReads();
    this.#check();
    const { ok, failed, unknown } = this.#history.counts;
    const { bootstrapped, newest } = this.#cluster;
    return {
      seed: world.seed,
      traceHash: world.traceHash(),
      counts: {
        operations: ok,
        failed,
        unknown,
        documents: this.#watch.documents,
        configurations: this.#watch.configurations,
        transfers: this.#watch.transfers,
        "grown from one node": Number(bootstrapped.members.length === 1 && newest.members.length >= 3),
        "ended with another factor": Number(newest.replicationFactor !== bootstrapped.replicationFactor),
        "ended with zones": Number(newest.members.some(({ zone }) => zone !== "")),
        "ended with shared machines": Number(machineCountOf(newest.members) < newest.members.length),
        "members at the end": this.#cluster.newest.members.length,
      },
      faults: this.#nemesis.faultCounts,
    };
  }

  #inBackground(task: Promise<void>): void {
    task.catch((error: unknown) => this.#world.fail(error));
  }

  // Clients

  async #client(random: Random): Promise<void> {
    this.#active++;
    while (this.#chaos) {
      await this.#world.sleep(nextBetween(random, 1, 60));
      const node = this.#anyMember(random);
      if (node === undefined) continue;
      const partition = nextInteger(random, this.#partitionCount);
      const key = `p${partition}k${nextInteger(random, REGISTERS)}`;
      const dice = random.next();
      if (dice < 0.4) await this.#read(node, partition, key);
      else if (dice < 0.7)
        await this.#write(random, node, partition, { kind: "put", key, value: ++this.#value });
      else await this.#write(random, node, partition, { kind: "add", key: `p${partition}c`, value: 1 });
    }
    this.#active--;
  }

  #anyMember(random: Random): TopologyNode | undefined {
    const { serving, newest } = this.#cluster;
    const members = serving.filter(({ nodeId }) => newest.members.some((member) => member.nodeId === nodeId));
    return members.length === 0 ? undefined : members[nextInteger(random, members.length)];
  }

  async #write(
    random: Random,
    node: TopologyNode,
    partition: number,
    command: RegisterCommand,
  ): Promise<void> {
    if (command.kind === "putAll") throw new Error("no batches here");
    const calledMs = this.#world.nowMs;
    const operationId = `operation.${++this.#operation}`;
    const once = (at: TopologyNode): Promise<RequestOutcome> =>
      this.#once(at, () => at.parts!.replication.write(partition, encodeCommand(command), { operationId }));
    let end = await once(node);
    for (let tries = 0; tries < 2 && end.kind === "unknown" && random.next() < 0.7; tries++) {
      const other = this.#anyMember(random);
      const again = other === undefined ? end : await once(other);
      // Keep the outcome unknown unless the retry succeeds. These retries do not set the `retry` flag, so a failure
      // says nothing about the first attempt.
      if (again.kind === "ok") end = again;
    }
    this.#history.counts[end.kind]++;
    if (command.kind === "add") this.#history.incremented(command.key, end.kind);
    if (end.kind === "failed") return;
    this.#history.record({
      key: command.key,
      node: node.nodeId,
      operation: { kind: "write", command },
      calledMs,
      returnedMs: end.kind === "ok" ? this.#world.nowMs : Infinity,
      result: end.kind === "ok" ? decodeResult(end.bytes) : undefined,
    });
  }

  async #read(node: TopologyNode, partition: number, key: string): Promise<void> {
    const calledMs = this.#world.nowMs;
    const end = await this.#once(node, () =>
      node.parts!.replication.read(partition, encodeRead([key]), { consistency: "strong" }),
    );
    if (end.kind !== "ok") return;
    const value = decodeRead(end.bytes)[0]!;
    const operation = { kind: "read" } as const;
    const returnedMs = this.#world.nowMs;
    this.#history.record({ key, node: node.nodeId, operation, calledMs, returnedMs, result: { value } });
  }

  /** Makes one attempt. The outcome is unknown if the node crashes before responding. */
  #once(node: TopologyNode, call: () => Promise<Uint8Array>): Promise<RequestOutcome> {
    if (node.parts === undefined) return Promise.resolve({ kind: "failed" });
    const died = node.parts.clock.ended.then((): RequestOutcome => ({ kind: "unknown" }));
    const replied = call().then(
      (bytes): RequestOutcome => ({ kind: "ok", bytes }),
      (error: unknown): RequestOutcome => {
        if (!(error instanceof CoveyError)) throw error;
        return { kind: error.outcome === "none" ? "failed" : "unknown" };
      },
    );
    return Promise.race([died, replied]);
  }

  // Operator

  async #operate(): Promise<void> {
    const random = this.#operator;
    while (this.#chaos) {
      await this.#world.sleep(nextBetween(random, 200, 3_000));
      if (this.#chaos && random.next() < 0.3) await this.#changeSettings(random);
      if (this.#chaos) await this.#oneChange(random);
    }
  }

  /** Changes the replication factor or moves some nodes to other zones. */
  async #changeSettings(random: Random): Promise<void> {
    if (random.next() < 0.5) {
      const replicationFactor = FACTORS[nextInteger(random, FACTORS.length)]!;
      // Keep at least three replicas while a permanently lost node is still a member. With fewer, that node could be
      // needed for a majority.
      if (replicationFactor < 3 && this.#isMemberGone()) return;
      return this.#commit([{ kind: "setReplicationFactor", replicationFactor }]);
    }
    const { nodes, newest } = this.#cluster;
    for (const { member } of nodes) {
      if (random.next() >= 0.6) continue;
      const zone = ZONES[nextInteger(random, ZONES.length)]!;
      for (const node of nodes) if (node.member.machine === member.machine) node.zone = zone;
    }
    const updates = pendingUpdates(newest, (nodeId) => this.#cluster.runningAs(nodeId));
    await this.#commit([{ kind: "updateMembers", updates }]);
  }

  #isMemberGone(): boolean {
    const { members } = this.#cluster.newest;
    return [...this.#nemesis.gone].some(({ nodeId }) => members.some((member) => member.nodeId === nodeId));
  }

  async #oneChange(random: Random): Promise<void> {
    const { members } = this.#cluster.newest;
    const staying = members.filter(({ state }) => state !== "leaving");
    const dice = random.next();
    if (dice < (members.length < 3 ? 0.8 : 0.4) && members.length < MEMBERS_MAX && this.#newcomers() < 2) {
      const node = this.#cluster.add(`node-${this.#cluster.nodes.length + 1}`);
      this.#log(`operator adds ${node.nodeId}`);
      node.start();
    } else if (dice < 0.6) {
      const { nodeId } = staying[nextInteger(random, staying.length)]!;
      await this.#commit([{ kind: "decommission", nodeId }]);
    } else if (dice < 0.75) {
      this.#losePermanently(random);
    } else if (dice < 0.82) {
      await this.#commit([]);
    } else if (dice < 0.93) {
      await this.#scatter(random);
    } else {
      await this.#cancel();
    }
  }

  #newcomers(): number {
    const { newest, nodes } = this.#cluster;
    const isMember = ({ nodeId }: TopologyNode): boolean =>
      newest.members.some((member) => member.nodeId === nodeId);
    return nodes.filter((node) => node.isUp && !isMember(node) && node.parts === undefined).length;
  }

  /**
   * Destroys one node's disk and starts a replacement with the same name. Does nothing while a previously lost node is
   * still a member.
   */
  #losePermanently(random: Random): void {
    const { newest, nodes, serving } = this.#cluster;
    const isMember = ({ nodeId }: TopologyNode): boolean =>
      newest.members.some((member) => member.nodeId === nodeId);
    const groups = [newest.voters, ...newest.partitions.map(({ replicas }) => replicas)];
    if (this.#isMemberGone() || groups.some(({ length }) => length < 3) || !isAtRest(newest)) return;
    const victim = serving[nextInteger(random, serving.length)];
    if (victim === undefined || !isMember(victim)) return;
    if (nodes.some((node) => isMember(node) && !node.isUp)) return;
    this.#log(`${victim.nodeId} is lost for good`);
    this.#nemesis.crash(victim, { powerCut: true, forGood: true });
    const successor = this.#cluster.add(victim.member.name);
    this.#world.after(nextBetween(random, 500, 4_000), () => successor.start());
  }

  async #commit(changes: readonly MembershipChange[]): Promise<void> {
    await this.#change((topology) => {
      const plan = planMoves(topology, changes, () => 1);
      return plan.kind === "plan" ? commitChangesOf(plan) : plan;
    }, changes[0]?.kind ?? "rebalance");
  }

  /** Moves partitions to random nodes. With enough nodes, this replaces two or three replicas in a single move. */
  async #scatter(random: Random): Promise<void> {
    await this.#change(({ epoch, members, partitions, replicationFactor }) => {
      const staying = members.filter(({ state }) => state !== "leaving");
      const targets = [...partitions.entries()]
        .filter(() => random.next() < 0.6)
        .map(([partition, { replicas }]) => {
          const nonReplicas = shuffle(random, staying).filter(({ nodeId }) => !replicas.includes(nodeId));
          const wanted = byMachine([...nonReplicas, ...shuffle(random, staying)]).map(
            ([first]) => first!.nodeId,
          );
          return { partition, replicas: wanted.slice(0, replicationFactor) };
        });
      return [{ kind: "commitPlan", basedOn: epoch, targets }];
    }, "scatter");
  }

  async #cancel(): Promise<void> {
    await this.#change(
      ({ members, fenced }) => [
        { kind: "cancelPlan" },
        ...members
          .filter(({ state, storeId }) => state === "leaving" && !fenced.includes(storeId))
          .map(({ nodeId }): TopologyChange => ({ kind: "recommission", nodeId })),
      ],
      "cancel",
    );
  }

  async #change(decide: Parameters<TopologyNode["change"]>[0], what: string): Promise<void> {
    const node = this.#anyMember(this.#operator);
    if (node?.parts === undefined) return;
    const { clock } = node.parts;
    const outcome = node.change(decide).then(
      (done) => done.kind,
      (error: unknown) => {
        if (error instanceof CoveyError) return error.code;
        throw error;
      },
    );
    const end = await Promise.race([outcome, clock.ended.then(() => "its node died")]);
    this.#log(`operator: ${what} at ${node.nodeId}: ${end}`);
  }

  // Settling and final checks

  async #settle(): Promise<void> {
    this.#nemesis.end();
    await this.#world.run(this.#world.nowMs + 3_000);
    for (const node of this.#cluster.nodes) this.#nemesis.restart(node);
    const untilMs = this.#world.nowMs + REST_MS;
    await this.#world.run(untilMs, () => this.#isSettled());
    // Commit a new plan, because canceled moves do not resume without one.
    await this.#withTimeout(this.#commit([]));
    await this.#untilSettled();
    // Wait and settle once more, because a node that joined late may only now be starting a move.
    await this.#world.run(this.#world.nowMs + 5_000);
    await this.#untilSettled();
    const problem = misplacement(this.#cluster.newest);
    if (problem !== undefined) throw this.#violation("I14", `${problem}\n${this.#describe()}`);
  }

  async #untilSettled(): Promise<void> {
    await this.#world.run(this.#world.nowMs + REST_MS, () => this.#isSettled());
    if (!this.#isSettled()) throw this.#violation("I14", this.#describe());
  }

  #isSettled(): boolean {
    const { newest, serving } = this.#cluster;
    const members = serving.filter(({ nodeId }) => newest.members.some((member) => member.nodeId === nodeId));
    const replicas = (partition: number) =>
      members.flatMap(({ parts }) => parts.replication.replicaOf(partition) ?? []);
    return (
      this.#active === 0 &&
      isAtRest(newest) &&
      newest.members.every(({ state }) => state !== "leaving") &&
      members.length === newest.members.length &&
      members.every(({ parts }) => parts.topology.topology.epoch === newest.epoch) &&
      newest.partitions.every(({ replicas: wanted }, partition) => {
        const held = replicas(partition);
        const [first] = held;
        return (
          held.length === wanted.length &&
          held.every(
            ({ consensus, visibleIndex }) =>
              consensus.canVote &&
              consensus.lastIndex === consensus.commitIndex &&
              consensus.commitIndex === first!.consensus.commitIndex &&
              visibleIndex === consensus.commitIndex,
          )
        );
      })
    );
  }

  #describe(): string {
    const { newest, serving } = this.#cluster;
    const states = serving.map(
      ({ nodeId, parts }) =>
        `${nodeId} at ${parts.topology.topology.epoch}: ${[...parts.replication.replicas()]
          .map(
            ({ partition, consensus, visibleIndex }) =>
              `${partition}@${consensus.configuration.epoch} ${consensus.canVote ? "" : "(no vote) "}${consensus.isLeading ? "*" : ""}${consensus.lastIndex}/${consensus.commitIndex}/${visibleIndex}`,
          )
          .join(", ")}; waiting ${JSON.stringify(parts.topology.moves.waiting)}`,
    );
    return `${this.#active} clients wait\n${states.join("\n")}\n${JSON.stringify(newest)}`;
  }

  async #finalReads(): Promise<void> {
    const [node] = this.#cluster.serving.filter(({ nodeId }) =>
      this.#cluster.newest.members.some((member) => member.nodeId === nodeId),
    );
    for (let partition = 0; partition < this.#partitionCount; partition++) {
      const keys = [...Array.from({ length: REGISTERS }, (_, i) => `p${partition}k${i}`), `p${partition}c`];
      for (const key of keys) {
        const before = this.#history.of(key).length;
        await this.#withTimeout(this.#read(node!, partition, key));
        if (this.#history.of(key).length === before) throw this.#violation("I14", `no value for ${key}`);
      }
    }
  }

  async #withTimeout(task: Promise<void>): Promise<void> {
    let isDone = false;
    const done = task.then(() => {
      isDone = true;
    });
    await this.#world.run(this.#world.nowMs + 10_000, () => isDone);
    if (!isDone) throw this.#violation("I14", "something does not end");
    await done;
  }

  #check(): void {
    if (this.#history.counts.ok < 20) throw this.#violation("usefulness", "hardly anything succeeded");
    for (const key of this.#history.keys) {
      const entries = this.#history.of(key);
      const { outcome, longest } = checkLinearizable(entries);
      if (outcome === "violated")
        throw this.#violation("I1", `${key} is not linearizable\n${printHistory(entries, longest)}`);
    }
    for (const [key, { acknowledged, possible }] of this.#history.counters) {
      const last = this.#history.of(key).findLast(({ operation }) => operation.kind === "read");
      const total = (last?.result as { value: number | null } | undefined)?.value ?? 0;
      if (total < acknowledged || total > possible)
        throw this.#violation("I5", `${key} is ${total}; ${acknowledged} acknowledged, ${possible} possible`);
    }
    for (let partition = 0; partition < this.#partitionCount; partition++) this.#checkStores(partition);
  }

  #checkStores(partition: number): void {
    const states = this.#cluster.serving
      .filter(({ parts }) => parts.replication.replicaOf(partition) !== undefined)
      .filter(({ nodeId }) => takesPart(this.#cluster.newest.partitions[partition]!, nodeId))
      .map(({ disk }) =>
        disk
          .rowsNow(partition, { gte: Uint8Array.of(1), lt: Uint8Array.of(0x10), limit: Infinity })
          .map(
            ({ key, value }) => `${Buffer.from(key).toString("hex")}=${Buffer.from(value).toString("hex")}`,
          )
          .join("\n"),
      );
    if (new Set(states).size > 1)
      throw this.#violation("I6", `replicas of ${partition} differ\n${states.join("\n--\n")}`);
  }

  #violation(invariant: string, message: string): InvariantViolation {
    return new InvariantViolation(invariant, `${this.#world.nowMs.toFixed(0)} ms: ${message}`);
  }
}

type RequestOutcome =
  | { readonly kind: "ok"; readonly bytes: Uint8Array }
  | { readonly kind: "failed" }
  | { readonly kind: "unknown" };

function isAtRest({ partitions }: Topology): boolean {
  return partitions.every(({ phase, target }) => phase === "stable" && target === undefined);
}
