/** Creates and populates the benchmark table over HTTP. Works with any DynamoDB-compatible server. */
import { setTimeout as sleep } from "node:timers/promises";
import { HttpConnection } from "./http-connection.js";
import { HttpRequest } from "./http-request.js";
import { createTableInput, TABLE, type WireItem } from "./items.js";
import type { Access } from "./load.js";
import { RequestSigner } from "./request-signer.js";

export const BATCH_ITEMS = 25;
const FILL_CONNECTIONS = 12;
const RETRY_MS = 100;
const ATTEMPTS_MAX = 600;

/** Sends one request in DynamoDB JSON. Calls must not overlap. Rejects unless the status is 200. */
export type Call = <Output>(operation: string, input: object) => Promise<Output>;

/** A retryable error, thrown when the server is overloaded or does not know about the new table yet. */
export class TransientError extends Error {}

/** Runs `work` with `count` connections, spread over `addresses` (host:port), and closes them afterwards. */
export async function withCalls<T>(
  addresses: readonly string[],
  count: number,
  work: (calls: readonly Call[]) => Promise<T>,
  { ca, credentials }: Access = {},
): Promise<T> {
  const signer = credentials && new RequestSigner(credentials);
  const connections: HttpConnection[] = [];
  const addressOf = (i: number) => addresses[i % addresses.length]!;
  try {
    for (let i = 0; i < count; i++) connections.push(await HttpConnection.open(addressOf(i), ca));
    return await work(connections.map((connection, i) => callOver(connection, addressOf(i), signer)));
  } finally {
    for (const connection of connections) connection.close();
  }
}

type FillOptions = Access & { readonly table?: string; readonly signal?: AbortSignal };

/** Creates the table, and fills it with `putOverHttp`. */
export async function fillOverHttp(
  addresses: readonly string[],
  items: number,
  itemOf: (number: number) => WireItem,
  options: FillOptions = {},
): Promise<void> {
  const input = { ...createTableInput, TableName: options.table ?? TABLE };
  await withCalls(addresses, 1, ([call]) => call!("CreateTable", input), options);
  await putOverHttp(addresses, items, itemOf, options);
}

/** Stores items 0 to `items` - 1, stopping early if `signal` is aborted. Rejects if a batch keeps failing for a minute. */
export async function putOverHttp(
  addresses: readonly string[],
  items: number,
  itemOf: (number: number) => object,
  { table = TABLE, signal, ...access }: FillOptions,
): Promise<void> {
  let next = 0;
  const fill = async (call: Call) => {
    while (next < items && !signal?.aborted) {
      const length = Math.min(BATCH_ITEMS, items - next);
      await writeBatch(
        call,
        table,
        Array.from({ length }, () => ({ PutRequest: { Item: itemOf(next++) } })),
      );
    }
  };
  await withCalls(addresses, FILL_CONNECTIONS, (calls) => Promise.all(calls.map(fill)), access);
}

function callOver(connection: HttpConnection, address: string, signer: RequestSigner | undefined): Call {
  return async <Output>(operation: string, input: object) => {
    const { status, body } = await connection.exchange(
      new HttpRequest(address, operation, input).next(undefined, signer),
    );
    const text = body.toString();
    if (status === 200) return JSON.parse(text) as Output;
    const isTransient = status >= 500 || /Throttling|ThroughputExceeded|ResourceNotFound/.test(text);
    throw new (isTransient ? TransientError : Error)(`${operation} failed with status ${status}: ${text}`);
  };
}

async function writeBatch(call: Call, table: string, requests: object[]): Promise<void> {
  let left: Record<string, object[]> | undefined = { [table]: requests };
  let cause: unknown;
  for (let attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
    try {
      const input: object = { RequestItems: left };
      left = (await call<{ UnprocessedItems?: Record<string, object[]> }>("BatchWriteItem", input))
        .UnprocessedItems;
      if (left?.[table] === undefined) return;
    } catch (error) {
      if (!(error instanceof TransientError)) throw error;
      cause = error;
    }
    await sleep(RETRY_MS);
  }
  throw new Error(`a batch was not stored in ${ATTEMPTS_MAX} attempts`, { cause });
}
