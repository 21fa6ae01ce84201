import { expect, it } from "vitest";
import { Positions } from "../../../replication/partition/positions.js";
import type { Configuration } from "../../../ring/configuration.js";

const configuration = (epoch: number, recoveryEpoch?: number): Configuration => ({
  epoch,
  voters: [["a"]],
  learners: [],
  ...(recoveryEpoch !== undefined && { recoveryEpoch }),
});

it("log entries written after a forced recovery from quorum loss get a new epoch; earlier ones keep theirs", () => {
  const consensus = { configuration: configuration(1), lastIndex: 5 };
  const positions = new Positions(consensus);
  const recover = (epoch: number, lastIndex: number): void => {
    Object.assign(consensus, { configuration: configuration(epoch, epoch), lastIndex });
    positions.configured();
  };
  expect(positions.at(9)).toEqual({ recoveryEpoch: 0, index: 9 });
  recover(4, 7);
  expect([7, 8].map((index) => positions.at(index).recoveryEpoch)).toEqual([0, 4]);
  // A new configuration epoch within the same recovery epoch.
  Object.assign(consensus, { configuration: configuration(5, 4), lastIndex: 20 });
  positions.configured();
  expect([7, 8].map((index) => positions.at(index).recoveryEpoch)).toEqual([0, 4]);
  recover(6, 30);
  expect([30, 31].map((index) => positions.at(index).recoveryEpoch)).toEqual([4, 6]);
});

it("a replica that starts after a forced recovery from quorum loss labels entries with that recovery's epoch", () => {
  expect(new Positions({ configuration: configuration(5, 4), lastIndex: 5 }).at(5).recoveryEpoch).toBe(4);
});
