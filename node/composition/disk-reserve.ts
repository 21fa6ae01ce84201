/** Watches whether the free space of this node's disk has fallen into its reserve (S31). */
import { singleFlight } from "../../core/async/single-flight.js";
import type { Clock } from "../../core/clock.js";
import type { DiskLevel } from "../../database/replica/disk-bound.js";
import type { Logger } from "../logging.js";
import type { DiskUsage } from "./node-load.js";

const CHECK_MS = 1_000;
/** Partitions grow slowly, and measuring all of them is not free. */
const MEASURE_MS = 30_000;
const DISK_SHARE_MAX = 0.25;
/** So that writes do not stop and resume with every compaction. */
const RESUME_FACTOR = 1.25;
/** Below this share of the reserve, even deletes must leave no record. */
const CRITICAL_SHARE = 1 / 3;
/** If less is left at once, something else has filled the disk. The node will stop, and the others can go on. */
const HOPELESS_BYTES = 8 * 1024 * 1024;

export interface DiskReserveOptions {
  readonly clock: Pick<Clock, "every" | "monotonicMs">;
  readonly logger: Pick<Logger, "info" | "warn" | "error">;
  /** The setting `diskReserveSize`. */
  readonly bytes: number;
  readonly usage: () => Promise<DiskUsage>;
  readonly largestReplicaBytes: () => Promise<number>;
  readonly onChange: (levels: Readonly<Record<DiskLevel, boolean>>) => void;
}

export class DiskReserve {
  readonly #options: DiskReserveOptions;
  #isFull = false;
  #isCritical = false;
  #isStopped = false;
  #largest = { bytes: 0, atMs: -Infinity };
  /** Never rejects. A stalled disk holds up one check, and no more are started. */
  readonly check = singleFlight(() =>
    this.#check().catch((err: unknown) => {
      if (!this.#isStopped) this.#options.logger.warn({ err }, "cannot measure the room on the disk");
    }),
  );

  constructor(options: DiskReserveOptions) {
    this.#options = options;
  }

  get isFull(): boolean {
    return this.#isFull;
  }

  /** Returns a function that stops it. */
  start(): () => void {
    void this.check();
    const cancel = this.#options.clock.every(CHECK_MS, () => void this.check());
    return () => {
      this.#isStopped = true;
      cancel();
    };
  }

  async #check(): Promise<void> {
    const { bytes, usage, logger, onChange } = this.#options;
    if (bytes === 0) return;
    const { diskBytes, diskBytesAvailable: freeBytes } = await usage();
    const factor = this.#isFull ? RESUME_FACTOR : 1;
    const reserveMax = diskBytes * DISK_SHARE_MAX;
    const reserveBytes =
      freeBytes >= reserveMax * factor
        ? reserveMax
        : Math.min(reserveMax, bytes + (await this.#compactionBytes()));
    const resumeBytes = Math.round(reserveBytes * RESUME_FACTOR);
    const isFull = freeBytes < reserveBytes * factor;
    const isCritical = freeBytes < reserveBytes * CRITICAL_SHARE * (this.#isCritical ? RESUME_FACTOR : 1);
    if ((isFull === this.#isFull && isCritical === this.#isCritical) || this.#isStopped) return;
    if (!this.#isFull && freeBytes < HOPELESS_BYTES) return;
    [this.#isFull, this.#isCritical] = [isFull, isCritical];
    const refused = isCritical ? "writes, and deletes that leave a record," : "writes other than deletes";
    if (isFull)
      logger.error({ freeBytes, resumeBytes }, `the disk is almost full, so ${refused} are refused`);
    else logger.info({ freeBytes }, "the disk has room again, so writes resume");
    onChange({ diskFull: isFull, diskCritical: isCritical });
  }

  /** The room that `Reclaimer` asks for before it compacts a partition. */
  async #compactionBytes(): Promise<number> {
    const atMs = this.#options.clock.monotonicMs();
    if (atMs >= this.#largest.atMs + MEASURE_MS)
      this.#largest = { atMs, bytes: await this.#options.largestReplicaBytes() };
    return 2 * this.#largest.bytes;
  }
}
