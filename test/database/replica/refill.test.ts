/** What a child that has started empty makes of its parent's rows (L22). */
import { beforeEach, expect, it } from "vitest";
import { RecordKind } from "../../../core/record-kind.js";
import { addressOfQueueKey } from "../../../database/records/derived-key.js";
import { decodeVersionRow } from "../../../database/records/version-record.js";
import { SWEPT_ROWS } from "../../../database/replica/own-rows.js";
import { refillWrite } from "../../../database/replica/refill.js";
import type { Effect, Row } from "../../../replication/machine.js";
import { WHOLE_RANGE } from "../../support/local-partitions.js";
import type { SingleNode } from "../../support/single-node.js";
import { US, withReplica } from "../global/two-regions.js";

const position = { recoveryEpoch: 7, index: 1 };

let node: SingleNode;
let rows: Row[];

beforeEach(async () => {
  node = (await withReplica()).node(US);
  const scans = [...node.partitions.localPartitions()].flatMap(({ view }) =>
    SWEPT_ROWS.map((range) => view.scan({ ...range, limit: 100 })),
  );
  // The rows that guard scans belong to no item.
  rows = (await Promise.all(scans)).flat().filter(({ key }) => key.length > 8);
});

function effectsAt(depth: number, stored: readonly Row[] = []): readonly Effect[] {
  const write = refillWrite({ kind: "refill", rows }, node.tables);
  const evaluation = write.evaluate({
    values: write.keys.map((key) => stored.find((row) => Buffer.compare(row.key, key) === 0)?.value),
    position,
    range: { ...WHOLE_RANGE, foundingCount: 1, partition: 1, depth },
    agreedMs: () => node.clock.wallMs(),
    lockOf: () => undefined,
  });
  return evaluation.kind === "write" ? evaluation.effects : [];
}

const ofKind = (kind: number, all: readonly Effect[]) => all.filter(({ key }) => key[0] === kind);

it("an item of a global table keeps its version, and is queued at a position of the child's log", () => {
  const effects = effectsAt(0);
  expect(ofKind(RecordKind.item, effects)).toEqual(ofKind(RecordKind.item, rows));
  const versionsIn = (all: readonly Effect[]) =>
    ofKind(RecordKind.version, all).map(({ value }) => decodeVersionRow(value!));
  expect(versionsIn(effects)).toEqual([{ ...versionsIn(rows)[0], position }]);
  expect(ofKind(RecordKind.queue, effects).map(({ key }) => addressOfQueueKey(key).position)).toEqual([
    position,
  ]);
});

it("a repeated command changes nothing, and neither does one that comes after the cutover", () => {
  expect(effectsAt(0, rows)).toEqual([]);
  expect(effectsAt(1)).toEqual([]);
});
