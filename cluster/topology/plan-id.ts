/**
 * Derives a plan's id from its contents. Plans with the same id do the same thing and are based on the same topology.
 */
import { createHash } from "node:crypto";
import type { MovePlan } from "../changes/move-plan.js";
import type { RecoveryPlan } from "../changes/unsafe-recovery.js";

const DIGITS = 16;

export function planIdOf({ basedOn, changes, targets }: MovePlan): string {
  return nameOf(basedOn, { changes, targets });
}

/**
 * Derives a recovery plan's id. It also covers the potential data loss, because that is part of what the operator
 * confirms.
 */
export function recoveryIdOf(plan: RecoveryPlan): string {
  const { basedOn, system, partitions, emptied, unrecorded, stuck, changes, targets } = plan;
  return nameOf(basedOn, { system, partitions, emptied, unrecorded, stuck, changes, targets });
}

function nameOf(basedOn: number, plan: object): string {
  const digest = createHash("sha256").update(JSON.stringify(plan)).digest("hex");
  return `${basedOn}-${digest.slice(0, DIGITS)}`;
}
