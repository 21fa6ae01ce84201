import { setImmediate as turn } from "node:timers/promises";
import { beforeEach, expect, it, onTestFinished } from "vitest";
import { throttled } from "../../../../core/errors.js";
import { partitionTask, type Job, type Task } from "../../../../database/jobs/runner/job.js";
import { JobRunner } from "../../../../database/jobs/runner/job-runner.js";
import { TaskRunner } from "../../../../database/jobs/runner/task-runner.js";
import { SingleNode } from "../../../support/single-node.js";

const POLL_MS = 10_000;
const tasks = (...partitions: number[]): Task[] => partitions.map(partitionTask);

let node: SingleNode;
beforeEach(() => {
  node = new SingleNode();
});

/**
 * Starts a job runner on a node that is the first replica of the even-numbered partitions. `random` is the fraction of
 * the maximum jitter that is added to every delay.
 */
function start(job: Partial<Job>, random = 0): JobRunner {
  const runner = new JobRunner(
    {
      name: "test",
      owner: "anyNode",
      pollMs: POLL_MS,
      concurrency: Infinity,
      retry: "backoff",
      find: () => [],
      run: () => Promise.resolve(),
      ...job,
    },
    {
      ...node.jobContext,
      random: { next: () => random },
      isFirstReplica: (partition) => partition % 2 === 0,
    },
  );
  runner.start();
  onTestFinished(() => runner.stop());
  return runner;
}

async function pass(durationMs: number): Promise<void> {
  await turn();
  for (let ms = 0; ms < durationMs; ms += 500) {
    node.clock.advance(500);
    await turn();
  }
}

const fail = (): Promise<never> => Promise.reject(throttled("everything"));

it.each([
  [true, 4],
  [false, 6],
])(
  "a background job polls for tasks periodically until it is stopped (jitter: %s)",
  async (jitter, expected) => {
    let polls = 0;
    const runner = start({ jitter, find: () => (polls++, []) }, 0.5);
    await pass(6 * POLL_MS);
    await runner.stop();
    await pass(2 * POLL_MS);
    expect(polls).toBe(expected);
  },
);

it.each([
  ["anyNode", false, [0, 1, 2, 3]],
  ["firstReplica", false, [0, 2, 3]],
  ["leader", true, [0, 1, 2, 3]],
  ["leader", false, [3]],
] as const)(
  "a node runs a background task only if the task is assigned to it or is overdue (assigned to: %s, node is leader: %s)",
  async (owner, isLeading, expected) => {
    node.partitions.isProposing = isLeading;
    const ran: number[] = [];
    const find = () => [...tasks(0, 1, 2), { ...partitionTask(3), isOverdue: true }];
    await start({ owner, find, run: async ({ partition }) => void ran.push(partition) }).poll();
    expect(ran).toEqual(expected);
  },
);

it("a node checks whether a background task is due only if it owns the task, and continues if one check fails", async () => {
  const checked: number[] = [];
  const ran: number[] = [];
  await start({
    owner: "firstReplica",
    find: () => tasks(0, 1, 2, 4),
    isDue: async ({ partition }) => {
      checked.push(partition);
      return partition === 0 ? await fail() : partition === 4;
    },
    run: async ({ partition }) => void ran.push(partition),
  }).poll();
  expect({ checked, ran }).toEqual({ checked: [0, 2, 4], ran: [4] });
  expect(node.logged).toMatchObject([{ task: "partition 0" }]);
});

it("a job's concurrency limit applies to tasks found by polling, but not to tasks started on demand", async () => {
  const running: number[] = [];
  const runner = start({
    concurrency: 2,
    find: () => tasks(0, 1, 2, 3),
    run: async ({ partition }, { pause }) => {
      running.push(partition);
      await pause(10 * POLL_MS);
    },
  });
  await pass(2 * POLL_MS);
  expect(running).toEqual([0, 1]);
  runner.runNow(partitionTask(1));
  runner.runNow(partitionTask(3));
  runner.enqueue(partitionTask(2));
  expect(running).toEqual([0, 1, 3]);
});

it("every queued task gets its turn even if the queue takes longer than the poll interval", async () => {
  const ran: number[] = [];
  start({
    concurrency: 1,
    find: () => tasks(0, 1, 2, 3),
    run: async ({ partition }, { pause }) => {
      ran.push(partition);
      await pause(1.2 * POLL_MS);
    },
  });
  await pass(6 * POLL_MS);
  expect(ran).toEqual([0, 1, 2, 3, 0]);
});

