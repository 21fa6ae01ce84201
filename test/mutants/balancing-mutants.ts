/** Mutants of the moves by which leaders and replicas follow the load. */
import { caughtBy, patch, type Mutant } from "./mutant.js";

const CHANGE = "cluster/changes/load-change.ts";
const mutant = caughtBy("balancing");

export const BALANCING_MUTANTS: readonly Mutant[] = [
  mutant(
    "R12",
    "a leader never waits for its successor",
    patch("replication/partition/leadership.ts", "consensus.handOverSoon(preferred, nowMs);"),
  ),
  mutant(
    "S32",
    "leaders hand over to the first replica, whichever is preferred",
    patch("replication/maintenance.ts", "configuration.leader ?? "),
  ),
  mutant(
    "S33",
    "a partition that has moved does not rest",
    patch("cluster/changes/load-plan.ts", "!isResting(partition) && "),
  ),
  mutant(
    "S35",
    "moves go on during a pause",
    patch(CHANGE, 'if (balancing.isPaused) return "an operator has paused it";'),
  ),
];
