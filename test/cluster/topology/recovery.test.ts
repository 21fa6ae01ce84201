import { expect, test } from "vitest";
import { decodeRecoveryMessage, encodeRecoveryMessage } from "../../../cluster/topology/recovery-message.js";
import { Recovery } from "../../../cluster/topology/recovery.js";
import type { Transport } from "../../../replication/transport.js";
import { startCluster } from "../../simulator/cluster.js";

test("in a recovery from quorum loss, the highest epoch that a node reports covers a topology it has stored but not loaded (R33)", async () => {
  const cluster = await startCluster({ nodeCount: 3, partitionCount: 8 });
  const { services: parts, nodeId, clock } = cluster.nodes[2]!;
  // The replica applies entries, but the node's copy of the system group does not get them.
  parts.systemGroup.applied = () => undefined;
  // Simulate losing the other nodes before they send the document directly.
  parts.topology.receive = () => undefined;
  void cluster.add().start();
  await cluster.world.run(cluster.world.nowMs + 5_000);
  expect(cluster.newest.epoch).toBeGreaterThan(parts.topology.newestEpoch);

  let bound = 0;
  const send: Transport["send"] = (_to, message) => {
    const reply = message.kind === "control" ? decodeRecoveryMessage(message.bytes) : undefined;
    if (reply?.kind === "state") bound = reply.state.epochBound;
  };
  const transport = { send, sendBulk: send, isLinked: () => true, waitingBytes: () => 0 };
  const recovery = new Recovery({
    clock,
    replication: parts.replication,
    topology: parts.topology,
    self: nodeId,
    newUuid: () => "unused",
    transport,
    isDead: () => true,
    dial: async () => undefined,
    log: () => undefined,
  });
  recovery.receive("n1", encodeRecoveryMessage({ kind: "ask", id: "attempt" }));
  expect(bound).toBeGreaterThanOrEqual(cluster.newest.epoch);
});
