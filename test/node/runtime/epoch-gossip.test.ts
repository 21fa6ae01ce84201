import { expect, test } from "vitest";
import { EpochGossip } from "../../../node/runtime/epoch-gossip.js";
import { ManualClock } from "../../support/manual-clock.js";

test("in a burst of topology changes, a node gossips only the first and last version numbers, and none after it stops", () => {
  const clock = new ManualClock();
  const sent: number[] = [];
  const epochs = new EpochGossip({
    clock,
    send: (epoch) => sent.push(epoch),
    leavesItToVoters: () => false,
    isAnnounced: () => true,
  });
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

test("an ordinary node of a large cluster gossips its topology epoch only once no live node does", () => {
  const clock = new ManualClock();
  const sent: number[] = [];
  let announced = 2;
  new EpochGossip({
    clock,
    send: (epoch) => sent.push(epoch),
    leavesItToVoters: () => true,
    isAnnounced: (epoch) => announced >= epoch,
  }).announce(2);
  clock.advance(10_000);
  clock.advance(10_000);
  expect(sent).toEqual([]);
  announced = 1;
  clock.advance(10_000);
  expect(sent).toEqual([2]);
});
