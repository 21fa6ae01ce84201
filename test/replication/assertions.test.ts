/** Each test plants a bug and expects an assertion to stop the node before bad state reaches the disk. */
import { afterEach, describe, expect, test, vi } from "vitest";
import { BALLOT_NONE, type Ballot } from "../../core/ballot.js";
import { FailedAssertion } from "../../replication/consensus/assertion.js";
import { BallotPromise } from "../../replication/consensus/ballot-promise.js";
import { encodeOpenEntry } from "../../replication/consensus/entry.js";
import { LogTail } from "../../replication/consensus/log-tail.js";
import { ReplicaLog } from "../../replication/consensus/replica-log.js";
import type { Replica } from "../../replication/consensus/replica.js";
import { PartitionReplica } from "../../replication/partition/partition-replica.js";
import { CachedStore } from "../../storage/cache/cached-store.js";
import { ReplicaCluster } from "../simulator/log/replica-cluster.js";
import { runSeed } from "../simulator/seeds/seed-run.js";
import { encodeCommand } from "../simulator/log/register-machine.js";
import { World } from "../simulator/world/world.js";
import { ReplicaGroup } from "./consensus/replica-group.js";

const PUT = encodeCommand({ kind: "put", key: "x", value: 1 });
const OPEN = encodeOpenEntry(BALLOT_NONE);
const SHORT = {
  kind: "short",
  mustFollow: false,
  requiredEnd: { lastBallot: BALLOT_NONE, lastIndex: 9 },
} as const;
const ballot = (round: number): Ballot => ({ round, nodeId: "a", boot: 1 });

afterEach(() => vi.restoreAllMocks());

describe("a replica's log with two entries, the first of them committed", () => {
  test.each<[string, (log: ReplicaLog) => void, string]>([
    ["a gap", (log) => log.adopt([{ index: 4, ballot: ballot(2), bytes: OPEN }]), "R4"],
    ["an older ballot", (log) => log.append(ballot(1), OPEN), "R4"],
    ["truncating a committed entry", (log) => log.truncate(1), "R4"],
    ["a commit beyond its end", (log) => log.commitTo(3), "R4"],
    ["an acknowledgment beyond its end", (log) => log.verified(ballot(2), 3), "R4"],
    ["a transfer that overtakes pending writes", (log) => log.reset(5, ballot(2)), "R18"],
    ["a transfer that lowers the commit index", (log) => log.reset(0, BALLOT_NONE), "R18"],
  ])("fails an assertion and keeps its entries when a bug causes %s", (_name, bug, rule) => {
    const log = new ReplicaLog(0, new LogTail(), 0);
    log.append(ballot(2), OPEN);
    log.commitTo(log.append(ballot(2), OPEN) - 1);
    expect(() => bug(log)).toThrow(`rule ${rule} is broken`);
    expect(log.lastIndex).toBe(2);
  });
});

test("an attempt to lower a replica's promised ballot fails an assertion", () => {
  const promise = new BallotPromise({ self: "a", boot: 1, ballot: ballot(2) });
  expect(() => promise.raise(ballot(1))).toThrow("rule R1 is broken");
  expect([promise.ballot, promise.isChanged]).toEqual([ballot(2), false]);
});

test("a replica whose log has a higher ballot than its stored promise raises the promise at startup", () => {
  const disks = { a: { promised: ballot(1), log: [{ index: 1, ballot: ballot(5), bytes: OPEN }] } };
  const group = new ReplicaGroup({ epoch: 1, voters: [["a"]], learners: [] }, { disks });
  expect(group.member("a").replica.promised).toEqual(ballot(5));
});

test.each<[string, (group: ReplicaGroup) => unknown, string]>([
  ["a write is durable before it began", (group) => group.replica("a").persisted(99, 0), "R14"],
  [
    "a transfer ends in a replica that kept its vote",
    (group) => group.replica("b").installed(9, ballot(9)),
    "R16",
  ],
  [
    "a leader promises another ballot",
    (group) => group.at("a", (replica) => replica.promiseAtLeast(ballot(9))),
    "R1",
  ],
  [
    "a follower acknowledges an entry after it has lost its vote",
    (group) => {
      vi.spyOn(group.replica("b"), "canVote", "get").mockReturnValue(false);
      group.propose("a", "x");
      group.settle();
    },
    "R16",
  ],
  [
    "a leader commits up to an entry of an older ballot",
    (group) => {
      vi.spyOn(group.replica("a"), "commitBallot", "get").mockReturnValue(BALLOT_NONE);
      group.propose("a", "x");
      group.settle();
    },
    "R3",
  ],
])("a replica fails an assertion if %s", (_name, bug, rule) => {
  const group = new ReplicaGroup({ epoch: 1, voters: [["a", "b", "c"]], learners: [] });
  group.elect("a");
  expect(() => bug(group)).toThrow(`rule ${rule} is broken`);
});

