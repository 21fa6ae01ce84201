/**
 * Tests `npm start` and `covey start` as a user runs them, with real processes and ports, including cleanup on exit.
 */
import { execFileSync } from "node:child_process";
import { createSocket } from "node:dgram";
import { once } from "node:events";
import { mkdtempSync, readdirSync, rmSync, statSync, writeFileSync } from "node:fs";
import { createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { CreateTableCommand, type CreateTableInput } from "@aws-sdk/client-dynamodb";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { MAIN } from "../../support/local-nodes.js";
import type { Placement } from "../../../cli/local-cluster/plan.js";
import { needs } from "../../harness/requirements.js";
import { freePlacement } from "../../support/free-placement.js";
import { tableRequest } from "../../support/tables.js";
import { createMessageTable, missing, putBySdk, sdkClient } from "../support/message-table.js";
import { metricOf } from "../support/metrics.js";
import { WAIT_MS } from "../support/waiting.js";
import { Program } from "../support/program.js";

const HOST = "127.0.0.1";
/** A table without the tag `covey:indexes`. With `npm start`, its index is synchronous anyway. */
const INDEXED_TABLE = tableRequest("indexed", "id:S", {
  globalIndexes: ["byText text:S - ALL"],
}) as CreateTableInput;

let directory: string;
let programs: Program[];
/** The first test has the default number of partitions. The others have few, which makes their nodes cheaper. */
let environment: Record<string, string>;

beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), "covey-start-"));
  programs = [];
  environment = { COVEY_PARTITIONS: "8" };
});

afterEach(async ({ task }) => {
  for (const program of programs) {
    program.signal("SIGKILL");
    await program.ended;
    if (task.result?.state === "fail") console.error(program.output, program.errors);
  }
  for (const pid of nodePids()) process.kill(pid, "SIGKILL");
  rmSync(directory, { recursive: true, force: true, maxRetries: 3 });
});

function run(file: string, args: readonly string[]): Program {
  const program = new Program(file, args, environment);
  programs.push(program);
  return program;
}

/** Equivalent to `npm start -- …`. */
function startCluster(placement: Placement, ...more: string[]): Program {
  const { data, httpPort, grpcPort, adminPort, gossipPort } = placement;
  return run("node/local-cluster.js", [
    ...["--data", data, "--http-port", `${httpPort}`, "--grpc-port", `${grpcPort}`],
    ...["--admin-port", `${adminPort}`, "--gossip-port", `${gossipPort}`, ...more],
  ]);
}

/** Returns the pids of the nodes whose data is in this test's directory. */
function nodePids(): number[] {
  const lines = execFileSync("ps", ["-eo", "pid,args"], { encoding: "utf8" }).split("\n");
  return lines
    .filter((line) => line.includes(` start --data ${directory}/`))
    .map((line) => parseInt(line, 10));
}

async function expectOneLine(program: Program, line: RegExp): Promise<void> {
  expect(await program.ended).toBe(1);
  expect(program.errors).toMatch(line);
  expect(program.errors.trimEnd().split("\n")).toHaveLength(1);
  expect(program.output).not.toContain("covey ready");
  expect(nodePids()).toEqual([]);
}

