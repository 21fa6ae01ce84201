import { expect, test, vi } from "vitest";
import { TopologyApplier, type TopologyApplierOptions } from "../../../cluster/topology/topology-applier.js";
import { topologyOf } from "../../ring/topologies.js";
import { MemoryStore } from "../../support/memory-store.js";

test("a topology update that arrives after shutdown does not touch the closed store", async () => {
  const [topology, store, fail] = [topologyOf(["a"]), new MemoryStore({ partitionCount: 1 }), vi.fn()];
  const applier = new TopologyApplier({ topology, store, fail } as object as TopologyApplierOptions);
  await applier.stop();
  await store.close();
  applier.adopt({ ...topology, epoch: topology.epoch + 1 });
  await applier.run(() => Promise.resolve());
  expect(fail).not.toHaveBeenCalled();
});
