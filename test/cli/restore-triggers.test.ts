/** After the loss of a cluster, each change in a restored table has been handled by its triggers, or is among their failures (N11). */
import { expect, it, onTestFinished, vi } from "vitest";
import { pause } from "../../core/async/pause.js";
import { CoveyError } from "../../core/errors.js";
import { PartitionChanges } from "../../database/backup/partition-changes.js";
import { decodeCommand } from "../../database/commands/write-command.js";
import type { ChangeEvent } from "../../sinks/change-event.js";
import { FunctionWorker } from "../../sinks/function/function-worker.js";
import { runFor, runThrough, runUntil } from "../support/run-clock.js";
import { twoClusters, type startCluster } from "./lost-clusters.js";

type Cluster = ReturnType<typeof startCluster>;

const TableName = "orders";
const StreamSpecification = { StreamEnabled: true, StreamViewType: "NEW_AND_OLD_IMAGES" };

async function createTrigger(cluster: Cluster, FunctionName: string, more: object = {}): Promise<string> {
  const EventSourceArn = (await cluster.run("DescribeTable", { TableName })).Table.LatestStreamArn;
  const request = { FunctionName, EventSourceArn, StartingPosition: "LATEST", ...more };
  return (await cluster.run("CreateEventSourceMapping", request)).UUID;
}

/** Runs a function that fails on the item `bad`. `seen` has a line for each record that it has accepted. */
async function serve({ node }: Cluster, functionName: string, bad?: string) {
  const seen: string[] = [];
  const starting = FunctionWorker.start({
    ...{ functionName, clock: node.clock, workerId: functionName, onError() {}, onWarning() {} },
    cluster: {
      request: (operation, input) => node.run(operation, input),
      watchStream: () => ({ covers: () => false }),
    },
    invoker: {
      async invoke(payload) {
        const lines = (JSON.parse(payload).Records as ChangeEvent[]).map(({ eventName, dynamodb }) =>
          [eventName, dynamodb.Keys["id"]!.S, dynamodb.OldImage?.["n"]?.N, dynamodb.NewImage?.["n"]?.N].join(
            " ",
          ),
        );
        if (lines.some((line) => line.includes(` ${bad} `)))
          return { kind: "failed", errorType: "Error", errorMessage: "" };
        seen.push(...lines);
        return { kind: "returned", body: Buffer.alloc(0) };
      },
    },
  });
  const worker = await runThrough(node.clock, starting);
  const stop = () => runThrough(node.clock, worker.stop());
  onTestFinished(stop);
  return { seen, stop };
}

async function replay(cluster: Cluster, id: string, functionName: string): Promise<string[]> {
  const { seen } = await serve(cluster, functionName);
  await cluster.run("ReplayFailures", { id });
  const { subscriptions } = cluster.node.database;
  await runUntil(cluster.node.clock, async () =>
    (await subscriptions.statuses()).every(({ isReplaying }) => !isReplaying),
  );
  return seen;
}

/** Starts a transaction whose finishes take 20 seconds. */
function transactSlowly({ node }: Cluster) {
  const { clock, partitions } = node;
  const write = partitions.write.bind(partitions);
  vi.spyOn(partitions, "write").mockImplementation(async (partition, bytes, options) => {
    const command = decodeCommand(bytes);
    if (command.kind === "transaction" && command.step === "finish")
      await pause(clock, 20_000, new AbortController().signal);
    return await write(partition, bytes, options);
  });
  const ids = ["a", "b", "c", "d", "e", "f"];
  const TransactItems = ids.map((S) => ({ Put: { TableName, Item: { id: { S } } } }));
  return { ids, transaction: node.run("TransactWriteItems", { TransactItems }) };
}

it("a restore brings back triggers with their failures, and adds the changes that each had not handled", async () => {
  const { old, lose } = twoClusters();
  await old.create(TableName, { StreamSpecification });
  const put = (S: string, N: string) => old.run("PutItem", { TableName, Item: { id: { S }, n: { N } } });
  const Filters = [
    { Pattern: JSON.stringify({ dynamodb: { Keys: { id: { S: [{ "anything-but": ["other"] }] } } } }) },
  ];
  const stopped = await createTrigger(old, "stopped", {
    FilterCriteria: { Filters },
    Tags: { team: "shop" },
  });
  const healthy = await createTrigger(old, "healthy", { MaximumRetryAttempts: 0, BatchSize: 1 });
  const [early, late] = [await serve(old, "stopped"), await serve(old, "healthy", "bad")];
  await put("a", "1");
  await runFor(old.node.clock, 10_000);
  await early.stop();
  for (const N of "223") await put("a", N);
  for (const id of ["other", "bad"]) await put(id, "1");
  await runFor(old.node.clock, 2_000);
  await old.run("DeleteItem", { TableName, Key: { id: { S: "a" } } });
  await runFor(old.node.clock, 20_000);
  await late.stop();
  await old.archived();

  const fresh = await lose();
  const { notes, error } = await fresh.restore();
  expect([error, notes.at(-2)]).toEqual(["", expect.stringContaining("are among their failures")]);
  expect((await fresh.restore()).notes).toEqual([expect.stringContaining("nothing to do")]);
  const { EventSourceArn, FilterCriteria, EventSourceMappingArn } = await fresh.run("GetEventSourceMapping", {
    UUID: stopped,
  });
  expect(EventSourceArn).toBe((await fresh.run("DescribeTable", { TableName })).Table.LatestStreamArn);
  expect(FilterCriteria).toEqual({ Filters });
  expect(await fresh.run("ListEventSourceMappingTags", { Resource: EventSourceMappingArn })).toEqual({
    Tags: { team: "shop" },
  });

  const replayed = await replay(fresh, stopped, "stopped");
  expect(replayed.filter((line) => line.includes(" a "))).toEqual([
    "MODIFY a 1 2",
    "MODIFY a 2 3",
    "REMOVE a 3 ",
  ]);
  expect(replayed.filter((line) => !line.includes(" a "))).toEqual(["INSERT bad  1"]);
  expect(await replay(fresh, healthy, "healthy")).toEqual(["INSERT bad  1"]);
  await fresh.put(TableName, "new");
  await runUntil(fresh.node.clock, () => replayed.includes("INSERT new  "));
});

