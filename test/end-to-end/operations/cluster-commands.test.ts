/**
 * Goal: the commands that change a running cluster work while clients write. Method: run the real CLI against the admin
 * ports of real nodes.
 */
import { setTimeout as delay } from "node:timers/promises";
import { afterAll, beforeAll, expect, it } from "vitest";
import { adminPage } from "../../support/admin-page.js";
import { examplesOf } from "../../support/help-examples.js";
import { MAIN } from "../../support/local-nodes.js";
import { createMessageTable, missing, putBySdk, sdkClient } from "../support/message-table.js";
import { metricOf } from "../support/metrics.js";
import { until } from "../support/waiting.js";
import { Program } from "../support/program.js";
import { useNodes } from "../support/use-nodes.js";
import { Writer } from "../support/writer.js";

const TABLE = "messages";
const WRITES = 100;
/** Slows the writers down while a command changes nothing, or the test waits for a timer. */
const SLOW_PAUSE_MS = 200;

const nodes = useNodes({ count: 4, environment: { COVEY_PARTITIONS: "16" } });
let writer: Writer;
let isSlow = false;
/** The arguments of the commands that have succeeded. */
const succeeded = new Set<string>();

beforeAll(async () => {
  await createMessageTable(nodes().http[0]!, TABLE);
  // Disable retries, which would hide errors from the node.
  writer = new Writer(
    nodes()
      .http.slice(0, 3)
      .map((url) => putBySdk(sdkClient(url, { maxAttempts: 1 }), TABLE))
      .map((put) => (id) => put(id).then(() => isSlow && delay(SLOW_PAUSE_MS))),
  );
  await writer.more(WRITES);
});
afterAll(() => writer.stop());

async function covey(
  i: number,
  ...args: string[]
): Promise<{ exitCode: number | null; output: string; errors: string }> {
  const program = new Program(MAIN, [...args, "--admin", nodes().admin[i]!.slice("http://".length)]);
  const exitCode = await program.ended;
  if (exitCode === 0) succeeded.add(args.join(" "));
  return { exitCode, output: program.output, errors: program.errors };
}

async function slowUntil<T>(waiting: Promise<T>): Promise<T> {
  isSlow = true;
  return await waiting.finally(() => (isSlow = false));
}

const leading = (i: number): Promise<number> => metricOf(nodes().admin[i]!, "covey_partitions_leading");

it("a drained node leads no partition and reports not ready, but still serves requests, until it is undrained", async () => {
  await until("every node leads something", async () =>
    (await Promise.all([0, 1, 2].map(leading))).every((partitions) => partitions > 0),
  );
  for (const time of ["first", "second"]) {
    const { exitCode, output } = await covey(0, "drain", "--timeout", "60s");
    expect([exitCode, output], time).toEqual([0, "drained: other nodes are the leaders of its partitions\n"]);
  }
  expect(await leading(0)).toBe(0);
  const readiness = await adminPage(`${nodes().admin[0]!}/readyz`);
  expect([readiness.status, await readiness.json()]).toEqual([503, { ready: false, reasons: ["draining"] }]);

  await writer.more(WRITES);
  const client = sdkClient(nodes().http[0]!, { maxAttempts: 1 });
  await putBySdk(client, TABLE)("through the drained node");
  expect(await missing(client, TABLE, ["through the drained node"], { consistent: true })).toEqual([]);
  expect(await leading(0)).toBe(0);

  expect((await covey(0, "undrain")).exitCode).toBe(0);
  expect((await adminPage(`${nodes().admin[0]!}/readyz`)).status).toBe(200);
  await until("it leads again", async () => (await leading(0)) > 0);
});

it("the CLI shows the members, and decommissions one, even through that member's own admin port", async () => {
  const before = await slowUntil(covey(0, "status"));
  expect(before.output).toMatch(/^cluster \w+, version 4, epoch \d+: 16 partitions with 3 replicas$/m);
  expect(before.output).toMatch(/^node-4 +default +alive +active +\d+/m);
  expect(before.output).toContain("no partition has to move\n");

  const unconfirmed = await slowUntil(covey(3, "decommission", "node-4"));
  expect([unconfirmed.exitCode, unconfirmed.errors]).toEqual([
    1,
    "covey: Commit this plan? There is no terminal to answer on: use --yes\n",
  ]);
  const { exitCode, output, errors } = await covey(3, "decommission", "node-4", "--yes");
  expect([exitCode, errors]).toEqual([0, ""]);
  expect(output).toMatch(/^\d+ partitions to move, .* to copy\n( {2}to node-[123]: \d+ replicas?, .*\n)+/);
  expect(output).toMatch(/\ndone\n$/);
  expect(await nodes().ended(3)).toBe("exit code 0");

  isSlow = true;
  const after = JSON.parse((await covey(1, "status", "--output", "json")).output) as {
    members: { name: string; partitions: number }[];
  };
  expect(after.members.map(({ name, partitions }) => [name, partitions]).toSorted()).toEqual(
    ["node-1", "node-2", "node-3"].map((name) => [name, 16]),
  );
  expect(await covey(0, "decommission", "node-4", "--yes")).toMatchObject({
    exitCode: 1,
    errors: "covey: node-4 does not match exactly one member\n",
  });
  expect((await covey(0, "rebalance", "--yes")).output).toBe("0 partitions to move, 0 B to copy\n");
  expect((await covey(0, "set-replication-factor", "3", "--yes")).output).toBe(
    "0 partitions to move, 0 B to copy\n",
  );
  expect(await covey(0, "recommission", "node-3", "--yes")).toMatchObject({
    exitCode: 1,
    errors: expect.stringMatching(/ is active\n$/),
  });
});

it("runs every example in the help of status, console, drain, undrain, admin, decommission, rebalance, set-replication-factor and upgrade", async () => {
  const names = /help of (.*)/.exec(expect.getState().currentTestName!)![1]!.split(/, | and /);
  for (const example of names.flatMap((name) => examplesOf(name))) {
    // The tests above have run most of them.
    if (succeeded.has(example)) continue;
    expect(await covey(0, ...example.split(" ")), example).toMatchObject({ exitCode: 0, errors: "" });
  }
});

it("covey drain fails with a one-line error if the node's admin port does not respond", async () => {
  const program = new Program(MAIN, ["drain", "--admin", "127.0.0.1:1"]);
  expect(await program.ended).toBe(1);
  expect(program.errors).toMatch(
    /^covey: no reply from the admin port 127\.0\.0\.1:1: [^\n]+ with --admin\n$/,
  );
});
