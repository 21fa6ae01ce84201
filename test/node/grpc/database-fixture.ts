/** A gRPC server backed by a real single-node database, with a table "accounts" keyed by the string `id`. */
import { SingleNode } from "../../support/single-node.js";
import type { Execution } from "./fake-database.js";
import { nodeView, startFixture, type Fixture } from "./grpc-fixture.js";
import { tableRequest } from "../../support/tables.js";

export interface DatabaseFixture extends Fixture {
  /** The default implementation of `database.respond`. */
  readonly execute: (execution: Execution) => Promise<unknown>;
}

export async function startDatabaseFixture(): Promise<DatabaseFixture> {
  const node = new SingleNode();
  await node.run("CreateTable", tableRequest("accounts", "id:S"));
  const fixture = await startFixture({ nodeId: "a", shutdownGraceMs: 50 });
  fixture.cluster.topologyView = {
    clusterId: "c1",
    epoch: 1,
    nodes: [nodeView("a", fixture.address)],
    partitions: Array.from({ length: node.partitions.map.all.length }, () => ({
      replicas: ["a"],
      leader: "a",
    })),
  };
  // Drop the deadline, because the node has its own clock.
  const execute = ({ operation, input, context: { operationId, retry } }: Execution): Promise<unknown> =>
    node.run(operation, input, { operationId, retry: retry === true });
  fixture.database.respond = execute;
  return { ...fixture, execute };
}
