import { expect, test } from "vitest";
import { EpochGossip } from "../../../node/runtime/epoch-gossip.js";
import { ManualClock } from "../../support/single-node.js";

test("only the first and last epochs of a burst are gossiped, and none after a stop", () => {
  const clock = new ManualClock();
  const sent: number[] = [];
  const epochs = new EpochGossip(clock, (epoch) => sent.push(epoch));
  for (const epoch of [2, 3, 4]) epochs.announce(epoch);
  expect(sent).toEqual([2]);
  clock.advance(10_000);
  clock.advance(10_000);
  expect(sent).toEqual([2, 4]);
  epochs.stop();
  epochs.announce(5);
  clock.advance(10_000);
  expect(sent).toEqual([2, 4]);
});
