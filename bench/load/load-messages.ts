/** Messages between the benchmark and its load generator. Each command gets exactly one reply. */
import type { LoadOptions, LoadResult } from "./load.js";
import type { Protocol } from "./operations.js";

export type LoadCommand =
  | { readonly kind: "open"; readonly protocol: Protocol; readonly options: LoadOptions }
  | { readonly kind: "run"; readonly forMs: number }
  | { readonly kind: "verify" };

export type LoadResponse =
  | { readonly kind: "opened" }
  | { readonly kind: "ran"; readonly result: LoadResult }
  | { readonly kind: "verified"; readonly items: number }
  | { readonly kind: "failed"; readonly message: string };