it("a failing task is retried with capped backoff, logged once a minute, and counted at every failure", async () => {
  const startMs = node.clock.nowMs;
  const attemptsMs: number[] = [];
  let isBroken = true;
  const runner = start({
    run: async () => {
      attemptsMs.push(node.clock.nowMs - startMs);
      if (isBroken) await fail();
    },
  });
  runner.runNow(partitionTask(5));
  await pass(64_000);
  expect(attemptsMs.slice(0, 6)).toEqual([0, 500, 1_500, 3_500, 7_500, 11_500]);
  const line = { message: "job failed", job: "test", task: "partition 5", code: "ThrottlingException" };
  expect(node.logged).toMatchObject([
    { ...line, suppressed: 0 },
    { ...line, suppressed: 17 },
  ]);
  expect(runner.stats).toEqual({ name: "test", runs: 19, failures: 19, lastSuccessMs: 0, failingMs: 63_500 });
  isBroken = false;
  await pass(20_000);
  expect(runner.stats).toMatchObject({
    runs: 20,
    failures: 19,
    lastSuccessMs: startMs + 67_500,
    failingMs: 0,
  });
});

it("a job is reported as failing while one of its tasks fails, until that task no longer exists", async () => {
  let found = tasks(0, 1);
  const runner = start({
    retry: "nextPoll",
    find: () => found,
    run: async ({ partition }, { deferFailure }) => {
      if (partition === 0) await fail().catch(deferFailure);
    },
  });
  await pass(3 * POLL_MS);
  expect(runner.stats).toMatchObject({ runs: 6, failures: 3, failingMs: 2 * POLL_MS });
  found = tasks(1);
  await pass(POLL_MS);
  expect(runner.stats.failingMs).toBe(0);
});

it.each<[string, Partial<Job>]>([
  ["find", { find: fail }],
  ["isDue", { find: () => tasks(0), isDue: fail }],
])("a job is reported as failing while its %s callback keeps throwing", async (_step, job) => {
  const runner = start(job);
  await pass(10 * POLL_MS);
  expect(runner.stats.failingMs).toBe(9 * POLL_MS);
});

it.each(["succeeds", "is given up"])(
  "a background job that reports its own errors to the job runner is shown as failing until the failed work %s",
  async (end) => {
    const runner = start({});
    for (let i = 0; i < 10; i++) {
      runner.report("feed", throttled("everything"));
      runner.report("another feed");
      await pass(POLL_MS);
    }
    expect(runner.stats.failingMs).toBe(9 * POLL_MS);
    if (end === "succeeds") runner.report("feed");
    else await pass(7 * POLL_MS);
    expect(runner.stats.failingMs).toBe(0);
  },
);

it("a job is not reported as failing if it was run on demand and the caller received the error", async () => {
  const runner = new TaskRunner("test", node.jobContext);
  runner.start();
  for (let i = 0; i < 2; i++) {
    await expect(runner.run("rotate", fail)).rejects.toThrow("everything");
    await pass(POLL_MS);
  }
  expect(runner.stats).toMatchObject({ failures: 2, failingMs: 0 });
});

it("a task is no longer reported as failing once its retry has run for a minute without an error", async () => {
  let attempts = 0;
  const runner = start({ run: (_task, { pause }) => (++attempts < 3 ? fail() : pause(3_600_000)) });
  runner.runNow(partitionTask(0));
  await pass(2_000);
  expect(runner.stats.failingMs).toBeGreaterThan(0);
  await pass(60_000);
  expect(runner.stats.failingMs).toBe(0);
});

it("stopping a job cancels its sleeping, retrying and queued tasks, without counting them as failures", async () => {
  const ran: number[] = [];
  let hasCleanedUp = false;
  const runner = start({
    concurrency: 2,
    find: () => tasks(0, 1, 2),
    run: async ({ partition }, { pause }) => {
      ran.push(partition);
      if (partition === 0) await fail();
      await pause(3_600_000).finally(() => turn().then(() => (hasCleanedUp = true)));
    },
  });
  await pass(POLL_MS);
  await runner.stop();
  expect(hasCleanedUp).toBe(true);
  await pass(2 * POLL_MS);
  expect(ran).toEqual([0, 1]);
  expect(runner.stats).toMatchObject({ runs: 1, failures: 1 });
});

it("a programming error in a task, such as a TypeError, is rethrown instead of being retried", async () => {
  const runner = start({ find: () => tasks(0), run: () => Promise.reject(new TypeError("a bug")) });
  await expect(runner.poll()).rejects.toThrow("a bug");
});
