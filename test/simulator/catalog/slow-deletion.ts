/** Delays the steps of a table's deletion, as an unavailable partition or a large table would. */
import { pause } from "../../../core/pause.js";
import { nextBetween, type Random } from "../../../core/random.js";
import { decodeCommand } from "../../../database/commands/write-command.js";
import type { Partitions } from "../../../replication/partitions.js";
import type { SimulatedClock } from "../world/clock.js";

/** The probability that a command of each kind is delayed. */
const DELAYED: Readonly<Record<string, number>> = { close: 0.15, sweep: 0.4 };
/** Longer than DeleteTable waits (F7). */
const DELAY_MS = [2_000, 5_000] as const;

export function withSlowDeletion(partitions: Partitions, clock: SimulatedClock, random: Random): Partitions {
  return {
    partitionCount: partitions.partitionCount,
    read: (partition, request, options) => partitions.read(partition, request, options),
    write: async (partition, command, options) => {
      if (random.next() < (DELAYED[decodeCommand(command).kind] ?? 0))
        await pause(clock, nextBetween(random, ...DELAY_MS));
      return await partitions.write(partition, command, options);
    },
  };
}
