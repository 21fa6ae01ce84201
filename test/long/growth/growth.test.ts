/**
 * Goal: a cluster that release 0.2.0 made can grow. No acknowledged write is lost or doubled, the indexes and the stream are whole,
 * and a point in the middle of a split is restored exactly.
 * Method: three nodes of that release get 4 partitions and 1 GB. Under load, with a sink and PITR, they are upgraded one by one,
 * split to 8 partitions without faults, split to 16 with kills, and joined by two nodes with kills. ../README.md lists the parameters.
 */
import { setTimeout as delay } from "node:timers/promises";
import { afterAll, beforeAll, expect, it, onTestFinished } from "vitest";
import type { RouteOutput } from "../../../node/admin/api/routes.js";
import { TABLE } from "../../chaos/load/table.js";
import { enableRecovery, untilRestorable, useBackupCluster } from "../../end-to-end/backup/harness.js";
import { metricOf } from "../../end-to-end/support/metrics.js";
import { Program } from "../../end-to-end/support/program.js";
import { ask, isAtRest } from "../../end-to-end/support/topology-admin.js";
import { eventually, until, WAIT_MS } from "../../end-to-end/support/waiting.js";
import { MemberLoad } from "../../end-to-end/topology/member-load.js";
import { TemporaryDirectory } from "../../support/guard.js";
import { MAIN } from "../../support/local-nodes.js";
import { Receiver } from "../../support/receiver.js";
import { tableRequest } from "../../support/tables.js";
import { Ledger, LEDGER } from "../workloads/ledger.js";
import { say } from "../workloads/say.js";
import { buildRelease } from "../old-releases.js";
import { probeDuring } from "./probe.js";

type Topology = RouteOutput<"topology">;

const GIGABYTES = Number(process.env["TEST_MEGABYTES"] ?? 1_000) / 1_000;
/** The limit for a step whose time grows with the data. It only catches hangs. */
const STEP_MS = Math.round(WAIT_MS + GIGABYTES * 3_600_000);
const FOUNDERS = [0, 1, 2];

const programs = Array<string>(5).fill(MAIN);
let scratch: TemporaryDirectory;
beforeAll(async () => {
  scratch = new TemporaryDirectory("covey-release-");
  programs.fill(await buildRelease("0.2.0", scratch.path), 0, FOUNDERS.length);
});
afterAll(() => scratch.remove());
const cluster = useBackupCluster({
  count: programs.length,
  initialMembers: FOUNDERS.length,
  environment: { COVEY_PARTITIONS: "4" },
  program: (i) => programs[i]!,
});

it(
  "a cluster of release 0.2.0 is upgraded, split and grown under load",
  { timeout: 5 * STEP_MS },
  async () => {
    const { nodes, db } = cluster();
    say(`release 0.2.0 gets ${GIGABYTES} GB`);
    const ledger = new Ledger(db, GIGABYTES * 1e9);
    await ledger.fill();
    say("the first backup");
    await enableRecovery(db, LEDGER, STEP_MS);

    const endpoints = () => nodes.http.filter((_, i) => nodes.isRunning(i));
    const load = await MemberLoad.start({ endpoints, clients: 1, pauseFactor: 3 });
    const transactions = ledger.startTransactions();
    const receiver = await new Receiver().start();
    const sinkArgs = [
      "sink",
      "webhook",
      receiver.url,
      "--table",
      TABLE,
      "--nodes",
      nodes.grpc.slice(0, 3).join(),
    ];
    let sink = new Program(programs[0]!, sinkArgs);
    const restartSink = async (signal: "SIGTERM" | "SIGKILL"): Promise<void> => {
      sink.signal(signal);
      expect(await sink.ended, sink.errors).toBe(signal === "SIGTERM" ? 0 : null);
      sink = new Program(MAIN, sinkArgs);
    };
    onTestFinished(async () => {
      sink.signal("SIGKILL");
      await Promise.allSettled([load.stop(), transactions.stop(), receiver.stop()]);
    });
    const step = async <T>(name: string, work: () => Promise<T>): Promise<T> => {
      say(name);
      load.stats.beginStep(name);
      const result = await work();
      await transactions.more(20);
      return result;
    };

    await step("release 0.2.0", () => until("its sink delivers", () => receiver.requests.length > 0));
    for (const i of FOUNDERS) await step(`node-${i + 1} is upgraded`, () => upgrade(i));
    await restartSink("SIGTERM");
    await covey("upgrade finish --yes");
    await step("4 partitions become 8", splitWithoutFaults);
    const second = await step("8 become 16, with kills", () => splitWithKills(() => restartSink("SIGKILL")));
    await step("3 nodes become 5, with kills", growWithKills);
    await Promise.all([load.stop(), transactions.stop()]);
    say(`all nodes are killed\n${load.stats.table()}`);
    await nodes.stopAll("SIGKILL");
    await Promise.all(programs.map((_, i) => nodes.restart(i)));

    say(await load.check());
    say(await ledger.check());
    say(await eventually(() => load.checkWebhook(receiver.bodies)));
    // A sink is a client, and the restore would yield to it.
    sink.signal("SIGKILL");
    say(await ledger.checkRestore(second));
  },
);

