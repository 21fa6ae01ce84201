/** YCSB's operations as DynamoDB requests, with one connection per worker, spread over all nodes. */
import { HttpConnection } from "../load/http-connection.js";
import { HttpRequest } from "../load/http-request.js";
import { fillOverHttp } from "../load/http-table.js";
import { toWireItem, type WireItem } from "../load/items.js";
import type { Access, Target } from "../load/load.js";
import { RequestSigner } from "../load/request-signer.js";
import {
  randomFields,
  recordKeyOf,
  type Fields,
  type Found,
  type RecordKey,
  type RecordStore,
  type StoredRecord,
} from "./records.js";

const TABLE = "usertable";

/** Creates YCSB's table with this many records. */
export function fillRecords(addresses: readonly string[], records: number, access: Access): Promise<void> {
  const itemOf = (record: number) => toWireItem({ ...recordKeyOf(record, records), ...randomFields() });
  return fillOverHttp(addresses, records, itemOf, { table: TABLE, ...access });
}

export class DynamoDbStore implements RecordStore {
  readonly #table: string;
  readonly #addresses: readonly string[];
  readonly #connections: readonly HttpConnection[];
  readonly #signer: RequestSigner | undefined;

  private constructor(
    { addresses, credentials, table = TABLE }: Target,
    connections: readonly HttpConnection[],
  ) {
    this.#table = table;
    this.#addresses = addresses;
    this.#connections = connections;
    this.#signer = credentials && new RequestSigner(credentials);
  }

  static async open(target: Target): Promise<DynamoDbStore> {
    const { addresses, workers, ca } = target;
    const connections = Array.from({ length: workers }, (_, worker) =>
      HttpConnection.open(addresses[worker % addresses.length]!, ca),
    );
    return new DynamoDbStore(target, await Promise.all(connections));
  }

  async read(worker: number, key: RecordKey): Promise<Found> {
    return foundIn(
      await this.#call(worker, "GetItem", { Key: toWireItem({ ...key }), ConsistentRead: true }),
    );
  }

  async scan(worker: number, { pk, sk }: RecordKey, length: number): Promise<Found> {
    const body = await this.#call(worker, "Query", {
      KeyConditionExpression: "pk = :pk AND sk >= :sk",
      ExpressionAttributeValues: toWireItem({ ":pk": pk, ":sk": sk }),
      Limit: length,
      ConsistentRead: true,
    });
    return foundIn(body);
  }

  async update(worker: number, key: RecordKey, field: string, value: string): Promise<void> {
    await this.#call(worker, "UpdateItem", {
      Key: toWireItem({ ...key }),
      UpdateExpression: `SET ${field} = :value`,
      ExpressionAttributeValues: { ":value": { S: value } },
    });
  }

  async insert(worker: number, key: RecordKey, fields: Fields): Promise<void> {
    await this.#call(worker, "PutItem", { Item: toWireItem({ ...key, ...fields }) });
  }

  close(): void {
    for (const connection of this.#connections) connection.close();
  }

  async #call(worker: number, operation: string, input: object): Promise<Buffer> {
    const host = this.#addresses[worker % this.#addresses.length]!;
    const request = new HttpRequest(host, operation, { TableName: this.#table, ...input });
    const { status, body } = await this.#connections[worker]!.exchange(request.next(undefined, this.#signer));
    if (status !== 200) throw new Error(`status ${status}: ${body.toString()}`);
    return body;
  }
}

function foundIn(body: Buffer): Found {
  return {
    bytes: body.length,
    parse() {
      const { Item, Items } = JSON.parse(body.toString()) as { Item?: WireItem; Items?: WireItem[] };
      return (Items ?? (Item ? [Item] : [])).map(recordOf);
    },
  };
}

function recordOf({ pk, sk, ...fields }: WireItem): StoredRecord {
  return {
    key: { pk: pk!["S"] as string, sk: Number(sk!["N"]) },
    fields: Object.fromEntries(Object.entries(fields).map(([name, value]) => [name, value["S"] as string])),
  };
}
