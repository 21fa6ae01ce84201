/**
 * What operators see and do, on any node: plan, then commit. A plan is a pure function of the document and of the
 * request, so nothing is kept between the two: committing names the epoch that was planned on, and is refused as stale
 * when the topology has changed since.
 */
import type { Epoch } from "../../core/ids.js";
import { commitmentOf, type MovePlan } from "../changes/move-plan.js";
import type { Refused } from "../changes/refusal.js";
import { refused } from "../changes/refusal.js";
import { applyChanges, type ChangeOutcome, type TopologyChange } from "../changes/topology-change.js";
import { currentWarnings, lastingWarnings } from "../changes/topology-warnings.js";
import { partitionsOf, type Topology } from "../../ring/topology.js";
import { describeUpdate, pendingUpdates, updateWarning } from "./member-updates.js";
import { planIdOf, recoveryIdOf } from "./plan-id.js";
import type { Recovery } from "./recovery.js";
import { confirmationOf, recoveryView, type RecoveryView } from "./recovery-view.js";
import type { TopologyDriver } from "./topology-driver.js";
import { planOf, type TopologyRequest } from "./topology-request.js";
import type { Decide } from "./topology-writer.js";

/** A plan, and the name by which it is committed. */
export interface NamedPlan extends MovePlan {
  readonly planId: string;
  /** One line for each change of the replication factor or of a member's name or zone. */
  readonly summary: readonly string[];
  /** What will still need attention when the plan is complete. */
  readonly warnings: readonly string[];
}

/** What is committed: the plan of that name, or whatever the request means at that epoch. */
export type Basis = { readonly planId: string } | { readonly basedOn: Epoch };

export class TopologyAdmin {
  readonly #driver: TopologyDriver;
  readonly #recovery: Recovery;
  readonly #localWarnings: () => readonly string[];

  /** `localWarnings` are about this node's own settings. */
  constructor(driver: TopologyDriver, recovery: Recovery, localWarnings: () => readonly string[]) {
    this.#localWarnings = localWarnings;
    this.#driver = driver;
    this.#recovery = recovery;
  }

  /** The topology and its moves, as this node knows them. */
  view() {
    const { self, topology, progress, moves, onDuty, leftovers } = this.#driver;
    const without = this.#driver.withoutMajority();
    const updates = pendingUpdates(topology, this.#driver.surroundings().runningAs);
    return {
      /** The node that was asked. */
      nodeId: self,
      clusterId: topology.clusterId,
      epoch: topology.epoch,
      replicationFactor: topology.replicationFactor,
      members: topology.members.map((member) => ({
        ...member,
        replaces: member.replaces ?? "",
        partitions: partitionsOf(topology, member.nodeId).length,
        votes: topology.voters.includes(member.nodeId),
      })),
      fenced: topology.fenced,
      /** The newest unsafe recovery, if there was one. */
      lineage: topology.lineage,
      progress,
      /** The node that carries moves out, by id; empty while no voter of the system group can be reached. */
      onDuty: onDuty ?? "",
      /** Partitions that moved away from the node that was asked, and whose data it has yet to delete. */
      leftovers,
      /** Why moves do not go on, with the nodes' names; known to the node on duty alone. */
      waiting: moves.waiting.map(({ partition, reason }) => ({
        partition,
        reason: topology.members.reduce((text, { nodeId, name }) => text.replaceAll(nodeId, name), reason),
      })),
      /** Groups of which the node that is asked cannot reach a majority: they refuse (R33). */
      lostMajority: {
        systemGroup: without.includes(topology.partitionCount),
        partitions: without.filter((partition) => partition < topology.partitionCount),
      },
      /** What needs an operator's attention, as whole sentences. */
      warnings: [
        ...currentWarnings(topology),
        ...updates.map((update) => updateWarning(topology, update)),
        ...this.#localWarnings(),
      ],
      partitions: topology.partitions,
    };
  }

  /** What the request would move. Changes nothing. */
  async plan(request: TopologyRequest): Promise<NamedPlan | Refused> {
    const bytesOf = await this.#driver.estimateSizes();
    const { topology } = this.#driver;
    const plan = planOf(topology, request, { ...this.#driver.surroundings(), bytesOf });
    if (plan.kind === "refused") return plan;
    const outcome = applyChanges(topology, commitmentOf(plan));
    if (outcome.kind === "refused") return outcome;
    const warnings = lastingWarnings(outcome.topology);
    return { ...plan, planId: planIdOf(plan), summary: summaryOf(topology, plan), warnings };
  }

  /**
   * Carries out what `plan` showed, if it would still show that. Throws CoveyError: ServiceUnavailable when the system
   * group has no majority, InternalServerError when nobody knows whether it was committed; committing again then
   * is refused as stale if it was.
   */
  async commit(request: TopologyRequest, basis: Basis): Promise<ChangeOutcome> {
    const bytesOf = await this.#driver.estimateSizes();
    return this.#change((topology) => {
      if ("basedOn" in basis && topology.epoch !== basis.basedOn)
        return refused(
          "stale",
          `the plan is based on epoch ${basis.basedOn}, but the topology is at epoch ${topology.epoch}: plan again`,
        );
      const plan = planOf(topology, request, { ...this.#driver.surroundings(), bytesOf });
      if (plan.kind === "refused") return plan;
      if ("planId" in basis && planIdOf(plan) !== basis.planId)
        return refused("stale", `plan ${basis.planId} is out of date at epoch ${topology.epoch}: plan again`);
      return commitmentOf(plan);
    });
  }

  /**
   * Moves under way go back, what has moved stays, and members that were about to leave stay, if their disks may. Where
   * there is nothing to cancel the topology stays as it is. Throws CoveyError as `commit`.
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

  /** What a recovery without these nodes would do, and what may be lost by it (R33). Changes nothing. */
  async planRecovery(lost: readonly string[]): Promise<RecoveryView | Refused> {
    const plan = await this.#recovery.plan(lost);
    return plan.kind === "refused" ? plan : recoveryView(plan);
  }

  /** Carries out what `planRecovery` showed, for whoever repeats its confirmation. Throws CoveyError as `commit`. */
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

  /** What this node shows from now on has the change in it. */
  async #change(decide: Decide): Promise<ChangeOutcome> {
    const outcome = await this.#driver.writer.change(decide);
    if (outcome.kind === "changed") await this.#driver.take(outcome.topology);
    return outcome;
  }
}

function summaryOf(topology: Topology, { changes }: MovePlan): string[] {
  return changes.flatMap((change) => {
    if (change.kind === "setReplicationFactor")
      return [`replication factor ${topology.replicationFactor} -> ${change.replicationFactor}`];
    return change.kind === "updateMembers" ? change.updates.map((one) => describeUpdate(topology, one)) : [];
  });
}
