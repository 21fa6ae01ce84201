/**
 * Runs operations through `CoveyClient`, which routes calls using the ring and batches those made in the same event
 * loop turn into one frame per node.
 */
import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { CoveyClient } from "../../client/index.js";
import { checkNativeItem, checkPage } from "./response-check.js";
import { itemOf, ITEMS_PER_KEY, keyOf, TABLE } from "./items.js";
import type { LoadOptions, Session } from "./load.js";
import { stepsOf, type Step } from "./operations.js";
import { Revisions } from "./revisions.js";

const VERIFIED_ITEMS = 200;

export class GrpcSession implements Session {
  readonly #client: CoveyClient;
  readonly #nextStep: () => Step;
  readonly #revisions: Revisions;
  readonly #counterKey = { pk: randomUUID(), sk: 0 };
  #increments = 0;

  constructor(options: LoadOptions) {
    const { addresses, ca, credentials } = options;
    this.#client = new CoveyClient({ endpoints: addresses, tls: ca !== undefined && { ca }, credentials });
    this.#nextStep = stepsOf(options);
    this.#revisions = new Revisions(options.items);
  }

  async perform(): Promise<void> {
    const { kind, item: subject, isChecked } = this.#nextStep();
    switch (kind) {
      case "Counter":
        await this.#client.updateItem({
          tableName: TABLE,
          key: this.#counterKey,
          updateExpression: "ADD hits :one",
          expressionAttributeValues: { ":one": 1 },
        });
        this.#increments++;
        return;
      case "UpdateItem":
        await this.#client.updateItem({
          tableName: TABLE,
          key: keyOf(subject),
          updateExpression: "SET updated = :revision",
          expressionAttributeValues: { ":revision": this.#revisions.begin(subject) },
        });
        this.#revisions.acknowledge(subject);
        return;
      case "PutItem": {
        const revision = this.#revisions.begin(subject);
        await this.#client.putItem({ tableName: TABLE, item: itemOf(subject, revision) });
        this.#revisions.acknowledge(subject);
        return;
      }
      case "GetItemEventual":
      case "GetItemStrong": {
        const consistentRead = kind === "GetItemStrong";
        const { item } = await this.#client.getItem({
          tableName: TABLE,
          key: keyOf(subject),
          ...(consistentRead && { consistentRead }),
        });
        if (isChecked) checkNativeItem(item, subject);
        return;
      }
      case "Query":
      case "QueryStrong": {
        const { items } = await this.#client.query({
          tableName: TABLE,
          keyConditionExpression: "pk = :pk",
          expressionAttributeValues: { ":pk": keyOf(subject).pk },
          ...(kind === "QueryStrong" && { consistentRead: true }),
        });
        if (isChecked) checkPage(items, subject / ITEMS_PER_KEY, checkNativeItem);
      }
    }
  }

  async verify(): Promise<number> {
    if (this.#increments > 0) {
      const { item } = await this.#client.getItem({
        tableName: TABLE,
        key: this.#counterKey,
        consistentRead: true,
      });
      assert.equal(item?.["hits"], this.#increments);
      return 1;
    }
    const sample = this.#revisions.sample(VERIFIED_ITEMS);
    for (const { item: number, revision } of sample) {
      const { item } = await this.#client.getItem({
        tableName: TABLE,
        key: keyOf(number),
        consistentRead: true,
      });
      assert.ok(item);
      checkNativeItem(item, number, revision);
    }
    return sample.length;
  }

  close(): void {
    this.#client.close();
  }
}
