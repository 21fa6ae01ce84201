/**
 * Goal: a stream contains every change exactly once and in order, even if nodes fail, and workers that share the stream
 * see each change at least once. Method: a client increments counters while two workers follow the stream. One node is
 * killed halfway and restarted. Each record's old value must equal the previous record's new value. In the end, both
 * the workers and a full read of the stream must have seen every count.
 */
import { beforeAll, describe, expect, it } from "vitest";
import { CoveyClient, StreamConsumer, type StreamRecord } from "../../../client/index.js";
import { useNodes } from "../support/use-nodes.js";

const TABLE = "counters";
const COUNTERS = 40;
const ROUNDS = 30;
const LONG_WAIT = { timeout: 120_000, interval: 200 };

/** Records each counter's values in the order they were first seen. */
class Seen {
  readonly values = new Map<string, number[]>();

  add(records: readonly StreamRecord[]): void {
    for (const { dynamodb } of records) {
      const id = dynamodb.keys["id"] as string;
      const values = this.values.get(id) ?? [];
      const value = dynamodb.newImage!["n"] as number;
      if (values.includes(value)) continue;
      expect(dynamodb.oldImage?.["n"]).toBe(values.at(-1));
      this.values.set(id, [...values, value]);
    }
  }

  get count(): number {
    return [...this.values.values()].reduce((sum, { length }) => sum + length, 0);
  }
}

describe("a table's change stream on a three-node cluster", () => {
  const nodes = useNodes({ environment: { COVEY_PARTITIONS: "8" } });
  let client: CoveyClient;

  beforeAll(() => {
    client = new CoveyClient({ endpoints: nodes().grpc, requestTimeoutMs: 60_000 });
    return () => client.close();
  });

  /** Returns the ARN of the table's stream. */
  const createTable = async (): Promise<string> => {
    await client.createTable({
      tableName: TABLE,
      attributeDefinitions: [{ attributeName: "id", attributeType: "S" }],
      keySchema: [{ attributeName: "id", keyType: "HASH" }],
      streamSpecification: { streamEnabled: true, streamViewType: "NEW_AND_OLD_IMAGES" },
    });
    const table = async () => (await client.describeTable({ tableName: TABLE })).table;
    await expect.poll(async () => (await table()).tableStatus, LONG_WAIT).toBe("ACTIVE");
    return (await table()).latestStreamArn!;
  };

  const raise = async (rounds: number): Promise<void> => {
    for (let round = 0; round < rounds; round++) {
      await Promise.all(
        Array.from({ length: COUNTERS }, (_, i) =>
          client.updateItem({
            tableName: TABLE,
            key: { id: `counter-${i}` },
            updateExpression: "ADD n :one",
            expressionAttributeValues: { ":one": 1 },
          }),
        ),
      );
    }
  };

  it("has every write once and in order although a node is killed, and two consumers together see them all", async () => {
    const streamArn = await createTable();
    const seen = new Seen();
    const options = {
      client,
      streamArn,
      leaseTable: "leases",
      handle: (r: readonly StreamRecord[]) => seen.add(r),
    };
    const workers = [new StreamConsumer(options), new StreamConsumer(options)];
    await Promise.all(workers.map((worker) => worker.start()));
    await raise(ROUNDS);
    await nodes().kill(2);
    await raise(ROUNDS);
    await nodes().restart(2);
    await raise(ROUNDS);
    const total = 3 * ROUNDS * COUNTERS;
    await expect.poll(() => seen.count, LONG_WAIT).toBe(total);
    await Promise.all(workers.map((worker) => worker.stop()));

    const ids: string[] = [];
    const all = new Seen();
    for await (const { records } of client.followStream({ streamArn })) {
      ids.push(...records.map(({ eventID }) => eventID));
      all.add(records);
      if (ids.length >= total) break;
    }
    expect(new Set(ids).size).toBe(total);
    expect(all.count).toBe(total);
  }, 300_000);
});
