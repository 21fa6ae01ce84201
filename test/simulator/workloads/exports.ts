/**
 * Clients that keep adding items to a table, while an operator exports it and imports each export into a new table. An
 * export has every write that was acknowledged before its call and none that began after its response (B12). The imported
 * table has exactly the export's items.
 */
import { gunzipSync } from "node:zlib";
import type { Item } from "../../../core/items/attribute-value.js";
import type { Random } from "../../../core/random.js";
import { textOfItem } from "../../checkers/item-text.js";
import { InvariantViolation } from "../../checkers/violation.js";
import { tableRequest } from "../../support/tables.js";
import { NEEDS_EVERY_WRITE, type Run, type Workload, type WorkloadKind } from "../workload.js";

const TableName = "Exported";
const TableArn = `arn:aws:dynamodb:us-east-1:000000000000:table/${TableName}`;
const S3Bucket = "exports";
/** A node that is frozen for this long loses its job to another node. */
const TAKEN_OVER_MS = 35_000;

/** The members of the descriptions of exports and imports that the checks use. */
type Description = Partial<Record<`${"Export" | "Import"}${"Arn" | "Status"}` | "FailureMessage", string>>;

interface Write {
  readonly beganMs: number;
  readonly acknowledgedMs: number;
}

export const exportsAndImports: WorkloadKind = {
  name: "exports",
  role: "store",
  excludes: { ...NEEDS_EVERY_WRITE, acceptedLoss: "its imports must succeed" },
  create: (run) => new Exports(run),
};

class Exports implements Workload {
  readonly counts = { exports: 0, imports: 0, "items imported": 0, "failed exports": 0 };
  readonly #run: Run;
  /** The writes that may have happened, by the text of their item. */
  readonly #writes = new Map<string, Write>();
  #lastNumber = 0;

  constructor(run: Run) {
    this.#run = run;
  }

  async setUp(): Promise<void> {
    await this.#run.cluster.createTable(tableRequest(TableName, "pk:S"));
    await this.#setRecovery(true);
  }

  async run(signal: AbortSignal): Promise<void> {
    await Promise.all([
      this.#run.clients({ name: "exported client", count: 2, pauseMs: 300, signal }, (random) =>
        this.#put(random),
      ),
      this.#run.clients({ name: "exporter", count: 2, pauseMs: 4_000, signal }, (random) =>
        this.#copy(random),
      ),
    ]);
  }

  async check(): Promise<void> {
    await this.#run.retry("an export starts", () => this.#copy(this.#run.world.random));
    await this.#setRecovery(false);
  }

  async #setRecovery(PointInTimeRecoveryEnabled: boolean): Promise<void> {
    const input = { TableName, PointInTimeRecoverySpecification: { PointInTimeRecoveryEnabled } };
    await this.#run.cluster.insist("UpdateContinuousBackups", input);
  }

  async #put(random: Random): Promise<void> {
    const { cluster, world } = this.#run;
    const node = cluster.anyNode(random);
    if (node === undefined) return;
    const Item = { pk: { S: `item${++this.#lastNumber}` }, n: { N: String(this.#lastNumber) } };
    const write = { beganMs: world.nowMs, acknowledgedMs: Infinity };
    this.#writes.set(textOfItem(Item), write);
    const { end } = await this.#run.write(random, node, "PutItem", { TableName, Item });
    if (end === "ok") write.acknowledgedMs = world.nowMs;
    if (end === "failed") this.#writes.delete(textOfItem(Item));
  }

  /** Exports the table and imports the result. Resolves to false if the export could not be started. */
  async #copy(random: Random): Promise<boolean> {
    const { cluster, nemesis, world } = this.#run;
    const name = `Imported${++this.#lastNumber}`;
    const calledMs = world.nowMs;
    const request = { TableArn, S3Bucket, S3Prefix: name };
    const node = cluster.anyNode(random);
    const { response } =
      (await node?.send<{ ExportDescription: Description }>("ExportTableToPointInTime", request)) ?? {};
    if (response === undefined) return false;
    if (node!.isUp && !nemesis.isHealed && random.next() < 0.05)
      node!.clock.pauseUntil(world.nowMs + TAKEN_OVER_MS);
    const respondedMs = world.nowMs;
    const { ExportArn } = response.ExportDescription;
    const failure = await this.#failureOf("Export", { ExportArn });
    if (failure !== undefined) {
      if (!this.#run.has("smallBacklog") && cluster.objects.lostCount === 0 && !nemesis.hasAcceptedLoss)
        throw new InvariantViolation("B13", `the export for ${name} failed: ${failure}`);
      this.counts["failed exports"]++;
      return true;
    }
    const S3KeyPrefix = `${name}/AWSDynamoDB/${ExportArn!.split("/").at(-1)}/data/`;
    const exported = this.#itemsAt(S3KeyPrefix);
    for (const [item, { acknowledgedMs }] of this.#writes)
      if (acknowledgedMs < calledMs && !exported.includes(item))
        throw new InvariantViolation(
          "B12",
          `the export for ${name} lacks ${item}, which was acknowledged before`,
        );
    for (const item of exported)
      if ((this.#writes.get(item)?.beganMs ?? Infinity) > respondedMs)
        throw new InvariantViolation("B12", `the export for ${name} has ${item}, which had not been written`);
    this.counts.exports++;
    await this.#import(name, S3KeyPrefix, exported);
    return true;
  }

  async #import(name: string, S3KeyPrefix: string, exported: readonly string[]): Promise<void> {
    const { cluster, nemesis } = this.#run;
    const started = await cluster.insist<{ ImportTableDescription: Description }>("ImportTable", {
      ...{ ClientToken: name, InputFormat: "DYNAMODB_JSON", InputCompressionType: "GZIP" },
      S3BucketSource: { S3Bucket, S3KeyPrefix },
      TableCreationParameters: tableRequest(name, "pk:S"),
    });
    const failure = await this.#failureOf("Import", { ImportArn: started.ImportTableDescription.ImportArn });
    if (failure !== undefined) {
      // The nemesis accepts a loss in any run whose partitions cannot recover otherwise (R39).
      if (nemesis.hasAcceptedLoss) return;
      throw new InvariantViolation("B17", `the import of ${name} failed: ${failure}`);
    }
    const { Items } = await cluster.insist<{ Items: Item[] }>("Scan", {
      TableName: name,
      ConsistentRead: true,
    });
    const imported = Items.map(textOfItem).sort();
    if (imported.join() !== exported.join())
      throw new InvariantViolation(
        "B17",
        `${name} has ${imported.join()}, and its files have ${exported.join()}`,
      );
    this.counts.imports++;
    this.counts["items imported"] += imported.length;
  }

  /** Waits for the job to end. Resolves to undefined if it has succeeded. */
  async #failureOf(kind: "Export" | "Import", input: object): Promise<string | undefined> {
    const description = await this.#run.retry(`the ${kind} ends`, async () => {
      const response = await this.#run.cluster.insist<Record<string, Description>>(`Describe${kind}`, input);
      const [found] = Object.values(response);
      return /COMPLETED|FAILED/.test(found![`${kind}Status`]!) && found;
    });
    return description.FailureMessage;
  }

  #itemsAt(prefix: string): string[] {
    return [...this.#run.cluster.objects.snapshot().objectsIn(S3Bucket)]
      .filter(([name]) => name.startsWith(prefix))
      .flatMap(([, bytes]) => gunzipSync(bytes).toString().split("\n").filter(Boolean))
      .map((line) => textOfItem((JSON.parse(line) as { Item: Item }).Item))
      .sort();
  }
}
