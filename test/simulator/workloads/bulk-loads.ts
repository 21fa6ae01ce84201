/**
 * Bulk loads of new counters, which clients change at the same time. A put that is evaluated twice resets its counter or fails its
 * own condition, and one that ignores a lock is overwritten by the transaction (B24, B25).
 */
import { unknownOutcome } from "../../../core/errors.js";
import type { Item } from "../../../core/items/attribute-value.js";
import { nextBetween, nextInteger, type Random } from "../../../core/random.js";
import { decodeCommand } from "../../../database/commands/write-command.js";
import { InvariantViolation } from "../../checkers/violation.js";
import { bulkRequest, reportLines } from "../../support/bulk-loads.js";
import { tableRequest } from "../../support/tables.js";
import { sendLater } from "../faults/late-copies.js";
import { NEEDS_EVERY_WRITE, type Run, type Workload, type WorkloadKind } from "../workload.js";

const TableName = "Bulk";
const RECORDS = 12;
/** A load repeats its first record, and ends with an invalid one. */
const REJECTED = 2;

interface Description {
  readonly BulkOperationArn: string;
  readonly BulkOperationStatus: string;
  readonly ProcessedItemCount: number;
  readonly FailureCode?: string;
  readonly EndTime?: number;
}

export const bulkLoads: WorkloadKind = {
  name: "bulk",
  role: "store",
  excludes: { ...NEEDS_EVERY_WRITE, acceptedLoss: "its loads must succeed" },
  create: (run) => new BulkLoads(run),
};

class BulkLoads implements Workload {
  readonly counts = { loads: 0, increments: 0 };
  readonly #run: Run;
  /** By key: the increments that were acknowledged, and those that may have happened. */
  readonly #increments = new Map<string, { ok: number; unknown: number; failed: number }>();
  /** By the number of the load. */
  readonly #isWritten = new Map<number, boolean>();
  #load = 0;

  constructor(run: Run) {
    this.#run = run;
    const random = run.world.stream("bulk puts");
    run.cluster.disturbances.add((partitions, clock) => ({
      read: (...request) => partitions.read(...request),
      write: async (partition, command, options) => {
        const write = (): Promise<Uint8Array> => partitions.write(partition, command, options);
        if (decodeCommand(command).kind !== "bulkPut" || run.nemesis.isHealed) return await write();
        sendLater(run, clock, nextBetween(random, 0, 3_000), write);
        await clock.sleep(nextBetween(random, 0, 300));
        const result = await write();
        if (random.next() < 0.05) throw unknownOutcome(partition, "the reply was lost");
        return result;
      },
    }));
  }

  async setUp(): Promise<void> {
    await this.#run.cluster.createTable(tableRequest(TableName, "pk:S"));
  }

  async run(signal: AbortSignal): Promise<void> {
    await Promise.all([
      this.#run.clients({ name: "bulk loader", pauseMs: 500, signal }, (random) => this.#loadOnce(random)),
      this.#run.clients({ name: "bulk client", count: 3, pauseMs: 150, signal }, (random) =>
        this.#change(random),
      ),
    ]);
  }

  async check(): Promise<void> {
    const { Items } = await this.#run.cluster.insist<{ Items: Item[] }>("Scan", {
      TableName,
      ConsistentRead: true,
    });
    const counters = new Map(Items.map(({ pk, n }) => [pk!.S, n && Number(n.N)]));
    for (const [load, isWritten] of this.#isWritten)
      for (let i = 0; i < RECORDS; i++) {
        const key = `${load}/${i}`;
        const [n, { ok = 0, unknown = 0 } = {}] = [counters.get(key), this.#increments.get(key)];
        if ((n !== undefined) !== isWritten)
          throw new InvariantViolation(
            "B25",
            `${key} is ${n}, but its load ${isWritten ? "counted" : "did not count"} it`,
          );
        if (n !== undefined && (n < ok || n > ok + unknown))
          throw new InvariantViolation("B24", `${key} is ${n} after ${ok} acknowledged increments`);
      }
  }

  async #change(random: Random): Promise<void> {
    const node = this.#run.cluster.anyNode(random);
    if (node === undefined) return;
    const i = nextInteger(random, RECORDS);
    const key = `${this.#load}/${i}`;
    const add = (S: string, name: string) => ({
      TableName,
      Key: { pk: { S } },
      UpdateExpression: `ADD ${name} :one`,
      ExpressionAttributeValues: { ":one": { N: "1" } },
    });
    if (random.next() < 0.5) {
      const TransactItems = [key, `${this.#load}/${i + 1}`].map((one) => ({ Update: add(one, "touches") }));
      return void (await this.#run.write(random, node, "TransactWriteItems", { TransactItems }));
    }
    const { end } = await this.#run.write(random, node, "UpdateItem", {
      ...add(key, "n"),
      ConditionExpression: "attribute_exists(n)",
    });
    if (!this.#increments.has(key)) this.#increments.set(key, { ok: 0, unknown: 0, failed: 0 });
    this.#increments.get(key)![end]++;
    if (end === "ok") this.counts.increments++;
  }

  async #loadOnce(random: Random): Promise<void> {
    const { cluster, nemesis, world } = this.#run;
    const load = ++this.#load;
    const prefix = `load${load}/`;
    const records = Array.from({ length: RECORDS + 1 }, (_, i) =>
      JSON.stringify({
        Item: { pk: { S: `${load}/${i % RECORDS}` }, n: { N: "0" } },
        ConditionExpression: i % 2 === 0 ? "attribute_not_exists(n)" : undefined,
      }),
    );
    cluster.objects.upload(`${prefix}data`, Buffer.from([...records, "invalid"].join("\n")));
    const call = async (operation: string, input: object) =>
      (await cluster.insist<{ BulkOperationDescription: Description }>(operation, input))
        .BulkOperationDescription;
    const { BulkOperationArn } = await call("StartBulkPutItems", {
      ...bulkRequest(TableName, prefix),
      ClientToken: prefix,
    });
    if (random.next() < 0.3) {
      await world.sleep(nextBetween(random, 0, 500));
      await cluster.send(random, "CancelBulkOperation", { BulkOperationArn });
    }
    const ended = await this.#run.retry("the bulk load ends", async () => {
      const found = await call("DescribeBulkOperation", { BulkOperationArn });
      return found.EndTime !== undefined && found;
    });
    // The nemesis accepts a loss in any run whose partitions cannot recover otherwise (R39).
    if (ended.FailureCode === "UnsafeRecovery" && nemesis.hasAcceptedLoss) return;
    const isWritten = ended.BulkOperationStatus !== "CANCELLED" || ended.ProcessedItemCount > 0;
    const own = [...cluster.objects.snapshot().objectsIn("exports")].filter(([name]) =>
      name.startsWith(prefix),
    );
    const reported = reportLines(own, "/output/")
      .map(({ itemLocation }) => itemLocation.itemIndex)
      .join();
    const isExact =
      ended.ProcessedItemCount === RECORDS + REJECTED && reported === `${RECORDS},${RECORDS + 1}`;
    if (ended.BulkOperationStatus === "FAILED" || (isWritten && !isExact))
      throw new InvariantViolation(
        "B25",
        `load ${load} reports the records ${reported}: ${JSON.stringify(ended)}`,
      );
    this.#isWritten.set(load, isWritten);
    this.counts.loads++;
  }
}
