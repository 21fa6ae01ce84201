/**
 * Generates the soak test's requests. Half of the keys are zipfian and half are uniform, to cause both cache hits and
 * evictions. Half of the reads are strong.
 */
import assert from "node:assert/strict";
import { SeededRandom } from "../../core/random.js";
import type { Call } from "../load/http-table.js";
import { TABLE, type WireItem } from "../load/items.js";
import { keyChooser } from "../load/keys.js";
import { PAGE_ITEMS, type DataSet } from "./data-set.js";

/** Fractions of all requests. The rest are GetItems. */
const WRITES = 0.4;
const QUERIES = 0.09;
const SCANS = 0.01;
const SCAN_ITEMS = 50;

interface Page {
  readonly Items: WireItem[];
  readonly LastEvaluatedKey?: WireItem;
}

export class MixedLoad {
  readonly #data: DataSet;
  readonly #random = new SeededRandom(1);
  readonly #zipfian: () => number;
  readonly #uniform: () => number;
  #scannedTo: WireItem | undefined;

  constructor(data: DataSet) {
    this.#data = data;
    this.#zipfian = keyChooser("zipfian", data.items, this.#random);
    this.#uniform = keyChooser("uniform", data.items, this.#random);
  }

  /** Sends one request. Rejects if it fails or the response is wrong. */
  perform(call: Call): Promise<void> {
    const number = this.#random.next() < 0.5 ? this.#zipfian() : this.#uniform();
    const isStrong = this.#random.next() < 0.5;
    const drawn = this.#random.next();
    if (drawn < WRITES) return this.#write(call, number);
    if (drawn < WRITES + QUERIES) return this.#query(call, number - (number % PAGE_ITEMS), isStrong);
    if (drawn < WRITES + QUERIES + SCANS) return this.#scan(call);
    return this.#get(call, number, isStrong);
  }

  async #write(call: Call, number: number): Promise<void> {
    const kind = this.#data.beginWrite(number);
    if (kind === undefined) return this.#get(call, number, true);
    const target = { TableName: TABLE, Key: this.#data.keyOf(number) };
    if (kind === "put") await call("PutItem", { TableName: TABLE, Item: this.#data.itemOf(number) });
    else if (kind === "delete") await call("DeleteItem", target);
    else
      await call("UpdateItem", {
        ...target,
        UpdateExpression: "ADD revision :one",
        ExpressionAttributeValues: { ":one": { N: "1" } },
      });
    this.#data.acknowledge(number);
  }

  async #get(call: Call, number: number, isStrong: boolean): Promise<void> {
    const check = this.#data.beginRead(number, isStrong);
    const input = { TableName: TABLE, Key: this.#data.keyOf(number), ConsistentRead: isStrong };
    check((await call<{ Item?: WireItem }>("GetItem", input)).Item);
  }

  async #query(call: Call, first: number, isStrong: boolean): Promise<void> {
    const checks = Array.from({ length: PAGE_ITEMS }, (_, i) => this.#data.beginRead(first + i, isStrong));
    const { Items } = await call<Page>("Query", {
      TableName: TABLE,
      KeyConditionExpression: "pk = :pk",
      ExpressionAttributeValues: { ":pk": this.#data.keyOf(first)["pk"] },
      ConsistentRead: isStrong,
    });
    for (const [i, check] of checks.entries())
      check(numberOf(Items[0]) === first + i ? Items.shift() : undefined);
    assert.equal(Items.length, 0, `the page of item ${first} has items out of place`);
  }

  /** Reads the next page of a scan that restarts at the end of the table. */
  async #scan(call: Call): Promise<void> {
    const page = await call<Page>("Scan", {
      TableName: TABLE,
      Limit: SCAN_ITEMS,
      ExclusiveStartKey: this.#scannedTo,
    });
    this.#scannedTo = page.LastEvaluatedKey;
    for (const item of page.Items) this.#data.beginRead(numberOf(item), false)(item);
  }
}

function numberOf(item: WireItem | undefined): number {
  return Number(item?.["sk"]?.["N"]);
}
