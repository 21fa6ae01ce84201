/**
 * Bank accounts in a table, accessed through an AWS SDK client that sends each attempt to a random node, as a load
 * balancer would. It retries until it gets a definite response, so the caller always knows whether a transfer happened.
 */
import { setTimeout as delay } from "node:timers/promises";
import {
  DynamoDBClient,
  TransactGetItemsCommand,
  TransactionCanceledException,
  TransactWriteItemsCommand,
  type TransactWriteItem,
} from "@aws-sdk/client-dynamodb";
import { nextInteger, SeededRandom } from "../../../core/random.js";
import { SEED } from "../../harness/mode.js";
import { createMessageTable } from "../support/message-table.js";
import { PATIENCE_MS } from "../support/patience.js";

const random = new SeededRandom(SEED);

const TableName = "accounts";
const RETRY_MS = 50;
const SOCKETS_MAX = 128;

export class Bank {
  /** Transfer attempts whose connection broke because the coordinator was killed. */
  interruptedTransfers = 0;
  readonly #endpoints: readonly string[];
  readonly #client: DynamoDBClient;

  /** `endpoints` are URLs that differ only in their ports. */
  constructor(endpoints: readonly string[]) {
    this.#endpoints = endpoints;
    this.#client = new DynamoDBClient({
      endpoint: endpoints[0]!,
      region: "local",
      credentials: { accessKeyId: "any", secretAccessKey: "any" },
      requestHandler: { httpAgent: { maxSockets: SOCKETS_MAX } },
      maxAttempts: PATIENCE_MS / RETRY_MS,
      // Use a custom strategy, because the SDK's default has a retry budget that a dead node would exhaust.
      retryStrategy: {
        acquireInitialRetryToken: async () => retryToken(0),
        refreshRetryTokenForRetry: async (token, { errorType }) => {
          if (errorType === "CLIENT_ERROR" || token.getRetryCount() * RETRY_MS > PATIENCE_MS)
            throw new Error("no retry");
          await delay(RETRY_MS);
          return retryToken(token.getRetryCount() + 1);
        },
        recordSuccess: () => undefined,
      },
    });
    const ports = endpoints.map((endpoint) => Number(new URL(endpoint).port));
    this.#client.middlewareStack.add(
      (next, { commandName }) =>
        async (args) => {
          (args.request as { port: number }).port = ports[nextInteger(random, ports.length)]!;
          try {
            return await next(args);
          } catch (error) {
            const isBroken = (error as NodeJS.ErrnoException).code === "ECONNRESET";
            if (isBroken && commandName === "TransactWriteItemsCommand") this.interruptedTransfers++;
            throw error;
          }
        },
      { step: "deserialize" },
    );
  }

  /** Creates the table and the accounts. A branch can have at most 100 accounts. */
  async open(branches: readonly (readonly string[])[], balance: number): Promise<void> {
    await createMessageTable(this.#endpoints[0]!, TableName);
    for (const branch of branches) {
      const TransactItems = branch.map((id) => ({
        Put: { TableName, Item: { id: { S: id }, balance: { N: String(balance) } } },
      }));
      await this.#client.send(new TransactWriteItemsCommand({ TransactItems }));
    }
  }

  close(): void {
    this.#client.destroy();
  }

  /** Returns false if the transfer was canceled by a conflict or because `from` has insufficient funds. */
  async transfer(from: string, to: string, amount: number): Promise<boolean> {
    const TransactItems = [change(from, "-", amount), change(to, "+", amount)];
    return (
      (await unlessCanceled(this.#client.send(new TransactWriteItemsCommand({ TransactItems })))) !==
      undefined
    );
  }

  /**
   * Returns a snapshot of the balances in the order of `ids`, or undefined if a conflicting transfer canceled the read.
   */
  async balances(ids: readonly string[]): Promise<number[] | undefined> {
    const TransactItems = ids.map((id) => ({ Get: { TableName, Key: { id: { S: id } } } }));
    const output = await unlessCanceled(this.#client.send(new TransactGetItemsCommand({ TransactItems })));
    return output?.Responses!.map(({ Item }) => Number(Item!["balance"]!.N));
  }
}

function retryToken(count: number): { getRetryCount: () => number; getRetryDelay: () => number } {
  return { getRetryCount: () => count, getRetryDelay: () => 0 };
}

function change(id: string, sign: "+" | "-", amount: number): TransactWriteItem {
  return {
    Update: {
      TableName,
      Key: { id: { S: id } },
      UpdateExpression: `SET balance = balance ${sign} :amount`,
      ...(sign === "-" && { ConditionExpression: "balance >= :amount" }),
      ExpressionAttributeValues: { ":amount": { N: String(amount) } },
    },
  };
}

async function unlessCanceled<T>(work: Promise<T>): Promise<T | undefined> {
  try {
    return await work;
  } catch (error) {
    if (error instanceof TransactionCanceledException) return undefined;
    throw error;
  }
}
