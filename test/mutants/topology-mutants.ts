/** Mutants of membership changes and the resulting partition reconfigurations. */
import type { Mutant } from "./mutant.js";

const CHANGE = "cluster/changes/partition-change.ts";
const CONFIGURATION = "ring/configuration.ts";
const READINESS = "cluster/bootstrap/readiness.ts";
const NODE = "replication/replication-driver.ts";
const SCHEDULE = "cluster/changes/move-schedule.ts";
const UPGRADE = "cluster/topology/upgrade.ts";
const APPLIER = "cluster/topology/topology-applier.ts";
const TOPOLOGY = "cluster/topology/topology-driver.ts";

export const TOPOLOGY_MUTANTS: readonly Mutant[] = [
  {
    name: "a node joins although its build lacks the cluster version",
    rule: "S27",
    foundBy: "upgrade",
    patches: [
      {
        file: "cluster/topology/admission.ts",
        from: "if (canRun(supported, { current: clusterVersion, minimum })) return undefined;",
        to: "if (clusterVersion > 0) return undefined;",
      },
    ],
  },
  {
    name: "the cluster version is raised before the members have stored it",
    rule: "S29",
    foundBy: "upgrade",
    patches: [
      { file: UPGRADE, from: '{ kind: "askVersions", minimum: version },', to: '{ kind: "askVersions" },' },
      { file: UPGRADE, from: "=> minimum >= version;", to: "=> minimum > 0;" },
    ],
  },
  {
    name: "the cluster version is raised without the members that do not reply",
    rule: "S29",
    foundBy: "upgrade",
    patches: [
      { file: UPGRADE, from: "if (silent.length === 0) return", to: "if (silent.length >= 0) return" },
    ],
  },
  {
    name: "a replacement that dies before it has finished cannot be replaced",
    rule: "R32",
    foundBy: "all",
    seed: 43,
    patches: [
      {
        file: "cluster/changes/membership-change.ts",
        from: "(replaces !== undefined && topology.fenced.includes(member.storeId))",
        to: "false",
      },
    ],
  },
  {
    name: "fencing by the epoch of the whole document only",
    rule: "R31",
    foundBy: "topology",
    patches: [
      {
        file: APPLIER,
        from: "return [...topology.partitions.map(configurationOf), systemConfigurationOf(topology)];",
        to: "return [...topology.partitions.map((partition) => ({ ...configurationOf(partition), epoch: topology.epoch })), systemConfigurationOf(topology)];",
      },
    ],
  },
  {
    name: "replicas hear each other whatever configuration they have",
    rule: "R31",
    seed: 362,
    foundBy: "topology",
    patches: [{ file: NODE, from: "if (message.epoch === epoch) {", to: "if (message.epoch > 0) {" }],
  },
  {
    name: "the joint configuration is left out",
    rule: "R30",
    foundBy: "topology",
    patches: [
      {
        file: CHANGE,
        from: `return { ...partition, epoch: epoch + 1, phase: "joint" };`,
        to: "return stable(partition, next, target);",
      },
    ],
  },
  {
    name: "the next step follows before the last one is on disk in every quorum and was opened",
    rule: "R30",
    foundBy: "topology",
    patches: [
      {
        file: SCHEDULE,
        from: "(nodeId) => (persisted.get(nodeId)?.[partition] ?? 0) >= configuration.epoch,",
        to: "(nodeId) => (persisted.get(nodeId)?.[partition] ?? 0) >= 0,",
      },
      {
        file: SCHEDULE,
        from: "if ((opened.get(partition) ?? 0) < epoch) return",
        to: "if ((opened.get(partition) ?? 0) < 0) return",
      },
    ],
  },
  {
    name: "the old replicas drop their data while the move can still be cancelled",
    rule: "R30",
    foundBy: "topology",
    patches: [
      {
        file: TOPOLOGY,
        from: "    this.#options.onChange(topology, before);",
        to: `    const { self, store } = this.#options;
    for (const [partition, { phase, replicas, next }] of topology.partitions.entries()) {
      const goes = phase === "joint" && replicas.includes(self) && next?.includes(self) === false;
      if (goes) void store.write([{ family: partition, key: Uint8Array.of(0), end: Uint8Array.of(0xff) }], { sync: "always" });
    }
    this.#options.onChange(topology, before);`,
      },
    ],
  },
  {
    name: "learners vote",
    rule: "R30",
    foundBy: "topology",
    patches: [
      {
        file: CONFIGURATION,
        from: "voters: [replicas],\n        learners: next",
        to: "voters: [[...new Set([...replicas, ...next])]],\n        learners: next",
      },
    ],
  },
  {
    name: "voters stay where they are when zones change",
    rule: "R29",
    foundBy: "topology",
    patches: [
      {
        file: "cluster/changes/voters.ts",
        from: "inZone(candidate.zone) > 1)",
        to: "inZone(candidate.zone) > 9)",
      },
    ],
  },
  {
    name: "replicas may share a machine",
    rule: "S17",
    foundBy: "topology",
    patches: [
      {
        file: "ring/placement.ts",
        from: "machines.map((machine) => machines.indexOf(machine))",
        to: "machines.map((_, node) => node)",
      },
    ],
  },
  {
    name: "system voters may share a machine",
    rule: "S17",
    foundBy: "topology",
    patches: [
      {
        file: "ring/topology.ts",
        from: "({ machine }) => !voters.some((voter) => voter.machine === machine)",
        to: "(member) => !voters.includes(member)",
      },
      { file: "cluster/changes/voters.ts", from: "length > 1)", to: "length > 9)" },
    ],
  },
  {
    name: "a member that gets no partition never becomes active",
    rule: "R30",
    foundBy: "topology",
    patches: [
      {
        file: "cluster/changes/topology-change.ts",
        from: "&& !used.has(member.nodeId)",
        to: "&& used.size === 0",
      },
    ],
  },
  {
    name: "a node bootstraps without waiting for all expected nodes",
    rule: "R34",
    foundBy: "bootstrap",
    patches: [{ file: READINESS, from: "if (missing > 0) {", to: "if (missing > self.expect) {" }],
  },
];
