/** Says before a plan is committed which nodes may lack the room for it (S31). */
import type { PlannedMove } from "../../cluster/changes/move-plan.js";
import { sum } from "../../core/lists.js";

interface NodeRoom {
  readonly nodeId: string;
  readonly name: string;
  readonly details?: { readonly diskBytesAvailable?: number | undefined } | undefined;
}

/** The other half is a rough allowance for the reserve. */
const USABLE_SHARE = 0.5;

export function roomWarnings(moves: readonly PlannedMove[], nodes: readonly NodeRoom[]): string[] {
  return nodes.flatMap(({ nodeId, name, details }) => {
    const bytes = sum(moves.filter(({ to }) => to === nodeId).map((move) => move.bytes));
    const free = details?.diskBytesAvailable ?? Infinity;
    if (bytes <= free * USABLE_SHARE) return [];
    return `${name} gets ${Math.ceil(bytes / 1e6)} MB, and has only ${Math.floor(free / 1e6)} MB free. If its disk gets almost full, the moves wait and writes are refused.`;
  });
}
