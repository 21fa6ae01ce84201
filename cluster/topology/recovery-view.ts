/** Shows an operator what an unsafe recovery would keep and what it may lose, before they confirm it. */
import type { RecoveryPlan } from "../changes/unsafe-recovery.js";
import { recoveryIdOf } from "./plan-id.js";

export type RecoveryView = ReturnType<typeof recoveryView>;

const NAMED_MAX = 20;

export function recoveryView(plan: RecoveryPlan) {
  const { basedOn, lost, survivors, system, partitions, emptied, stuck } = plan;
  return {
    planId: recoveryIdOf(plan),
    basedOn,
    lost: lost.map(({ nodeId, name, storeId }) => ({ nodeId, name, storeId })),
    survivors: survivors.map(({ nodeId, name }) => ({ nodeId, name })),
    /** Undefined if the system group still has its majority. */
    systemGroup: system,
    /**
     * The recovered partitions. In each, acknowledged writes up to `commitIndex` are preserved, and those after
     * `lastIndex` may be lost.
     */
    partitions,
    emptied: emptied.map(({ partition }) => partition),
    stuck,
    warnings: warningsOf(plan),
    /** The operator must repeat this text exactly to commit the recovery. */
    confirmation: confirmationOf(plan),
  };
}

/** Returns the confirmation text, which names the lost nodes and the partitions with no copy left. */
export function confirmationOf({ lost, emptied }: RecoveryPlan): string {
  const nodes = lost.map(({ name }) => name).sort();
  const gone = `${nodes.join(", ")} ${nodes.length === 1 ? "is" : "are"} gone for good`;
  if (emptied.length === 0) return gone;
  return `${gone} and so are all items of the partitions ${emptied.map(({ partition }) => partition).join(", ")}`;
}

function warningsOf({ system, partitions, emptied, stuck, lost, survivors }: RecoveryPlan): string[] {
  const warnings: string[] = [];
  if (system !== undefined) {
    const { name } = survivors.find(({ nodeId }) => nodeId === system.survivor)!;
    warnings.push(
      `The system group has lost its majority. Tables and topology continue from the copy on ${name}, up to entry ${system.lastIndex} of its log: later changes to them are lost.`,
    );
  }
  if (partitions.length > 0) {
    warnings.push(
      `${partitions.length} partitions have lost their majority. Each continues from its survivor's copy: acknowledged writes after its lastIndex are lost, and a client's retry of one of them is executed again.`,
    );
  }
  const forked = partitions.filter(({ lastIndex }) => lastIndex === 0).map(({ partition }) => partition);
  if (forked.length > 0) {
    warnings.push(
      `The survivors have no log of partitions ${listed(forked)}. One that a split has just created is rebuilt from its parent, but can lack items if the parent was already deleting them. Check the tables afterwards.`,
    );
  }
  if (emptied.length > 0) {
    const named = emptied.map(({ partition }) => partition);
    warnings.push(`No complete copy of partitions ${listed(named)} is left: all of their items are lost.`);
  }
  if (stuck.length > 0) {
    warnings.push(
      `No complete copy of partitions ${listed(stuck)} is left, and no survivor has room to start them empty: they stay unavailable.`,
    );
  }
  warnings.push(
    `The stores of ${lost.map(({ name }) => name).join(", ")} are fenced permanently. Stop these nodes first: if they still run, cut off from the survivors, they serve diverging data to the clients that reach them.`,
  );
  return warnings;
}

function listed(partitions: readonly number[]): string {
  const named = partitions.slice(0, NAMED_MAX).join(", ");
  return partitions.length > NAMED_MAX ? `${named}, …` : named;
}
