/**
 * YCSB's operations as calls of etcd's gRPC API. Like etcd's own client, it has one connection to each member and spreads
 * the calls over them. A record is one value, in JSON.
 *
 * The calls are made directly on `node:http2`. grpc-js takes more CPU per call than etcd does, and so cannot keep it busy.
 */
import { connect, type ClientHttp2Session, type IncomingHttpHeaders } from "node:http2";
import protobuf from "protobufjs";
import { withPrefix } from "../../node/peer/call/grpc-messages.js";
import {
  randomFields,
  SORT_KEY_STEP,
  type Fields,
  type Found,
  type RecordKey,
  type RecordStore,
} from "./records.js";

/** The fields of etcd's `rpc.proto` that are used here. A range is linearizable by default. */
const { root } = protobuf.parse(`syntax = "proto3";
  message RangeRequest { string key = 1; string range_end = 2; int64 limit = 3; }
  message RangeResponse { repeated KeyValue kvs = 2; }
  message KeyValue { string key = 1; string value = 5; }
  message PutRequest { string key = 1; string value = 2; }
  message TxnRequest { repeated RequestOp success = 2; }
  message RequestOp { PutRequest request_put = 2; }`);
const REQUESTS = {
  Range: root.lookupType("RangeRequest"),
  Put: root.lookupType("PutRequest"),
  Txn: root.lookupType("TxnRequest"),
};
const RANGE_RESPONSE = root.lookupType("RangeResponse");
/** etcd allows 128 operations in a transaction. */
const FILL_BATCH = 100;
const SORT_KEY_DIGITS = 13;
const WINDOW_BYTES = 16 * 1024 * 1024;
const GRPC_PREFIX_BYTES = 5;

export class EtcdStore implements RecordStore {
  readonly #sessions: readonly ClientHttp2Session[];

  /** `addresses` has the host:port of every member. */
  constructor(addresses: readonly string[]) {
    this.#sessions = addresses.map((address) => {
      const session = connect(`http://${address}`, { settings: { initialWindowSize: WINDOW_BYTES } });
      session.once("connect", () => session.setLocalWindowSize(WINDOW_BYTES));
      // An error of the session also fails its calls, which report it.
      return session.on("error", () => undefined);
    });
  }

  /** Stores this many items, which must be a multiple of 100. */
  async fill(records: number, itemOf: (number: number) => RecordKey): Promise<void> {
    for (let first = 0; first < records; first += FILL_BATCH) {
      const items = Array.from({ length: FILL_BATCH }, (_, i) => itemOf(first + i));
      const success = items.map(({ pk, sk, ...fields }) => ({ requestPut: putOf({ pk, sk }, fields) }));
      await this.#call(0, "Txn", { success });
    }
  }

  async read(worker: number, key: RecordKey): Promise<Found> {
    return foundIn(await this.#call(worker, "Range", { key: textOf(key) }));
  }

  /** The range is as narrow as possible, because etcd counts all of its keys, even those beyond the limit. */
  async scan(worker: number, key: RecordKey, length: number): Promise<Found> {
    const rangeEnd = textOf({ pk: key.pk, sk: key.sk + length * SORT_KEY_STEP });
    return foundIn(await this.#call(worker, "Range", { key: textOf(key), rangeEnd, limit: length }));
  }

  /**
   * Replaces the whole record without reading it. etcd cannot change part of a value, and a faithful update would cost it
   * a read and a transaction.
   */
  update(worker: number, key: RecordKey, field: string, value: string): Promise<void> {
    return this.insert(worker, key, { ...randomFields(), [field]: value });
  }

  async insert(worker: number, key: RecordKey, fields: object): Promise<void> {
    await this.#call(worker, "Put", putOf(key, fields));
  }

  close(): void {
    for (const session of this.#sessions) session.destroy();
  }

  #call(worker: number, method: keyof typeof REQUESTS, request: object): Promise<Buffer> {
    return new Promise((resolve, reject) => {
      const stream = this.#sessions[worker % this.#sessions.length]!.request({
        ":method": "POST",
        ":path": `/etcdserverpb.KV/${method}`,
        "content-type": "application/grpc",
        te: "trailers",
      });
      const chunks: Buffer[] = [];
      let outcome: IncomingHttpHeaders = {};
      const onHeaders = (headers: IncomingHttpHeaders) => (outcome = headers);
      stream.on("response", onHeaders).on("trailers", onHeaders).on("error", reject);
      stream.on("data", (chunk: Buffer) => chunks.push(chunk));
      stream.on("close", () => {
        if (outcome["grpc-status"] === "0") resolve(Buffer.concat(chunks).subarray(GRPC_PREFIX_BYTES));
        else reject(new Error(`${method} failed: ${String(outcome["grpc-message"] ?? "no status")}`));
      });
      stream.end(withPrefix(REQUESTS[method].encode(request).finish()));
    });
  }
}

function textOf({ pk, sk }: RecordKey): string {
  return `${pk}/${String(sk).padStart(SORT_KEY_DIGITS, "0")}`;
}

function putOf(key: RecordKey, fields: object): { key: string; value: string } {
  return { key: textOf(key), value: JSON.stringify(fields) };
}

function foundIn(response: Buffer): Found {
  return {
    bytes: response.length,
    parse() {
      const { kvs } = RANGE_RESPONSE.decode(response) as unknown as { kvs: { key: string; value: string }[] };
      return kvs.map(({ key, value }) => {
        const [pk, sk] = key.split("/");
        return { key: { pk: pk!, sk: Number(sk) }, fields: JSON.parse(value) as Fields };
      });
    },
  };
}
