/** Warms several servers up, and runs loads against them in alternating windows. */
import { randomInt } from "node:crypto";
import { alternatingWindows } from "../cluster/side-by-side.js";
import type { TrafficPerOperation } from "../cluster/traffic.js";
import type { Metered, Side } from "../cluster/window.js";
import { LoadProcess } from "../load/load-process.js";
import type { Access } from "../load/load.js";
import { CONNECTIONS, type BenchOptions, type Load } from "../options.js";
import { summarize, type Result } from "./summary.js";
import { warmUp, type WarmUp } from "./warm-up.js";

const ROUNDS = 12;
const WINDOW_MS = 700;
const RATE_WINDOW_MS = 2_000;
/** A new process gets cheaper slowly and for long, so it is watched for longer. Later loads share most of its code. */
const FIRST_WARM_UP = { windowMs: 2_000, span: 4 };
const LATER_WARM_UP = { windowMs: WINDOW_MS, span: 3 };

/** A server in a contest. Its CPU time stays 0 if it is unknown. */
export interface Rival extends Metered {
  readonly name: string;
  readonly httpAddresses: readonly string[];
  readonly grpcAddresses: readonly string[];
  /** Present only for etcd, which gets its own protocol whatever the load asks for. */
  readonly etcdAddresses?: readonly string[];
  /** The table for all loads. Omit for each load's own. */
  readonly table?: string;
  access?(): Promise<Access>;
  countTraffic?(): Promise<TrafficPerOperation>;
  stop(): Promise<void>;
}

export interface TimedLoad extends Load {
  /** Applies unless the command line gives a number. */
  readonly rounds?: number;
  readonly windowMs?: number;
}

/** Yields each load with its result. Rejects if an operation fails or a response is wrong. */
export async function* contest<L extends TimedLoad>(
  servers: readonly Rival[],
  loads: readonly L[],
  options: BenchOptions,
) {
  const clients = new Clients(servers, options);
  const warmUps = new Map<string, WarmUp[]>();
  try {
    for (const load of loads) {
      const { protocol, operation } = load;
      const key = protocol + operation;
      if (!warmUps.has(key)) {
        // Warm up at full load, because V8 optimizes by call count, not by elapsed time.
        const sides = await clients.sidesFor({ protocol, operation, connections: CONNECTIONS });
        const pace = warmUps.size === 0 ? FIRST_WARM_UP : LATER_WARM_UP;
        warmUps.set(key, await warmUp(sides, { ...pace, roundsMax: options.warmUpRounds }));
      }
      const rounds = options.rounds ?? load.rounds ?? ROUNDS;
      const result = await measure(await clients.sidesFor(load), { ...load, rounds }, warmUps.get(key)!);
      await clients.verify();
      yield { load, result };
    }
  } finally {
    await clients.stop();
  }
}

type RivalSide = Side & { readonly cluster: Rival };

async function measure(
  sides: readonly RivalSide[],
  load: TimedLoad & { readonly rounds: number },
  warmUps: readonly WarmUp[],
): Promise<Result> {
  const { rate, rounds, windowMs = rate === undefined ? WINDOW_MS : RATE_WINDOW_MS } = load;
  await alternatingWindows(sides, 1, WINDOW_MS / 2); // Wake the sides that have waited for the others.
  const counters = await Promise.all(sides.map(async ({ cluster }) => cluster.countTraffic?.()));
  const windows = await alternatingWindows(sides, rounds, windowMs);
  const traffic = await Promise.all(
    windows.map(async (own, i) => counters[i]?.(own.reduce((sum, window) => sum + window.operations, 0))),
  );
  return {
    ...load,
    servers: summarize(windows).map((summary, i) => ({
      name: sides[i]!.cluster.name,
      warmUp: warmUps[i]!,
      ...summary,
      // The disk counts the writes of all processes, so they are known only for a server that runs alone.
      ...(traffic[i] && { traffic: { ...traffic[i], ...(sides.length > 1 && { diskBytes: NaN }) } }),
    })),
  };
}

/** One load generator for each server. They are kept as long as only the rate changes, because they need warming too. */
class Clients {
  readonly #servers: readonly Rival[];
  readonly #options: BenchOptions;
  readonly #processes: LoadProcess[] = [];
  #key = "";

  constructor(servers: readonly Rival[], options: BenchOptions) {
    this.#servers = servers;
    this.#options = options;
  }

  async sidesFor(load: Load): Promise<RivalSide[]> {
    const key = `${load.protocol} ${load.operation} ${load.connections}`;
    if (key !== this.#key) await this.#restart(load);
    this.#key = key;
    return this.#processes.map((client, i) => ({
      cluster: this.#servers[i]!,
      load: { run: (forMs) => client.run(forMs, load.rate) },
    }));
  }

  async verify(): Promise<void> {
    await Promise.all(this.#processes.map((client) => client.verify()));
  }

  async stop(): Promise<void> {
    for (const client of this.#processes.splice(0)) await client.stop();
  }

  async #restart({ protocol, operation, connections }: Load): Promise<void> {
    await this.stop();
    const { items, keys } = this.#options;
    // Use a new seed. Repeating earlier keys would make every read a cache hit.
    const workload = { operation, workers: connections, items, keys, seed: randomInt(2 ** 31) };
    for (const server of this.#servers) {
      const { httpAddresses, grpcAddresses, etcdAddresses, table } = server;
      const addresses = etcdAddresses ?? (protocol === "http" ? httpAddresses : grpcAddresses);
      const load = {
        ...workload,
        ...(await server.access?.()),
        ...(table !== undefined && { table }),
        addresses,
      };
      this.#processes.push(await LoadProcess.start(etcdAddresses ? "etcd" : protocol, load));
    }
  }
}
