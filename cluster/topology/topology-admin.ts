/**
 * The operator API for planning and then committing topology changes, available on any node. A plan is a pure function
 * of the topology and the request, so no state is kept between the two calls. A commit names the epoch it was planned
 * on, and is refused as stale if the topology has changed since.
 */
import { type Epoch, SYSTEM_PARTITION } from "../../core/ids.js";
import { commitChangesOf, type MovePlan } from "../changes/move-plan.js";
import type { Refused } from "../changes/refusal.js";
import { refused } from "../changes/refusal.js";
import { applyChanges, type ChangeOutcome, type TopologyChange } from "../changes/topology-change.js";
import { currentWarnings, remainingWarnings } from "../changes/topology-warnings.js";
import { isPlanCurrent, partitionsOf, type Topology } from "../../ring/topology.js";
import { planSplit, type SplitContext, type SplitPlan } from "../changes/split-plan.js";
import { describeUpdate, pendingUpdates, updateWarning } from "./member-updates.js";
import { planIdOf, recoveryIdOf } from "./plan-id.js";
import type { Recovery } from "./recovery.js";
import { confirmationOf, recoveryView, type RecoveryView } from "./recovery-view.js";
import type { TopologyDriver } from "./topology-driver.js";
import { planOf, type TopologyRequest } from "./topology-request.js";
import type { Decide } from "./topology-writer.js";

/** A plan with the id used to commit it. */
export interface NamedPlan extends MovePlan {
  readonly planId: string;
  /** One line per change to the replication factor or to a member's name, zone or machine. */
  readonly summary: readonly string[];
  /** Warnings that will remain after the plan completes. */
  readonly warnings: readonly string[];
}

/** Identifies the plan to commit, either by id or by the epoch to evaluate the request at. */
export type Basis = { readonly planId: string } | { readonly basedOn: Epoch };

export class TopologyAdmin {
  readonly #driver: TopologyDriver;
  readonly #recovery: Recovery;
  readonly #localWarnings: () => readonly string[];

  /** `localWarnings` returns warnings about this node's own settings. */
  constructor(driver: TopologyDriver, recovery: Recovery, localWarnings: () => readonly string[]) {
    this.#localWarnings = localWarnings;
    this.#driver = driver;
    this.#recovery = recovery;
  }

