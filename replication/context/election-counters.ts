/** Counts the elections that a node's replicas started and won, and how often they lost leadership. */
export class ElectionCounters {
  begun = 0;
  won = 0;
  lost = 0;
}