it("a restore says so if it cannot know what a table's triggers had not handled", async () => {
  const { old, lose } = twoClusters();
  await old.create(TableName, { StreamSpecification, pitr: false });
  await createTrigger(old, "book");
  await old.backUp(TableName, "nightly");
  const { notes } = await (await lose()).restore();
  expect(notes.at(-2)).toContain("its triggers never get the changes that they had not handled");
});

it("a restore adds an unhandled change although the clocks of its partition were a minute ahead", async () => {
  const { old, lose } = twoClusters();
  old.node.clusterTimeBehindMs = 60_000;
  await old.create(TableName, { StreamSpecification });
  const id = await createTrigger(old, "book");
  await runFor(old.node.clock, 20_000);
  await old.put(TableName, "waiting");
  await runFor(old.node.clock, 20_000);
  await old.archived();

  const fresh = await lose();
  expect((await fresh.restore()).error).toBe("");
  expect(await replay(fresh, id, "book")).toEqual(["INSERT waiting  "]);
});

it("a restore adds an unhandled change of a transaction that was applied long after its decision", async () => {
  const { old, lose } = twoClusters();
  const { clock } = old.node;
  await old.create(TableName, { StreamSpecification });
  const id = await createTrigger(old, "book");
  const { seen, stop } = await serve(old, "book");
  await runFor(clock, 20_000);
  const { ids, transaction } = transactSlowly(old);
  // The partition that decides applies its items at once.
  await runFor(clock, 10_000);
  await stop();
  await Promise.all([transaction, runFor(clock, 60_000)]);
  await old.archived();

  const fresh = await lose();
  expect((await fresh.restore()).error).toBe("");
  expect(await fresh.ids(TableName)).toEqual([...ids, "first"]);
  expect(seen.length).toBeLessThan(ids.length);
  const replayed = await replay(fresh, id, "book");
  expect(new Set([...seen, ...replayed])).toEqual(new Set(ids.map((one) => `INSERT ${one}  `)));
});

it("a restore leaves out the older changes of a trigger that was always a little behind", async () => {
  const { old, lose } = twoClusters();
  await old.create(TableName, { StreamSpecification });
  const id = await createTrigger(old, "book", { MaximumBatchingWindowInSeconds: 2 });
  const { seen, stop } = await serve(old, "book");
  const lines: string[] = [];
  const putFor = async (seconds: number): Promise<void> => {
    for (let left = 2 * seconds; left > 0; left--) {
      await old.put(TableName, String(lines.length));
      lines.push(`INSERT ${lines.length}  `);
      await runFor(old.node.clock, 500);
    }
  };
  await putFor(60);
  await stop();
  await putFor(20);
  await old.archived();

  const fresh = await lose();
  expect((await fresh.restore()).error).toBe("");
  const replayed = await replay(fresh, id, "book");
  expect(new Set([...seen, ...replayed])).toEqual(new Set(lines));
  expect(lines.slice(0, 80).filter((line) => replayed.includes(line))).toEqual([]);
});

it("a restore adds a change that was given up before the table of failures could be restored", async () => {
  const { old, lose } = twoClusters();
  await old.create(TableName, { StreamSpecification });
  const unavailable = new CoveyError("ServiceUnavailable", "no base can be made");
  const scans = vi.spyOn(PartitionChanges.prototype, "scanItems").mockRejectedValue(unavailable);
  onTestFinished(() => scans.mockRestore());
  const id = await createTrigger(old, "book", { MaximumRetryAttempts: 0 });
  const { stop } = await serve(old, "book", "bad");
  await old.put(TableName, "bad");
  await runFor(old.node.clock, 20_000);
  await stop();
  await old.archived();

  const fresh = await lose();
  await fresh.restore();
  expect(await replay(fresh, id, "book")).toEqual(["INSERT bad  "]);
});
