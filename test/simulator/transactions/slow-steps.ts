/**
 * Delays, drops or duplicates individual transaction steps between a coordinator and the partitions. Network faults
 * rarely have that effect, because they hit all steps on the same link.
 */
import { CoveyError, unknownOutcome } from "../../../core/errors.js";
import { nextBetween, nextInteger, type Random } from "../../../core/random.js";
import { decodeReadRequest } from "../../../database/commands/read-request.js";
import { decodeCommand } from "../../../database/commands/write-command.js";
import type { Partitions } from "../../../replication/partitions.js";
import type { SimulatedClock } from "../world/clock.js";
import type { World } from "../world/world.js";

/** Maximum time that a step stalls. It exceeds the timeout after which a prepare counts as abandoned (T8). */
const STALL_MS_MAX = 3_000;
const COPY_MS_MAX = 1_000;
/** A transaction with this token makes its coordinator hang before the decision, even after `heal`. */
export const UNDECIDED_TOKEN = "undecided";

export class SlowSteps {
  readonly #world: World;
  readonly #random: Random;
  /**
   * Fault probabilities. Each seed gets its own mix, because enabling all faults together would keep items locked
   * constantly.
   */
  readonly #shares: Readonly<Record<"lateRead" | "lateWrite" | "stalled" | "copied" | "lost", number>>;
  #isOn = true;

  constructor(world: World) {
    this.#world = world;
    this.#random = world.stream("slow steps");
    const sometimes = (share: number): number => (nextInteger(this.#random, 3) === 0 ? share : 0);
    this.#shares = {
      lateRead: 0.1 + sometimes(0.3),
      lateWrite: 0.05 + sometimes(0.25),
      stalled: sometimes(0.04),
      lost: sometimes(0.05),
      copied: sometimes(0.4),
    };
  }

  /** Stops injecting faults. Duplicates already in flight still arrive. */
  heal(): void {
    this.#isOn = false;
  }

  /** Wraps one node's partitions with these faults. */
  around(partitions: Partitions, clock: SimulatedClock): Partitions {
    const upTo = (ms: number): Promise<void> =>
      new Promise((resolve) => clock.after(nextBetween(this.#random, 0, ms), resolve));
    const { lateRead, lateWrite, stalled, copied, lost } = this.#shares;
    return {
      partitionCount: partitions.partitionCount,
      read: async (partition, request, options) => {
        const { kind } = decodeReadRequest(request);
        if ((kind === "inspect" || kind === "record") && this.#happens(lateRead)) await upTo(200);
        return await partitions.read(partition, request, options);
      },
      write: async (partition, bytes, options) => {
        const write = (): Promise<Uint8Array> => partitions.write(partition, bytes, options);
        const command = decodeCommand(bytes);
        // Leave single-entry transactions alone. They are ordinary client writes, whose delay is bounded by R11.
        if (command.kind !== "transaction" || command.step === "transact") return await write();
        if (this.#happens(copied))
          upTo(COPY_MS_MAX)
            .then(write)
            .catch((error: unknown) => {
              if (!(error instanceof CoveyError) && !clock.stopped) this.#world.fail(error);
            });
        if (this.#happens(lost)) {
          if (this.#happens(0.5)) await write();
          throw unknownOutcome(partition, "the request or its reply was lost");
        }
        if (command.token === UNDECIDED_TOKEN && command.step === "decide")
          return await new Promise(() => undefined);
        if (this.#happens(stalled)) await upTo(STALL_MS_MAX);
        else if (this.#happens(lateWrite)) await upTo(100);
        return await write();
      },
    };
  }

  #happens(share: number): boolean {
    return this.#isOn && this.#random.next() < share;
  }
}
