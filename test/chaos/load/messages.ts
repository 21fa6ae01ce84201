/** Messages between a run and its client process. */
import type { Access } from "../../support/signed-fetch.js";
import type { SlowWrite } from "./record.js";
import type { WorkloadOptions } from "./workload.js";

export interface LoadOptions extends WorkloadOptions {
  /** If given, a webhook sink runs with these flags, and its deliveries are checked. */
  readonly sinkFlags?: readonly string[];
}

/** The process's only argument, as JSON. */
export interface LoadSettings extends LoadOptions {
  readonly http: readonly string[];
  readonly grpc: readonly string[];
  readonly access: Access | undefined;
}

/** Stats for one second. Latencies cover only successful operations. */
export interface SecondStats {
  readonly atMs: number;
  readonly ok: number;
  readonly failed: number;
  readonly unknown: number;
  readonly medianMs: number;
  readonly p99Ms: number;
}

export interface LoadReport {
  readonly seconds: readonly SecondStats[];
  readonly slowWrites: readonly SlowWrite[];
  readonly byProtocol: Readonly<Record<string, number>>;
  /** Failure reasons and their counts. */
  readonly reasons: readonly (readonly [string, number])[];
  /** Summary of the checks that passed. Undefined if there was a violation. */
  readonly verdict?: readonly string[];
  readonly violation?: string;
}

/** `finish` stops the clients and runs all checks against the given nodes, which must be ready. */
export type ToLoad = { readonly kind: "finish"; readonly http: readonly string[] };

export type FromLoad =
  | { readonly kind: "started" }
  /** Reports the number of successful operations so far. */
  | { readonly kind: "progress"; readonly succeeded: number }
  | { readonly kind: "finished"; readonly report: LoadReport };
