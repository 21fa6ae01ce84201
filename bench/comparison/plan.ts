/** What each part of the published benchmark runs, and on which servers. */
import type { LoadName } from "../load/load-messages.js";
import type { Machine } from "../machine.js";
import { CONNECTIONS, UsageError, type BenchOptions, type Part } from "../options.js";
import { isYcsb, YCSB_NAMES } from "../ycsb/workloads.js";
import type { TimedLoad } from "./contest.js";
import type { Result } from "./summary.js";

const ROUNDS: Record<Part, number> = { put: 20, latency: 4, ycsb3: 5, ycsb1: 5, sizing: 5 };
const SIZING_OPERATIONS = ["PutItem", "GetItemEventual", "GetItemStrong", "Load"] as const;
/** Long enough for the windows together to include what RocksDB writes later. */
const SIZING_WINDOW_MS = 2_000;

/** A group of loads that run on the same servers, so that those start and warm up only once. */
export interface Stage extends Pick<BenchOptions, "keys" | "isSecure"> {
  readonly nodes: number;
  /** Without one, Covey runs alone, so that the disk's writes are its own. */
  readonly rival?: "etcd" | "dynalite";
  readonly loads: readonly (TimedLoad & { readonly part: Part })[];
}

/** The saved results of one part. */
export interface Run extends Pick<BenchOptions, "items" | "keys" | "durability" | "isSecure"> {
  readonly part: Part;
  readonly machine: Machine;
  readonly results: readonly Result[];
}

/** Throws UsageError if `operations` has others than YCSB's. */
export function stagesOf(options: BenchOptions): Stage[] {
  const { parts, operations, rates, keys, isSecure } = options;
  if (!operations.every(isYcsb)) throw new UsageError(`--operations: choose among ${YCSB_NAMES.join(", ")}`);
  const loadsIn = (part: Part, names: readonly LoadName[], variants: readonly Partial<TimedLoad>[]) => {
    if (!parts.includes(part)) return [];
    const usual = { part, protocol: "http", connections: CONNECTIONS, rounds: ROUNDS[part] } as const;
    return names.flatMap((operation) => variants.map((variant) => ({ ...usual, operation, ...variant })));
  };
  const full =
    options.connections.length > 0 ? options.connections.map((connections) => ({ connections })) : [{}];
  const paced = rates.toSorted((a, b) => a - b).map((rate) => ({ rate }));
  const replicated = [
    ...loadsIn("put", ["PutItem"], full),
    ...loadsIn("latency", ["PutItem"], paced),
    ...loadsIn("ycsb3", operations, full),
  ];
  const sizing = loadsIn("sizing", SIZING_OPERATIONS, [{ windowMs: SIZING_WINDOW_MS }]);
  const stages: Stage[] = [
    { nodes: 3, rival: "etcd", keys, isSecure, loads: replicated },
    { nodes: 1, rival: "dynalite", keys, isSecure, loads: loadsIn("ycsb1", operations, full) },
    { nodes: 3, keys: "uniform", isSecure: true, loads: sizing },
  ];
  return stages.filter(({ loads }) => loads.length > 0);
}
