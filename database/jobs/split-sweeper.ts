/**
 * Finishes a split in each half: deletes the rows of the other half (L16). Before that, it repeats a cutover that the topology lists
 * and an unsafe recovery has lost (L19), and gives a lost child the rows that its parent still has (L22).
 */
import { childOf, firstDepthOf } from "../../core/partition-map.js";
import { REPEATABLE } from "../../replication/partitions.js";
import { encodeReadRequest } from "../commands/read-request.js";
import { decodeKeys } from "../commands/read-result.js";
import { decodeCutoverTime, type SplitCommand } from "../commands/split-commands.js";
import { BARRIER, encodeCommand } from "../commands/write-command.js";
import { SWEPT_ROWS } from "../replica/own-rows.js";
import { refillChild, type RefillOptions } from "./refill-child.js";
import { partitionTask, type Attempt, type Job, type JobContext, type Task } from "./runner/job.js";

export class SplitSweeper implements Job {
  readonly name = "split-sweep";
  readonly owner = "firstReplica";
  readonly pollMs = 500;
  readonly jitter = false;
  /** Unlimited, because one task may wait for a child that another must cut over again. A split bounds their number. */
  readonly concurrency = Infinity;
  readonly retry = "nextPoll";
  readonly #context: JobContext & RefillOptions;

  constructor(context: JobContext & RefillOptions) {
    this.#context = context;
  }

  find(): readonly Task[] {
    const { local, partitions } = this.#context;
    const { map } = partitions.current;
    const tasks: Task[] = [];
    for (const { partition, view } of local.localPartitions()) {
      const depth = map.depthOf(partition);
      if (view.range.depth < depth || (view.range.depth === depth && view.range.sweep !== "done"))
        tasks.push(partitionTask(partition));
    }
    return tasks;
  }

  async run({ partition }: Task, { step }: Attempt): Promise<void> {
    const { current: partitions, anyDepth } = this.#context.partitions;
    const { foundingCount } = partitions.map;
    const depth = partitions.map.depthOf(partition) - 1;
    const send = (splitStep: SplitCommand["step"]): Promise<Uint8Array> =>
      anyDepth.write(partition, encodeCommand({ kind: "split", step: splitStep, id: 0, depth }), REPEATABLE);
    if (depth >= firstDepthOf(foundingCount, partition)) {
      await send("repeatCutover");
      // Until the child is cut over and a majority of its replicas has a copy, the parent's rows may be the only ones.
      await partitions.write(childOf(foundingCount, partition, depth), BARRIER, REPEATABLE);
    } else if (decodeCutoverTime(await send("cancel")) === undefined) {
      // Canceling no split changes nothing, and tells whether the leader has the cutover. The local replica may be incomplete.
      await refillChild(partition, this.#context, step);
      await send("repeatCutover");
    }
    for (let gte: Uint8Array = SWEPT_ROWS[0].gte; gte.length > 0;)
      gte = await step(async () => {
        const request = encodeReadRequest({ kind: "otherHalf", gte });
        const found = decodeKeys(await partitions.read(partition, request, { consistency: "strong" }));
        const [keys, next] = [found.slice(0, -1), found.at(-1)!];
        const isLast = next.length === 0;
        if (keys.length > 0 || isLast)
          await partitions.write(partition, encodeCommand({ kind: "sweepHalf", keys, isLast }), REPEATABLE);
        return next;
      });
  }
}
