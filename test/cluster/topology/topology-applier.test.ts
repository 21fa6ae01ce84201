import { expect, test, vi } from "vitest";
import { TopologyApplier, type TopologyApplierOptions } from "../../../cluster/topology/topology-applier.js";
import { topologyOf } from "../../ring/topologies.js";
import { MemoryStore } from "../../support/memory-store.js";

test("a topology update that arrives after shutdown does not touch the closed store", async () => {
  const [topology, store, fail] = [topologyOf(["a"]), new MemoryStore({ partitionCount: 1 }), vi.fn()];
  const applier = new TopologyApplier({ topology, store, fail } as object as TopologyApplierOptions);
  await applier.stop();
  await store.close();
  applier.offer({ ...topology, epoch: topology.epoch + 1 });
  await applier.run(() => Promise.resolve());
  expect(fail).not.toHaveBeenCalled();
});

test("a topology of the old lineage cannot undo an unsafe recovery, even with a higher epoch (R33)", async () => {
  const topology = topologyOf(["a"]);
  const log = vi.fn();
  const applier = new TopologyApplier({ topology, log } as object as TopologyApplierOptions);
  await applier.stop();
  const recovered = {
    ...topology,
    epoch: 5,
    fenced: ["store-b"],
    lineage: { id: "new", epoch: 5, lost: ["b"] },
  };
  applier.offer(recovered);
  applier.offer({ ...topology, epoch: 9 });
  applier.offer({ ...topology, epoch: 9 });
  expect(applier.newestEpoch).toBe(5);
  expect(log).toHaveBeenCalledOnce();
  applier.offer({ ...recovered, epoch: 6 });
  expect(applier.newestEpoch).toBe(6);
});
