/** Mutants of global indexes, streams and expiry. Each breaks one of the rules X1 to X16. */
import type { Mutant } from "./mutant.js";

const ITEM_WRITE = "database/replica/item-write.ts";
const FILL_WRITE = "database/replica/backfill-write.ts";
const FEED_WRITE = "database/replica/feed-write.ts";
const CHANGES = "database/replica/derived-changes.ts";
const FEEDER = "database/jobs/feed/feeder.ts";
const FEED_DRIVER = "database/jobs/feed/feed-driver.ts";
const SOURCE = "database/jobs/feed/source-feed.ts";
const AGREED = "replication/agreed-time.ts";

const BOUND = "database/replica/outbox-bound.ts";
const SCHEMA_CHANGER = "database/jobs/indexes/schema-changer.ts";
const LIST = "database/replica/derived-list.ts";
const TABLE_REPAIR = "database/jobs/indexes/table-repair.ts";
const PIPELINE = "replication/partition/write-pipeline.ts";
const POSITIONS = "replication/partition/positions.ts";
const GET_RECORDS = "database/operations/streams/get-records.ts";

const foundBy = "derived";

export const DERIVED_DATA_MUTANTS: readonly Mutant[] = [
  {
    name: "the leader's catalog says what a write feeds",
    rule: "X1",
    foundBy,
    patches: [
      { file: LIST, from: 'if (known.revision < list.revision) return "outdated";', to: "" },
      {
        file: LIST,
        from: "if (known.revision === list.revision) return",
        to: "if (known.revision >= 0) return",
      },
    ],
  },
  {
    name: "an index is filled before every partition has adopted it",
    rule: "X2",
    foundBy,
    patches: [
      { file: SCHEMA_CHANGER, from: "    await adoptEverywhere(this.#context.partitions, table);\n", to: "" },
    ],
  },
  {
    name: "an index is active before all of its rows have arrived",
    rule: "X10",
    foundBy,
    patches: [
      {
        file: SCHEMA_CHANGER,
        from: "      await this.#everywhere((partition) => backfill.untilDelivered(partition, done[partition]!));\n",
        to: "    done.length = 0;\n",
      },
    ],
  },
  {
    name: "positions repeat after an unsafe recovery",
    rule: "X11",
    foundBy,
    patches: [
      {
        file: PIPELINE,
        from: "{ recoveryEpoch: recoveryEpochOf(consensus.configuration), index }",
        to: "{ recoveryEpoch: 0, index }",
      },
      {
        file: POSITIONS,
        from: "recoveryEpoch: index <= end ? recoveryEpoch : this.#recoveryEpoch",
        to: "recoveryEpoch: index <= end ? recoveryEpoch : 0",
      },
    ],
  },
  {
    name: "a repair leaves rows of deleted indexes",
    rule: "X12",
    foundBy,
    patches: [{ file: TABLE_REPAIR, from: "if (!progress.isScrub) await this.#restore();", to: "" }],
  },
  {
    name: "a repair does not fence",
    rule: "X12",
    foundBy,
    patches: [{ file: TABLE_REPAIR, from: "      await this.#fence(index);\n", to: "" }],
  },
  {
    name: "a repair does not backfill items without a row",
    rule: "X12",
    seed: 81,
    foundBy,
    patches: [{ file: TABLE_REPAIR, from: "      await this.#forward(index);\n", to: "" }],
  },
  {
    name: "a repair does not ask for rows without an item",
    rule: "X12",
    foundBy,
    patches: [{ file: TABLE_REPAIR, from: "      await this.#backward(index);\n", to: "" }],
  },
  {
    name: "changes are fed before they are committed",
    rule: "X3",
    foundBy,
    patches: [
      {
        file: PIPELINE,
        from: "    this.#overlay.add(index, effects);\n",
        to: `    this.#overlay.add(index, effects);
    (consensus.early ??= []).push(
      ...effects.filter(({ key, value }) => key[0] === 0x12 && value).map((row) => ({ ...row, index })),
    );\n`,
      },
      { file: SOURCE, from: "added && this.#pageOfAdded(added)", to: "undefined" },
      {
        file: SOURCE,
        from: "    const { position } = replica;\n",
        to: `    const { consensus } = replica;
    const { recoveryEpoch, index: visible } = replica.position;
    const position = { recoveryEpoch, index: consensus.lastIndex };
    const early = (consensus.early ?? []).filter(({ index }) => index > Math.max(visible, after.index));\n`,
      },
      {
        file: SOURCE,
        from: "const stored = await replica.view.scan({ gte, lt, limit });",
        to: `const known = outboxPrefix(next({ recoveryEpoch, index: visible })).key();
      const stored = [...(await replica.view.scan({ gte, lt: known, limit })), ...early];`,
      },
    ],
  },
  {
    name: "a target applies changes below the position it has reached",
    rule: "X5",
    foundBy,
    patches: [
      { file: FEED_WRITE, from: "if (isOld) return", to: "if (false) return" },
      {
        file: FEED_WRITE,
        from: "index.changes.filter(({ position }) => comparePositions(position, fed) > 0)",
        to: "index.changes",
      },
    ],
  },
  {
    name: "a command that ends inside an entry moves its target past that entry",
    rule: "X4",
    foundBy,
    patches: [{ file: FEEDER, from: "justBefore(next.position)", to: "changes.at(-1)!.position" }],
  },
  {
    name: "a command from the middle of an entry is skipped as old",
    rule: "X5",
    foundBy,
    patches: [{ file: FEED_WRITE, from: "!changes.some(", to: "![].some(" }],
  },
  {
    name: "the next run is sent before the last one is acknowledged",
    rule: "X4",
    foundBy,
    patches: [{ file: FEEDER, from: "lane.isInFlight = true;", to: "lane.queue = lane.queue.slice(count);" }],
  },
  {
    name: "rows that were just applied overtake those that are being read",
    rule: "X4",
    foundBy,
    patches: [{ file: SOURCE, from: "this.#isReading ? undefined : this.feeder", to: "this.feeder" }],
  },
  {
    name: "changes are deleted once they are sent",
    rule: "X6",
    foundBy,
    patches: [
      {
        file: SOURCE,
        from: "      let applied = POSITION_NONE;",
        to: "      this.feeder.acknowledged(target, run.upTo, 0);\n      let applied = POSITION_NONE;",
      },
    ],
  },
  {
    name: "only a leader feeds, and nobody sees to it that there is one",
    rule: "X7",
    foundBy,
    patches: [{ file: FEED_DRIVER, from: "if (isStuck) await this.#wake(partition);", to: "" }],
  },
  {
    name: "a node that proposes again does not feed what others have proposed meanwhile",
    rule: "X7",
    foundBy,
    patches: [{ file: FEED_DRIVER, from: "else this.#drop(partition);", to: "" }],
  },
  {
    name: "writes are taken however much waits in the outbox",
    rule: "X8",
    foundBy,
    patches: [{ file: BOUND, from: "if (rowKey === undefined) return;", to: "if (rowKey !== null) return;" }],
  },
  {
    name: "an index is filled from items without the writes to them that are under way",
    rule: "X9",
    seed: 82,
    foundBy,
    patches: [
      { file: FILL_WRITE, from: "    keys,\n", to: "    keys,\n    isFill: true,\n" },
      {
        file: PIPELINE,
        from: "const pending = this.#overlay.get(mapKey);\n      if (pending !== undefined) {",
        to: "const pending = command.isFill ? undefined : this.#overlay.get(mapKey);\n      if (pending !== undefined) {",
      },
      {
        file: PIPELINE,
        from: "if (pending === undefined) return admitted.loaded[position];",
        to: "if (pending === undefined || command.isFill) return admitted.loaded[position];",
      },
    ],
  },
  {
    name: "an empty page moves the iterator to the end that another replica has",
    rule: "X14",
    foundBy,
    patches: [
      {
        file: GET_RECORDS,
        from: "const next = last === undefined ? from : pointAfter(last.point);",
        to: 'const end = last ?? (await read(from, limit, "strong")).records.at(-1);\n    const next = end === undefined ? from : pointAfter(end.point);',
      },
    ],
  },
  {
    name: "a write that changes only bytes leaves a stream record",
    rule: "X13",
    foundBy,
    patches: [
      {
        file: CHANGES,
        from: "if (before !== undefined && after !== undefined && sameValue({ M: before.item }, { M: after.item })) return;",
        to: "",
      },
    ],
  },
  {
    name: "an item that has expired is deleted although its time was changed",
    rule: "X15",
    foundBy,
    patches: [
      {
        file: ITEM_WRITE,
        from: "      expirySecond(this.#oldItem()!, expiry.attribute) === second &&\n",
        to: "",
      },
    ],
  },
  {
    name: "the leader's clock decides what has expired",
    rule: "X16",
    seed: 82,
    foundBy,
    patches: [
      {
        file: AGREED,
        from: "const monotonicMs = this.#clock.monotonicMs();\n    const",
        to: "if (configuration.epoch > 0) return this.#clock.wallMs();\n    const monotonicMs = this.#clock.monotonicMs();\n    const",
      },
    ],
  },
];