async function upgrade(i: number): Promise<void> {
  const { nodes } = cluster();
  expect(await nodes.kill(i, "SIGTERM")).toBe("exit code 0");
  programs[i] = MAIN;
  await nodes.restart(i);
}

async function splitWithoutFaults(): Promise<void> {
  const { nodes, db } = cluster();
  await db.createTable(tableRequest("probes", "id:S"));
  const configs = FOUNDERS.map((i) => nodes.sdkConfig(i));
  say(`before the split: ${(await probeDuring(configs, "probes", (writer) => writer.more(100))).summary}`);
  const { errors, summary } = await probeDuring(configs, "probes", async () => {
    const fromMs = performance.now();
    const output = await covey("split --yes");
    const seconds = (performance.now() - fromMs) / 1_000;
    say(`the split took ${seconds.toFixed()} s, or ${(seconds / GIGABYTES).toFixed()} s per GB\n${output}`);
    expect(output).toContain("the cluster has 8 partitions");
  });
  say(`during the split: ${summary}`);
  expect.soft(errors).toEqual([]);
}

/** Kills a node during the copies, one between two cutovers and one after the last. Resolves to a Unix second between two cutovers. */
async function splitWithKills(killSink: () => Promise<void>): Promise<number> {
  const { nodes } = cluster();
  expect(await covey("split --yes --timeout 1ms", 2)).toContain("the split continues");
  // Only the node on duty knows what the split waits for. Small partitions may be copied between two polls.
  await untilAny(
    FOUNDERS,
    ({ split, partitions }) => /to copy/.test(split?.waitingFor ?? "") || partitions.length > 8,
  );
  await nodes.kill(1);
  nodes.launch(1);

  await untilAny([0, 2], ({ partitions }) => partitions.length > 8);
  await nodes.kill(0);
  await Promise.all([killSink(), nodes.untilReady(1)]);
  // The split waits for the dead node, while the clients go on.
  const second = await untilRestorable(cluster().db, LEDGER);
  await untilRestorable(cluster().db, LEDGER);
  const { length } = (await topologyAt(2)).partitions;
  expect(length).toBeLessThan(16);
  say(`the point to restore is at ${length} of 16 partitions`);
  await nodes.restart(0);

  await untilAny([0], ({ partitions }) => partitions.length === 16);
  const transfers = await metricOf(nodes.admin[0]!, "covey_transfers_begun_total");
  expect.soft(transfers, "whole partitions copied after a short outage").toBe(0);
  await nodes.kill(2);
  await nodes.restart(2);
  await untilAny([0], (view) => view.split === undefined && isAtRest(view, namesOf(3)));
  return second;
}

/** Kills a new node and then an old one while partitions move. */
async function growWithKills(): Promise<void> {
  const { nodes } = cluster();
  for (const [newcomer, victim] of [
    [3, 3],
    [4, 1],
  ] as const) {
    nodes.launch(newcomer);
    await untilAny([0], ({ members, progress }) => members.length > newcomer && progress.partitionsLeft > 0);
    await nodes.untilReady(newcomer);
    await nodes.kill(victim);
    say(
      `node-${victim + 1} is killed, with ${(await topologyAt(0)).progress.partitionsLeft} partitions to move`,
    );
    await nodes.restart(victim);
  }
  await untilAny([0], (view) => isAtRest(view, namesOf(5)));
  const shares = (await topologyAt(0)).members.map(({ partitions }) => partitions);
  expect(shares.toSorted((a, b) => a - b)).toEqual([9, 9, 10, 10, 10]);
}

const namesOf = (length: number): string[] => Array.from({ length }, (_, i) => `node-${i + 1}`);

const topologyAt = (i: number): Promise<Topology> => ask(cluster().nodes.admin[i]!, "/topology");

/** Waits until the topology of one of these nodes meets the condition. */
function untilAny(nodes: readonly number[], isSo: (topology: Topology) => boolean): Promise<void> {
  const poll = async (): Promise<boolean> => {
    // Slow steps need few polls, which take CPU from the nodes.
    await delay(GIGABYTES * 500);
    return (await Promise.all(nodes.map(topologyAt))).some(isSo);
  };
  return until(String(isSo), poll, STEP_MS);
}

/** Runs a command of this build, checks its exit code, and resolves to what it printed. */
function covey(command: string, exitCode = 0): Promise<string> {
  return Program.run(MAIN, [...command.split(" "), "--admin", cluster().nodes.admin[0]!], exitCode);
}
