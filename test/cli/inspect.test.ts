/** Tests how `covey doctor` and `covey top` interpret the nodes' stats. */
import { existsSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { findingsOf, type HealthInput } from "../../cli/health/findings.js";
import { topLines, type Snapshot } from "../../cli/inspect/top-view.js";
import { healthOf } from "../../node/admin/api/summary.js";
import { backupStatus } from "../support/backup-status.js";
import { nodeDetails } from "../support/node-details.js";

type ClusterNode = Snapshot["nodes"][number];

const LOAD = {
  ...{ requestsPerSecond: 100, errorsPerSecond: 0, clientErrorsPerSecond: 50, throttlesPerSecond: 0 },
  overCapacityPerSecond: 0,
  ...{ cpu: 0.1, memoryBytes: 10, diskBytesUsed: 10 },
};
const TOPOLOGY = {
  clusterVersion: 1,
  members: [],
  replicationFactor: 3,
  warnings: [],
  partitions: Array(8).fill({ replicas: [] }),
  lostMajority: { systemGroup: false, partitions: [] },
  progress: { partitionsDone: 0, partitionsLeft: 0, bytesDone: 0, bytesLeft: 0, moves: [] },
};
const DOWN = { reachable: false, details: undefined, load: undefined, clockOffsetMs: undefined };

const HOT = [
  { partition: 7, isLeader: true, requestsPerSecond: 600, stepShare: 0.04 },
  { partition: 2, isLeader: true, requestsPerSecond: 500, stepShare: 0.03 },
  { partition: 4, isLeader: false, requestsPerSecond: 100, stepShare: 0.001 },
];

function busy(cpu: number, details: Partial<ClusterNode["details"]> = {}, requestsPerSecond = 100) {
  return {
    load: { ...LOAD, cpu, requestsPerSecond },
    details: nodeDetails({ uptimeMs: 60_000, ...details }),
  };
}

/** Three healthy nodes, with `changes` made to the last ones. */
function cluster(...changes: Partial<ClusterNode>[]) {
  const nodes = ["a", "b", "c"].map((name, i): ClusterNode => ({
    ...{
      nodeId: name,
      name,
      zone: name,
      machine: name,
      state: "alive",
      membership: "active",
      draining: false,
    },
    ...{
      adminAddress: "",
      replicas: 8,
      reachable: true,
      clockOffsetMs: 0,
      details: nodeDetails(),
      load: LOAD,
    },
    ...changes[2 - i],
  }));
  return { nodeId: "a", atMs: 0, nodes, total: LOAD };
}

function findingsFor(nodes: HealthInput["nodes"], topology: HealthInput["topology"]) {
  return findingsOf({
    nodes,
    topology,
    backups: backupStatus(),
    regions: { region: "east", nowMs: 0, tables: [] },
    subscriptions: { nowMs: 0, subscriptions: [] },
  });
}

describe("covey doctor", () => {
  const security = (changes: object) => ({
    details: nodeDetails({ security: { ...nodeDetails().security, ...changes } }),
  });

  it.each<[HealthInput["nodes"], RegExp]>([
    [cluster(), /^$/],
    [cluster(DOWN), /^problem nodes No reply from c\./],
    [cluster({ draining: true }), /^warning nodes c is draining/],
    [
      cluster({ details: nodeDetails({ waitingFor: "catching up" }) }),
      /^problem nodes c is not ready: catching up/,
    ],
    [
      cluster({ details: nodeDetails({ replicasWithoutVote: 2 }) }),
      /^warning nodes c is rebuilding 2 replicas/,
    ],
    [{ ...cluster(), total: { ...LOAD, errorsPerSecond: 5 } }, /^warning requests 5% of the requests fail/],
    [{ ...cluster(), total: { ...LOAD, throttlesPerSecond: 5 } }, /^warning requests .* are throttled/],
    [
      cluster({ clockOffsetMs: 9_000 }, { clockOffsetMs: 9_000 }),
      /^problem clocks The clock of a is 9 s behind/,
    ],
    [cluster({ load: { ...LOAD, diskBytesUsed: 80 } }), /^warning disks The disk of c is 80% full/],
    [
      cluster({ details: nodeDetails({ diskProblem: "the disk is almost full" }) }),
      /^problem disks .*Enlarge/,
    ],
    [
      cluster({ details: nodeDetails({ diskProblem: "the disk does not respond" }) }),
      /^problem disks .*NotResponding/,
    ],
    ...(
      [
        [
          { waiting: 0.9, throttled: 0, stolen: 0.1 },
          /^warning load c is short of CPU: it waits for a core for 90%/,
        ],
        [
          { waiting: 0.9, throttled: 0.6, stolen: 0 },
          /^warning load .*CPU limit stops it for 60%.*ShortOfCpu/,
        ],
        [{ waiting: 0, throttled: 0, stolen: 0.4 }, /^warning load .*hypervisor/],
      ] as const
    ).map(([cpuShortage, expected]): [ReturnType<typeof cluster>, RegExp] => [
      cluster({ details: nodeDetails({ cpuShortage, uptimeMs: 60_000 }) }),
      expected,
    ]),
    [cluster({ details: nodeDetails({ openFilesMax: 1_024 }) }), /^warning limits .*ulimit/],
    [cluster({ details: nodeDetails({ lacksVectorMemory: true }) }), /^warning limits .*Raise vectorMemory/],
    [cluster({ load: { ...LOAD, memoryBytes: 95 } }), /^problem limits .*memory/],
    [
      cluster({ details: nodeDetails({ version: "2.0.0" }) }),
      /^warning versions .*1.0.0 on a, b; 2.0.0 on c/,
    ],
    [
      cluster({ details: nodeDetails({ clusterVersions: { min: 1, max: 2, required: 2 } }) }),
      /^warning versions .*c can no longer go back/,
    ],
    [
      cluster(busy(0.31, { busiestReplicas: HOT }, 1_000)),
      /^warning load c is far busier .* 31%, .* 10%\. It leads 2 partitions \(2, 7\) with 1,100 requests\/s\. Find/,
    ],
    [cluster(busy(0.5, { busiestReplicas: HOT }), busy(0.3), busy(0.3)), /^warning load c .* It leads/],
    [cluster(busy(0.31, {}, 1_000)), /^warning load c .* Clients send it 1,000 requests/],
    [
      cluster(
        busy(0.9, {
          balancing: { waitingFor: "", hot: [{ partition: 7, nodeId: "c", cpu: 0.9, meanCpu: 0.4 }] },
        }),
      ),
      /^warning load Partition 7 alone keeps c busy, and would do the same .* 90%, .* 40%\. Find/,
    ],
    [cluster(busy(0.31)), /^warning load c .* neither/],
    [cluster(busy(0.5), busy(0.3), busy(0.3)), /^$/],
    [cluster(busy(0.1, { busiestReplicas: HOT }), busy(0.01), busy(0.01)), /^$/],
    [cluster(busy(0.9, { uptimeMs: 5_000 })), /^$/],
    [cluster({ zone: "a" }, { zone: "a" }), /^warning zones/],
    [cluster(security({ verifiesSignatures: false })), /^problem security Anyone who reaches c/],
    [
      cluster({ details: nodeDetails({ failingProviders: ["id.example"] }) }),
      /^warning security .*id.example/,
    ],
    [cluster(security({ usesTls: false })), /^problem security .*--tls/],
    [cluster(security({ encryptsAtRest: false })), /^warning security/],
    [cluster(security({ usesTls: false, isExposed: false })), /^$/],
  ])(
    "reports problems such as an unreachable node, clock skew or a full disk, and nothing on a healthy cluster (case %#)",
    (nodes, expected) => {
      const found = findingsFor(nodes, TOPOLOGY).filter(({ level }) => level !== "ok");
      const text = found
        .map(({ level, check, message, advice }) => `${level} ${check} ${message} ${advice}`)
        .join();
      expect(found.length).toBeLessThan(2);
      expect(text).toMatch(expected);
      for (const [path] of text.matchAll(/docs\S+md/g)) expect(existsSync(path), path).toBe(true);
    },
  );
});

it.each([
  [cluster(), [], "healthy", "All 3 nodes are up and all data is available."],
  [
    cluster(DOWN, { draining: true }),
    [],
    "degraded",
    "All data is available, but c is unreachable and b is draining.",
  ],
  [
    cluster(DOWN, DOWN),
    [1, 2],
    "unavailable",
    "Writes and strong reads fail in 2 of 8 partitions: b, c are unreachable.",
  ],
])(
  "the health summary rates a cluster healthy, degraded or unavailable, and says why in one sentence (case %#)",
  (nodes, partitions, level, sentence) => {
    expect(healthOf(nodes, { ...TOPOLOGY, lostMajority: { systemGroup: false, partitions } })).toEqual({
      level,
      sentence,
    });
  },
);

it("covey top fits the screen, lists unhealthy nodes first and prints no control characters", () => {
  const traffic = { table: "chat", partition: 1, readsPerSecond: 1_234.5, writesPerSecond: 0, share: 0.1 };
  const keys = [{ ...traffic, key: [{ name: "id", value: { S: "\x1b[2J\n" } }] }, ...Array(19).fill(traffic)];
  const nodes = cluster(DOWN);
  const units = { readUnitsPerSecond: 617, writeUnitsPerSecond: 0, throttledUnitsPerSecond: 2.5 };
  const hot = { perSecond: 1, unreachable: [], tables: [{ ...traffic, ...units }], partitions: [], keys };
  const lines = topLines({ ...nodes, health: healthOf(nodes, TOPOLOGY), partitionCount: 8, hot }, 16);
  expect(lines).toHaveLength(16);
  expect(lines[4]).toMatch(/^c +c +unreachable +- /);
  expect(lines[9]).toMatch(/^chat +1,235 +0 +10% +617 +0 +2.5$/);
  expect(lines[11]).toMatch(/^TABLE \(4 of 20\)/);
  expect(lines[12]).toMatch(/^chat +1,235 +0 +10% +1 +id=\\u001b\[2J\\n$/);
  expect(lines[13]).toContain("hidden: needs dynamodb:Scan");
  const insights = [{ ...keys[0], throttled: true }];
  expect(
    topLines({
      ...nodes,
      health: healthOf(nodes, TOPOLOGY),
      partitionCount: 8,
      hot: { ...hot, insights },
    }).at(-1),
  ).toMatch(/^chat +1,235 +0 +10% +throttled +id=\\u001b/);
});

it("covey top says that partitions without a leader are idle, unless a node may be the reason", () => {
  const hot = { perSecond: 0, unreachable: [], tables: [], partitions: [], keys: [] };
  const secondLine = (nodes: ReturnType<typeof cluster>, partitionCount: number) =>
    topLines({ ...nodes, health: healthOf(nodes, TOPOLOGY), partitionCount, hot })[1];
  const leaders = cluster().nodes.reduce((sum, { details }) => sum + details!.leaders, 0);
  expect(secondLine(cluster(), 64)).toBe(
    `${64 - leaders} of 64 partitions are idle, and will elect a leader at the next request.`,
  );
  expect(secondLine(cluster(), leaders)).toContain("requests/s");
  expect(secondLine(cluster(DOWN), 64)).toContain("requests/s");
});

describe("covey doctor, with three replicas", () => {
  const draining = { draining: true, details: nodeDetails({ waitingFor: "draining" }) };

  function reportOn(nodes: HealthInput["nodes"], check: string): string {
    const members = nodes.nodes.map((node) => ({ ...node, state: node.membership, votes: true }));
    const partitions = Array(8).fill({ phase: "stable", replicas: ["a", "b", "c"] });
    return findingsFor(nodes, { ...TOPOLOGY, members: members as never, partitions })
      .filter((finding) => finding.check === check)
      .map(({ level, message, advice = "" }) => `${level} ${message} ${advice}`)
      .join("\n");
  }

  it("does not vouch for a clock that has not been measured", () => {
    const clocksOf = (nodes: HealthInput["nodes"]) =>
      findingsFor(nodes, TOPOLOGY).find(({ check }) => check === "clocks")!.message;
    expect(clocksOf(cluster())).toBe("The clocks agree within 5 s.");
    expect(clocksOf(cluster({ clockOffsetMs: undefined }))).toMatch(/Not measured yet: c\.$/);
  });

  it("advises to stop a draining node only if that is safe", () => {
    expect(reportOn(cluster(draining), "nodes")).toContain("c is draining. Stop it");
    expect(reportOn(cluster(draining, DOWN), "nodes")).toMatch(
      /c is draining. Do not stop it: .* 8 of 8 .* b/,
    );
    expect(reportOn(cluster(draining, draining), "nodes")).not.toContain("Stop it");
    expect(reportOn(cluster({ ...draining, membership: "leaving" }), "nodes")).toContain(
      "Do not stop it: c is leaving",
    );
  });

  it("claims to survive the loss of a machine only while all nodes are in service", () => {
    expect(reportOn(cluster(), "replication")).toMatch(/^ok .* survive the loss of 1 machine/);
    for (const change of [DOWN, draining, { details: nodeDetails({ replicasWithoutVote: 1 }) }])
      expect(reportOn(cluster(change), "replication")).toMatch(
        /^warning .* cannot do without another machine/,
      );
  });

  it("does not take containers on one computer for machines", () => {
    const on = (kernelBootId: string, isExposed = true) => ({
      details: nodeDetails({ kernelBootId, security: { ...nodeDetails().security, isExposed } }),
    });
    expect(reportOn(cluster(on("x"), on("y"), on("z")), "replication")).toMatch(/^ok .* 1 machine/);
    expect(reportOn(cluster(on("x"), on("x"), on("z")), "replication")).toMatch(
      /^warning b, c .* share a computer/,
    );
    const local = on("x", false);
    expect(reportOn(cluster(local, local, local), "replication")).toMatch(
      /^ok .* 1 node, but not of the computer/,
    );
  });
});

it("covey doctor suggests splitting partitions if there are too few, and the health summary mentions a split in progress", () => {
  const findings = findingsFor(cluster(), { ...TOPOLOGY, splitAdvice: 'Run "covey split".' });
  expect(findings.find(({ message }) => message.includes('"covey split"'))?.level).toBe("warning");
  const split = { count: 16, isCanceled: false, waitingFor: "" };
  expect(healthOf(cluster(), { ...TOPOLOGY, split })).toEqual({
    level: "healthy",
    sentence: "All 3 nodes are up and all data is available; the partitions are being split into 16.",
  });
});

it("covey doctor says that a split cannot go on while a node is down", () => {
  const splitting = { ...TOPOLOGY, split: { count: 16, isCanceled: false, waitingFor: "" } };
  const about = (nodes: ReturnType<typeof cluster>) => JSON.stringify(findingsFor(nodes, splitting));
  expect(about(cluster(DOWN))).toContain("The split into 16 partitions needs every node.");
  expect(about(cluster())).not.toContain("needs every node");
});

it("covey top shows the time of partitions with their leader, and of principals", () => {
  const nodes = cluster(busy(0.5, { busiestReplicas: HOT }));
  const principals = [{ principal: "alice", stepShare: 0.3 }, { stepShare: 0.2 }];
  const hot = { perSecond: 0, unreachable: [], tables: [], partitions: [], keys: [], principals };
  const text = topLines({ ...nodes, health: healthOf(nodes, TOPOLOGY), partitionCount: 8, hot }).join("\n");
  expect(text).toMatch(/STEP TIME\n7 +c \(leader\) +600 +4%\n2 +c \(leader\) +500 +3%\n4 +c +100 +<1%\n/);
  expect(text).toMatch(/STEP TIME\nalice +30%\n\(hidden: needs iam:.* 20%$/);
});
