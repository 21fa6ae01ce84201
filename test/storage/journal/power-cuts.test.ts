/**
 * Goal: verify rules J1 to J6 of ADR 0011. Method: run random writes, reads and checkpoints on a disk whose operations
 * complete in random order. After every step, cut the power on a copy, which must recover a prefix of the writes that
 * includes all durable ones.
 */
import assert from "node:assert/strict";
import { isDeepStrictEqual } from "node:util";
import { expect, it } from "vitest";
import { SeededRandom } from "../../../core/random.js";
import type { Mutation } from "../../../storage/store.js";
import { IS_LONG, SEED } from "../../harness/mode.js";
import { ModelDisk, recovered, rowsIn, withMutations, type Image, type Rows } from "./model-disk.js";

const SEEDS = IS_LONG ? 1_000 : 40;
const RUNS = 4;
const STEPS = 150;

it("the journal recovers every durable write after a power cut at any step of a random workload", async () => {
  let records = 0;
  for (let seed = SEED; seed < SEED + SEEDS; seed++) {
    let image: Image | undefined;
    for (let run = seed * RUNS; run < (seed + 1) * RUNS; run++) {
      const disk = new ModelDisk(run, image);
      image = await work(disk, new SeededRandom(run)).catch((cause: unknown) => {
        throw new Error(`seed ${seed}`, { cause });
      });
      records += disk.begun.journal;
    }
  }
  // Check that an average run wrote more records than the journal holds.
  expect(records / SEEDS / RUNS).toBeGreaterThan(8);
});

it("the journal does not falsely report lost writes after repeated power cuts during startup", async () => {
  const random = new SeededRandom(1);
  const steps = ["apply", "sync", "journal", "apply", "sync", "journal"] as const;
  let image: Image | undefined;
  for (let run = 1; run <= 10 * SEEDS; run++) {
    const disk = new ModelDisk(run, image);
    void disk.commit.write([], "durable").then(() => disk.commit.write([], "durable"));
    for (const kind of steps.slice(0, Math.floor(random.next() * (steps.length + 1)))) await disk.end(kind);
    image = recovered(disk.afterPowerCut());
  }
  expect(image?.database.sequence).toBeGreaterThan(SEEDS);
});

async function work(disk: ModelDisk, random: SeededRandom): Promise<Image> {
  const { commit } = disk;
  const below = (bound: number): number => Math.floor(random.next() * bound);
  const key = (): Buffer => Buffer.from(`${below(8)}`);
  const mutation = (): Mutation => {
    const dice = below(20);
    if (dice < 3) return { family: 0, key: key(), end: dice === 0 ? key() : undefined };
    return { family: 0, key: key(), value: Buffer.alloc(below(dice === 3 ? 9000 : 600), below(256)) };
  };
  /** Expected states, indexed by sequence number. */
  const states: Rows[] = [];
  states[commit.sequence] = disk.rows;
  let durable = commit.sequence;
  const reads: Promise<boolean>[] = [];
  /** A read must return a state that existed between its start and its end. */
  const check = <T>(read: Promise<T>, expected: (rows: Rows) => T): void => {
    const from = commit.sequence;
    reads.push(
      read.then((found) => states.slice(from).some((rows) => isDeepStrictEqual(found, expected(rows)))),
    );
  };

  for (let step = 0; step < STEPS; step++) {
    const dice = below(100);
    if (dice < 55) {
      const mutations = Array.from({ length: below(4) }, mutation);
      const sequence = states.push(withMutations(states.at(-1)!, mutations)) - 1;
      if (dice < 20) void commit.write(mutations, "visible");
      else void commit.write(mutations, "durable").then(() => (durable = Math.max(durable, sequence)));
    } else if (dice < 58) {
      commit.checkpointSoon();
    } else if (dice < 62) {
      const expected = states.at(-1);
      reads.push(commit.behind.atBarrier(() => isDeepStrictEqual(disk.rows, expected)));
    } else if (dice < 70) {
      const [gte, lt] = [key(), key()];
      check(commit.behind.get(0, gte), (rows) => rows.get(gte.toString()));
      check(commit.behind.getMany(0, [gte, lt]), (rows) =>
        [gte, lt].map((each) => rows.get(each.toString())),
      );
      check(commit.behind.scan(0, { gte, lt, limit: 9 }), (rows) => rowsIn(rows, { gte, lt }));
    }
    await disk.end((["journal", "journal", "journal", "apply", "sync"] as const)[below(5)]!);
    const { sequence, rows } = recovered(disk.afterPowerCut()).database;
    assert(sequence >= durable, "a durable write was lost");
    assert.deepEqual(rows, states[sequence]);
  }
  const image = recovered(disk.afterPowerCut());
  await disk.endAll();
  assert(!(await Promise.all(reads)).includes(false), "a read was wrong");
  return image;
}
