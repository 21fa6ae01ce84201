/** A cluster of etcd members with their default settings, on free local ports and in a temporary directory. Linux only. */
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { LOCAL_HOST, planNodes } from "../../cli/local-cluster/plan.js";
import { freePlacement } from "../../test/support/free-placement.js";
import { UsageError } from "../options.js";
import { cpuMicrosecondsOf } from "../profile/process-use.js";
import type { Rival } from "./contest.js";

const READY_TIMEOUT_MS = 60_000;
const POLL_MS = 100;

/** Returns a name such as "etcd 3.4.16". Throws UsageError if `program` cannot be run. */
function etcdName(program: string): string {
  try {
    return `etcd ${/Version: (\S+)/.exec(execFileSync(program, ["--version"], { encoding: "utf8" }))![1]}`;
  } catch (cause) {
    const advice =
      "install etcd (conda-forge has it), name it with --etcd PROGRAM, or use --parts ycsb1,sizing";
    throw new UsageError(`cannot run ${program}: ${advice}`, { cause });
  }
}

/** Resolves when every member is healthy. If one is not in time, stops them all and rejects. */
export async function startEtcd(program: string, count: number): Promise<Rival> {
  const name = etcdName(program);
  const directory = await mkdtemp(join(tmpdir(), "covey-bench-etcd-"));
  const members = planNodes(await freePlacement(directory, count), count).map((plan) => ({
    ...plan,
    client: `${LOCAL_HOST}:${plan.grpcPort}`,
    peer: `http://${LOCAL_HOST}:${plan.httpPort}`,
  }));
  const children = members.map(({ name, dataDirectory, client, peer }) => {
    const flags = [
      ...["--name", name, "--data-dir", dataDirectory],
      ...["--listen-client-urls", `http://${client}`, "--advertise-client-urls", `http://${client}`],
      ...["--listen-peer-urls", peer, "--initial-advertise-peer-urls", peer],
      ...["--initial-cluster", members.map((member) => `${member.name}=${member.peer}`).join(",")],
    ];
    return spawn(program, flags, { stdio: "ignore" });
  });
  const exits = children.map((child) => once(child, "exit"));
  const stop = async () => {
    for (const child of children) child.kill("SIGKILL");
    await Promise.all(exits);
    await rm(directory, { recursive: true, force: true });
  };
  try {
    await Promise.all(members.map(({ client }) => untilHealthy(client)));
  } catch (error) {
    await stop();
    throw error;
  }
  return {
    name,
    httpAddresses: [],
    grpcAddresses: [],
    etcdAddresses: members.map(({ client }) => client),
    cpuMicroseconds: () => Promise.resolve(cpuMicrosecondsOf(children.map((child) => child.pid!))),
    stop,
  };
}

async function untilHealthy(address: string): Promise<void> {
  const signal = AbortSignal.timeout(READY_TIMEOUT_MS);
  let cause: unknown;
  while (!signal.aborted) {
    try {
      if ((await fetch(`http://${address}/health`, { signal })).ok) return;
    } catch (error) {
      cause = error;
    }
    await sleep(POLL_MS);
  }
  throw new Error(`etcd at ${address} did not become healthy`, { cause });
}
