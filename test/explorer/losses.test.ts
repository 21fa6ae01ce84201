/** Checks the tables of a store's state and a replica's standing over all small histories (R16, R39, R42). */
import { expect, test } from "vitest";
import { EMPTY_LOG } from "../../replication/consensus/messages.js";
import { nextStanding, type StandingEvent } from "../../replication/consensus/standing.js";
import { fromStored, nextStoreState, type StoreEvent } from "../../storage/directory/store-state.js";
import { USED } from "./loss-model.js";
import { exploreLosses } from "./loss-search.js";

test("a replica that has forgotten something votes only after it has recovered, and can always recover", () => {
  const worlds = exploreLosses(2);
  console.log(`${worlds} worlds`);
  expect(worlds).toBeGreaterThan(10_000);
  // The tables allow no transition that no history needs.
  expect(unused(USED.store, (state, event) => nextStoreState(state, ...([event, ""] as StoreEvent)))).toEqual(
    [],
  );
  expect(
    unused(USED.standing, (standing, event) =>
      nextStanding(standing, ...([event, EMPTY_LOG] as StandingEvent)),
    ),
  ).toEqual([]);
});

test("a store that release 0.2.0 has marked as distrusted stays so, whatever else it has marked", () => {
  const stored = { distrusted: "why", damagedTail: true, lossAccepted: true, lossUnrecorded: true } as const;
  expect(fromStored(stored)).toEqual({ kind: "distrusted", reason: "why", isLossUnrecorded: true });
});

/** Returns the pairs of a state and an event that never occurred, and that `next` does not refuse. */
function unused<State extends { kind: string }>(
  used: Map<string, State>,
  next: (state: State, event: string) => State,
): string[] {
  const events = new Set([...used.keys()].map((key) => key.split(" ")[1]!));
  const states = new Map([...used.values()].map((state) => [state.kind, state]));
  const isAllowed = (state: State, event: string): boolean => {
    try {
      next(state, event);
      return true;
    } catch (error) {
      expect(String(error)).toContain("rule R16 is broken");
      return false;
    }
  };
  return [...states].flatMap(([kind, state]) =>
    [...events]
      .filter((event) => !used.has(`${kind} ${event}`) && isAllowed(state, event))
      .map((event) => `${kind} ${event}`),
  );
}
