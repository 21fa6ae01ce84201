/**
 * Performs an unsafe recovery (R33). It collects every survivor's state, makes a plan
 * (`cluster/changes/unsafe-recovery.ts`), and activates the new topology once an operator has confirmed that exact
 * plan.
 *
 * If the system group still has its majority, the recovery is a normal change in its log. Otherwise the group cannot
 * commit anything, so the topology is sent directly to every survivor, which persists and activates it. The survivor
 * with the most advanced system group log then leads the group alone and records the topology.
 *
 * Two operators must not be able to create different topologies with the same epoch. To prevent this, each attempt
 * needs the state of every survivor, and a survivor accepts a topology only from the attempt that most recently asked
 * for its state. A later attempt therefore either sees the earlier attempt's topology or stops it from being installed.
 * (Only a node that is declared lost, and still runs, can break that.) A survivor keeps the attempt's id in memory only, so restarting it cancels that attempt.
 */
import type { Clock } from "../../core/clock.js";
import { CoveyError } from "../../core/errors.js";
import { type NodeId, SYSTEM_PARTITION } from "../../core/ids.js";
import { pause } from "../../core/async/pause.js";
import { reached } from "../../core/reached.js";
import type { PartitionReplica } from "../../replication/partition/partition-replica.js";
import type { ReplicationDriver } from "../../replication/replication-driver.js";
import type { Transport } from "../../replication/transport.js";
import { refused, type Refused } from "../changes/refusal.js";
import { applyChanges, type ChangeOutcome } from "../changes/topology-change.js";
import { memberOf, type Topology, type TopologyMember } from "../../ring/topology.js";
import {
  newestOf,
  planRecovery,
  recoveryOf,
  type CopyState,
  type RecoveryPlan,
  type SurvivorState,
} from "../changes/unsafe-recovery.js";
import {
  decodeRecoveryMessage,
  encodeRecoveryMessage,
  RECOVERY_TOPIC,
  type RecoveryMessage,
} from "./recovery-message.js";
import { findMember } from "./topology-request.js";
import type { TopologyDriver } from "./topology-driver.js";
import type { FenceCheckOptions } from "./fence-check.js";

/** Timeout for all survivors to reply. It grows with the members, because each reply has a topology to decode. */
const REPLY_MS = 5_000;
const REPLY_MS_PER_MEMBER = 20;
/** Timeout for the recovered system group to record its first topology. */
const RECORD_MS = 20_000;
const RECORD_RETRY_MS = 200;

export interface RecoveryDriverOptions extends Pick<FenceCheckOptions, "dial"> {
  readonly self: NodeId;
  readonly clock: Clock;
  readonly newUuid: () => string;
  readonly transport: Transport;
  readonly replication: ReplicationDriver;
  readonly topology: TopologyDriver;
  /** Whether a member appears dead according to gossip and the peer links. */
  readonly isDead: (member: TopologyMember) => boolean;
  readonly log: (what: object, message: string) => void;
}

/** A recovery attempt started by this node that is awaiting replies. */
interface Attempt {
  readonly id: string;
  readonly states: Map<NodeId, SurvivorState>;
  /** Replies to `install`: "" for success, or the reason for refusing. */
  readonly replies: Map<NodeId, string>;
  onReply: () => void;
}

export class Recovery {
  readonly #options: RecoveryDriverOptions;
  /** Id of the attempt that most recently asked for this node's state, whichever node started it. */
  #promisedTo = "";
  #attempt: Attempt | undefined;

  constructor(options: RecoveryDriverOptions) {
    this.#options = options;
  }

  /** Plans a recovery without the given nodes (ids or names), without changing anything. */
  async plan(lost: readonly string[]): Promise<RecoveryPlan | Refused> {
    const gathered = await this.#gather(lost);
    return "kind" in gathered ? gathered : gathered.plan;
  }

