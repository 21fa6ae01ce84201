/** Mutants of the splitting of partitions. */
import { caughtBy, patch, type Mutant } from "./mutant.js";

const TWIN = "replication/partition/twin.ts";
const REPLICAS = "replication/open-replicas.ts";
const REPLICA = "replication/partition/partition-replica.ts";
const STEPS = "database/replica/split-write.ts";
const LOOKUP = "database/operations/streams/stream-lookup.ts";
const SHARDS = "database/replica/stream-read.ts";

const mutant = caughtBy("splits");

export const SPLIT_MUTANTS: readonly Mutant[] = [
  mutant(
    "L1",
    "a twin gets no effects once it is complete",
    patch(
      TWIN,
      "const kind = mutation.key[0];",
      "const kind = mutation.key[0];\nif (copy.isComplete && !isRangeKey(mutation.key)) return;",
    ),
    patch(TWIN, "import type { PartitionRange }", "import { isRangeKey, type PartitionRange }"),
  ),
  mutant("L1", "a twin gets the stream records too", patch(TWIN, "kind !== RecordKind.stream && ")),
  mutant(
    "L2",
    "rows are copied while the parent applies entries",
    patch(TWIN, "const { rows, bytes, left } = await", "pause.end();\nconst { rows, bytes, left } = await"),
    patch(TWIN, "if (pause.ended || !this.#isCurrent(copy))", "if (!this.#isCurrent(copy))"),
  ),
  mutant(
    "L3",
    "a twin outlives a cancel",
    patch(TWIN, "      batch.push(...emptying(copy.family));\n"),
    patch(TWIN, "[...emptying(copy.family), markOf(copy)]", "[markOf(copy)]"),
  ),
  mutant(
    "L3",
    "a twin outlives a transfer to its parent",
    patch(REPLICA, "#loseVote(): void {\n    this.twin.drop();", "#loseVote(): void {"),
  ),
  mutant(
    "L4",
    "a child begins without its parent's operations",
    patch(TWIN, "if (found.length === 0) continue;", "if (found.length >= 0) continue;"),
  ),
  mutant(
    "L5",
    "a child does not get its parent's decisions",
    patch(
      "database/replica/transaction-participant.ts",
      "// Only the decider",
      'if (record?.kind === "committed" && record.places.every(({ partition }) => partition !== decider) && decider >= this.#context.range.foundingCount) return undefined;\n    // Only the decider',
    ),
  ),
  mutant(
    "L6",
    "a twin does not get the change rows that were there before",
    patch(TWIN, "  { gte: Uint8Array.of(RecordKind.change), lt: Uint8Array.of(RecordKind.change + 1) },\n"),
  ),
  mutant(
    "L7",
    "a partition is cut over without twins",
    patch(STEPS, "?.twin.isReadyFor(id) === true", " !== undefined"),
    patch(
      "cluster/changes/split-schedule.ts",
      "partition === next && !awaited",
      "partition === next && twinsOf(next).some(({ twin }) => twin)",
    ),
  ),
  mutant("L8", "a partition is cut over while items are locked", patch(STEPS, "|| !isUnlocked ")),
  mutant(
    "L9",
    "a write is evaluated by a partition that has split",
    patch(
      "replication/partition/write-pipeline.ts",
      "if (depth !== undefined && isMoved(depth, range, consensus.configuration))",
      "if (false)",
    ),
  ),
  mutant(
    "L9",
    "a read is served by a partition that has split",
    patch(
      REPLICA,
      'isMoved(depth, this.range, this.consensus.configuration) ? { kind: "moved" } : result',
      "result",
    ),
  ),
  mutant(
    "L10",
    "a child without a twin starts empty",
    patch(REPLICAS, "read.complete && this.#isAfterLoss", "read.complete"),
    patch(REPLICAS, " || this.get(parentId)?.twin.mayBecome(child) === true"),
  ),
  mutant(
    "L11",
    "a partition is cut over before its outbox is delivered",
    patch(STEPS, "isForced || drain(range.partition)", "true"),
  ),
  mutant(
    "L12",
    "a closed shard goes on after the cutover",
    patch(SHARDS, "const end = range.cutovers[depth];", "const end = undefined;"),
  ),
  mutant(
    "L13",
    "a child is placed as if it were the first",
    patch(
      "cluster/changes/split-change.ts",
      "[...partitions.with(parent, configuration), configuration]",
      "[...partitions.with(parent, configuration), { ...partitions[0]!, epoch: configuration.epoch }]",
    ),
  ),
  mutant(
    "L14",
    "a store gets more families than its directory says",
    patch(
      "node/runtime/node-store.ts",
      "await this.#options.directory.recordFamilies(partitionCount);",
      "Object.defineProperty(this.#options.directory, 'families', { configurable: true, value: { ...this.#options.directory.families, partitionCount } });",
    ),
  ),
  mutant(
    "L15",
    "a half reads the rows of the other",
    patch(
      "database/replica/own-rows.ts",
      "if (range.depth === 0) return view;",
      "if (range.depth >= 0) return view;",
    ),
  ),
  mutant(
    "L15",
    "a Scan shows the rows of the other half",
    patch(
      "database/replica/own-rows.ts",
      "range.depth === 0 ? undefined :",
      "range.depth >= 0 ? undefined :",
    ),
  ),
  mutant(
    "L9",
    "a Scan with an old map reads a half as if it were the whole",
    patch("database/replica/local-reads.ts", "partitions !== this.#partitions.current", "false"),
  ),
  mutant(
    "L16",
    "a sweep leaves the statistics as they were",
    patch(STEPS, "const counted = statisticsKeyOf(key);", "const counted = undefined;"),
  ),
  mutant(
    "L17",
    "a canceled split ends without asking the partitions",
    patch(
      "cluster/changes/split-schedule.ts",
      'return { commands, change: { kind: "endSplit" }',
      'return { commands: [], change: { kind: "endSplit" }',
    ),
  ),
  mutant(
    "L18",
    "a session that assumes other partitions reads from any replica",
    patch(
      "replication/requests/client-requests.ts",
      "(session.partitionCount ?? foundingCount) !== all.length",
      "false",
    ),
  ),
  mutant(
    "L19",
    "a cutover that an unsafe recovery has lost is not repeated",
    patch(
      STEPS,
      'case "repeatCutover":\n        return this.#cutOver(command, context);',
      'case "repeatCutover":\n        return UNCHANGED;',
    ),
  ),
  mutant(
    "L19",
    "a child that is forked again takes its parent's prepares for its own",
    patch(
      "database/replica/transaction-participant.ts",
      "return range.depth > 0 &&",
      "return range.depth < 0 &&",
    ),
  ),
  mutant(
    "L19",
    "a recovery does not name a child that the topology lacks",
    patch("cluster/topology/recovery-view.ts", ", ...unrecorded]", "]"),
  ),
  mutant(
    "L19",
    "a recovery overlooks a cutover that is not applied yet",
    patch(
      "replication/partition/applied-state.ts",
      "Math.max(log.baseIndex, this.#appliedIndex)",
      "Infinity",
    ),
  ),
  mutant(
    "L19",
    "a child starts empty because of a recovery before its cutover",
    patch("replication/open-replicas.ts", "cutover.recoveryEpoch < recoveryEpoch", "true"),
  ),
  mutant(
    "L19",
    "a lost child starts on a node without its twin",
    patch("cluster/changes/unsafe-recovery.ts", "? -1 - states.get(nodeId)!.lastChild", "? load"),
  ),
  mutant(
    "L19",
    "a lost child keeps waiting for its transfer",
    patch("replication/open-replicas.ts", 'await store.write(emptying(family), { sync: "always" });'),
  ),
  mutant(
    "L19",
    "a recovery takes a child without a log for a copy",
    patch("cluster/changes/unsafe-recovery.ts", "lastIndex > 0 ||", "lastIndex >= 0 ||"),
  ),
  mutant(
    "L22",
    "a lost child is not refilled from its parent",
    patch("database/jobs/split-sweeper.ts", "await refillChild(partition, this.#context, step);"),
  ),
  mutant(
    "L22",
    "a parent sweeps before its lost child is refilled",
    patch("database/jobs/split-sweeper.ts", "partitions.write(childOf(", "anyDepth.write(childOf("),
  ),
  mutant(
    "L21",
    "a child's shard id has the time of its stream",
    patch(LOOKUP, "partitions.cutoverAtMs(child), stream", "stream"),
  ),
  mutant(
    "L21",
    "shard ids do not ascend in a stream that is newer than a cutover",
    patch(LOOKUP, "stream.createdAtMs + cutovers", "stream.createdAtMs"),
  ),
  mutant(
    "L21",
    "a cutover is recorded with a time before that of the last",
    patch(
      "cluster/changes/split-change.ts",
      "Math.max(cutoverAtMs, (cutoverTimes.at(-1) ?? 0) + 1)",
      "cutoverAtMs",
    ),
  ),
  mutant(
    "L21",
    "a page with records ends a shard",
    patch("database/operations/streams/get-records.ts", "last === undefined && page.isAtEnd", "page.isAtEnd"),
  ),
];
