import fc from "fast-check";
import { expect, test } from "vitest";
import { MEMBER_STATES, overrides, sameCluster, startIncarnation } from "../../../gossip/wire/member.js";

const standing = fc.record({ state: fc.constantFrom(...MEMBER_STATES), incarnation: fc.nat(3) });

test("of two different gossip updates about a member exactly one overrides the other, and none overrides itself", () => {
  fc.assert(
    fc.property(standing, standing, (a, b) => {
      const isSame = a.state === b.state && a.incarnation === b.incarnation;
      expect(overrides(a, b) !== overrides(b, a)).toBe(!isSame);
      expect(overrides(a, a)).toBe(false);
    }),
  );
});

test("nodes that hear the same gossip about a member in any order agree on its state", () => {
  fc.assert(
    fc.property(
      fc
        .array(standing, { minLength: 1, maxLength: 8 })
        .chain((claims) =>
          fc.tuple(fc.constant(claims), fc.shuffledSubarray(claims, { minLength: claims.length })),
        ),
      ([claims, shuffled]) => {
        const heard = (list: typeof claims) =>
          list.reduce((known, one) => (overrides(one, known) ? one : known));
        expect(heard(shuffled)).toEqual(heard(claims));
      },
    ),
  );
});

test("gossip that a node is alive overrides 'dead' at a lower incarnation number, and 'dead' overrides 'suspect' at the same one", () => {
  expect(overrides({ state: "alive", incarnation: 2 }, { state: "dead", incarnation: 1 })).toBe(true);
  expect(overrides({ state: "alive", incarnation: 1 }, { state: "suspect", incarnation: 1 })).toBe(false);
  expect(overrides({ state: "dead", incarnation: 1 }, { state: "suspect", incarnation: 1 })).toBe(true);
  expect(overrides({ state: "dead", incarnation: 1 }, { state: "left", incarnation: 1 })).toBe(false);
});

test("a restarted node begins at a higher incarnation than any of its earlier run", () => {
  expect(startIncarnation(2)).toBeGreaterThan(startIncarnation(1) + 1_000_000);
});

test("a node without a cluster may talk to any node, but nodes of different clusters may not talk", () => {
  expect(sameCluster("", "red")).toBe(true);
  expect(sameCluster("red", "red")).toBe(true);
  expect(sameCluster("red", "blue")).toBe(false);
});
