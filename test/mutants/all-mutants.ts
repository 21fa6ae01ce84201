import { BACKUP_MUTANTS } from "./backup-mutants.js";
import { BALANCING_MUTANTS } from "./balancing-mutants.js";
import { BARRIER_MUTANTS } from "./barrier-mutants.js";
import { BATCH_MUTANTS } from "./batch-mutants.js";
import { BULK_LOAD_MUTANTS } from "./bulk-load-mutants.js";
import { COMPACT_ITEM_MUTANTS } from "./compact-item-mutants.js";
import { DERIVED_DATA_MUTANTS } from "./derived-data-mutants.js";
import { CACHE_MUTANTS } from "./cache-mutants.js";
import { CAPACITY_MUTANTS } from "./capacity-mutants.js";
import { CATALOG_MUTANTS } from "./catalog-mutants.js";
import { GLOBAL_MUTANTS } from "./global-mutants.js";
import knownSeeds from "./known-seeds.json" with { type: "json" };
import { LOG_MUTANTS } from "./log-mutants.js";
import { LOSS_MUTANTS } from "./loss-mutants.js";
import knownTests from "./known-tests.json" with { type: "json" };
import type { Mutant } from "./mutant.js";
import { REQUEST_MUTANTS } from "./request-mutants.js";
import { SPLIT_MUTANTS } from "./split-mutants.js";
import { STORE_MUTANTS } from "./store-mutants.js";
import { SUBSCRIPTION_MUTANTS } from "./subscription-mutants.js";
import { SYNCHRONOUS_INDEX_MUTANTS } from "./synchronous-index-mutants.js";
import { TOPOLOGY_MUTANTS } from "./topology-mutants.js";
import { TRANSACTION_MUTANTS } from "./transaction-mutants.js";
import { TRANSFER_MUTANTS } from "./transfer-mutants.js";
import { VECTOR_MUTANTS } from "./vector-mutants.js";

export const KNOWN_SEEDS: Readonly<Record<string, number>> = knownSeeds;
export const KNOWN_TESTS: Readonly<Record<string, string>> = knownTests;

export const ALL_MUTANTS: readonly Mutant[] = [
  ...LOG_MUTANTS,
  ...REQUEST_MUTANTS,
  ...BARRIER_MUTANTS,
  ...STORE_MUTANTS,
  ...LOSS_MUTANTS,
  ...TRANSFER_MUTANTS,
  ...CACHE_MUTANTS,
  ...TOPOLOGY_MUTANTS,
  ...DERIVED_DATA_MUTANTS,
  ...SYNCHRONOUS_INDEX_MUTANTS,
  ...TRANSACTION_MUTANTS,
  ...CATALOG_MUTANTS,
  ...CAPACITY_MUTANTS,
  ...BACKUP_MUTANTS,
  ...SPLIT_MUTANTS,
  ...VECTOR_MUTANTS,
  ...GLOBAL_MUTANTS,
  ...BATCH_MUTANTS,
  ...BULK_LOAD_MUTANTS,
  ...COMPACT_ITEM_MUTANTS,
  ...SUBSCRIPTION_MUTANTS,
  ...BALANCING_MUTANTS,
].map((mutant) => ({ ...mutant, seed: KNOWN_SEEDS[mutant.name], test: KNOWN_TESTS[mutant.name] }));
