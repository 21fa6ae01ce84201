import { expect, test } from "vitest";
import type { Configuration } from "../../../ring/configuration.js";
import { ReplicaCluster } from "../../simulator/log/replica-cluster.js";
import { encodeCommand, RegisterMachine } from "../../simulator/log/register-machine.js";
import { World } from "../../simulator/world/world.js";

test("a replica that is removed from a node and added again triggers a check for undelivered global index updates", async () => {
  const world = new World(1);
  const noticed: number[] = [];
  const cluster = new ReplicaCluster(world, {
    nodeCount: 3,
    partitionCount: 1,
    replicationFactor: 3,
    layer: () => ({
      machine: new RegisterMachine(),
      onOutbox: (partition) => noticed.push(partition),
      start: () => Promise.resolve(),
    }),
  });
  await cluster.start();
  const { driver } = cluster.nodes[2]!;
  const [partition, system] = cluster.configurations as [Configuration, Configuration];
  const reconfigure = (epoch: number, voters: readonly string[]): Promise<void> =>
    world.within(1_000, driver.reconfigure([{ ...partition, epoch, voters: [voters] }, system]));
  await reconfigure(2, ["n1", "n2"]);
  expect(driver.replicaOf(0)).toBeUndefined();
  noticed.length = 0;
  await reconfigure(3, ["n1", "n2", "n3"]);
  expect(noticed).toEqual([0]);
});

test("leftover data of a partition that moved to other nodes is listed for deletion even if it is corrupt", async () => {
  const world = new World(1);
  const cluster = new ReplicaCluster(world, { nodeCount: 3, partitionCount: 1, replicationFactor: 3 });
  await cluster.start();
  const { driver, disk } = cluster.nodes[0]!;
  await world.within(5_000, driver.write(0, encodeCommand({ kind: "put", key: "x", value: 1 }), {}));
  const [partition, system] = cluster.configurations as [Configuration, Configuration];
  await world.within(1_000, driver.reconfigure([{ ...partition, epoch: 2, voters: [["n2", "n3"]] }, system]));
  disk.flip(0, disk.rowsOfKind(0, 1)[0]!, { kind: "noticed", position: 0 });
  expect(await world.within(1_000, driver.leftovers())).toEqual([0]);
});
