/**
 * Goal: a sink goes on exactly where a sink of an earlier release has stopped.
 * Method: those sinks kept their checkpoints with the client's `StreamConsumer`, which stands in for them here. With TEST_OLD_BUILD
 * (test/long/old-releases.ts), the real program does.
 */
import { expect, it, onTestFinished } from "vitest";
import { CoveyClient, StreamConsumer } from "../../../client/index.js";
import { forEachBounded } from "../../../core/async/for-each-bounded.js";
import type { ChangeEvent } from "../../../sinks/change-event.js";
import { buildRelease } from "../../long/old-releases.js";
import { LocalNodes, MAIN } from "../../support/local-nodes.js";
import { Receiver } from "../../support/receiver.js";
import { Program } from "../support/program.js";
import { ask } from "../support/topology-admin.js";
import { QUICK_JOBS } from "../support/use-nodes.js";
import { until } from "../support/waiting.js";
import { createStream } from "../triggers/use-dev.js";

const OLD_BUILD = process.env["TEST_OLD_BUILD"];
/** Enough for every shard to get some. */
const BATCH = 40;

type Stop = () => Promise<void>;

/** A table, and a sink of it that first runs the earlier release and then this one. */
class Story {
  readonly #nodes: LocalNodes;
  readonly #client: CoveyClient;
  readonly #tableName: string;
  readonly #fromLatest: boolean;
  readonly #receiver = new Receiver();
  readonly #expected: string[] = [];
  readonly #delivered: string[] = [];
  #streamArn = "";

  constructor(nodes: LocalNodes, tableName: string, fromLatest = false) {
    this.#nodes = nodes;
    this.#client = new CoveyClient(nodes.clientOptions());
    this.#tableName = tableName;
    this.#fromLatest = fromLatest;
    this.#receiver.respond = ({ body }) => {
      const { Records } = JSON.parse(body.toString()) as { Records: ChangeEvent[] };
      this.#delivered.push(...Records.map(({ dynamodb }) => dynamodb.Keys["id"]!.S!));
      return { status: 200 };
    };
    onTestFinished(() => (this.#client.close(), this.#receiver.stop()));
  }

  async begin(): Promise<void> {
    await this.#receiver.start();
    this.#streamArn = await createStream(this.#nodes.sdkConfig(0), this.#tableName);
    await this.write("first", !this.#fromLatest);
  }

  async write(prefix: string, isExpected = true): Promise<void> {
    const ids = Array.from({ length: BATCH }, (_, i) => `${prefix}-${i}`);
    // Nine stories write at once, and a slow machine would throttle hundreds of concurrent puts.
    await forEachBounded(ids, 4, (id) => this.#client.putItem({ tableName: this.#tableName, item: { id } }));
    if (isExpected) this.#expected.push(...ids);
  }

  /** Resolves once the old sink has checkpoints for this many shards. */
  async startOld(shards: number): Promise<Stop> {
    const tableName = `${this.#tableName}-hook-${this.#streamArn.split("/").at(-1)!.replaceAll(/\D/g, "")}`;
    const stop =
      OLD_BUILD === undefined
        ? await this.#startConsumer(tableName)
        : await this.#startProgram(await buildRelease("0.2.0+024a1419", OLD_BUILD));
    await until("the old sink has begun every shard", async () => {
      const { items } = await this.#client.scan({ tableName, consistentRead: true });
      return items!.filter((item) => item["checkpoint"]).length === shards;
    });
    return stop;
  }

  /** Runs this build's sink, and expects that the two have delivered every change exactly once between them. */
  async finish(): Promise<void> {
    const stop = await this.#startProgram(MAIN);
    // Each shard delivers in order, so whatever it repeats arrives before these.
    await this.write("last");
    await this.untilDelivered();
    await stop();
    expect(this.#delivered.toSorted(), this.#tableName).toEqual(this.#expected.toSorted());
  }

  untilDelivered(): Promise<void> {
    return until(`the changes of ${this.#tableName} are delivered`, () =>
      this.#expected.every((id) => this.#delivered.includes(id)),
    );
  }

  async #startConsumer(leaseTable: string): Promise<Stop> {
    const consumer = new StreamConsumer({
      ...{ client: this.#client, streamArn: this.#streamArn, leaseTable, fromLatest: this.#fromLatest },
      handle: (records) =>
        void this.#delivered.push(...records.map(({ dynamodb }) => dynamodb.keys["id"] as string)),
    });
    onTestFinished(() => consumer.stop());
    await consumer.start();
    return () => consumer.stop();
  }

  async #startProgram(program: string): Promise<Stop> {
    const sink = new Program(program, [
      ...["sink", "webhook", this.#receiver.url, "--nodes", this.#nodes.grpc.join()],
      ...["--table", this.#tableName, "--name", `${this.#tableName}-hook`],
      ...(this.#fromLatest ? ["--from-latest"] : []),
    ]);
    onTestFinished(async () => {
      sink.signal("SIGKILL");
      await sink.ended;
    });
    await sink.shown(/delivering changes/);
    return async () => {
      sink.signal("SIGTERM");
      expect(await sink.ended, sink.errors).toBe(0);
    };
  }
}

it("a sink delivers exactly what its earlier release has left, also around a split and with --from-latest", async () => {
  const nodes = await LocalNodes.start({
    count: 1,
    tuning: QUICK_JOBS,
    environment: { COVEY_PARTITIONS: "2" },
  });
  onTestFinished(() => nodes.remove());
  const deliverSome = async (story: Story, stop: Stop): Promise<void> => {
    await story.write("early");
    await story.untilDelivered();
    await stop();
    await story.write("between");
  };
  const both = (name: string) => [new Story(nodes, name), new Story(nodes, `${name}-latest`, true)];
  const [unsplit, stoppedBefore, ranThrough, begunAfter] = [
    both("unsplit"),
    both("before"),
    both("through"),
    both("after"),
  ];
  const each = <T>(stories: readonly Story[], step: (story: Story, i: number) => Promise<T>) =>
    Promise.all(stories.map(step));
  // It has begun, but has delivered nothing.
  const idle = new Story(nodes, "idle", true);
  await each([idle, ...unsplit, ...stoppedBefore, ...ranThrough, ...begunAfter], (story) => story.begin());

  await (
    await idle.startOld(2)
  )();
  await idle.write("between");
  await each([...unsplit, ...stoppedBefore], async (story) => deliverSome(story, await story.startOld(2)));
  await each([idle, ...unsplit], (story) => story.finish());

  const stops = await each(ranThrough, (story) => story.startOld(2));
  await Program.run(MAIN, ["split", "--yes", "--admin", nodes.admin[0]!]);
  await until(
    "the split is over",
    async () => !("split" in (await ask<object>(nodes.admin[0]!, "/topology"))),
  );
  await Promise.all([
    each(stoppedBefore, (story) => story.write("split")),
    each(ranThrough, (story, i) => deliverSome(story, stops[i]!)),
    // With --from-latest, it takes no lease of a parent.
    each(begunAfter, async (story, i) => deliverSome(story, await story.startOld(i === 0 ? 6 : 4))),
  ]);
  await each([...stoppedBefore, ...ranThrough, ...begunAfter], (story) => story.finish());
});
