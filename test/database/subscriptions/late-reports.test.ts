/** Heartbeats that must change nothing: late ones, those on a forgotten grant (N3), and those at a node without the time or behind (N1). */
import { expect, it, vi } from "vitest";
import { PartitionMap } from "../../../core/partition-map.js";
import type { SyncRequest } from "../../../core/subscriptions/leases.js";
import { ChangeRows } from "../../../database/replica/change-rows.js";
import { liveWorkers, newProgress, sync, type Progress } from "../../../database/subscriptions/progress.js";
import { runThrough } from "../../support/run-clock.js";
import { SingleNode } from "../../support/single-node.js";
import { createTable } from "../../support/tables.js";

const FIRST = newProgress(
  [0, 1].map((partition) => ({ partition, depth: 0, checkpoint: "1" })),
  0,
);

function heard(progress: Progress, nowMs: number, request: Partial<SyncRequest>): Progress {
  const whole = { id: "t", name: "f", workerId: "w", sequence: 1, revision: 1, leases: [], ...request };
  return sync(progress, whole, { nowMs, map: PartitionMap.of(2), isDelivering: true }).progress;
}

it("a late request does not bring back a worker that has left", () => {
  const left = heard(heard(FIRST, 1_000, {}), 2_000, { sequence: 3, phase: "left" });
  expect(liveWorkers(left, 2_000)).toEqual([]);
  expect(heard(left, 3_000, { sequence: 2 })).toBe(left);
});

it("a report on a grant that an unsafe recovery has lost does not move another shard's checkpoint", () => {
  const lost = heard({ ...FIRST, leases: FIRST.leases.toReversed() }, 2_000, {});
  const leases = [{ token: lost.leases[0]!.token!, checkpoint: "9" }];
  const after = heard(heard(FIRST, 9_000, { sequence: 2, leases }), 9_500, { sequence: 3, leases });
  expect(after.leases.map(({ checkpoint }) => checkpoint)).toEqual(["1", "1"]);
});

/** Creates a trigger, and resolves to the first heartbeat of a worker. */
async function firstHeartbeat(node: SingleNode): Promise<SyncRequest> {
  const StreamSpecification = { StreamEnabled: true, StreamViewType: "KEYS_ONLY" };
  await createTable(node, "Orders", "pk:S", { request: { StreamSpecification } });
  const EventSourceArn = (await node.run("DescribeTable", { TableName: "Orders" })).Table.LatestStreamArn;
  const trigger = { FunctionName: "f", EventSourceArn, StartingPosition: "LATEST" };
  const { UUID: id } = await node.run("CreateEventSourceMapping", trigger);
  return { id, name: "f", workerId: "w", sequence: 1, revision: 0, leases: [] };
}

it("a node that does not know the cluster's time refuses a heartbeat", async () => {
  const node = new SingleNode({ backup: { changeRows: new ChangeRows(() => undefined) } });
  const request = await firstHeartbeat(node);
  await expect(node.run("SyncSubscription", request)).rejects.toThrow(/cluster's time/);
});

it("a node that hears of a pause only after it has granted leases lets the worker keep none", async () => {
  const node = new SingleNode();
  const request = await firstHeartbeat(node);
  vi.spyOn(node.tables, "refresh").mockImplementationOnce(() =>
    node.run("UpdateEventSourceMapping", { UUID: request.id, Enabled: false }),
  );
  expect(await node.run("SyncSubscription", request)).toMatchObject({ granted: { length: 8 }, share: 0 });
});

it("a worker gets its leases while the system group does not answer", async () => {
  const node = new SingleNode();
  const request = await firstHeartbeat(node);
  vi.spyOn(node.tables, "refresh").mockReturnValue(new Promise(() => {}));
  const response = await runThrough(node.clock, node.run("SyncSubscription", request));
  expect(response).toMatchObject({ granted: { length: 8 }, share: 8 });
});
