/**
 * Goal: `covey split` loses no acknowledged write, and keeps the index and the stream whole.
 * Method: clients on every node record their histories while 4 partitions become 8. Then these become 16, while a node is
 * killed and the command is interrupted. Clients do not retry. At last, our own client and its stream readers go through a third split.
 */
import { setTimeout as delay } from "node:timers/promises";
import { CreateTableCommand } from "@aws-sdk/client-dynamodb";
import { expect, it, onTestFinished } from "vitest";
import { CoveyClient, StreamConsumer, type StreamRecord } from "../../../client/index.js";
import { MAIN } from "../../support/local-nodes.js";
import { tableRequest } from "../../support/tables.js";
import { Program } from "../support/program.js";
import { ask, type TopologyView } from "../support/topology-admin.js";
import { useNodes } from "../support/use-nodes.js";
import { until } from "../support/waiting.js";
import { MemberLoad } from "./member-load.js";

const nodes = useNodes({ environment: { COVEY_PARTITIONS: "4" } });

const split = (i: number): Program => new Program(MAIN, ["split", "--yes", "--admin", nodes().admin[i]!]);
const countAt = async (i: number): Promise<number> =>
  (await ask<TopologyView>(nodes().admin[i]!, "/topology")).partitions.length;

async function expectDone(program: Program, count: number): Promise<void> {
  expect({ exitCode: await program.ended, errors: program.errors }).toMatchObject({ exitCode: 0 });
  expect(program.output).toMatch(new RegExp(`the cluster has ${count} partitions.*\ndone\n`));
}

it("a cluster under load loses no write while its partitions are split twice, even if a node is killed meanwhile", async () => {
  const load = await MemberLoad.start({ endpoints: () => nodes().http, clients: 2 });
  const { stats } = load;
  stats.beginStep("4 partitions");
  await until("there is data to split", () => stats.successes > 500);

  stats.beginStep("4 split into 8");
  await expectDone(split(0), 8);

  stats.beginStep("8 split into 16, with a kill");
  const interrupted = split(1);
  while ((await countAt(1)) === 8) await delay(10);
  await nodes().kill(0);
  interrupted.signal("SIGKILL");
  await nodes().restart(0);
  await until("the split has gone on without the command", async () => (await countAt(2)) === 16);

  stats.beginStep("16 partitions");
  const before = stats.successes;
  await until("the children have served requests", () => stats.successes > before + 500);
  await load.stop();
  console.log(stats.table());
  expect(stats.errorRate).toBeLessThan(0.1);

  // The children's last writes are only in the journal.
  await Promise.all([0, 1, 2].map((i) => nodes().kill(i)));
  await nodes().startAll();
  expect(await countAt(0)).toBe(16);
  console.log(await load.check());
});

it("while partitions split, a CoveyClient reads its own writes, and its stream readers get each item's changes in order", async () => {
  const [tableName, keys] = ["counters", Array.from({ length: 40 }, (_, i) => `k${i}`)];
  const sdk = nodes().sdk(0);
  const client = new CoveyClient(nodes().clientOptions());
  onTestFinished(() => {
    sdk.destroy();
    client.close();
  });
  const StreamSpecification = { StreamEnabled: true, StreamViewType: "NEW_IMAGE" };
  const request = tableRequest(tableName, "pk:S", { request: { StreamSpecification } });
  const streamArn = (await sdk.send(new CreateTableCommand(request))).TableDescription!.LatestStreamArn!;

  /** The values that each reader has seen, by key. */
  const [consumed, followed] = [new Map<unknown, unknown[]>(), new Map<unknown, unknown[]>()];
  const note = (seen: typeof consumed, records: readonly StreamRecord[]): void => {
    for (const { newImage } of records.map(({ dynamodb }) => dynamodb))
      seen.set(newImage!["pk"], [...(seen.get(newImage!["pk"]) ?? []), newImage!["round"]]);
  };
  const consumer = new StreamConsumer({
    client,
    streamArn,
    leaseTable: "leases",
    handle: (records) => note(consumed, records),
  });
  await consumer.start();
  const stop = new AbortController();
  const following = (async () => {
    for await (const { records } of client.followStream({ streamArn, signal: stop.signal }))
      note(followed, records);
  })();

  await until(
    "no split is under way",
    async () => !("split" in (await ask<object>(nodes().admin[2]!, "/topology"))),
  );
  const count = await countAt(2);
  const splitting = expectDone(split(2), 2 * count);
  let [rounds, isDone] = [0, false];
  void splitting.catch(() => undefined).then(() => (isDone = true));
  for (let isLast = false; !isLast; rounds++) {
    isLast = isDone;
    for (const pk of keys) {
      await client.putItem({ tableName, item: { pk, round: rounds } });
      expect((await client.getItem({ tableName, key: { pk } })).item).toEqual({ pk, round: rounds });
    }
  }
  await splitting;
  const hasAll = (seen: typeof consumed): boolean => keys.every((pk) => seen.get(pk)?.includes(rounds - 1));
  await until("both readers have the last changes", () => hasAll(consumed) && hasAll(followed));
  stop.abort();
  await Promise.all([following, consumer.stop()]);
  const all = [...Array(rounds).keys()];
  for (const pk of keys) {
    expect(followed.get(pk)).toEqual(all);
    // A consumer may repeat a batch.
    expect([...new Set(consumed.get(pk))]).toEqual(all);
  }
});
