/** Messages between the benchmark and its load generator. Each command gets exactly one reply. */
import type { YcsbName } from "../ycsb/workloads.js";
import type { LoadOptions, LoadResult } from "./load.js";
import type { OperationName, Protocol } from "./operations.js";

/** YCSB's workloads run over `http` and `etcd`, and the other operations over `http` and `grpc`. PutItem runs over all. */
export type LoadProtocol = Protocol | "etcd";
export type LoadName = OperationName | YcsbName;

export type LoadCommand =
  | { readonly kind: "open"; readonly protocol: LoadProtocol; readonly options: LoadOptions<LoadName> }
  | { readonly kind: "run"; readonly forMs: number; readonly rate: number | undefined }
  | { readonly kind: "verify" };

export type LoadResponse =
  | { readonly kind: "opened" }
  | { readonly kind: "ran"; readonly result: LoadResult }
  | { readonly kind: "verified"; readonly items: number }
  | { readonly kind: "failed"; readonly message: string };
