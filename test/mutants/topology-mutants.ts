/** Mutants of membership changes and the resulting partition reconfigurations. */
import { caughtBy, patch, type Mutant } from "./mutant.js";

const CHANGE = "cluster/changes/partition-change.ts";
const CONFIGURATION = "ring/configuration.ts";
const READINESS = "cluster/bootstrap/readiness.ts";
const NODE = "replication/replication-driver.ts";
const SCHEDULE = "cluster/changes/move-schedule.ts";
const UPGRADE = "cluster/topology/upgrade.ts";
const APPLIER = "cluster/topology/topology-applier.ts";
const JUDGE = "cluster/changes/topology-judge.ts";
const RECOVERY = "cluster/changes/recovery-change.ts";
const TOPOLOGY = "cluster/topology/topology-driver.ts";

const byUpgrade = caughtBy("upgrade");
const byMove = caughtBy("move");
const byTopology = caughtBy("topology");
const byBootstrap = caughtBy("bootstrap");

export const TOPOLOGY_MUTANTS: readonly Mutant[] = [
  byTopology(
    "S19",
    "an idle link is never opened",
    patch(
      "node/runtime/on-demand-links.ts",
      'if (link.state === "idle" && link.peer.isLive) this.#open(to, link);',
    ),
  ),
  byTopology(
    "S19",
    "hints are kept for members that send no digests",
    patch(NODE, "partition !== SYSTEM_PARTITION || this.#isNeighbor(peer)", "true"),
  ),
  byTopology(
    "S19",
    "a patch of the topology leaves out its removed rows",
    patch("ring/topology-patch.ts", "length: is.length", "length: Math.max(was.length, is.length)"),
  ),
  byTopology(
    "R16",
    "a node publishes a partial copy of the system group",
    patch(
      "replication/system-group/follower.ts",
      "if (replica.appliedIndex === 0 && all?.size !== 0) all = undefined;",
    ),
  ),
  byUpgrade(
    "S27",
    "a node joins although its build lacks the cluster version",
    patch(
      "cluster/topology/admission.ts",
      "if (canRun(supported, { current: clusterVersion, minimum })) return undefined;",
      "if (clusterVersion > 0) return undefined;",
    ),
  ),
  byUpgrade(
    "S29",
    "the cluster version is raised before the members have stored it",
    patch(UPGRADE, '{ kind: "askVersions", minimum: version },', '{ kind: "askVersions" },'),
    patch(UPGRADE, "=> minimum >= version;", "=> minimum > 0;"),
  ),
  byUpgrade(
    "S29",
    "the cluster version is raised without the members that do not reply",
    patch(UPGRADE, "if (silent.length === 0) return", "if (silent.length >= 0) return"),
  ),
  byTopology(
    "R32",
    "a replacement that dies before it has finished cannot be replaced",
    patch(
      "cluster/changes/membership-change.ts",
      "!replaced.includes(member.nodeId)",
      "member.nodeId !== replaces",
    ),
  ),
  byTopology(
    "R16",
    "a node without a topology ignores that its seeds refuse it",
    patch("gossip/swim/swim.ts", " || reporter.isSeed === true"),
  ),
  byTopology(
    "R31",
    "fencing by the epoch of the whole document only",
    patch(
      APPLIER,
      "return { ...configurationOf(one), ...(depth",
      "return { ...configurationOf(one), epoch: topology.epoch, ...(depth",
    ),
  ),
  byMove(
    "R31",
    "replicas hear each other whatever configuration they have",
    patch(NODE, "if (message.epoch === epoch) {", "if (message.epoch > 0) {"),
  ),
  byTopology(
    "R30",
    "the joint configuration is left out",
    patch(
      CHANGE,
      `return { ...partition, epoch: epoch + 1, phase: "joint" };`,
      "return stable(partition, next, target);",
    ),
  ),
  byMove(
    "R30",
    "the next step follows before the last one is on disk in every quorum and was opened",
    patch(
      SCHEDULE,
      "(nodeId) => (persisted.get(nodeId)?.[partition] ?? 0) >= configuration.epoch,",
      "(nodeId) => (persisted.get(nodeId)?.[partition] ?? 0) >= 0,",
    ),
    patch(
      SCHEDULE,
      "if ((opened.get(partition) ?? 0) < epoch) return",
      "if ((opened.get(partition) ?? 0) < 0) return",
    ),
  ),
  byTopology(
    "R30",
    "the old replicas drop their data while the move can still be cancelled",
    patch(
      TOPOLOGY,
      "    this.#options.onChange(topology, before);",
      `    for (const [partition, { phase, replicas, next }] of topology.partitions.entries()) {
      const { self, store } = this.#options;
      const goes = phase === "joint" && replicas.includes(self) && next?.includes(self) === false;
      if (goes) void store.write([{ family: partition, key: Uint8Array.of(0), end: Uint8Array.of(0xff) }], { sync: "always" });
    }
    this.#options.onChange(topology, before);`,
    ),
  ),
  byTopology(
    "R30",
    "learners vote",
    patch(
      CONFIGURATION,
      "voters: [replicas],\n        learners: next",
      "voters: [[...new Set([...replicas, ...next])]],\n        learners: next",
    ),
  ),
  byTopology(
    "R29",
    "a lost voter is removed after its successor is added",
    patch("cluster/changes/voters.ts", "candidate && lost &&", "false &&"),
  ),
  byTopology(
    "R29",
    "voters stay where they are when zones change",
    patch("cluster/changes/voters.ts", "inZone(candidate.zone) > 1)", "inZone(candidate.zone) > 9)"),
  ),
  byTopology(
    "S17",
    "replicas may share a machine",
    patch(
      "ring/placement.ts",
      "machines.map((machine) => machines.indexOf(machine))",
      "machines.map((_, node) => node)",
    ),
  ),
  byTopology(
    "S17",
    "system voters may share a machine",
    patch(
      "ring/topology.ts",
      "({ machine }) => !voters.some((voter) => voter.machine === machine)",
      "(member) => !voters.includes(member)",
    ),
    patch("cluster/changes/voters.ts", "length > 1)", "length > 9)"),
  ),
  byTopology(
    "R30",
    "a member that gets no partition never becomes active",
    patch("cluster/changes/topology-change.ts", "&& !used.has(member.nodeId)", "&& used.size === 0"),
  ),
  byBootstrap(
    "R34",
    "a node bootstraps without waiting for all expected nodes",
    patch(READINESS, "if (missing > 0) {", "if (missing > self.expect) {"),
  ),
  caughtBy("topology")(
    "R41",
    "a store is fenced while a partition needs it",
    patch("cluster/topology/fence-check.ts", "affected.length === 0", "true"),
  ),
  byTopology(
    "R29",
    "a voter is removed although the rest have no majority",
    patch("cluster/changes/voters.ts", "majorityOf(voters.length - 1)", "0"),
  ),
  byTopology(
    "R34",
    "a node adopts the topology of another cluster",
    patch(JUDGE, "offered.clusterId !== own.clusterId", "false"),
  ),
  byTopology(
    "R29",
    "a node adopts its own topology again",
    patch(JUDGE, "offered.epoch <= own.epoch", "offered.epoch < own.epoch"),
  ),
  byTopology(
    "R33",
    "a node goes back to the old lineage if it has a higher epoch",
    patch(JUDGE, "!continues(own, offered)", "false"),
  ),
  byTopology(
    "R33",
    "a node adopts a topology that lifts a fence",
    patch(JUDGE, "fenced.has(storeId)", "true"),
  ),
  byTopology(
    "R33",
    "a node that has gone on in the old lineage adopts the new one",
    patch(JUDGE, "earlier.epoch < lastRecoveryOf(later)", "lastRecoveryOf(earlier) < lastRecoveryOf(later)"),
  ),
  byTopology(
    "R33",
    "a node goes back to an old lineage that has the same fences",
    patch(
      JUDGE,
      "earlier.epoch < lastRecoveryOf(later)",
      "earlier.epoch < later.epoch && (earlier.fenced.length > 0 || earlier.epoch < lastRecoveryOf(later))",
    ),
  ),
  byTopology(
    "R33",
    "a node that has a lineage cannot catch up with a later one",
    patch(JUDGE, ": earlier.epoch < last", ": earlier.lineage === undefined && earlier.epoch < last"),
  ),
  byTopology(
    "R29",
    "a change builds on an older topology of the same lineage",
    patch(JUDGE, "earlier.epoch <= later.epoch", "true"),
  ),
  byTopology("R29", "a node does not believe its own log", patch(JUDGE, "sender === undefined || ")),
  byTopology(
    "R29",
    "a node does not believe a member",
    patch(JUDGE, " || memberOf(own, sender) !== undefined"),
  ),
  byTopology(
    "R29",
    "a node believes any node that is no member",
    patch(JUDGE, "mayBeOutdated || isCutOff()", "true"),
  ),
  byTopology(
    "R29",
    "a node never accepts a topology from nodes that joined while it was away",
    patch(JUDGE, " || isCutOff()"),
  ),
  byTopology(
    "R29",
    "a restored node never accepts a topology from nodes that joined since",
    patch(JUDGE, "mayBeOutdated || isCutOff", "isCutOff"),
  ),
  byTopology(
    "R29",
    "a node does not ask its members for a topology that only others announce",
    patch(JUDGE, '"adopt" : "fetch";', '"adopt" : "ignore";'),
  ),
  byTopology(
    "R29",
    "a change ignores a newer record",
    patch(JUDGE, "if (continues(own, recorded)) return recorded;"),
  ),
  byTopology(
    "R33",
    "a topology change is based on the old lineage",
    patch(JUDGE, "continues(own, recorded)", "own.epoch <= recorded.epoch"),
  ),
  byTopology(
    "R33",
    "only the leader records a topology that the system group lacks",
    patch(JUDGE, "continues(recorded, own) || "),
  ),
  byTopology(
    "R33",
    "a record of the old lineage blocks all changes",
    patch(JUDGE, "(isLeader && ", "(false && "),
  ),
  byTopology(
    "R33",
    "a follower of the old lineage overwrites the record",
    patch(JUDGE, "(isLeader && ", "(true && "),
  ),
  byTopology(
    "R33",
    "a leader of the old lineage overwrites the record",
    patch(JUDGE, " && !supersedes(recorded, own)"),
  ),
  byTopology(
    "R33",
    "a node does not notice that its lineage was given up",
    patch(JUDGE, "isFromMember && supersedes", "false && supersedes"),
  ),
  byTopology(
    "R33",
    "any node can tell another that its lineage was given up",
    patch(JUDGE, "isFromMember && supersedes", "supersedes"),
  ),
  byTopology(
    "R33",
    "a node gives up its lineage for an earlier one",
    patch(JUDGE, "lastRecoveryOf(own) < begin && "),
  ),
  byTopology("R33", "a node gives up although it can catch up", patch(JUDGE, " && begin <= own.epoch")),
  byTopology(
    "R33",
    "a node gives up its recovery for a loss that the lost nodes have accepted",
    patch(JUDGE, " && keepsFences(own, other)"),
  ),
  byTopology(
    "R31",
    "a recovery reuses the epoch of the voters",
    patch(RECOVERY, "topology.votersEpoch + raise", "topology.votersEpoch"),
  ),
  byTopology(
    "R31",
    "a recovery reuses the epoch of a partition",
    patch(RECOVERY, "one.epoch + raise", "one.epoch"),
  ),
  byTopology(
    "R33",
    "a second recovery is based on the old lineage",
    patch("cluster/changes/unsafe-recovery.ts", "diverged !== undefined", "false"),
  ),
  byTopology(
    "R30",
    "a move goes on although the new replicas have no majority",
    patch(SCHEDULE, "majorityOf(next.length)", "0"),
  ),
  byTopology(
    "R41",
    "a store is fenced although the system group would have no majority",
    patch(
      "cluster/topology/fence-check.ts",
      ".concat({ partition: SYSTEM_PARTITION, configuration: systemConfigurationOf(before) })",
    ),
  ),
  caughtBy("topology")(
    "R29",
    "the number of voters ignores the replication factor",
    patch("ring/topology.ts", "Math.max(replicationFactor, machines", "Math.max(1, machines"),
  ),
  caughtBy("all")(
    "R16",
    "a learner that has lost writes waits for the fenced node that it replaces",
    patch(
      "replication/partition/voter-state-query.ts",
      "isLearner && this.#context.isFenced(nodeId)",
      "false",
    ),
  ),
  caughtBy("all")(
    "S26",
    "lagging replicas copy from each other",
    patch("replication/catch-up/catch-up.ts", "Math.max(commitIndex + 1, newest", "Math.max(0, newest"),
  ),
  caughtBy("all")(
    "R35",
    "a node without a cluster keeps a member's name",
    patch("gossip/swim/roster.ts", 'return own !== "" &&', "return false &&"),
  ),
];
