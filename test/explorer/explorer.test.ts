/** Explores every ordering of a bounded number of steps with three replicas, two of which try to lead. */
import { describe, expect, test } from "vitest";
import { readWalks, THREE, walk } from "./walk.js";
import { explore, type ExplorerOptions } from "./explorer.js";

const once = { campaigns: 1, writes: 1 };
const twoLeaders: ExplorerOptions = {
  configurations: [THREE],
  leaders: { n1: once, n2: once },
  crashesMax: 0,
  depthMax: 40,
  worldsMax: 60_000,
};

describe("exploring every order of messages between three replicas", () => {
  test("preserves committed entries when two replicas propose concurrently", () => {
    const { violation, worlds, worldsWithTwoBallots } = explore(twoLeaders);
    expect(violation).toBeUndefined();
    expect(worlds).toBeGreaterThan(10_000);
    expect(worldsWithTwoBallots).toBeGreaterThan(0);
    console.log(`${worlds} worlds, ${worldsWithTwoBallots} of them with entries of two ballots`);
  });

  test("keeps what was committed, when a replica may also crash at any moment", () => {
    const { violation } = explore({ ...twoLeaders, crashesMax: 1 });
    expect(violation).toBeUndefined();
  });

  test("detects a planted bug that makes a replica lose its Paxos promise in a crash", () => {
    const { violation } = explore({ ...twoLeaders, crashesMax: 1, loss: "promise", worldsMax: 400_000 });
    expect(violation?.message).toMatch(/committed/);
  });

  test("detects a planted bug that makes a replica lose its log in a crash", () => {
    const { violation } = explore({ ...twoLeaders, crashesMax: 1, loss: "log", worldsMax: 400_000 });
    expect(violation?.message).toMatch(/committed/);
  });
});

test("much deeper random walks also preserve committed entries", () => {
  for (const seed of [1, 2, 3, 4]) {
    const { violation, worldsWithTwoBallots } = walk(seed);
    expect(violation, `seed ${seed}`).toBeUndefined();
    expect(worldsWithTwoBallots).toBeGreaterThan(100);
  }
});

describe("a strong read that passes its barrier sees every entry committed before it (R43)", () => {
  test("in every order of messages while another replica takes over", () => {
    const leaders = { n2: { campaigns: 1, writes: 0 } };
    const { violation, worlds, complete, readsServed } = explore({
      ...twoLeaders,
      leaders,
      firstLeader: "n1",
      readsMax: 1,
      worldsMax: 400_000,
    });
    expect(violation).toBeUndefined();
    expect(complete).toBe(true);
    console.log(`${worlds} worlds, in which ${readsServed} reads are served`);
    expect(readsServed).toBeGreaterThan(100);
  });

  test("in random walks with restarts, lost votes, five voters and moves", () => {
    for (const [name, { violation, readsServed }] of readWalks(1)) {
      expect(violation, name).toBeUndefined();
      expect(readsServed, name).toBeGreaterThan(20);
    }
  });
});