describe("the runtime assertions of replication", () => {
  async function started() {
    const world = new World(1);
    const cluster = new ReplicaCluster(world, { nodeCount: 3, partitionCount: 1, replicationFactor: 3 });
    await cluster.start();
    await world.within(2_000, cluster.nodes[0]!.driver.write(0, PUT, {}));
    await world.run(world.nowMs + 200);
    const leader = cluster.nodes.find(({ driver }) => driver.replicaOf(0)!.consensus.isLeading)!;
    const failed = vi.spyOn(world, "fail").mockImplementation(() => undefined);
    const written = vi.spyOn(CachedStore.prototype, "write");
    async function expectStopped(message: string): Promise<void> {
      await world.run(world.nowMs + 100);
      expect(failed.mock.calls.map(([error]) => String(error))).toEqual([expect.stringContaining(message)]);
      expect(written.mock.calls.flatMap(([rows]) => rows).filter(({ family }) => family === 0)).toEqual([]);
    }
    return { driver: leader.driver, replica: leader.driver.replicaOf(0)!, expectStopped };
  }
  type Started = Awaited<ReturnType<typeof started>>;

  /** Makes the next turn apply an entry with this index. */
  function applyNext(consensus: Replica, index: number): void {
    const entry = { index, ballot: consensus.lastBallot, bytes: OPEN };
    const output = consensus.takeOutput();
    vi.spyOn(consensus, "takeOutput").mockReturnValue({ ...output, committed: [entry] });
  }

  test.each<[string, (consensus: Replica) => unknown, string]>([
    ["appends after it promised another ballot", (one) => one.promiseAtLeast(ballot(99)), "R1"],
    [
      "logs an entry that is newer than its promise",
      (one) => vi.spyOn(one, "promised", "get").mockReturnValue(BALLOT_NONE),
      "R1",
    ],
    [
      "appends without a complete copy",
      (one) => vi.spyOn(one, "isComplete", "get").mockReturnValue(false),
      "R16",
    ],
    ["leads with a short log", (one) => vi.spyOn(one, "standing", "get").mockReturnValue(SHORT), "R16"],
    [
      "evaluates a write and does not log it",
      (one) => vi.spyOn(one, "propose").mockReturnValue(undefined),
      "R6",
    ],
    ["applies an entry twice", (one) => applyNext(one, one.commitIndex), "R5"],
    ["applies an entry that is not committed", (one) => applyNext(one, one.commitIndex + 1), "R5"],
  ])(
    "stop the node before it writes to disk if a planted bug means that it %s",
    async (_name, plant, rule) => {
      const { driver, replica, expectStopped } = await started();
      plant(replica.consensus);
      driver.write(0, PUT, {}).catch(() => undefined);
      await expectStopped(`rule ${rule} is broken in partition 0`);
    },
  );

  test.each<["receive" | "serve" | "configure", (node: Started) => unknown]>([
    [
      "receive",
      ({ driver, replica }) =>
        driver.onMessage("n2", { kind: "catchUp", ...replica.consensus.header, fromIndex: 1 }),
    ],
    ["serve", ({ driver }) => driver.write(0, PUT, {})],
    [
      "configure",
      ({ driver }) => driver.reconfigure([0, 1].map((partition) => driver.configurationOf(partition))),
    ],
  ])(
    "stop the node even if the caller catches the failure, thrown in the replica's %s method",
    async (method, call) => {
      const node = await started();
      const { replica, expectStopped } = node;
      const failure = new FailedAssertion("R4", "planted");
      // The next turn would write this entry.
      replica.consensus.propose(OPEN);
      replica.linkChanged("n2", true);
      vi.spyOn(PartitionReplica.prototype, method).mockImplementationOnce(() => {
        throw failure;
      });
      await expect((async () => call(node))()).rejects.toBe(failure);
      await expectStopped("planted");
    },
  );
});

test("the simulator reports a failed assertion as a failed seed", async () => {
  const { takeCommitted } = ReplicaLog.prototype;
  vi.spyOn(ReplicaLog.prototype, "takeCommitted").mockImplementation(function (this: ReplicaLog) {
    return takeCommitted.call(this).filter(({ index }) => index !== 2);
  });
  const { failure } = await runSeed({ simulation: "log", seed: 1, without: [] });
  expect(failure?.invariant).toBe("assertion");
  expect(failure?.message).toContain("FailedAssertion: rule R5 is broken");
});
