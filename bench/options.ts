/** Command-line options for the cluster benchmarks. */
import { parseArgs } from "node:util";
import { ITEM_COUNT, ITEM_COUNT_MAX, ITEMS_PER_KEY } from "./load/items.js";
import { DISTRIBUTIONS, type Distribution } from "./load/keys.js";
import type { LoadName } from "./load/load-messages.js";
import { OPERATIONS, PROTOCOLS, type Protocol } from "./load/operations.js";
import { GROUP_RECORDS } from "./ycsb/records.js";
import { isYcsb, YCSB_NAMES } from "./ycsb/workloads.js";

const LOAD_NAMES = [...OPERATIONS, ...YCSB_NAMES];

export const USAGE = `npm run bench -- [--quick] [--nodes 1,3] [--protocols ${PROTOCOLS.join(",")}] [--operations ${LOAD_NAMES.join(",")}]
               [--connections 1,3,64] [--rates 500,1500] [--keys zipfian|uniform] [--items ${ITEM_COUNT}]
               [--secure] [--durability fsync|os] [--json FILE] [--profile DIRECTORY]`;

export const NODES_MAX = 32;
const CONNECTIONS_MAX = 1_000;
const RATE_MAX = 1_000_000;
const ROUNDS_MAX = 1_000;
export const CONNECTIONS = 64;
export const RATE_CONNECTIONS = 32;
/** Flags that only some of the programs accept. */
const SPECIAL_FLAGS = [
  "quick",
  "profile",
  "protocols",
  "with",
  "etcd",
  "rounds",
  "warm-up",
  "nodes",
  "parts",
  "endpoint",
  "endpoint-pids",
  "from",
  "docs",
] as const;
export const PARTS = ["put", "latency", "ycsb3", "ycsb1", "sizing"] as const;
export type Part = (typeof PARTS)[number];
const PROCESS_ID_MAX = 2 ** 22;
const DURABILITIES = ["fsync", "os"] as const;

export interface BenchOptions {
  /** Cluster sizes to measure. */
  readonly nodes: readonly number[];
  readonly protocols: readonly Protocol[];
  readonly operations: readonly LoadName[];
  /** Numbers of concurrent operations. Over HTTP, each uses its own connection. */
  readonly connections: readonly number[];
  /** Fixed rates, in operations per second. */
  readonly rates: readonly number[];
  /** The operations to run at the fixed rates. */
  readonly rateOperations: readonly LoadName[];
  readonly keys: Distribution;
  readonly items: number;
  /** Whether the nodes use TLS and verify signatures. They always encrypt at rest. */
  readonly isSecure: boolean;
  /** Number of windows that each server runs per load in a comparison. Omit for each load's default. */
  readonly rounds?: number;
  /** The most windows that a server gets to warm up for one operation. */
  readonly warmUpRounds: number;
  readonly parts: readonly Part[];
  /** The URL of another DynamoDB endpoint to compare with, and its processes on this machine. */
  readonly endpoint?: string;
  readonly endpointProcessIds: readonly number[];
  /** The `dist` folder to compare with. */
  readonly otherBuild?: string;
  readonly etcdProgram: string;
  /** Saved results to use instead of measuring. */
  readonly savedFile?: string;
  /** Whether to write the results to the documents. */
  readonly updatesDocs: boolean;
  readonly durability: (typeof DURABILITIES)[number];
  /**
   * Warm-up before the first load of each protocol. It is longer than `warmUpMs` because V8 takes a while to compile
   * the code of three nodes on two cores.
   */
  readonly firstWarmUpMs: number;
  readonly warmUpMs: number;
  readonly measureMs: number;
  readonly jsonFile?: string;
  /** Directory for the nodes' CPU profiles. Profiling is off if this is omitted. */
  readonly profileDirectory?: string;
}

/** One benchmark case. */
export interface Load {
  readonly protocol: Protocol;
  readonly operation: LoadName;
  readonly connections: number;
  /** Operations per second. Omit to run as fast as possible. */
  readonly rate?: number;
}

/** A cluster and its loads. */
export interface Setup {
  readonly nodes: number;
  /** Flags of `covey start`. */
  readonly flags: readonly string[];
  readonly loads: readonly Load[];
}

/** The flags and defaults specific to one benchmark program. */
interface Program {
  readonly flags: readonly (typeof SPECIAL_FLAGS)[number][];
  readonly defaults: { protocols: string; operations: string; items?: string; rates?: string };
}

const MAIN: Program = {
  flags: ["nodes", "quick", "profile", "protocols"],
  defaults: { protocols: "http,grpc", operations: "PutItem,GetItemEventual,GetItemStrong,Query" },
};

export class UsageError extends Error {}

/**
 * Parses `args`, which excludes the program name. Throws UsageError with a one-line message that names the bad flag.
 */
