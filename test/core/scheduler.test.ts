/** The scheduler in virtual time (S23). A turn of the real event loop is a turn. */
import { setImmediate } from "node:timers/promises";
import { expect, it } from "vitest";
import { Scheduler, SLICE_MS, YIELDING_SLICE_MS, type TimeSlice } from "../../core/scheduler.js";
import { ManualClock } from "../support/manual-clock.js";

class Node {
  readonly clock = new ManualClock();
  readonly scheduler = new Scheduler(this.clock);
  /** Who ran each step. */
  readonly steps: string[] = [];

  /** Runs steps of `stepMs` each, as fast as the scheduler allows. */
  work(principal: string, stepMs: number, count = Infinity, name = principal): TimeSlice {
    const slice = this.scheduler.sliceOf(principal);
    const run = async (): Promise<void> => {
      for (let i = 0; i < count && !this.#isStopped; i++) {
        while (slice.isUsedUp) await slice.nextTurn();
        slice.measure(() => (this.steps.push(name), (this.clock.nowMs += stepMs)));
      }
    };
    void run();
    return slice;
  }

  #isStopped = false;

  /** Runs turns, with `idleMs` between them, and then stops all work. */
  async run(ms: number, eachTurn?: () => void, idleMs = 0.25): Promise<void> {
    for (const endMs = this.clock.nowMs + ms; this.clock.nowMs < endMs; this.clock.advance(idleMs)) {
      eachTurn?.();
      await setImmediate();
    }
    this.#isStopped = true;
  }

  /** Like `run`, with a small request of another principal in every turn. */
  runShared(ms: number, light = this.scheduler.sliceOf("light")): Promise<void> {
    return this.run(ms, () => light.begin(() => (this.clock.nowMs += 0.01)), 1);
  }
}

it("a principal's short request finishes before its long one that started earlier", async () => {
  const node = new Node();
  node.work("a", SLICE_MS, 4, "long");
  node.work("a", SLICE_MS, 1, "short");
  await node.run(100);
  expect(node.steps).toEqual(["long", "long", "short", "long", "long"]);
});

it("a principal gets no more time by having more requests", async () => {
  const node = new Node();
  const many = Array.from({ length: 50 }, () => node.work("a", 0.5));
  const one = node.work("b", 0.5);
  await node.run(2_000);
  expect(many.reduce((sum, { usedMs }) => sum + usedMs, 0) / one.usedMs).toBeCloseTo(1, 1);
});

it("a principal gets at most about twice the time of another by having longer steps", async () => {
  const node = new Node();
  const [long, short] = [node.work("a", 40), node.work("b", 0.5)];
  await node.run(10_000);
  expect(long.usedMs / short.usedMs).toBeLessThan(2.5);
});

it("long steps get a quarter of the time while a light principal uses the node, and nearly all of it otherwise", async () => {
  const [shared, alone, besideJob] = [new Node(), new Node(), new Node()];
  const slices = [shared, alone, besideJob].map((node) => node.work("heavy", 40));
  await Promise.all([
    shared.runShared(5_000),
    alone.run(5_000),
    besideJob.runShared(5_000, besideJob.scheduler.own),
  ]);
  expect(slices.map(({ usedMs }) => Math.round(usedMs / 1_250))).toEqual([1, 4, 4]);
});

it("a long step at the very end of a turn pauses too, although no request could be read during it", async () => {
  const { clock, scheduler } = new Node();
  const [heavy, light] = [scheduler.sliceOf("heavy"), scheduler.sliceOf("light")];
  heavy.spend(40);
  await setImmediate();
  light.spend(0.01);
  heavy.begin(() => (clock.nowMs += 50));
  await setImmediate();
  for (let ms = 0; ms < 100; ms++, clock.advance(1)) light.spend(0.01);
  expect(heavy.canBegin).toBe(false);
});

it("a principal that sends a request now and then takes little from one with long steps", async () => {
  const node = new Node();
  const heavy = node.work("heavy", 40);
  let dueMs = 0;
  await node.run(10_000, () => {
    if (node.clock.nowMs < dueMs) return;
    dueMs = node.clock.nowMs + 2_000;
    node.scheduler.sliceOf("rare").spend(0.01);
  });
  expect(heavy.usedMs).toBeGreaterThan(8_500);
});

it("very long steps leave gaps even if no other principal uses the node", async () => {
  const node = new Node();
  const slice = node.work("heavy", 500);
  await node.run(10_000, undefined, 10);
  expect(slice.usedMs).toBeLessThanOrEqual(6_000);
});

it("a heavy principal's slice is shorter only while a light one is present", async () => {
  const node = new Node();
  const heavy = node.work("heavy", YIELDING_SLICE_MS);
  const perTurn: number[] = [];
  const startMs = node.clock.nowMs;
  await node.run(3_000, () => {
    if (node.clock.nowMs - startMs < 1_000) node.scheduler.sliceOf("light").spend(0.01);
    perTurn.push(node.steps.splice(0).length);
  });
  expect([perTurn[200], perTurn.at(-1), heavy.isYielding]).toEqual([1, SLICE_MS / YIELDING_SLICE_MS, false]);
});

