/** The RocksDB store in a node's data directory. */
import { removeSetAside, setAside, setForeignAside } from "../../storage/directory/corrupt-store.js";
import { systemFileSync } from "../../storage/directory/file-sync.js";
import { openRocksStore } from "../../storage/rocks/open-rocks-store.js";
import type { RocksStore } from "../../storage/rocks/rocks-store.js";
import type { StoreStats } from "../../storage/rocks/store-stats.js";
import type { Families } from "../../storage/store.js";
import { LatencyHistogram } from "../metrics/latency-histogram.js";
import type { StoreFiles } from "../runtime/platform.js";
import type { ProcessContext } from "./process-context.js";

type Context = Pick<ProcessContext, "config" | "directory" | "clock">;

export class RocksFiles implements StoreFiles {
  /** Latency of the store's log syncs. */
  readonly syncs = new LatencyHistogram();
  readonly #context: Context;
  readonly #openFilesMax: number;
  #store: RocksStore | undefined;

  /** See `openRocksStore` for `openFilesMax`. */
  constructor(context: Context, openFilesMax: number) {
    this.#context = context;
    this.#openFilesMax = openFilesMax;
  }

  /** Resolves to the store's statistics, or to undefined while no store is open. */
  async stats(): Promise<StoreStats | undefined> {
    return await this.#store?.stats();
  }

  async open(families: Families, onFailure: (cause: unknown) => void): Promise<RocksStore> {
    const { directory, config, clock } = this.#context;
    return (this.#store = await openRocksStore({
      directory: directory.storePath,
      ...families,
      clock,
      durability: config.durability,
      ballastBytes: config.ballastBytes,
      openFilesMax: this.#openFilesMax,
      onSync: (durationMs) => this.syncs.observeMs(durationMs),
      onFailure,
    }));
  }

  setCorruptAside(): Promise<void> {
    return setAside(this.#context.directory.storePath, systemFileSync);
  }

  removeCorrupt(): Promise<void> {
    return removeSetAside(this.#context.directory.storePath);
  }

  setForeignAside(): Promise<string> {
    const { storePath, bootCount } = this.#context.directory;
    return setForeignAside(storePath, bootCount, systemFileSync);
  }
}
