import { describe, expect, it } from "vitest";
import {
  ACTIVE_MS,
  Background,
  STEP_MS_MAX,
  WAIT_MS_MAX,
  type BackgroundOptions,
} from "../../core/background.js";
import { SimulatedClock, Skew } from "../simulator/world/clock.js";
import { World } from "../simulator/world/world.js";

function setUp({ hasClients, ...options }: Partial<BackgroundOptions> & { hasClients: boolean }) {
  const world = new World(1);
  const clock = new SimulatedClock(world, new Skew(world, { wallOffsetMs: 0, rate: 1 }));
  const background = new Background({ clock, percent: 20, ...options });
  const seeClient = (): void => background.clientSeen(clock.monotonicMs());
  if (hasClients) seeClient();
  const endClients = hasClients ? clock.every(100, seeClient) : () => undefined;
  /** Repeats steps of `stepMs` for ever. */
  const work = async (kind: string, stepMs: number): Promise<void> => {
    for (;;) await background.step(kind, () => clock.sleep(stepMs));
  };
  const stepsOf = (kind: string): number => background.stats.get(kind)?.steps ?? 0;
  const pass = (ms: number) => world.run(world.nowMs + ms);
  return { clock, background, endClients, work, stepsOf, pass };
}

describe("background work, which is throttled in favor of client requests (S25)", () => {
  it("runs concurrently and without pauses while there are no clients", async () => {
    const { work, stepsOf, pass } = setUp({ hasClients: false });
    for (let i = 0; i < 4; i++) void work("copy", 5);
    await pass(1_000);
    expect(stepsOf("copy")).toBeGreaterThan(780);
  });

  it("starts only one unit of work per event loop turn", async () => {
    const turns: (() => void)[] = [];
    const clock = { monotonicMs: () => 0, after: () => () => undefined, atTurnEnd: turns.push.bind(turns) };
    const background = new Background({ clock });
    const started: number[] = [];
    for (const i of [1, 2, 3]) void background.begin("copy").then(() => started.push(i));
    for (const expected of [[1], [1, 2], [1, 2, 3]]) {
      for (const callback of turns.splice(0)) callback();
      await Promise.resolve();
      expect(started).toEqual(expected);
    }
  });

  it.each([
    { percent: 20, contention: 1, steps: 80 },
    { percent: 50, contention: 1, steps: 200 },
    { percent: 20, contention: 2, steps: 45 },
    { percent: 20, contention: 100, steps: 24 },
  ])(
    "runs at most $percent% of the time under client load, and less if the CPU is contended (contention factor: $contention)",
    async (row) => {
      const { percent, contention } = row;
      const { work, stepsOf, pass } = setUp({ hasClients: true, percent, contention: () => contention });
      void work("copy", 5);
      void work("scrub", 5);
      await pass(2_000);
      expect(Math.abs(stepsOf("copy") + stepsOf("scrub") - row.steps)).toBeLessThanOrEqual(2);
      expect(Math.abs(stepsOf("copy") - stepsOf("scrub"))).toBeLessThanOrEqual(1);
    },
  );

  it("returns to full speed when the clients have gone", async () => {
    const { background, endClients, work, stepsOf, pass } = setUp({ hasClients: true });
    void work("copy", 5);
    await pass(500);
    endClients();
    await pass(ACTIVE_MS);
    expect(background.isYielding).toBe(false);
    const before = stepsOf("copy");
    await pass(1_000);
    expect(stepsOf("copy") - before).toBeGreaterThan(190);
  });

  it("is not held up by a step that hangs or fails", async () => {
    const { background, stepsOf, pass } = setUp({ hasClients: true });
    void background.step("hangs", () => new Promise(() => undefined));
    const failed = expect(background.step("fails", () => Promise.reject(new Error("no")))).rejects.toThrow(
      "no",
    );
    void background.begin("next");
    await pass(5 * STEP_MS_MAX + 2);
    await failed;
    expect(stepsOf("next")).toBe(1);
  });

  it("is never delayed beyond the maximum wait, however small its time share and long the queue", async () => {
    const { background, stepsOf, pass } = setUp({ hasClients: true, percent: 1 });
    for (let i = 0; i < 50; i++) void background.begin("copy");
    await pass(WAIT_MS_MAX / 2);
    expect(stepsOf("copy")).toBe(1);
    await pass(WAIT_MS_MAX / 2 + 10);
    expect(stepsOf("copy")).toBe(50);
    expect(background.stats.get("copy")!.waitedMs).toBeGreaterThanOrEqual(49 * WAIT_MS_MAX);
  });

  it("stops waiting when its signal is aborted", async () => {
    const { background, stepsOf, pass } = setUp({ hasClients: true, percent: 1 });
    const stop = new AbortController();
    void background.begin("first");
    void background.begin("stopped", stop.signal);
    await pass(100);
    expect(stepsOf("stopped")).toBe(0);
    stop.abort();
    void background.begin("stopped", stop.signal);
    await pass(1);
    expect(stepsOf("stopped")).toBe(2);
  });

  it("is throttled once per batch of short loop iterations, not once per iteration", async () => {
    const { clock, background, stepsOf, pass } = setUp({ hasClients: true });
    const pace = background.pacer("import");
    let rounds = 0;
    void (async () => {
      for (; ; rounds++) await pace().then(() => clock.sleep(0.5));
    })();
    await pass(1_000);
    expect(rounds).toBeGreaterThan(360);
    expect(rounds).toBeLessThan(420);
    expect(stepsOf("import")).toBeLessThan(rounds / 5);
  });

  it("stays throttled on a node without clients while another node reports client load", async () => {
    let announcements = 0;
    const { clock, pass } = setUp({
      hasClients: true,
      announceClients: () => void Promise.resolve(announcements++).then(() => other.clientsElsewhere()),
    });
    const other = new Background({ clock });
    for (let i = 0; i < 50; i++) {
      await pass(100);
      expect(other.isYielding).toBe(true);
    }
    expect(announcements).toBeLessThanOrEqual(6);
  });
});