it("a light principal does not pause after one slow step, such as one with a garbage collection", async () => {
  const node = new Node();
  const [first, second] = [node.scheduler.sliceOf("a"), node.scheduler.sliceOf("b")];
  await node.runShared(1_000, second);
  first.spend(0.01);
  second.spend(500);
  await setImmediate();
  expect(second.canBegin).toBe(true);
});

it.each([1, 4, 12, 50])(
  "%i principals with long steps get a quarter of the time together, in equal parts",
  async (count) => {
    const node = new Node();
    const slices = Array.from({ length: count }, (_, i) => node.work(`heavy${i}`, 40));
    const usedMs = (): number[] => slices.map((slice) => slice.usedMs);
    const light = node.scheduler.sliceOf("light");
    const startMs = node.clock.nowMs + 10_000;
    let [before, refused] = [usedMs(), 0];
    const eachTurn = (): void => {
      if (node.clock.nowMs < startMs) before = usedMs();
      else if (!light.canBegin) refused++;
      light.spend(0.01);
    };
    await node.run(30_000, eachTurn, 5);
    const parts = usedMs().map((ms, i) => ms - before[i]!);
    expect(parts.reduce((sum, ms) => sum + ms) / 20_000).toBeCloseTo(0.25, 1);
    expect(Math.max(...parts) - Math.min(...parts)).toBeLessThanOrEqual(40);
    expect(refused).toBe(0);
  },
);

it("a client whose steps overrun the slice a little does not wait in line with those of very long ones", async () => {
  const node = new Node();
  const longs = Array.from({ length: 24 }, (_, i) => node.work(`long${i}`, 40));
  const batches = node.work("batches", 6);
  await node.runShared(20_000);
  expect(batches.usedMs / 20_000).toBeGreaterThan(0.15);
  expect(longs.reduce((sum, { usedMs }) => sum + usedMs, batches.usedMs) / 20_000).toBeLessThan(0.7);
});

it("newcomers with long steps run one in a turn, and a client that is known to be light passes them", async () => {
  const node = new Node();
  const light = node.scheduler.sliceOf("light");
  for (let i = 0; i < 100; i++, node.clock.advance(20)) light.spend(0.1);
  await setImmediate();
  for (let i = 0; i < 50; i++) node.work(`new${i}`, 40, 1);
  node.work("light", 0.1, 1);
  await setImmediate();
  expect(node.steps).toEqual(["new0", "light", "new1"]);
});

it("a client stays costly however long it waits between its long steps, until it has sent short ones for a while", async () => {
  const node = new Node();
  const [heavy, light] = [node.scheduler.sliceOf("heavy"), node.scheduler.sliceOf("light")];
  const pauses = async (): Promise<boolean> => {
    light.spend(0.01);
    heavy.spend(20);
    await setImmediate();
    return !heavy.canBegin;
  };
  for (let i = 0; i < 4; i++, node.clock.advance(60_000)) await pauses();
  expect(await pauses()).toBe(true);
  await node.runShared(3_000, heavy);
  expect(await pauses()).toBe(false);
});

it("a client with many short steps does not share the pause of those with long ones", async () => {
  const node = new Node();
  node.work("costly", 40);
  const busy = node.work("busy", 0.1);
  await node.runShared(2_000);
  expect(busy.usedMs).toBeGreaterThan(500);
});

it("the node's own work, such as the recovery of transactions, has a slice in every turn", async () => {
  const node = new Node();
  for (let i = 0; i < 50; i++) node.work(`heavy${i}`, i % 2 === 0 ? 40 : SLICE_MS);
  const { own } = node.scheduler;
  const hadTime = new Set<boolean>();
  await node.run(5_000, () => {
    node.scheduler.sliceOf("light").spend(0.01);
    hadTime.add(own.canBegin);
    own.begin(() => (node.clock.nowMs += 20));
  });
  expect([...hadTime]).toEqual([true]);
});

it("many busy principals do not make a turn long, and a light one goes before them", async () => {
  const node = new Node();
  for (let i = 0; i < 100; i++) node.work(`heavy${i}`, SLICE_MS);
  for (let i = 0; i < 100; i++, node.clock.nowMs += 20) node.scheduler.sliceOf("light").spend(0);
  const turns: string[][] = [];
  await node.run(3_000, () => {
    if (turns.push(node.steps.splice(0)) === 60) node.work("light", 0.1, 1);
  });
  expect(Math.max(...turns.map(({ length }) => length)) * SLICE_MS).toBeLessThanOrEqual(4 * SLICE_MS);
  expect([turns[60]![0], new Set(turns.flat()).size]).toEqual(["light", 101]);
});

it("a principal's requests can begin while its long work has used up the slice", () => {
  const slice = new Node().work("a", 10, 1);
  expect([slice.isUsedUp, slice.canBegin]).toEqual([true, true]);
});

it("a step within another one counts once, and one that throws counts too", () => {
  const { clock, scheduler } = new Node();
  const [outer, inner] = [scheduler.sliceOf("a"), scheduler.sliceOf("b")];
  const step = (): never => {
    clock.nowMs += 1;
    inner.measure(() => (clock.nowMs += 2));
    throw new Error("failed");
  };
  expect(() => outer.begin(step)).toThrow("failed");
  expect([outer.usedMs, inner.usedMs]).toEqual([1, 2]);
});
