import { expect, it } from "vitest";
import { roomWarnings } from "../../../node/admin/room-warnings.js";

it("names the nodes for which a plan's copies together take most of the free space", () => {
  const moves = ["a", "a", "b", "c"].map((to, partition) => ({ partition, to, bytes: 30e6 }));
  const details = { diskBytesAvailable: 100e6 };
  const nodes = [
    { nodeId: "a", name: "one", details },
    { nodeId: "b", name: "two", details },
    { nodeId: "c", name: "silent" },
  ];
  expect(roomWarnings(moves, nodes)).toEqual([
    expect.stringMatching(/^one gets 60 MB, and has only 100 MB free/),
  ]);
});
