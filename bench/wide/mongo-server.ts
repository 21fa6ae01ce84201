/** A MongoDB replica set that acknowledges a write once a majority has it in the journal. Linux only. */
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdir, mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { MongoClient } from "mongodb";
import { LOCAL_HOST, planNodes } from "../../cli/local-cluster/plan.js";
import { freePlacement } from "../../test/support/free-placement.js";
import { cpuMicrosecondsOf } from "../profile/process-use.js";
import { idOf, type Documents } from "./requests.js";
import type { Server } from "./server.js";
import type { Table } from "./tables.js";

const SET = "bench";

/** `program` is `mongod`. Rejects if it cannot be run. */
export async function startMongo(program: string, count: number): Promise<Server> {
  const version = /version v(\S+)/.exec(execFileSync(program, ["--version"], { encoding: "utf8" }))![1];
  const directory = await mkdtemp(join(tmpdir(), "covey-bench-mongo-"));
  const members = planNodes(await freePlacement(directory, count), count);
  await Promise.all(members.map(({ dataDirectory }) => mkdir(dataDirectory, { recursive: true })));
  const children = members.map(({ dataDirectory, httpPort }) => {
    const flags = ["--dbpath", dataDirectory, "--port", String(httpPort), "--bind_ip", LOCAL_HOST];
    return spawn(program, [...flags, "--replSet", SET, "--nounixsocket"], { stdio: "ignore" });
  });
  const exits = children.map((child) => once(child, "exit"));
  const hosts = members.map(({ httpPort }) => `${LOCAL_HOST}:${httpPort}`);
  const client = new MongoClient(`mongodb://${hosts.join(",")}/?replicaSet=${SET}&w=majority&journal=true`);
  const documentsOf = ({ name }: Table): Documents => client.db(SET).collection(name);
  const stop = async (): Promise<void> => {
    await client.close();
    for (const child of children) child.kill("SIGKILL");
    await Promise.all(exits);
    await rm(directory, { recursive: true, force: true });
  };
  try {
    await initiate(hosts);
    await client.connect();
  } catch (error) {
    await stop();
    throw error;
  }
  let requests = 0;
  return {
    name: `MongoDB ${version}`,
    serves: (request) => request.mongo !== undefined && request.table.feature === undefined,
    async fill(table) {
      const documents = documentsOf(table);
      await documents.createIndex({ pk: 1, sk: 1 });
      for (const attribute of table.globalIndexes ?? []) await documents.createIndex({ [attribute]: 1 });
      if (table.localIndex) await documents.createIndex({ pk: 1, [table.localIndex]: 1 });
      const items = Array.from({ length: table.items }, (_, i) => table.itemOf(i, 0));
      await documents.insertMany(items.map((item) => ({ ...idOf(item), ...item })));
    },
    open: async (request) => ({
      perform: async () => {
        await request.mongo!(documentsOf(request.table), ++requests, client);
      },
      close: () => undefined,
    }),
    cpuMicroseconds: async () => cpuMicrosecondsOf(children.map((child) => child.pid!)),
    stop,
  };
}

async function initiate(hosts: readonly string[]): Promise<void> {
  const clients = hosts.map((host) => new MongoClient(`mongodb://${host}/?directConnection=true`));
  try {
    await Promise.all(clients.map((client) => client.connect()));
    const members = hosts.map((host, i) => ({ _id: i, host }));
    await clients[0]!.db("admin").command({ replSetInitiate: { _id: SET, members } });
  } finally {
    await Promise.all(clients.map((client) => client.close()));
  }
}
