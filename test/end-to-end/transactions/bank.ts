/** Bank accounts in a table, accessed through all nodes. The caller always knows whether a transfer happened. */
import {
  TransactGetItemsCommand,
  TransactionCanceledException,
  TransactWriteItemsCommand,
  type DynamoDBClient,
  type TransactWriteItem,
} from "@aws-sdk/client-dynamodb";
import { balancedClient } from "../support/balanced-client.js";
import { createMessageTable } from "../support/message-table.js";

const TableName = "accounts";

export class Bank {
  /** Transfer attempts whose connection broke because the coordinator was killed. */
  interruptedTransfers = 0;
  readonly #endpoints: readonly string[];
  readonly #client: DynamoDBClient;

  /** `endpoints` are URLs that differ only in their ports. */
  constructor(endpoints: readonly string[]) {
    this.#endpoints = endpoints;
    this.#client = balancedClient(endpoints);
    this.#client.middlewareStack.add(
      (next, { commandName }) =>
        async (args) => {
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
