/** Starts the servers of a stage, and gives them all the same data. */
import { readFile } from "node:fs/promises";
import { resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { BenchCluster, FULL_SECURITY, OWN_BUILD } from "../cluster/bench-cluster.js";
import { countTraffic } from "../cluster/traffic.js";
import { putOverHttp } from "../load/http-table.js";
import { FIRST_REVISION, itemOf, TABLE, toWireItem } from "../load/items.js";
import type { BenchOptions, Load } from "../options.js";
import { EtcdStore } from "../ycsb/etcd-store.js";
import { randomFields, recordKeyOf } from "../ycsb/records.js";
import { isYcsb } from "../ycsb/workloads.js";
import type { Rival } from "./contest.js";
import { startDynalite } from "./dynalite-process.js";
import { openEndpoint, withTable } from "./endpoint.js";
import { startEtcd } from "./etcd-cluster.js";
import type { Stage } from "./plan.js";

/** This build comes first, and the stage's rival second. */
export function startRivals(stage: Stage, options: BenchOptions): Promise<Rival>[] {
  const { etcdProgram, otherBuild, endpoint, endpointProcessIds } = options;
  const own = startCovey("Covey", OWN_BUILD, stage);
  if (stage.rival === undefined) return [own];
  return [
    own,
    stage.rival === "etcd"
      ? startEtcd(etcdProgram, stage.nodes)
      : startDynalite().then((server) => withTable(server, TABLE)),
    ...(otherBuild === undefined ? [] : [startOtherBuild(otherBuild, stage)]),
    ...(endpoint === undefined ? [] : [openEndpoint(endpoint, endpointProcessIds, process.env)]),
  ];
}

export function coveyRival(name: string, cluster: BenchCluster): Rival {
  return {
    name,
    httpAddresses: cluster.httpAddresses,
    grpcAddresses: cluster.grpcAddresses,
    access: () => cluster.access(),
    cpuMicroseconds: () => cluster.cpuMicroseconds(),
    countTraffic: () => countTraffic(cluster),
    stop: () => cluster.stop(),
  };
}

/** Stores `count` of YCSB's records and `count` plain items, as far as the loads need them. Their keys never collide. */
export async function fill(server: Rival, loads: readonly Load[], count: number): Promise<void> {
  for (const isRecord of new Set(loads.map(({ operation }) => isYcsb(operation)))) {
    const item = (i: number) =>
      isRecord ? { ...recordKeyOf(i, count), ...randomFields() } : itemOf(i, FIRST_REVISION);
    if (server.etcdAddresses === undefined) {
      const target = { table: server.table ?? TABLE, ...(await server.access?.()) };
      await putOverHttp(server.httpAddresses, count, (i) => toWireItem(item(i)), target);
    } else {
      const store = new EtcdStore(server.etcdAddresses);
      await store.fill(count, item).finally(() => store.close());
    }
  }
}

async function startOtherBuild(folder: string, stage: Stage): Promise<Rival> {
  const build = pathToFileURL(`${resolve(folder)}/`);
  const { version } = JSON.parse(await readFile(new URL("../package.json", build), "utf8")) as {
    version: string;
  };
  return startCovey(`other build (${version})`, build, stage);
}

async function startCovey(name: string, build: URL, { nodes, isSecure }: Stage): Promise<Rival> {
  const security = isSecure ? FULL_SECURITY : undefined;
  return withTable(
    coveyRival(name, await BenchCluster.start({ nodes, nodeFlags: [], build, security })),
    TABLE,
  );
}