describe("npm start", needs("ps"), () => {
  it("runs three nodes until Ctrl-C or SIGTERM, leaves no process, and finds its data again", async () => {
    environment = {};
    const placement = await freePlacement(join(directory, "data"), 3);
    const endpoints = [0, 1, 2].map((i) => `http://${HOST}:${placement.httpPort + i}`);
    const first = startCluster(placement);
    await first.shown(/^covey ready/);
    expect(nodePids()).toHaveLength(3);
    for (const endpoint of endpoints) expect(first.output).toContain(endpoint);
    const [, secretFile] = /the cluster secret is in (.*);/.exec(first.output)!;
    expect(statSync(secretFile!).mode & 0o777).toBe(0o600);
    await createMessageTable(endpoints[0]!, "messages");
    const client = sdkClient(endpoints[1]!);
    for (let i = 0; i < 20; i++) await putBySdk(client, "messages")(`${i}`);
    await client.send(new CreateTableCommand(INDEXED_TABLE));
    await putBySdk(client, "indexed")("0");
    expect(await metricOf(`http://${HOST}:${placement.adminPort + 1}`, "covey_index_waits_total")).toBe(1);
    first.signal("SIGINT");
    expect(await first.ended).toBe(0);
    expect(nodePids()).toEqual([]);

    const second = startCluster(placement);
    await second.shown(/^covey ready/);
    const ids = Array.from({ length: 20 }, (_, i) => `${i}`);
    expect(await missing(client, "messages", ids, { consistent: true })).toEqual([]);
    client.destroy();
    second.signal("SIGTERM");
    expect(await second.ended).toBe(0);
    expect(nodePids()).toEqual([]);

    const third = startCluster(placement, "--nodes", "2");
    await expectOneLine(third, /^covey: .* contains a cluster of 3 nodes and cannot be started with 2/);
  });

  it("with --secure and --sample provides the CA and credentials with which an SDK lists the sample tables (D2)", async () => {
    const placement = await freePlacement(join(directory, "data"), 1);
    const endpoint = `https://${HOST}:${placement.httpPort}`;
    const cluster = startCluster(placement, "--secure", "--nodes", "1", "--sample");
    await cluster.shown(new RegExp(`^covey ready.*${endpoint}`));
    expect(cluster.output).toContain(`covey console --admin https://${HOST}:${placement.adminPort}`);
    const exported = [...cluster.output.matchAll(/export (\w+)="(.*)"/g)].map(
      ([, name, value]) => [name!, value!] as const,
    );
    // The CA is passed to a single client, as docs/security/tls.md advises, and never exported to the whole shell.
    const [, caFile] = /--ca-bundle (".*")/.exec(cluster.output)!;
    expect(exported.map(([name]) => name)).toEqual([
      "AWS_SHARED_CREDENTIALS_FILE",
      "COVEY_CLUSTER_SECRET_FILE",
    ]);
    const script = `const ca = require("node:fs").readFileSync(${caFile});
      const requestHandler = { httpsAgent: { ca } };
      new (require("@aws-sdk/client-dynamodb").DynamoDB)({ endpoint: "${endpoint}", region: "local", requestHandler })
      .listTables().then(({ TableNames }) => console.log(TableNames))`;
    const options = { env: Object.fromEntries(exported), encoding: "utf8", stdio: "pipe" } as const;
    expect(execFileSync(process.execPath, ["-e", script], options)).toBe(
      "[ 'carts', 'chat', 'leaderboard', 'sessions' ]\n",
    );
  });

  it("grows with --nodes, keeps its data, and keeps the new nodes when the flag is later left out", async () => {
    const placement = await freePlacement(join(directory, "data"), 4);
    const first = startCluster(placement);
    await first.shown(/^covey ready/);
    await createMessageTable(`http://${HOST}:${placement.httpPort}`, "messages");
    const ids = Array.from({ length: 20 }, (_, i) => `${i}`);
    const client = sdkClient(`http://${HOST}:${placement.httpPort}`);
    for (const id of ids) await putBySdk(client, "messages")(id);
    client.destroy();
    first.signal("SIGINT");
    expect(await first.ended).toBe(0);

    const second = startCluster(placement, "--nodes", "4");
    await second.shown(/^growing from 3 to 4 nodes: node-4 will join/);
    await second.shown(/^all partitions have moved; replicas per node: .*node-4 6$/);
    second.signal("SIGINT");
    expect(await second.ended).toBe(0);

    const third = startCluster(placement);
    await third.shown(/^covey ready/);
    expect(nodePids()).toHaveLength(4);
    expect(third.output).not.toContain("growing");
    const last = sdkClient(`http://${HOST}:${placement.httpPort + 3}`);
    expect(await missing(last, "messages", ids, { consistent: true })).toEqual([]);
    last.destroy();
    third.signal("SIGINT");
    expect(await third.ended).toBe(0);
  });

  it.each([1, 5])("runs a cluster of size %i", async (count) => {
    const placement = await freePlacement(join(directory, "data"), count);
    const program = startCluster(placement, "--nodes", `${count}`);
    await program.shown(/^covey ready/);
    await createMessageTable(`http://${HOST}:${placement.httpPort}`, "messages");
    const last = sdkClient(`http://${HOST}:${placement.httpPort + count - 1}`);
    await putBySdk(last, "messages")("a");
    expect(await missing(last, "messages", ["a"], { consistent: true })).toEqual([]);
    last.destroy();
    program.signal("SIGINT");
    expect(await program.ended).toBe(0);
    expect(nodePids()).toEqual([]);
  });

  it("leaves no node running when it is killed", async () => {
    const program = startCluster(await freePlacement(join(directory, "data"), 3));
    await program.shown(/^covey ready/);
    expect(nodePids()).toHaveLength(3);
    program.signal("SIGKILL");
    await expect.poll(nodePids, { timeout: WAIT_MS }).toEqual([]);
  });

  it("says which port is in use, and which flag chooses another", async () => {
    const placement = await freePlacement(join(directory, "data"), 3);
    const server = createServer().listen(placement.grpcPort + 1, HOST);
    await once(server, "listening");
    try {
      await expectOneLine(
        startCluster(placement),
        new RegExp(
          `^covey: gRPC of node-2 cannot listen on ${HOST}:${placement.grpcPort + 1}: the port is in use; .*--grpc-port`,
        ),
      );
    } finally {
      server.close();
    }
    expect(readdirSync(directory)).toEqual([]);
  });

  it("refuses a path that cannot be a directory, and leaves a directory with unrelated files alone", async () => {
    const file = join(directory, "file");
    writeFileSync(file, "mine");
    const placement = await freePlacement(join(file, "data"), 3);
    await expectOneLine(
      startCluster(placement),
      /^covey: .* cannot be used: it is not a directory; .*--data/,
    );
    await expectOneLine(
      startCluster({ ...placement, data: directory }),
      /^covey: .* contains other files \("file"\): .*--data/,
    );
    expect(readdirSync(directory)).toEqual(["file"]);
  });

  it("refuses an unknown flag and an invalid value", async () => {
    await expectOneLine(run("node/local-cluster.js", ["--ports", "1"]), /^covey: unknown option '--ports'/);
    await expectOneLine(run("node/local-cluster.js", ["--nodes", "many"]), /^covey: .*--nodes.*whole number/);
  });
});

