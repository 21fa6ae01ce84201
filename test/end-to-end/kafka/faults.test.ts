/**
 * Goal: a consumer that applies the topic of `covey sink kafka` ends with exactly the table.
 * Method: clients put and delete items while the sink, a node and a broker are killed, and the partitions split. The long
 * version has three brokers and three rounds, and also freezes a sink until another one has taken its shards.
 */
import { setTimeout as delay } from "node:timers/promises";
import { CreateTableCommand, paginateScan } from "@aws-sdk/client-dynamodb";
import { describe, expect, it, onTestFinished } from "vitest";
import { CoveyClient } from "../../../client/index.js";
import { CoveyError } from "../../../core/errors.js";
import { IS_LONG } from "../../harness/mode.js";
import { needs } from "../../harness/requirements.js";
import { KafkaCluster, type TopicMessage } from "../../support/kafka/kafka-cluster.js";
import { MAIN } from "../../support/local-nodes.js";
import { tableRequest } from "../../support/tables.js";
import { Program } from "../support/program.js";
import { ask } from "../support/topology-admin.js";
import { useNodes } from "../support/use-nodes.js";
import { until, WAIT_MS } from "../support/waiting.js";

/** Of the table and of the topic. */
const NAME = "things";
/** Each round kills another broker. */
const ROUNDS = IS_LONG ? 3 : 1;
const WRITERS = IS_LONG ? 4 : 2;
const POLL = { timeout: WAIT_MS, interval: 1_000 };

/** Each item gets a few changes and is then left alone, so that later writes do not cover up a wrong last message. */
class Writes {
  /** The numbers of the puts that have succeeded. */
  readonly acknowledged: number[] = [];
  readonly #running: Promise<unknown>;
  #count = 0;
  #isStopped = false;

  constructor(client: CoveyClient) {
    this.#running = Promise.all(Array.from({ length: WRITERS }, () => this.#write(client)));
  }

  async more(): Promise<void> {
    const target = this.acknowledged.length + 40;
    await until("more puts have succeeded", () => this.acknowledged.length >= target);
  }

  async stop(): Promise<void> {
    this.#isStopped = true;
    await this.#running;
  }

  async #write(client: CoveyClient): Promise<void> {
    while (!this.#isStopped) {
      const n = this.#count++;
      const key = { pk: `k${n % 17}`, sk: Math.floor(n / 100) };
      try {
        if (n % 5 === 0) await client.deleteItem({ tableName: NAME, key });
        else {
          await client.putItem({ tableName: NAME, item: { ...key, n } });
          this.acknowledged.push(n);
        }
      } catch (error) {
        // A write may fail with its node. The table decides whether it happened.
        if (!(error instanceof CoveyError)) throw error;
      }
      await delay(40);
    }
  }
}

const imageOf = (value: string): { n: { N: string } } => JSON.parse(value).dynamodb.NewImage;

/** Applies the messages as the simplest consumer does: the last one of each key wins. */
function apply(messages: readonly TopicMessage[]): object {
  const last = new Map(messages.map(({ key, value }) => [key, value]));
  return Object.fromEntries(
    [...last].flatMap(([key, value]) => (value === undefined ? [] : [[key, imageOf(value)]])),
  );
}

/** Checks that each item's changes first appear in their order. Returns the number of changes. */
function expectOrder(messages: readonly TopicMessage[]): number {
  const changes = new Map(messages.map((message) => [message.headers["eventID"], message]));
  const newest = new Map<string, bigint>();
  for (const { key, headers } of changes.values()) {
    const sequenceNumber = BigInt(headers["SequenceNumber"]!);
    expect(sequenceNumber, key).toBeGreaterThan(newest.get(key) ?? 0n);
    newest.set(key, sequenceNumber);
  }
  return changes.size;
}

describe("a consumer that applies the topic of covey sink kafka", needs("kafka"), () => {
  const nodes = useNodes({ environment: { COVEY_PARTITIONS: "2" } });

  async function startSink(kafka: KafkaCluster): Promise<Program> {
    const flags = ["--table", NAME, "--topic", NAME, "--tombstones", "--nodes", nodes().grpc.join()];
    const sink = new Program(MAIN, ["sink", "kafka", kafka.address("plain"), ...flags]);
    onTestFinished(async ({ task }) => {
      sink.signal("SIGKILL");
      await sink.ended;
      if (task.result?.state === "fail") console.error(sink.output, sink.errors);
    });
    await sink.shown(/delivering changes/);
    return sink;
  }

  async function split(): Promise<void> {
    const admin = nodes().admin[0]!;
    await until("no split is under way", async () => !("split" in (await ask<object>(admin, "/topology"))));
    const program = new Program(MAIN, ["split", "--yes", "--admin", admin]);
    expect(await program.ended, program.errors).toBe(0);
  }

  it("ends with exactly the table, after the sink, a node and a broker were killed and the partitions split", async () => {
    const kafka = await KafkaCluster.start(ROUNDS);
    onTestFinished(() => kafka.remove());
    await kafka.createTopic(NAME, 3, { "cleanup.policy": "compact" });
    const [sdk, client] = [nodes().sdk(0), new CoveyClient(nodes().clientOptions())];
    const StreamSpecification = { StreamEnabled: true, StreamViewType: "NEW_IMAGE" };
    await sdk.send(
      new CreateTableCommand(tableRequest(NAME, "pk:S sk:N", { request: { StreamSpecification } })),
    );
    const writes = new Writes(client);
    onTestFinished(async () => {
      await writes.stop();
      sdk.destroy();
      client.close();
    });
    const untilDelivered = async (): Promise<void> => {
      const puts = [...writes.acknowledged];
      const missing = async (): Promise<number[]> => {
        const seen = new Set((await kafka.read(NAME)).map(({ value }) => value && imageOf(value).n.N));
        return puts.filter((n) => !seen.has(String(n)));
      };
      await expect.poll(missing, POLL).toEqual([]);
    };

    let sink = await startSink(kafka);
    await writes.more();
    for (let round = 0; round < ROUNDS; round++) {
      await untilDelivered();
      const survivor = await startSink(kafka);
      await kafka.kill(round);
      await writes.more();
      // The sink falls behind, so the parents' shards still have changes when their children begin.
      await split();
      await nodes().kill(round);
      await writes.more();
      // It has read changes that no broker has acknowledged. They are lost if its checkpoints have passed them.
      sink.signal("SIGKILL");
      expect(await sink.ended, sink.errors).toBeNull();
      sink = survivor;
      await Promise.all([kafka.restart(round), nodes().restart(round)]);
      await writes.more();
    }
    if (IS_LONG) {
      await untilDelivered();
      sink.signal("SIGSTOP");
      await startSink(kafka);
      await writes.more();
      await untilDelivered();
      sink.signal("SIGCONT");
      await writes.more();
    }
    await writes.stop();
    await untilDelivered();

    const table: Record<string, object> = {};
    for await (const { Items } of paginateScan({ client: sdk }, { TableName: NAME, ConsistentRead: true }))
      for (const item of Items!) table[JSON.stringify({ pk: item["pk"], sk: item["sk"] })] = item;
    await expect.poll(async () => apply(await kafka.read(NAME)), POLL).toEqual(table);
    const messages = await kafka.read(NAME);
    const changes = expectOrder(messages);
    expect(messages.some(({ value }) => value === undefined)).toBe(true);
    console.log(
      `${Object.keys(table).length} items, ${changes} changes, ${messages.length - changes} repeated`,
    );
  });
});
