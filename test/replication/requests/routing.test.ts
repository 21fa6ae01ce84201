import { describe, expect, it } from "vitest";
import { SeededRandom } from "../../../core/random.js";
import { anyReplicaOf, leaderOf, type RoutingView } from "../../../replication/requests/routing.js";
import type { Configuration } from "../../../ring/configuration.js";

const configuration: Configuration = { epoch: 1, voters: [["a", "b", "c"]], learners: ["d"] };
const view = (self: string, ...reachable: string[]): RoutingView => ({
  self,
  transport: { isLinked: (nodeId) => reachable.includes(nodeId) },
  zonePreference: { narrow: (candidates) => candidates },
});

describe("routing a write or a strong read", () => {
  it("picks the leader while it is a reachable voter", () => {
    expect(leaderOf(configuration, "c", view("x", "a", "b", "c"))).toBe("c");
    expect(leaderOf(configuration, "b", view("b"))).toBe("b");
  });

  it("picks the first replica in order of preference if the leader is down or unknown", () => {
    expect(leaderOf(configuration, "c", view("x", "a", "b"))).toBe("a");
    expect(leaderOf(configuration, undefined, view("x", "b", "c"))).toBe("b");
    expect(leaderOf(configuration, undefined, view("b", "c"))).toBe("b");
  });

  it("picks no node if no voter is reachable, even if a learner is", () => {
    expect(leaderOf(configuration, "a", view("x", "d"))).toBeUndefined();
  });

  it("may pick a voter of the new replica set during joint consensus", () => {
    const joint = { ...configuration, voters: [["a"], ["e"]] };
    expect(leaderOf(joint, undefined, view("x", "e"))).toBe("e");
  });
});

describe("routing an eventually consistent read", () => {
  const random = new SeededRandom(1);
  const nobody = new Set<string>();

  it("picks this node if it is a replica", () => {
    expect(anyReplicaOf(configuration, view("b", "a", "c"), random, nobody)).toBe("b");
  });

  it("otherwise spreads reads over all reachable voting replicas", () => {
    const targets = Array.from({ length: 50 }, () =>
      anyReplicaOf(configuration, view("x", "a", "c", "d"), random, nobody),
    );
    expect(new Set(targets)).toEqual(new Set(["a", "c"]));
  });

  it("skips replicas that have already failed to serve the read, even this node", () => {
    expect(anyReplicaOf(configuration, view("b", "a", "c"), random, new Set(["b", "a"]))).toBe("c");
    expect(anyReplicaOf(configuration, view("b"), random, new Set(["b"]))).toBeUndefined();
  });
});
