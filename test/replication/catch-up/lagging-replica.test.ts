import { describe, expect, it } from "vitest";
import type { PeerMessage, TransferChunk } from "../../../replication/messages.js";
import {
  APPLIED_KEY,
  INSTALLING_KEY,
  OPERATIONS_END,
  OPERATIONS_START,
} from "../../../replication/log/records.js";
import { Scene, SHORT_LOG } from "./scene.js";

describe("a snapshot transfer to a lagging replica", () => {
  it("whose bytes were corrupted in transit is rejected and requested again", async () => {
    const scene = await new Scene(SHORT_LOG).start();
    await scene.missMuch();
    await scene.cluster.startNode(scene.away);
    await scene.firstChunk(({ rows }) => {
      rows[0]!.value[7]! ^= 1;
    });
    await scene.pass(300);
    expect(scene.canVote).toBe(true);
    expect(await scene.read("k0", "k19")).toEqual([0, 19]);
    await scene.pass(8_000);
    expect(scene.isCaughtUp).toBe(true);
    expect(await scene.read("k0", "k19")).toEqual([100, 119]);
  });

  it("that is interrupted leaves the replica unable to vote until a later transfer completes (R16)", async () => {
    const scene = await new Scene(SHORT_LOG).start();
    await scene.missMuch();
    await scene.cluster.startNode(scene.away);
    await scene.firstChunk();
    await scene.world.run(scene.world.nowMs + 1_000, () => !scene.local(APPLIED_KEY));
    expect(scene.canVote).toBe(false);
    scene.away.crash({ powerCut: false });
    for (const node of scene.cluster.nodes.slice(0, 2)) {
      scene.cluster.network.cut(node.nodeId, scene.away.nodeId, true);
      scene.cluster.network.cut(scene.away.nodeId, node.nodeId, true);
    }
    await scene.cluster.startNode(scene.away);
    await scene.pass(4_000);
    expect(scene.local(INSTALLING_KEY)).toBe(true);
    expect(scene.local(APPLIED_KEY)).toBe(false);
    expect(scene.canVote).toBe(false);
    scene.cluster.network.healAll();
    await scene.pass(8_000);
    expect(scene.canVote).toBe(true);
    expect(scene.local(INSTALLING_KEY)).toBe(false);
    expect(await scene.read("k0", "k19")).toEqual([100, 119]);
  });

  it("may carry an older snapshot than an interrupted one did, if it covers all the replica had accepted", async () => {
    const scene = await new Scene(SHORT_LOG).start();
    await scene.missMuch();
    const [first, second] = scene.cluster.nodes;
    const { lastIndex } = first!.driver.replicaOf(0)!.consensus;
    await scene.cluster.startNode(scene.away);
    await scene.firstChunk();
    await scene.world.run(scene.world.nowMs + 1_000, () => scene.local(INSTALLING_KEY));
    scene.away.crash({ powerCut: false });
    await scene.cluster.startNode(scene.away);
    // From now on, every available copy ends one entry earlier than the interrupted one.
    scene.cluster.network.tap = (_from, to, message): void => {
      if (message.kind === "transferChunk" && to === scene.away.nodeId)
        (message as { appliedIndex: number }).appliedIndex = lastIndex - 1;
    };
    await scene.pass(8_000);
    expect(second!.driver.replicaOf(0)!.consensus.lastIndex).toBe(lastIndex);
    expect(scene.canVote).toBe(true);
  });

  it("is refused if it lacks entries that the replica had accepted before an interrupted transfer (R16)", async () => {
    const scene = await new Scene(SHORT_LOG).start();
    await scene.missMuch();
    await scene.cluster.startNode(scene.away);
    await scene.firstChunk();
    await scene.world.run(scene.world.nowMs + 1_000, () => scene.local(INSTALLING_KEY));
    scene.away.crash({ powerCut: false });
    let fakes = 0;
    scene.cluster.network.tap = (from, to, message: PeerMessage): void => {
      if (message.kind === "transferChunk") (message as { refused: boolean }).refused = true;
      if (message.kind !== "transferRequest" || from !== scene.away.nodeId) return;
      const old: TransferChunk = {
        kind: "transferChunk",
        partition: 0,
        epoch: 1,
        transferId: message.transferId,
        rows: [],
        checksum: 0,
        appliedIndex: 1,
        appliedBallot: { round: 1, nodeId: "n1", boot: 1 },
        last: true,
        refused: false,
        overdue: false,
      };
      fakes++;
      scene.away.driver.replicaOf(0)!.catchUp.receive(to, old);
    };
    await scene.cluster.startNode(scene.away);
    await scene.pass(5_000);
    expect(fakes).toBeGreaterThan(0);
    expect(scene.canVote).toBe(false);
    scene.cluster.network.tap = undefined;
    await scene.pass(8_000);
    expect(scene.canVote).toBe(true);
    expect(scene.isCaughtUp).toBe(true);
  });

  it("is repeated if the data is corrupt on disk right after it is written; the node keeps running (R15)", async () => {
    const scene = await new Scene(SHORT_LOG).start();
    await scene.missMuch();
    const { disk } = scene.away;
    const operations = { gte: OPERATIONS_START, lt: OPERATIONS_END, limit: 1 };
    let isLast = false;
    scene.cluster.network.tap = (_from, to, message): void => {
      if (message.kind !== "transferChunk" || to !== scene.away.nodeId || !message.last || isLast) return;
      isLast = true;
      disk.readMs = 100;
    };
    await scene.cluster.startNode(scene.away);
    await scene.world.run(scene.world.nowMs + 8_000, () => isLast && disk.rowsNow(0, operations).length > 0);
    disk.flip(0, disk.rowsNow(0, operations)[0]!, { kind: "noticed", position: 0.5 });
    await scene.pass(400);
    disk.readMs = 0;
    expect(scene.away.driver.counters.quarantines).toBe(1);
    expect(scene.canVote).toBe(false);
    expect(scene.local(INSTALLING_KEY)).toBe(true);
    await scene.pass(8_000);
    expect(scene.isCaughtUp).toBe(true);
    expect(scene.canVote).toBe(true);
    expect(await scene.read("k0", "k19")).toEqual([100, 119]);
  });

  it("that one peer refuses is requested from another", async () => {
    const scene = await new Scene(SHORT_LOG).start();
    await scene.missMuch();
    // The first peer to be asked keeps refusing.
    let refusing: string | undefined;
    scene.cluster.network.tap = (from, _to, message): void => {
      if (message.kind !== "transferChunk") return;
      refusing ??= from;
      if (from === refusing) (message as { refused: boolean }).refused = true;
    };
    await scene.cluster.startNode(scene.away);
    await scene.pass(8_000);
    expect(scene.isCaughtUp).toBe(true);
    expect(await scene.read("k0", "k19")).toEqual([100, 119]);
  });

  it("that starts over cancels the sender's previous transfer to that replica", async () => {
    const scene = await new Scene(SHORT_LOG).start();
    await scene.put(40);
    const replies: TransferChunk[] = [];
    scene.cluster.network.tap = (from, _to, message): void => {
      if (from === scene.leader.nodeId && message.kind === "transferChunk") replies.push(message);
    };
    const { catchUp } = scene.leader.driver.replicaOf(0)!;
    const ask = async (to: string, transferId: number, afterKey?: Uint8Array): Promise<TransferChunk> => {
      catchUp.receive(to, { kind: "transferRequest", partition: 0, epoch: 1, transferId, afterKey });
      await scene.pass(100);
      return replies.at(-1)!;
    };
    for (let transferId = 1; transferId <= 5; transferId++)
      expect(await ask("n2", transferId)).toMatchObject({ transferId, refused: false, last: false });
    expect(await ask("n3", 1)).toMatchObject({ refused: false });
    const { key } = replies.at(-1)!.rows.at(-1)!;
    expect(await ask("n2", 4, key)).toMatchObject({ transferId: 4, refused: true });
    expect(await ask("n2", 5, key)).toMatchObject({ transferId: 5, refused: false });
  });

  it("is refused by a peer that has no complete copy of the data itself", async () => {
    const scene = await new Scene(SHORT_LOG).start();
    await scene.put(5);
    const replies: PeerMessage[] = [];
    scene.cluster.network.tap = (from, _to, message): void => {
      if (from === scene.away.nodeId && message.kind === "transferChunk") replies.push(message);
    };
    const replica = scene.away.driver.replicaOf(0)!;
    replica.recovery.beginTransfer();
    const request = { kind: "transferRequest", partition: 0, epoch: 1, transferId: 7 } as const;
    replica.catchUp.receive(scene.leader.nodeId, request);
    await scene.pass(100);
    expect(replies).toMatchObject([{ refused: true, rows: [] }]);
  });
});
