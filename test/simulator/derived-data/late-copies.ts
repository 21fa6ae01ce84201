/**
 * Wraps the partitions to inject two faults into background commands, which must be idempotent:
 * - Some commands arrive again after their outcome is known, as if a frozen node had held on to a request that the
 *   sender retried.
 * - All of a node's feed commands may fail for a few seconds, as if the targets had no majority.
 */
import { CoveyError } from "../../../core/errors.js";
import { nextBetween, type Random } from "../../../core/random.js";
import type { FeedCommand } from "../../../database/commands/feed-command.js";
import { decodeCommand } from "../../../database/commands/write-command.js";
import type { Partitions, ReadOptions, WriteOptions } from "../../../replication/partitions.js";
import type { SimulatedClock } from "../world/clock.js";

const REPEATED = 0.05;
const LATE_MS = 3_000;
const BLOCKED_SHARE = 0.3;
const BLOCKED_MS = 5_000;
const CLIENT_COMMANDS: ReadonlySet<string> = new Set(["put", "update", "delete", "transaction"]);

export class LateCopies implements Partitions {
  readonly partitionCount: number;
  readonly #partitions: Partitions;
  readonly #clock: SimulatedClock;
  readonly #random: Random;
  readonly #onFeed: (target: number, run: FeedCommand) => void;
  readonly #fail: (error: unknown) => void;
  /** When this node's feed commands start to fail, on the process's monotonic clock. Infinity if they never do. */
  readonly #blockedFromMs: number;

  constructor(options: {
    readonly partitions: Partitions;
    readonly clock: SimulatedClock;
    readonly random: Random;
    /** Called for every batch of index changes that is sent. */
    readonly onFeed: (target: number, run: FeedCommand) => void;
    readonly fail: (error: unknown) => void;
  }) {
    this.#partitions = options.partitions;
    this.partitionCount = options.partitions.partitionCount;
    this.#clock = options.clock;
    this.#random = options.random;
    this.#onFeed = options.onFeed;
    this.#fail = options.fail;
    const isBlocked = options.random.next() < BLOCKED_SHARE;
    this.#blockedFromMs = isBlocked ? nextBetween(options.random, 0, 2 * BLOCKED_MS) : Infinity;
  }

  async write(partition: number, command: Uint8Array, options: WriteOptions): Promise<Uint8Array> {
    const decoded = decodeCommand(command);
    const { kind } = decoded;
    const blockedMs = this.#clock.monotonicMs() - this.#blockedFromMs;
    if (kind === "feed" && blockedMs > 0 && blockedMs < BLOCKED_MS)
      throw new CoveyError("ServiceUnavailable", "the target has no majority");
    if (kind === "feed") this.#onFeed(partition, decoded);
    if (!CLIENT_COMMANDS.has(kind) && this.#random.next() < REPEATED) {
      const copy = Uint8Array.from(command);
      this.#clock.after(nextBetween(this.#random, 0, LATE_MS), () => {
        this.#partitions.write(partition, copy, options).catch((error: unknown) => {
          if (!(error instanceof CoveyError)) this.#fail(error);
        });
      });
    }
    return await this.#partitions.write(partition, command, options);
  }

  async read(partition: number, request: Uint8Array, options: ReadOptions): Promise<Uint8Array> {
    return await this.#partitions.read(partition, request, options);
  }
}
