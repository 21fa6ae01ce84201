import { expect, test } from "vitest";
import type { Configuration } from "../../../ring/configuration.js";
import { ReplicaCluster } from "../../simulator/log/replica-cluster.js";
import { RegisterMachine } from "../../simulator/log/register-machine.js";
import { World } from "../../simulator/world/world.js";

test("a replica that comes back says that its outbox may have rows", async () => {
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
