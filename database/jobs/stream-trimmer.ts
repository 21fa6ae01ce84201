/**
 * Deletes stream records that are older than 24 hours. This node's clock only determines when a deletion is requested;
 * the partition itself checks that the records are old enough (see replica/retain-write.ts).
 */
import type { LocalPartition } from "../../replication/local-partitions.js";
import { encodeRetain } from "../commands/retain-command.js";
import { pointAfter } from "../records/stream-record.js";
import { STREAM_RETENTION_MS } from "../replica/retain-write.js";
import { findRecordAt, type TimedRecord } from "../replica/stream-read.js";
import { derivedDataOf } from "../tables/derived-data.js";
import { partitionTask, type Attempt, type Job, type JobContext, type Task } from "./runner/job.js";

/** A follower takes over trimming when records are overdue by this long. */
const TAKE_OVER_MS = 60 * 60_000;

interface OldRecords {
  readonly tableId: number;
  readonly streamId: number;
  readonly newest: TimedRecord;
}

export class StreamTrimmer implements Job {
  readonly name = "stream-trim";
  readonly owner = "leader";
  /** Infrequent, because each poll reads a row for every stream in every partition. */
  readonly pollMs = 10 * 60_000;
  readonly concurrency = 1;
  readonly retry = "nextPoll";
  readonly #context: JobContext;

  constructor(context: JobContext) {
    this.#context = context;
  }

  async find(signal: AbortSignal): Promise<readonly Task[]> {
    const { local, tables } = this.#context;
    if (tables.withStreams().length === 0) return [];
    const tasks: Task[] = [];
    for (const replica of local.localPartitions()) {
      if (signal.aborted) break;
      const overdue = replica.isProposing
        ? []
        : await this.#olderThan(STREAM_RETENTION_MS + TAKE_OVER_MS, replica);
      tasks.push({ ...partitionTask(replica.partition), isOverdue: overdue.length > 0 });
    }
    return tasks;
  }

  async run({ partition }: Task, { signal, deferFailure }: Attempt): Promise<void> {
    const { partitions, local } = this.#context;
    const replica = local.localPartition(partition);
    if (replica === undefined) return;
    for (const { tableId, streamId, newest } of await this.#olderThan(STREAM_RETENTION_MS, replica)) {
      if (signal.aborted) return;
      const command = encodeRetain({
        kind: "retain",
        tableId,
        streamId,
        // Trim to just after the newest deleted record, so that a consumer that has already read it sees no gap.
        upTo: pointAfter(newest.point),
        newestMs: newest.timeMs,
        isWhole: false,
      });
      await partitions.anyDepth.write(partition, command, {}).catch(deferFailure);
    }
  }

  /** Returns the streams that have records older than `ageMs`, or an empty list if the replica cannot be read. */
  async #olderThan(ageMs: number, replica: LocalPartition): Promise<readonly OldRecords[]> {
    const { tables, clock, time } = this.#context;
    const beforeMs = time.earliest(clock.wallMs()) - ageMs;
    const found: OldRecords[] = [];
    try {
      for (const table of tables.withStreams()) {
        for (const { id: streamId } of derivedDataOf(table).streams) {
          const { before } = await findRecordAt(replica.view, table.id, streamId, beforeMs);
          if (before !== undefined) found.push({ tableId: table.id, streamId, newest: before });
        }
      }
      return found;
    } catch (error) {
      replica.readFailed(error);
      return [];
    }
  }
}
