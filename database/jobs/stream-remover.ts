/** Removes a stream 24 hours after it was disabled: first its records in every partition, then its entry in the catalog. */
import { forEachPartition } from "../../replication/partitions.js";
import { encodeRetain, isRetainDone } from "../commands/retain-command.js";
import { STREAM_END } from "../records/stream-record.js";
import { STREAM_RETENTION_MS } from "../replica/retain-write.js";
import { derivedDataOf, removeStream, withDerivedData } from "../tables/derived-data.js";
import { tableTask, type Job, type JobContext, type TableTask } from "./runner/job.js";

interface StreamTask extends TableTask {
  readonly streamId: number;
  readonly disabledAtMs: number;
}

export class StreamRemover implements Job<StreamTask> {
  readonly name = "stream-removal";
  readonly owner = "firstReplica";
  readonly pollMs = 10 * 60_000;
  readonly concurrency = 1;
  readonly retry = "nextPoll";
  readonly #context: JobContext;

  constructor(context: JobContext) {
    this.#context = context;
  }

  find(): readonly StreamTask[] {
    const { partitions, tables, clock } = this.#context;
    return tables.withStreams().flatMap((table) =>
      derivedDataOf(table).streams.flatMap(({ id: streamId, disabledAtMs }) => {
        if (disabledAtMs === undefined || clock.wallMs() - disabledAtMs < STREAM_RETENTION_MS) return [];
        const task = tableTask(table, partitions);
        return { ...task, id: `stream ${streamId} of ${task.id}`, streamId, disabledAtMs };
      }),
    );
  }

  async run({ tableId, streamId, disabledAtMs }: StreamTask): Promise<void> {
    const { partitions, tables } = this.#context;
    const table = tables.byId(tableId);
    if (table === undefined || table.deletedAtMs !== undefined) return;
    const command = encodeRetain({
      kind: "retain",
      tableId,
      streamId,
      upTo: STREAM_END,
      newestMs: disabledAtMs,
      isWhole: true,
    });
    const results = await forEachPartition(partitions, 1, (partition, now) =>
      now.write(partition, command, {}),
    );
    // Stop if a partition says that it is too early to delete the records. The next poll tries again.
    if (![...results.values()].every(isRetainDone)) return;
    await tables.change(table.name, ({ table: current }) => {
      const derived = derivedDataOf(current);
      const isThere = current.id === tableId && derived.streams.some(({ id }) => id === streamId);
      return isThere ? withDerivedData(current, removeStream(derived, streamId)) : current;
    });
  }
}