describe("covey start", needs("ps"), () => {
  const purposes = [
    { flag: "--http-port", port: "httpPort", purpose: "the DynamoDB endpoint" },
    { flag: "--grpc-port", port: "grpcPort", purpose: "the gRPC endpoint" },
    { flag: "--admin-port", port: "adminPort", purpose: "the admin port" },
    { flag: "--gossip-port", port: "gossipPort", purpose: "gossip" },
  ] as const;

  it.each(purposes)("says in one line that the port of $flag is in use", async ({ flag, port, purpose }) => {
    const placement = await freePlacement(join(directory, "data"), 1);
    const socket = createSocket("udp4").bind(placement[port], HOST);
    const server = createServer().listen(placement[port], HOST);
    await Promise.all([once(socket, "listening"), once(server, "listening")]);
    try {
      await expectOneLine(
        run(MAIN, [
          "start",
          ...["--data", placement.data],
          ...purposes.flatMap((each) => [each.flag, `${placement[each.port]}`]),
        ]),
        new RegExp(
          `^covey: ${purpose} cannot listen on ${HOST}:${placement[port]}: the port is in use; .*${flag}`,
        ),
      );
    } finally {
      server.close();
      socket.close();
    }
  });

  it("refuses the data directory of a running node", async () => {
    const placement = await freePlacement(directory, 1);
    const program = startCluster(placement, "--nodes", "1");
    await program.shown(/^covey ready/);
    const args = purposes.flatMap(({ flag }) => [flag, "0"]);
    const other = run(MAIN, ["start", "--data", join(directory, "node-1", "data"), ...args]);
    expect(await other.ended).toBe(1);
    expect(other.errors).toMatch(/^covey: another process has .* open$/m);
  });
});
