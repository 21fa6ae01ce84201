/** Mutants of global indexes, streams and expiry. Each breaks one of the rules X1 to X16, X21 or X22. */
import { caughtBy, patch, type Mutant } from "./mutant.js";

const ITEM_WRITE = "database/replica/item-write.ts";
const FEED_WRITE = "database/replica/feed-write.ts";
const CHANGES = "database/replica/apply-change.ts";
const FEEDER = "database/jobs/feed/feeder.ts";
const FEED_DRIVER = "database/jobs/feed/feed-driver.ts";
const SOURCE = "database/jobs/feed/source-feed.ts";
const SENDER = "database/jobs/feed/run-sender.ts";
const AGREED = "replication/agreed-time.ts";

const BOUND = "database/replica/outbox-bound.ts";
const SCHEMA_CHANGER = "database/jobs/indexes/schema-changer.ts";
const LIST = "database/replica/derived-list.ts";
const TABLE_REPAIR = "database/jobs/indexes/table-repair.ts";
const PIPELINE = "replication/partition/write-pipeline.ts";
const POSITIONS = "replication/partition/positions.ts";
const GET_RECORDS = "database/operations/streams/get-records.ts";

const mutant = caughtBy("derived");

export const DERIVED_DATA_MUTANTS: readonly Mutant[] = [
  mutant(
    "X1",
    "the leader's catalog says what a write feeds",
    patch(LIST, 'if (known.revision < list.revision) return "outdated";'),
    patch(LIST, "if (known.revision === list.revision) return", "if (known.revision >= 0) return"),
  ),
  mutant(
    "X2",
    "an index is filled before every partition has adopted it",
    patch(SCHEMA_CHANGER, "    await adoptEverywhere(this.#context.partitions, table);\n"),
  ),
  mutant(
    "X10",
    "an index is active before all of its rows have arrived",
    patch(SCHEMA_CHANGER, "backfill.untilDelivered(partitions.anyDepth, ...one)", "Promise.resolve()"),
  ),
  mutant(
    "X11",
    "positions repeat after an unsafe recovery",
    patch(
      PIPELINE,
      "{ recoveryEpoch: recoveryEpochOf(consensus.configuration), index }",
      "{ recoveryEpoch: 0, index }",
    ),
    patch(
      POSITIONS,
      "recoveryEpoch: index <= end ? recoveryEpoch : this.#recoveryEpoch",
      "recoveryEpoch: index <= end ? recoveryEpoch : 0",
    ),
  ),
  mutant(
    "X12",
    "a repair leaves rows of deleted indexes",
    patch(TABLE_REPAIR, "if (!progress.isScrub) await this.#restore();"),
  ),
  mutant("X12", "a repair does not fence", patch(TABLE_REPAIR, "      await this.#fence(index);\n")),
  mutant(
    "X12",
    "a repair does not backfill items without a row",
    patch(TABLE_REPAIR, "      await this.#forward(index);\n"),
  ),
  mutant(
    "X12",
    "a repair does not ask for rows without an item",
    patch(TABLE_REPAIR, "      await this.#backward(index);\n"),
  ),
  mutant(
    "X3",
    "changes are fed before they are committed",
    patch(
      PIPELINE,
      "    this.#overlay.add(index, effects);\n",
      `    this.#overlay.add(index, effects);
    (consensus.early ??= []).push(
      ...effects.filter(({ key, value }) => key[0] === 0x12 && value).map((row) => ({ ...row, index })),
    );\n`,
    ),
    patch(SOURCE, "added && this.#pageOfAdded(added)", "undefined"),
    patch(
      SOURCE,
      "    const { position } = replica;\n",
      `    const { consensus } = replica;
    const { recoveryEpoch, index: visible } = replica.position;
    const position = { recoveryEpoch, index: consensus.lastIndex };
    const early = (consensus.early ?? []).filter(({ index }) => index > Math.max(visible, after.index));\n`,
    ),
    patch(
      SOURCE,
      "const stored = await replica.view.scan({ gte, lt, limit });",
      `const known = outboxKeyAfter({ recoveryEpoch, index: visible });
      const stored = [...(await replica.view.scan({ gte, lt: known, limit })), ...early];`,
    ),
  ),
  mutant(
    "X5",
    "a target applies changes below the position it has reached",
    patch(FEED_WRITE, "if (comparePositions(upTo, fed[run]!) <= 0) return fed[run]!;"),
    patch(FEED_WRITE, "comparePositions(change.position, fed[run]!) > 0", "true"),
  ),
  mutant(
    "X4",
    "a command that ends inside an entry moves its target past that entry",
    patch(FEEDER, "justBefore(next.position)", "changes.at(-1)!.position"),
  ),
  mutant(
    "X5",
    "a command from the middle of an entry is skipped as old",
    patch(
      FEED_WRITE,
      "comparePositions(change.position, fed[run]!) > 0",
      "comparePositions(change.position, fed[run]!) > 0 && comparePositions(runs[run].upTo, fed[run]) > 0",
    ),
  ),
  mutant(
    "X4",
    "the next run is sent before the last one is acknowledged",
    patch(FEEDER, "lane.isInFlight = true;", "lane.queue = lane.queue.slice(count);"),
    patch(
      FEEDER,
      "runs.push({ target: lane.target,",
      "if (lane.queue.length > 0) runs.push({ target: lane.target,",
    ),
  ),
  mutant(
    "X4",
    "rows that were just applied overtake those that are being read",
    patch(SOURCE, "after = this.#isReading ? undefined : this.feeder", "after = this.feeder"),
  ),
  mutant(
    "X6",
    "changes are deleted once they are sent",
    patch(
      SOURCE,
      "this.#waits.sent(target);",
      "this.#waits.sent(target); this.feeder.acknowledged(target, run.upTo, 0);",
    ),
  ),
  mutant(
    "X6",
    "a range of the outbox is deleted although one of its rows waits",
    patch(FEEDER, "queue[0] === undefined ? loadedTo : justBefore(queue[0].position)", "loadedTo"),
  ),
  mutant(
    "X6",
    "a range of the outbox is deleted although one of its rows was skipped",
    patch(FEEDER, "queue[0] === undefined ? loadedTo :", "queue[0] === undefined ? undefined :"),
  ),
  mutant(
    "X22",
    "all runs of a command are compared with the position of the first source",
    patch(
      FEED_WRITE,
      "comparePositions(change.position, fed[run]!)",
      "comparePositions(change.position, fed[0])",
    ),
  ),
  mutant(
    "X22",
    "all sources of a command are told the position of the first",
    patch(SENDER, "applied[i]!", "applied[0]"),
  ),
  mutant(
    "X22",
    "only the first source hears that a shared command has failed",
    patch(SENDER, "for (const { source } of batch) source.failed", "source.failed"),
  ),
  mutant(
    "X22",
    "runs share a command although they assume different depths of its target",
    patch(SENDER, "source.targets.map.depthOf(target) * PARTITIONS_MAX + target", "target"),
  ),
  mutant(
    "X7",
    "only a leader feeds, and nobody sees to it that there is one",
    patch(FEED_DRIVER, "if (isStuck) await this.#wake(partition);"),
  ),
  mutant(
    "X7",
    "a node that proposes again does not feed what others have proposed meanwhile",
    patch(FEED_DRIVER, "else this.#drop(partition);"),
  ),
  mutant(
    "X8",
    "writes are taken however much waits in the outbox",
    patch(BOUND, "if (rowKey === undefined) return;", "if (rowKey !== null) return;"),
  ),
  mutant(
    "X9",
    "an index is filled from items without the writes to them that are under way",
    patch(
      "database/machine.ts",
      "evaluate: (context) => this.#splits",
      'isFill: command.kind === "backfill", evaluate: (context) => this.#splits',
    ),
    patch(
      PIPELINE,
      "const pending = this.#overlay.get(mapKey);\n      if (pending !== undefined) {",
      "const pending = command.isFill ? undefined : this.#overlay.get(mapKey);\n      if (pending !== undefined) {",
    ),
    patch(
      PIPELINE,
      "if (pending === undefined) return admitted.loaded[position];",
      "if (pending === undefined || command.isFill) return admitted.loaded[position];",
    ),
  ),
  mutant(
    "X14",
    "an empty page moves the iterator to the end that another replica has",
    patch(
      GET_RECORDS,
      "const next = last === undefined ? from : pointAfter(last.point);",
      'const end = last ?? (await read(from, limit, "strong")).records.at(-1);\n    const next = end === undefined ? from : pointAfter(end.point);',
    ),
  ),
  mutant(
    "X13",
    "a write that changes only bytes leaves a stream record",
    patch(CHANGES, "if (isSameItem(before?.item, after?.item)) return;"),
  ),
  mutant(
    "X15",
    "an item that has expired is deleted although its time was changed",
    patch(ITEM_WRITE, " &&\n      expirySecond(this.#old.item(), expiry.attribute) === second"),
  ),
  mutant(
    "X16",
    "the leader's clock decides what has expired",
    patch(
      AGREED,
      "const monotonicMs = this.#clock.monotonicMs();\n    const",
      "if (configuration.epoch > 0) return this.#clock.wallMs();\n    const monotonicMs = this.#clock.monotonicMs();\n    const",
    ),
  ),
  caughtBy("derived")(
    "X21",
    "items expire by clocks that have jumped",
    patch("database/reference-time.ts", "this.#options.stepDelayMs > 0 &&", "false &&"),
  ),
];
