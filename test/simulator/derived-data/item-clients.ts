/**
 * Clients that put, update and delete items through random nodes and record the values they write. Like real clients,
 * they retry with the same operation id when the outcome is unknown.
 */
import type { Item } from "../../../core/items/attribute-value.js";
import { nextBetween, nextInteger, type Random } from "../../../core/random.js";
import type { RequestContext } from "../../../database/database.js";
import { textOfItem, textOfKey } from "../../checkers/item-text.js";
import type { WrittenValue } from "../../checkers/stream-chain.js";
import type { ReplicaNode } from "../log/replica-node.js";
import type { Clients } from "../recovery.js";
import type { DatabaseCluster, Outcome } from "./database-cluster.js";
import { anyKey, anyItem, keyIn, nowSecond, QUIET_KEYS, SIMULATED_TABLE } from "./simulated-table.js";

const RETRIES_MAX = 2;
const PROBED_MS = 10_000;
const THROTTLED_MS = 100;
/** TTL for items that must not expire during the run. It is shorter than a large clock jump. */
const FAR_SECONDS = 10_000;

export class ItemClients implements Clients {
  readonly #cluster: DatabaseCluster;
  readonly writes: WrittenValue[] = [];
  readonly counts = { ok: 0, failed: 0, unknown: 0 };
  active = 0;
  #version = 0;
  #operation = 0;
  #lasting = 0;
  #isRunning = true;

  constructor(cluster: DatabaseCluster) {
    this.#cluster = cluster;
  }

  /** Writes the `QUIET_KEYS` items, each of which appears in every index. */
  async putQuietItems(node: ReplicaNode): Promise<void> {
    for (const pk of QUIET_KEYS) {
      const Item = { pk: { S: pk }, color: { S: "blue" }, size: { N: "1" } };
      // Retry until the write succeeds, which can take a while if the partition has no leader.
      while ((await this.#send(node, "PutItem", { Item })).end !== "ok");
    }
  }

  /** Puts an item that appears in every index and is never written again. Resolves to true if the write succeeded. */
  async putPermanentItem(node: ReplicaNode): Promise<boolean> {
    const Item = { pk: { S: `lasting${++this.#lasting}` }, color: { S: "blue" }, size: { N: "1" } };
    return (await this.#send(node, "PutItem", { Item })).end === "ok";
  }

  /** Puts a temporary item that appears in every index until it is deleted. */
  async putShortLivedItem(node: ReplicaNode, partition: number): Promise<void> {
    const pk = { S: keyIn(partition, this.#cluster.options.partitionCount) };
    const Item = { pk, color: { S: "blue" }, size: { N: "1" }, v: { N: String(++this.#version) } };
    while ((await this.#send(node, "PutItem", { Item })).end !== "ok");
  }

  async deleteShortLivedItem(node: ReplicaNode, partition: number): Promise<void> {
    const Key = { pk: { S: keyIn(partition, this.#cluster.options.partitionCount) } };
    while ((await this.#send(node, "DeleteItem", { Key })).end !== "ok");
  }

  start(count: number): void {
    const { world } = this.#cluster;
    for (let i = 0; i < count; i++)
      this.#client(world.stream(`client ${i}`)).catch((error: unknown) => world.fail(error));
  }

  /** Stops starting new operations. */
  stop(): void {
    this.#isRunning = false;
  }

  /**
   * Writes an item to `partition`, retrying for up to `PROBED_MS` because a lagging index can throttle writes for a
   * while. Resolves to true if the write succeeded.
   */
  async probeWrite(random: Random, node: ReplicaNode, partition: number): Promise<boolean> {
    const { world, options } = this.#cluster;
    const deadlineMs = world.nowMs + PROBED_MS;
    while (!(await this.#put(random, node, keyIn(partition, options.partitionCount)))) {
      if (world.nowMs > deadlineMs) return false;
      await world.sleep(THROTTLED_MS);
    }
    return true;
  }

  async probeRead(node: ReplicaNode, partition: number): Promise<boolean> {
    const Key = { pk: { S: keyIn(partition, this.#cluster.options.partitionCount) } };
    const { end } = await this.#send(node, "GetItem", { Key, ConsistentRead: true });
    return end === "ok";
  }

  /** Does nothing, because the checks read the disks directly. */
  async readEverything(): Promise<void> {}

  async #client(random: Random): Promise<void> {
    this.active++;
    const { world } = this.#cluster;
    for (;;) {
      await world.sleep(nextBetween(random, 1, 80));
      if (!this.#isRunning) break;
      const node = this.#cluster.anyNode(random);
      if (node !== undefined) await this.#operate(random, node, anyKey(random));
    }
    this.active--;
  }

  async #operate(random: Random, node: ReplicaNode, pk: string): Promise<void> {
    const dice = random.next();
    const Key = { pk: { S: pk } };
    if (dice < 0.55) await this.#put(random, node, pk);
    else if (dice < 0.7) await this.#write(random, node, "DeleteItem", { Key });
    else if (dice < 0.8) await this.#putAgain(random, node, pk);
    else if (dice < 0.9) {
      // Extend the TTL. An item that was about to expire must now survive.
      const far = { N: String(nowSecond(this.#cluster.world) + FAR_SECONDS) };
      await this.#update(random, node, { Key, UpdateExpression: "SET due = :t", values: { ":t": far } });
    } else {
      const color = { S: ["red", "green"][nextInteger(random, 2)]! };
      await this.#update(random, node, { Key, UpdateExpression: "SET color = :t", values: { ":t": color } });
    }
  }

  async #put(random: Random, node: ReplicaNode, pk: string): Promise<boolean> {
    const item = anyItem(random, pk, ++this.#version, nowSecond(this.#cluster.world));
    const outcome = await this.#write(random, node, "PutItem", { Item: item });
    this.#written(item, outcome.end);
    return outcome.end === "ok";
  }

  /**
   * Rewrites an item with its attributes in reverse order, so that the bytes differ but the value does not. This is a
   * no-op unless another client changed the item in between.
   */
  async #putAgain(random: Random, node: ReplicaNode, pk: string): Promise<void> {
    const read = await this.#send(node, "GetItem", { Key: { pk: { S: pk } } });
    const item = read.end === "ok" ? (read.response["Item"] as Item | undefined) : undefined;
    if (item === undefined) return;
    const Item = Object.fromEntries(Object.entries(item).reverse());
    await this.#write(random, node, "PutItem", { Item });
  }

  async #update(
    random: Random,
    node: ReplicaNode,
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

  async #send(
    node: ReplicaNode,
    operation: string,
    input: object,
    context?: RequestContext,
  ): Promise<Outcome> {
    return await this.#cluster.execute(node, operation, { TableName: SIMULATED_TABLE, ...input }, context);
  }

  /**
   * Sends a write, and may retry it while its outcome is unknown. If a retry definitely fails, then none of the
   * attempts took effect (R11).
   */
  async #write(random: Random, node: ReplicaNode, operation: string, input: object): Promise<Outcome> {
    const operationId = `op.${++this.#operation}`;
    let outcome = await this.#send(node, operation, input, { operationId });
    for (let i = 0; i < RETRIES_MAX && outcome.end === "unknown" && random.next() < 0.7; i++) {
      const other = this.#cluster.anyNode(random);
      if (other === undefined) break;
      const again = await this.#send(other, operation, input, { operationId, retry: true });
      if (again.end !== "unknown") outcome = again;
    }
    this.counts[outcome.end]++;
    this.#cluster.world.trace(`${operationId} ${operation} ${outcome.end}`);
    return outcome;
  }
}