  /** Returns this node's view of the topology and its moves. */
  view() {
    const { self, topology, progress, moves, onDuty, leftovers } = this.#driver;
    const without = this.#driver.withoutMajority();
    const updates = pendingUpdates(topology, this.#driver.context().runningAs);
    return {
      /** The responding node. */
      nodeId: self,
      clusterId: topology.clusterId,
      epoch: topology.epoch,
      clusterVersion: topology.clusterVersion,
      replicationFactor: topology.replicationFactor,
      members: topology.members.map((member) => ({
        ...member,
        replaces: member.replaces ?? "",
        partitions: partitionsOf(topology, member.nodeId).length,
        votes: topology.voters.includes(member.nodeId),
      })),
      fenced: topology.fenced,
      /** The most recent unsafe recovery, if any. */
      lineage: topology.lineage,
      progress,
      /** Id of the node that executes moves. Empty while no system group voter is reachable. */
      onDuty: onDuty ?? "",
      /** Partitions that have moved off this node but whose data it has not deleted yet. */
      leftovers,
      /** Why moves are blocked, with node ids replaced by names. Only the node that executes moves reports this. */
      waiting: moves.waiting.map(({ partition, reason }) => ({
        partition,
        reason: topology.members.reduce((text, { nodeId, name }) => text.replaceAll(nodeId, name), reason),
      })),
      /** Groups in which this node cannot reach a majority. Requests to these groups fail (R33). */
      lostMajority: {
        systemGroup: without.includes(SYSTEM_PARTITION),
        partitions: without.filter((partition) => partition < topology.partitionCount),
      },
      /** Problems that need an operator's attention, as full sentences. */
      warnings: [
        ...currentWarnings(topology),
        ...updates.map((update) => updateWarning(topology, update)),
        ...this.#localWarnings(),
      ],
      foundingCount: topology.foundingCount,
      split: topology.split && {
        count: topology.split.count,
        isCanceled: topology.split.isCanceled,
        waitingFor: this.#driver.splits.waitingFor,
      },
      partitions: topology.partitions,
    };
  }

  /** Returns the moves that the request would cause, without changing anything. */
  async plan(request: TopologyRequest): Promise<NamedPlan | Refused> {
    const bytesOf = await this.#driver.estimateSizes();
    const { topology } = this.#driver;
    const plan = planOf(topology, request, { ...this.#driver.context(), bytesOf });
    if (plan.kind === "refused") return plan;
    const outcome = applyChanges(topology, commitChangesOf(plan));
    if (outcome.kind === "refused") return outcome;
    const warnings = remainingWarnings(outcome.topology);
    return { ...plan, planId: planIdOf(plan), summary: summaryOf(topology, plan), warnings };
  }

  /**
   * Commits a plan previously returned by `plan`, if it is still current. Throws CoveyError ServiceUnavailable if the
   * system group has no majority, or InternalServerError if the outcome is unknown. Retrying is safe: if the first
   * attempt succeeded, the retry is refused as stale.
   */
  async commit(request: TopologyRequest, basis: Basis): Promise<ChangeOutcome> {
    const bytesOf = await this.#driver.estimateSizes();
    return this.#change((topology) => {
      if ("basedOn" in basis && !isPlanCurrent(topology, basis.basedOn))
        return stale(basis.basedOn, topology);
      const plan = planOf(topology, request, { ...this.#driver.context(), bytesOf });
      if (plan.kind === "refused") return plan;
      if ("planId" in basis && planIdOf(plan) !== basis.planId)
        return refused("stale", `plan ${basis.planId} is out of date at epoch ${topology.epoch}: plan again`);
      return commitChangesOf(plan);
    });
  }

  /**
   * Rolls back moves in progress and keeps completed ones. Leaving members are recommissioned, unless their store is
   * fenced or a node with the same name has replaced them. Does nothing if there is nothing to cancel. Throws the same
   * errors as `commit`.
   */
  async cancel(): Promise<ChangeOutcome> {
    await this.#driver.writer.refresh();
    return this.#change(({ members, partitions, fenced }) => {
      const staying = members
        .filter(({ state, storeId }) => state === "leaving" && !fenced.includes(storeId))
        .filter(
          ({ nodeId, name }) => !members.some((other) => other.replaces === nodeId && other.name === name),
        )
        .map(({ nodeId }): TopologyChange => ({ kind: "recommission", nodeId }));
      const isPlanned = partitions.some(({ target }) => target !== undefined);
      return isPlanned ? [{ kind: "cancelPlan" }, ...staying] : staying;
    });
  }

  /** Returns what doubling the number of partitions would take, without changing anything. */
  async planSplit(freeBytesOf: SplitContext["freeBytesOf"]): Promise<SplitPlan | Refused> {
    const bytesOf = await this.#driver.estimateSizes();
    return planSplit(this.#driver.topology, { ...this.#driver.context(), bytesOf, freeBytesOf });
  }

  /** Starts the split if the topology is still the one that it was planned for. Throws the same errors as `commit`. */
  async startSplit(basedOn: Epoch, freeBytesOf: SplitContext["freeBytesOf"]): Promise<ChangeOutcome> {
    const bytesOf = await this.#driver.estimateSizes();
    return this.#change((topology) => {
      if (!isPlanCurrent(topology, basedOn)) return stale(basedOn, topology);
      const plan = planSplit(topology, { ...this.#driver.context(), bytesOf, freeBytesOf });
      return plan.kind === "refused" ? plan : [{ kind: "startSplit" }];
    });
  }

  /** Lets no further partition split. Does nothing if there is no split. Throws the same errors as `commit`. */
  async cancelSplit(): Promise<ChangeOutcome> {
    await this.#driver.writer.refresh();
    return this.#change(({ split }) =>
      split?.isCanceled === false ? [{ kind: "cancelSplit", atMs: this.#driver.wallMs }] : [],
    );
  }

  /** Pauses or resumes the balancing of load. Does nothing if it is so already. Throws the same errors as `commit`. */
  async pauseBalancing(isPaused: boolean): Promise<ChangeOutcome> {
    await this.#driver.writer.refresh();
    return this.#change(({ balancing }) =>
      (balancing?.isPaused ?? false) === isPaused ? [] : [{ kind: "pauseBalancing", isPaused }],
    );
  }

  /** Raises the cluster version, after which older builds cannot run (S29). Throws the same errors as `commit`. */
  finishUpgrade(version: number): Promise<ChangeOutcome> {
    return this.#driver.upgrade.finish(version);
  }

  /** Shows what a recovery without these nodes would do and might lose (R33), without changing anything. */
  async planRecovery(lost: readonly string[]): Promise<RecoveryView | Refused> {
    const plan = await this.#recovery.plan(lost);
    return plan.kind === "refused" ? plan : recoveryView(plan);
  }

  /** Carries out the plan from `planRecovery` if the confirmation text matches. Throws CoveyError like `commit`. */
  commitRecovery(
    lost: readonly string[],
    given: { readonly planId: string; readonly confirmation: string },
  ): Promise<ChangeOutcome> {
    return this.#recovery.commit(lost, (plan) => {
      const planId = recoveryIdOf(plan);
      if (planId !== given.planId) return refused("stale", `plan ${given.planId} is out of date: plan again`);
      if (confirmationOf(plan) !== given.confirmation)
        return refused("notConfirmed", `confirmation must be "${confirmationOf(plan)}"`);
      return undefined;
    });
  }

  /** Commits a change and activates it locally, so this node's view includes it on return. */
  async #change(decide: Decide): Promise<ChangeOutcome> {
    const outcome = await this.#driver.writer.change(decide);
    if (outcome.kind === "changed") await this.#driver.take(outcome.topology);
    return outcome;
  }
}

function stale(basedOn: Epoch, { epoch }: Topology): Refused {
  return refused(
    "stale",
    `the plan is based on epoch ${basedOn}, but the topology is at epoch ${epoch}: plan again`,
  );
}

function summaryOf(topology: Topology, { changes }: MovePlan): string[] {
  return changes.flatMap((change) => {
    if (change.kind === "setReplicationFactor")
      return [`replication factor ${topology.replicationFactor} -> ${change.replicationFactor}`];
    return change.kind === "updateMembers" ? change.updates.map((one) => describeUpdate(topology, one)) : [];
  });
}
