/** Counts the elections that a node's replicas started and won, and the ballots that they lost again. */
export class ElectionCounters {
  begun = 0;
  won = 0;
  lost = 0;
}
