/** Metrics for member states and state changes in gossip. */
import type { Registry } from "prom-client";
import type { GossipDriver } from "../../gossip/gossip-driver.js";
import type { MemberEventKind } from "../../gossip/swim/gossip-event.js";
import { MEMBER_STATES } from "../../gossip/wire/member.js";
import { metricsOf } from "./collectors.js";

/** The events that are counted. "recovered" means that a member refuted a suspicion. */
const COUNTED: readonly MemberEventKind[] = ["joined", "suspected", "recovered", "died", "left", "returned"];

export function registerGossipMetrics(
  registry: Registry,
  gossip: Pick<GossipDriver, "members" | "onMember">,
): void {
  const counts = new Map<string, number>(COUNTED.map((kind) => [kind, 0]));
  gossip.onMember(({ kind }) => {
    const count = counts.get(kind);
    if (count !== undefined) counts.set(kind, count + 1);
  });
  metricsOf(registry, "gauge")(
    "covey_gossip_members",
    "Nodes that this node knows from gossip, itself included, by state.",
    () => {
      const members = gossip.members();
      return MEMBER_STATES.map((state) => ({
        labels: { state },
        value: members.filter((member) => member.state === state).length,
      }));
    },
  );
  metricsOf(registry, "counter")(
    "covey_gossip_events_total",
    "State changes of other nodes seen by this node; recovered means that a suspicion was refuted.",
    () => Array.from(counts, ([event, value]) => ({ labels: { event }, value })),
  );
}
