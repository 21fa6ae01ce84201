/** In no history may a node undo a recovery, be left behind for good, or lead a cluster whose topology cannot change (R29, R33). */
import { expect, test } from "vitest";
import { exploreTopologies, type Scenario } from "./topologies.js";

test.each<[string, Scenario]>([
  ["the lost nodes keep running", { founders: "abcd", changes: ["move", "move"], recoveries: ["ab"] }],
  [
    "the lost nodes change the voters",
    { founders: "abcd", changes: ["votes to a", "votes to b"], recoveries: ["ab"] },
  ],
  ["the recovery is repeated", { founders: "abcd", changes: ["move"], recoveries: ["ab", "ba"] }],
  [
    "a second recovery gives up a survivor",
    { founders: "abcd", changes: ["move"], recoveries: ["ab", "abd"] },
  ],
  [
    "the lost nodes hand over to a node that the survivor has never heard of",
    { founders: "abc", changes: ["join d", "votes to d", "remove a", "remove b"], recoveries: ["ab"] },
  ],
  [
    "the lost nodes accept a loss",
    { founders: "abcd", changes: ["move", "accept loss", "move"], recoveries: ["ab"] },
  ],
  [
    "both sides recover without the other",
    { founders: "abc", changes: ["join d", "move"], recoveries: ["ab", "bc"] },
  ],
  [
    "a node misses a loss, and the replacement of all its peers",
    {
      founders: "abc",
      changes: ["accept loss", "join d", "votes to d", "remove a", "remove b", "accept loss"],
    },
  ],
  ["a majority is restored from snapshots", { founders: "abc", changes: ["move", "move"], restores: "ab" }],
  [
    "the only voter is restored to before the others joined",
    { founders: "a", changes: ["join b", "votes to b", "join c", "move"], restores: "a" },
  ],
  [
    "a survivor is restored from a snapshot",
    { founders: "abc", changes: ["move"], recoveries: ["ab"], restores: "c" },
  ],
])("every history is safe and can go on if %s", (name, scenario) => {
  const states = exploreTopologies(scenario);
  console.log(`${states} states if ${name}`);
  expect(states).toBeGreaterThan(500);
});
