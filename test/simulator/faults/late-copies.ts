/**
 * Injects two faults into background commands, which must be idempotent:
 * - Some commands arrive again after their outcome is known, as if a frozen node had held on to a request that the
 *   sender retried.
 * - All of a node's feed commands may fail for a few seconds, as if the targets had no majority.
 */
import { CoveyError } from "../../../core/errors.js";
import { nextBetween } from "../../../core/random.js";
import { decodeCommand } from "../../../database/commands/write-command.js";
import type { Disturbance } from "../cluster.js";
import type { Run } from "../workload.js";
import type { SimulatedClock } from "../world/clock.js";

const REPEATED = 0.05;
const LATE_MS = 3_000;
const BLOCKED_SHARE = 0.3;
const BLOCKED_MS = 5_000;
const CLIENT_COMMANDS: ReadonlySet<string> = new Set(["put", "update", "delete", "transaction"]);

export function lateCopies(run: Run): Disturbance {
  const random = run.world.stream("late copies");
  return (partitions, clock) => {
    const blockedFromMs = random.next() < BLOCKED_SHARE ? nextBetween(random, 0, 2 * BLOCKED_MS) : Infinity;
    return {
      ...partitions,
      write: async (partition, command, options) => {
        const { kind } = decodeCommand(command);
        const blockedMs = clock.monotonicMs() - blockedFromMs;
        if (kind === "feed" && blockedMs > 0 && blockedMs < BLOCKED_MS && !run.nemesis.isHealed)
          throw new CoveyError("ServiceUnavailable", "the target has no majority");
        // A batch without an id would get a new one, and so be a second operation (R11).
        const isSentOnce =
          CLIENT_COMMANDS.has(kind) || (kind === "group" && options?.operationId === undefined);
        if (!isSentOnce && random.next() < REPEATED) {
          const copy = Uint8Array.from(command);
          sendLater(run, clock, nextBetween(random, 0, LATE_MS), () =>
            partitions.write(partition, copy, options),
          );
        }
        return await partitions.write(partition, command, options);
      },
    };
  };
}

/** Sends a copy of a command after `delayMs`. Nobody waits for its outcome. */
export function sendLater(
  { world }: Run,
  clock: SimulatedClock,
  delayMs: number,
  write: () => Promise<unknown>,
): void {
  clock.after(delayMs, () => {
    write().catch((error: unknown) => {
      if (!(error instanceof CoveyError) && !clock.stopped) world.fail(error);
    });
  });
}
