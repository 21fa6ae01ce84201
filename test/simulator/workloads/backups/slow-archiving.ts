/** Delays single steps of rounds, bases and restores, so that they overlap with each other and with writes. */
import { nextBetween } from "../../../../core/random.js";
import { decodeReadRequest } from "../../../../database/commands/read-request.js";
import { decodeCommand } from "../../../../database/commands/write-command.js";
import type { Disturbance } from "../../cluster.js";
import { sendLater } from "../../faults/late-copies.js";
import type { Run } from "../../workload.js";

/** For each kind of step, the share that is delayed and the longest delay in milliseconds. */
const DELAYS: Readonly<Partial<Record<string, readonly [share: number, ms: number]>>> = {
  mark: [0.05, 1_000],
  adopt: [0.3, 2_000],
  clock: [0.02, 1_000],
  changes: [0.04, 2_500],
  items: [0.2, 600],
};
/** Every load is sent again within this time, which is often after its table has become ACTIVE (B17). */
const LOAD_COPY_MS = 5_000;

export function slowArchiving(run: Run): Disturbance {
  const random = run.world.stream("slow archiving");
  return (partitions, clock) => {
    const delay = async (kind: string): Promise<void> => {
      const [share, ms] = DELAYS[kind] ?? [0, 0];
      if (!run.nemesis.isHealed && random.next() < share) await clock.sleep(nextBetween(random, 0, ms));
    };
    return {
      read: async (partition, request, options) => {
        await delay(decodeReadRequest(request).kind);
        return await partitions.read(partition, request, options);
      },
      write: async (partition, command, options) => {
        const { kind } = decodeCommand(command);
        const write = (): Promise<Uint8Array> => partitions.write(partition, command, options);
        if (kind === "load") sendLater(run, clock, nextBetween(random, 0, LOAD_COPY_MS), write);
        await delay(kind);
        return await write();
      },
    };
  };
}
