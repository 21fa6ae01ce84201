/** Clients that put, update and delete items through random nodes, and record the values that they write. */
import type { Item } from "../../../../core/items/attribute-value.js";
import { nextInteger, type Random } from "../../../../core/random.js";
import { textOfItem, textOfKey } from "../../../checkers/item-text.js";
import type { WrittenValue } from "../../../checkers/stream-chain.js";
import type { Outcome, SimulatedNode } from "../../node.js";
import type { Run } from "../../workload.js";
import {
  anyItem,
  anyKey,
  IN_EVERY_INDEX,
  keyIn,
  nowSecond,
  QUIET_KEYS,
  SIMULATED_TABLE as TableName,
} from "./simulated-table.js";

const CLIENTS = 5;
/** TTL for items that must not expire during the run. It is shorter than a large clock jump. */
const FAR_SECONDS = 10_000;

export class ItemClients {
  readonly writes: WrittenValue[] = [];
  readonly counts = { ok: 0, failed: 0, unknown: 0 };
  readonly #run: Run;
  #version = 0;

  constructor(run: Run) {
    this.#run = run;
  }

  /** Writes the `QUIET_KEYS` items, each of which appears in every index. */
  async putQuietItems(): Promise<void> {
    for (const pk of QUIET_KEYS)
      await this.#run.cluster.insist("PutItem", { TableName, Item: { pk: { S: pk }, ...IN_EVERY_INDEX } });
  }

  /** Puts an item of the partition that appears in every index, and deletes it again. Then puts one that stays. */
  async putAndDelete(partition: number): Promise<void> {
    const { cluster, world } = this.#run;
    const Key = { pk: { S: keyIn(partition, cluster) } };
    await cluster.insist("PutItem", {
      TableName,
      Item: { ...Key, ...IN_EVERY_INDEX, v: { N: String(++this.#version) } },
    });
    await world.sleep(50);
    await cluster.insist("DeleteItem", { TableName, Key });
    const unique = { color: { S: `color${this.#version}` }, size: { N: String(this.#version) } };
    await cluster.insist("PutItem", { TableName, Item: { pk: { S: QUIET_KEYS[partition] }, ...unique } });
  }

  /** Writes an item to the partition. It retries, because a lagging index can throttle writes for a while. */
  async putInto(random: Random, partition: number): Promise<void> {
    const { cluster } = this.#run;
    await this.#run.retry(`partition ${partition} takes a write`, async () => {
      const node = cluster.anyNode(random);
      return node && (await this.#put(random, node, keyIn(partition, cluster)));
    });
  }

  /** Writes one item again and again. Resolves to true as soon as a write does not succeed. */
  async putUntilRefused(random: Random): Promise<boolean> {
    for (let i = 0; i < 500; i++)
      if (!(await this.#put(random, this.#run.cluster.nodesUp[0]!, "k0"))) return true;
    return false;
  }

  run(signal: AbortSignal): Promise<void> {
    return this.#run.clients({ name: "item client", count: CLIENTS, pauseMs: 80, signal }, async (random) => {
      const node = this.#run.cluster.anyNode(random);
      if (node !== undefined) await this.#operate(random, node, anyKey(random));
    });
  }

  async #operate(random: Random, node: SimulatedNode, pk: string): Promise<void> {
    const dice = random.next();
    const Key = { pk: { S: pk } };
    if (dice < 0.55) await this.#put(random, node, pk);
    else if (dice < 0.7) await this.#write(random, node, "DeleteItem", { Key });
    else if (dice < 0.8) await this.#putAgain(random, node, pk);
    else if (dice < 0.9) {
      // Extend the TTL. An item that was about to expire must now survive.
      const far = { N: String(nowSecond(this.#run.world) + FAR_SECONDS) };
      await this.#update(random, node, { Key, UpdateExpression: "SET due = :t", values: { ":t": far } });
    } else {
      const color = { S: ["red", "green"][nextInteger(random, 2)]! };
      await this.#update(random, node, { Key, UpdateExpression: "SET color = :t", values: { ":t": color } });
    }
  }

  async #put(random: Random, node: SimulatedNode, pk: string): Promise<boolean> {
    const item = anyItem(random, pk, ++this.#version, nowSecond(this.#run.world));
    const outcome = await this.#write(random, node, "PutItem", { Item: item });
    this.#written(item, outcome.end);
    return outcome.end === "ok";
  }

  /**
   * Rewrites an item with its attributes in reverse order, so that the bytes differ but the value does not. This is a
   * no-op unless another client changed the item in between.
   */
  async #putAgain(random: Random, node: SimulatedNode, pk: string): Promise<void> {
    const read = await node.execute("GetItem", { TableName, Key: { pk: { S: pk } } });
    const item = read.end === "ok" ? (read.response["Item"] as Item | undefined) : undefined;
    if (item === undefined) return;
    const Item = Object.fromEntries(Object.entries(item).reverse());
    await this.#write(random, node, "PutItem", { Item });
  }

  async #update(
    random: Random,
    node: SimulatedNode,
    { values, ...input }: { readonly Key: Item; readonly UpdateExpression: string; readonly values: Item },
  ): Promise<void> {
    const v = { N: String(++this.#version) };
    const outcome = await this.#write(random, node, "UpdateItem", {
      ...input,
      UpdateExpression: `${input.UpdateExpression}, v = :v`,
      ExpressionAttributeValues: { ...values, ":v": v },
      ReturnValues: "ALL_NEW",
    });
    if (outcome.end === "ok") this.#written(outcome.response["Attributes"] as Item, "ok");
  }

  #written(item: Item, end: WrittenValue["end"]): void {
    this.writes.push({ key: textOfKey(item, ["pk"]), value: textOfItem(item), end });
  }

  async #write(random: Random, node: SimulatedNode, operation: string, input: object): Promise<Outcome> {
    const outcome = await this.#run.write(random, node, operation, { TableName, ...input });
    this.counts[outcome.end]++;
    return outcome;
  }
}