  /**
   * Plans the recovery again and carries it out, unless `check` refuses the plan. Throws CoveyError if the new topology
   * is active but the system group is not available yet. The group becomes available once the survivor chosen to lead
   * it is reachable.
   */
  async commit(
    lost: readonly string[],
    check: (plan: RecoveryPlan) => Refused | undefined,
  ): Promise<ChangeOutcome> {
    const { topology: driver, log } = this.#options;
    const gathered = await this.#gather(lost);
    if ("kind" in gathered) return gathered;
    const { plan, attempt, base } = gathered;
    const objection = check(plan);
    if (objection !== undefined) return objection;
    const changes = recoveryOf(plan, attempt.id);
    log({ lineage: attempt.id, lost: plan.lost.map(({ name }) => name) }, "unsafe recovery started");
    if (plan.system === undefined) {
      return driver.writer.change((newest) => (newest.epoch === plan.basedOn ? changes : stale(newest)));
    }
    reached("an unsafe recovery replaces the system group");
    const outcome = applyChanges(base, changes);
    if (outcome.kind === "refused") return outcome;
    const objectors = await this.#install(attempt, outcome.topology, plan.survivors);
    if (objectors !== undefined) return objectors;
    await this.#untilRecorded(outcome.topology);
    log({ lineage: attempt.id, epoch: outcome.topology.epoch }, "unsafe recovery completed");
    return outcome;
  }

  /** Handles a control message on `RECOVERY_TOPIC`. Throws FormatError if it is malformed. */
  receive(from: NodeId, bytes: Uint8Array): void {
    const message = decodeRecoveryMessage(bytes);
    if (memberOf(this.#options.topology.topology, from) === undefined) return;
    const { id } = message;
    const attempt = this.#attempt?.id === id ? this.#attempt : undefined;
    switch (message.kind) {
      case "ask":
        this.#promisedTo = id;
        return this.#send(from, { kind: "state", id, state: this.#state() });
      case "state":
        attempt?.states.set(from, message.state);
        return attempt?.onReply();
      case "install":
        void this.#take(id, message.topology).then((refusal) =>
          this.#send(from, { kind: "installed", id, refusal }),
        );
        return;
      case "installed":
        attempt?.replies.set(from, message.refusal);
        return attempt?.onReply();
    }
  }

  /** Collects the state of all survivors and makes a plan from it. */
  async #gather(
    names: readonly string[],
  ): Promise<{ plan: RecoveryPlan; attempt: Attempt; base: Topology } | Refused> {
    const { self, topology: driver, isDead, dial, transport } = this.#options;
    await dial(driver.topology.members.map(({ nodeId }) => nodeId));
    const { members } = driver.topology;
    const lost: TopologyMember[] = [];
    for (const name of names) {
      const member = findMember(members, name);
      if (member === undefined) return refused("unknownMember", `${name} does not match exactly one member`);
      if (member.nodeId === self)
        return refused("wrongState", `${name} is the node that received this request, so it is not lost`);
      if (!isDead(member))
        return refused(
          "wrongState",
          `${member.name} (${member.nodeId}) is alive: only dead members can be declared lost. If it is down, ask again in a minute, when this node is sure of that`,
        );
      if (!lost.includes(member)) lost.push(member);
    }
    const attempt: Attempt = {
      id: this.#options.newUuid(),
      states: new Map([[self, this.#state()]]),
      replies: new Map(),
      onReply: () => undefined,
    };
    this.#attempt = attempt;
    this.#promisedTo = attempt.id;
    const others = members.map(({ nodeId }) => nodeId).filter((id) => id !== self);
    const survivors = others.filter((id) => !lost.some(({ nodeId }) => nodeId === id));
    for (const to of survivors) if (transport.isLinked(to)) this.#send(to, { kind: "ask", id: attempt.id });
    await this.#awaitReplies(attempt, () => survivors.every((id) => attempt.states.has(id)));
    const bytesOf = await driver.estimateSizes();
    const plan = planRecovery(
      attempt.states,
      lost.map(({ nodeId }) => nodeId),
      bytesOf,
    );
    return plan.kind === "refused" ? plan : { plan, attempt, base: newestOf(attempt.states)! };
  }

  /**
   * Sends the topology to every survivor. Resolves to a refusal if any of them rejects it, and otherwise to undefined.
   */
  async #install(
    attempt: Attempt,
    topology: Topology,
    survivors: readonly TopologyMember[],
  ): Promise<Refused | undefined> {
    const others = survivors.filter(({ nodeId }) => nodeId !== this.#options.self);
    for (const { nodeId } of others) this.#send(nodeId, { kind: "install", id: attempt.id, topology });
    const own = await this.#take(attempt.id, topology);
    if (own !== "") return refused("stale", `this node refused the recovery: ${own}`);
    await this.#awaitReplies(attempt, () => others.every(({ nodeId }) => attempt.replies.has(nodeId)));
    for (const { nodeId, name } of others) {
      const refusal = attempt.replies.get(nodeId);
      if (refusal === undefined) {
        // A missing reply is not an error. The node will notice the newer epoch and catch up, like any node that was
        // offline.
        this.#options.log(
          { peer: nodeId, peerName: name },
          "survivor has not confirmed the unsafe recovery yet",
        );
      } else if (refusal !== "") {
        return refused("stale", `${name} (${nodeId}) refused the recovery: ${refusal}`);
      }
    }
    return undefined;
  }

  /** Activates a recovery's topology on this node. Resolves to "" on success, or to the reason for refusing it. */
  async #take(id: string, topology: Topology): Promise<string> {
    const { topology: driver } = this.#options;
    if (this.#promisedTo !== id) return "another recovery started or the node restarted in the meantime";
    if (topology.epoch <= driver.newestEpoch) return `it already has epoch ${driver.newestEpoch}`;
    await driver.take(topology);
    return driver.topology.epoch === topology.epoch ? "" : "a newer topology arrived first";
  }

  /** Retries until the recovered system group has recorded the topology. Throws CoveyError on timeout. */
  async #untilRecorded(topology: Topology): Promise<void> {
    const { clock, topology: driver } = this.#options;
    const untilMs = clock.monotonicMs() + RECORD_MS;
    for (;;) {
      try {
        await driver.writer.change(() => []);
        return;
      } catch (error) {
        if (!(error instanceof CoveyError)) throw error;
        if (clock.monotonicMs() >= untilMs)
          throw new CoveyError(
            "ServiceUnavailable",
            `the recovery took effect at epoch ${topology.epoch}, but the system group is not available yet: ${error.message}`,
            { cause: error },
          );
      }
      await pause(clock, RECORD_RETRY_MS);
    }
  }

  /** Resolves when `isComplete` returns true, or when the time is up. */
  #awaitReplies(attempt: Attempt, isComplete: () => boolean): Promise<void> {
    if (isComplete()) return Promise.resolve();
    return new Promise((resolve) => {
      const { clock, topology: driver } = this.#options;
      const cancel = clock.after(REPLY_MS + driver.topology.members.length * REPLY_MS_PER_MEMBER, resolve);
      attempt.onReply = () => {
        if (!isComplete()) return;
        cancel();
        resolve();
      };
    });
  }

