/**
 * Tests when `covey decommission` exits. Its effect on a cluster is tested in
 * test/end-to-end/operations/cluster-commands.test.ts.
 */
import { afterEach, beforeEach, expect, it } from "vitest";
import { changeMembers } from "../../cli/cluster/member-change.js";
import { AdminStandIn, hurriedContext, type StandInTopology } from "./admin-stand-in.js";

let node: AdminStandIn;
let output: string;
beforeEach(async () => {
  output = "";
  node = new AdminStandIn();
  await node.set("node-1", topology(7, "leaving"));
});
afterEach(() => node.stop());

function topology(epoch: number, state: "active" | "leaving" | "gone", isMoving = false): StandInTopology {
  const members = [{ name: "node-1", state: "active" as const }];
  return { epoch, members: state === "gone" ? members : [...members, { name: "node-4", state }], isMoving };
}

function decommission(): Promise<void> {
  const context = hurriedContext((text) => void (output += text));
  const options = { admin: node.address("node-1"), timeout: 60_000 };
  return changeMembers({ change: "decommission", node: "node-4" }, options, context);
}

it("a decommission command returns once the node has left, even if other partitions are still moving", async () => {
  const ended = decommission();
  await expect.poll(() => output).toContain("node-4 is already leaving");
  await node.set("node-1", topology(8, "gone", true));
  await ended;
  expect(output).toMatch(/\ndone\n$/);
});

it("a decommission command returns when somebody cancels the decommission", async () => {
  const ended = decommission();
  await expect.poll(() => output).toContain("node-4 is already leaving");
  await node.set("node-1", topology(8, "active"));
  await expect(ended).rejects.toThrow("the decommission of node-4 was canceled");
});

it("covey rebalance suggests running covey split if the cluster has too few partitions", async () => {
  await node.set("node-1", {
    ...topology(7, "active"),
    view: { splitAdvice: 'They are too few. Run "covey split".' },
  });
  const plan = {
    planId: "p",
    basedOn: 7,
    changes: [],
    summary: [],
    warnings: [],
    partitions: 0,
    bytes: 0,
    moves: [],
  };
  node.routes.set("/topology/plan", () => plan);
  const context = hurriedContext((text) => void (output += text));
  await changeMembers({ change: "rebalance" }, { admin: node.address("node-1"), timeout: 0 }, context);
  expect(output).toMatch(/^WARNING: .* Run "covey split"\.$/m);
});