export function parseOptions(args: readonly string[], { flags, defaults }: Program = MAIN): BenchOptions {
  const given = parseFlags(args);
  const foreign = SPECIAL_FLAGS.find((flag) => flag in given && !flags.includes(flag));
  if (foreign !== undefined) throw new UsageError(`--${foreign} is not an option of this program`);
  const values = {
    connections: String(CONNECTIONS),
    nodes: "1,3",
    items: String(ITEM_COUNT),
    ...defaults,
    ...given,
  };
  const items = wholeNumber("--items", values.items, ITEM_COUNT_MAX);
  const operations = namesOf("--operations", values.operations, LOAD_NAMES);
  const protocols = namesOf("--protocols", values.protocols, PROTOCOLS);
  const hasYcsb = operations.some(isYcsb);
  const multiple = hasYcsb ? GROUP_RECORDS : ITEMS_PER_KEY;
  if (items % multiple !== 0) throw new UsageError(`--items: ${items} is not a multiple of ${multiple}`);
  if (hasYcsb && protocols.includes("grpc")) throw new UsageError("YCSB's workloads need --protocols http");
  const pids = values["endpoint-pids"];
  const hasOnlyRates = given.rates !== undefined && given.connections === undefined;
  return {
    nodes: wholeNumbers("--nodes", values.nodes, NODES_MAX),
    protocols,
    operations,
    connections: hasOnlyRates ? [] : wholeNumbers("--connections", values.connections, CONNECTIONS_MAX),
    rates: values.rates === undefined ? [] : wholeNumbers("--rates", values.rates, RATE_MAX),
    rateOperations: namesOf("--operations", (hasOnlyRates && given.operations) || "Mixed", LOAD_NAMES),
    keys: nameOf("--keys", values.keys, DISTRIBUTIONS),
    items,
    isSecure: values.secure,
    ...(values.rounds !== undefined && { rounds: wholeNumber("--rounds", values.rounds, ROUNDS_MAX) }),
    warmUpRounds: wholeNumber("--warm-up", values["warm-up"] ?? "20", ROUNDS_MAX),
    parts: values.parts === undefined ? PARTS : namesOf("--parts", values.parts, PARTS),
    ...(values.endpoint !== undefined && { endpoint: values.endpoint }),
    endpointProcessIds: pids === undefined ? [] : wholeNumbers("--endpoint-pids", pids, PROCESS_ID_MAX),
    etcdProgram: values.etcd ?? "etcd",
    updatesDocs: values.docs ?? false,
    ...(values.with !== undefined && { otherBuild: values.with }),
    ...(values.from !== undefined && { savedFile: values.from }),
    durability: nameOf("--durability", values.durability, DURABILITIES),
    firstWarmUpMs: values.quick ? 10_000 : 20_000,
    warmUpMs: values.quick ? 2_000 : 5_000,
    measureMs: values.quick ? 3_000 : 15_000,
    ...(values.json !== undefined && { jsonFile: values.json }),
    ...(values.profile !== undefined && { profileDirectory: values.profile }),
  };
}

/** Returns the loads to run for each number of nodes, in order. */
export function loadsOf(options: BenchOptions): Load[] {
  return options.protocols.flatMap((protocol) => [
    ...options.operations.flatMap((operation) =>
      options.connections.map((connections) => ({ protocol, operation, connections })),
    ),
    ...options.rateOperations.flatMap((operation) =>
      options.rates.map((rate) => ({ protocol, operation, connections: RATE_CONNECTIONS, rate })),
    ),
  ]);
}

/** Returns the clusters to start, one after another. GetItemUncached gets its own, with a cache for 1% of the default items. */
export function setupsOf(options: BenchOptions): Setup[] {
  const isUncached = ({ operation }: Load) => operation === "GetItemUncached";
  const loads = loadsOf(options);
  return options.nodes
    .flatMap((nodes) => [
      { nodes, flags: [], loads: loads.filter((load) => !isUncached(load)) },
      { nodes, flags: ["--cache-size", "512KiB"], loads: loads.filter(isUncached) },
    ])
    .filter((setup) => setup.loads.length > 0);
}

export function loadName({ operation, connections, rate }: Load): string {
  if (rate !== undefined) return `${operation}, ${rate}/s`;
  return `${operation}, ${connections} connection${connections === 1 ? "" : "s"}`;
}

function parseFlags(args: readonly string[]) {
  try {
    return parseArgs({
      args: [...args],
      options: {
        quick: { type: "boolean" },
        nodes: { type: "string" },
        protocols: { type: "string" },
        operations: { type: "string" },
        connections: { type: "string" },
        rates: { type: "string" },
        with: { type: "string" },
        rounds: { type: "string" },
        "warm-up": { type: "string" },
        parts: { type: "string" },
        endpoint: { type: "string" },
        "endpoint-pids": { type: "string" },
        from: { type: "string" },
        docs: { type: "boolean" },
        keys: { type: "string", default: "zipfian" },
        items: { type: "string" },
        etcd: { type: "string" },
        secure: { type: "boolean", default: false },
        durability: { type: "string", default: "fsync" },
        json: { type: "string" },
        profile: { type: "string" },
      },
    }).values;
  } catch (error) {
    throw new UsageError((error as Error).message, { cause: error });
  }
}

export function wholeNumbers(flag: string, text: string, max: number): number[] {
  return text.split(",").map((value) => wholeNumber(flag, value, max));
}

export function wholeNumber(flag: string, text: string, max: number): number {
  const value = /^\d+$/.test(text) ? Number(text) : 0;
  if (value < 1 || value > max)
    throw new UsageError(`${flag}: "${text}" is not a whole number from 1 to ${max}`);
  return value;
}

function namesOf<Name extends string>(flag: string, text: string, known: readonly Name[]): Name[] {
  return text.split(",").map((name) => nameOf(flag, name, known));
}

function nameOf<Name extends string>(flag: string, text: string, known: readonly Name[]): Name {
  const name = known.find((other) => other === text);
  if (name === undefined) throw new UsageError(`${flag}: "${text}" is not one of ${known.join(", ")}`);
  return name;
}
