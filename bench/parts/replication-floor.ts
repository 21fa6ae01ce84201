/**
 * Measures the CPU cost of moderate load on three Node.js processes that only move bytes. The load is half reads and
 * half writes, and each write uses the same frames and journal writes as Covey. The result estimates how much of the
 * cost reported by `compare.js --rates` would remain even with leaner code. It is not a strict lower bound, because
 * larger batches would be cheaper.
 *
 * `node dist/bench/parts/replication-floor.js` prints the total CPU time per operation, ± two standard errors.
 */
import { fork, type Serializable } from "node:child_process";
import { randomInt } from "node:crypto";
import { once } from "node:events";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { V8_FLAGS } from "../../node/v8-flags.js";
import { meanAndError } from "../cluster/side-by-side.js";
import { withServers } from "../cluster/with-servers.js";
import type { Ports } from "../comparison/bare-node.js";
import { HttpConnection } from "../load/http-connection.js";
import { closedLoop, openLoop } from "../load/schedule.js";

const NODES = 3;
const RATES = [500, 1_500];
const CONNECTIONS = 32;
const WARM_UP = { workers: 8, forMs: 15_000 };
const WINDOW_MS = 2_000;
const ROUNDS = 10;
/** One write for each leader, and an equal number of reads. */
const REQUESTS = Array.from({ length: 2 * NODES }, (_, first) => Buffer.alloc(1_000, first));

async function startNode(number: number) {
  const directory = await mkdtemp(join(tmpdir(), "covey-bench-"));
  const program = fileURLToPath(new URL("../comparison/bare-node.js", import.meta.url));
  const child = fork(program, [String(number), directory], { execArgv: [...V8_FLAGS] });
  const reply = async <T>() => (await once(child, "message"))[0] as T;
  return {
    ports: await reply<Ports>(),
    ask<T>(request: Serializable): Promise<T> {
      child.send(request);
      return reply<T>();
    },
    async stop() {
      if (child.kill()) await once(child, "exit");
      await rm(directory, { recursive: true });
    },
  };
}

const starting = Array.from({ length: NODES }, (_, number) => startNode(number));
await withServers(starting, async (nodes) => {
  const ports = nodes.map((node) => node.ports);
  await Promise.all(nodes.map((node) => node.ask(ports)));
  const connections = await Promise.all(
    Array.from({ length: CONNECTIONS }, (_, i) =>
      HttpConnection.open(`127.0.0.1:${ports[i % NODES]!.client}`),
    ),
  );
  const perform = async (worker: number): Promise<boolean> => {
    await connections[worker]!.exchange(REQUESTS[randomInt(REQUESTS.length)]!);
    return true;
  };
  const cpuMicroseconds = async (): Promise<number> =>
    (await Promise.all(nodes.map((node) => node.ask<number>("cpu")))).reduce((sum, used) => sum + used);

  await closedLoop({ ...WARM_UP, perform });
  for (const rate of RATES) {
    const costs: number[] = [];
    for (let round = 0; round < ROUNDS; round++) {
      const before = await cpuMicroseconds();
      await openLoop({ workers: CONNECTIONS, forMs: WINDOW_MS, perform }, rate);
      costs.push(((await cpuMicroseconds()) - before) / ((rate * WINDOW_MS) / 1_000));
    }
    const { mean, error } = meanAndError(costs);
    console.log(`${rate}/s: ${mean.toFixed()} ± ${(2 * error).toFixed()} µs per operation`);
  }
  for (const connection of connections) connection.close();
});