  #state(): SurvivorState {
    const { replication, topology: driver } = this.#options;
    const systemGroup = replication.replicaOf(SYSTEM_PARTITION)!;
    const replicas = [...replication.replicas()].filter((replica) => replica !== systemGroup);
    const unseen = systemGroup.consensus.lastIndex - driver.followedIndex;
    return {
      topology: driver.topology,
      // Each log entry that this node has not applied yet may contain one more topology.
      epochBound: driver.newestEpoch + unseen,
      system: copyOf(systemGroup),
      copies: new Map(replicas.map((replica) => [replica.partition, copyOf(replica)])),
      lastChild: Math.max(0, ...replicas.map((replica) => replica.lastChild())),
      leftovers: driver.leftovers,
    };
  }

  #send(to: NodeId, message: RecoveryMessage): void {
    const bytes = encodeRecoveryMessage(message);
    this.#options.transport.send(to, { kind: "control", topic: RECOVERY_TOPIC, bytes });
  }
}

function copyOf({ consensus, recovery }: PartitionReplica): CopyState {
  const { lastBallot, lastIndex, commitIndex, isComplete } = consensus;
  return { lastBallot, lastIndex, commitIndex, complete: isComplete && !recovery.transferring };
}

function stale({ epoch }: Topology): Refused {
  return refused("stale", `the topology has changed to epoch ${epoch}: plan again`);
}
