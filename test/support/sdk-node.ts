/** An in-memory single-node cluster behind a DynamoDB endpoint, for tests that use the AWS SDK. */
import {
  BatchExecuteStatementCommand,
  ExecuteTransactionCommand,
  BatchWriteItemCommand,
  CreateTableCommand,
  DeleteItemCommand,
  DeleteTableCommand,
  DescribeTableCommand,
  DynamoDBServiceException,
  ExecuteStatementCommand,
  GetItemCommand,
  PutItemCommand,
  QueryCommand,
  ScanCommand,
  TransactGetItemsCommand,
  TransactWriteItemsCommand,
  UpdateItemCommand,
  UpdateTableCommand,
  type DynamoDBClient,
} from "@aws-sdk/client-dynamodb";
import { changeGlobalIndex, derivedDataOf, withDerivedData } from "../../database/tables/derived-data.js";
import { sdkClient } from "../clients/endpoint.js";
import { Endpoint } from "../node/http/endpoint.js";
import { SingleNode } from "./single-node.js";

const COMMANDS = {
  BatchExecuteStatement: BatchExecuteStatementCommand,
  ExecuteTransaction: ExecuteTransactionCommand,
  BatchWriteItem: BatchWriteItemCommand,
  CreateTable: CreateTableCommand,
  DeleteItem: DeleteItemCommand,
  DeleteTable: DeleteTableCommand,
  DescribeTable: DescribeTableCommand,
  ExecuteStatement: ExecuteStatementCommand,
  GetItem: GetItemCommand,
  PutItem: PutItemCommand,
  Query: QueryCommand,
  Scan: ScanCommand,
  TransactGetItems: TransactGetItemsCommand,
  TransactWriteItems: TransactWriteItemsCommand,
  UpdateItem: UpdateItemCommand,
  UpdateTable: UpdateTableCommand,
};

type Operation = keyof typeof COMMANDS;
type Command = Parameters<DynamoDBClient["send"]>[0];

/** DynamoDB's request size limit. */
const REQUEST_BYTES_MAX = 16 * 1024 * 1024;

export class SdkNode {
  readonly node: SingleNode;
  readonly client: DynamoDBClient;
  readonly #endpoint: Endpoint;

  private constructor(node: SingleNode, endpoint: Endpoint) {
    this.node = node;
    this.#endpoint = endpoint;
    this.client = sdkClient(`http://127.0.0.1:${endpoint.port}`, { maxAttempts: 1 });
  }

  static async start(node = new SingleNode()): Promise<SdkNode> {
    const limits = { requestBytesMax: REQUEST_BYTES_MAX };
    return new SdkNode(node, await new Endpoint({ database: node.database, limits }).start());
  }

  async stop(): Promise<void> {
    this.client.destroy();
    await this.#endpoint.stop();
  }

  /** Sends an SDK command and returns its output. The input does not have to satisfy the SDK's types. */
  async run(operation: Operation, input: object): ReturnType<SingleNode["run"]> {
    const Command = COMMANDS[operation] as unknown as new (input: object) => Command;
    const output = Object.entries(await this.client.send(new Command(input)));
    return Object.fromEntries(output.filter(([member]) => member !== "$metadata"));
  }

  /** Runs a command that is expected to fail, and returns the name and message of the SDK's error. */
  async error(operation: Operation, input: object): Promise<{ name: string; message: string }> {
    try {
      await this.run(operation, input);
    } catch (error) {
      if (error instanceof DynamoDBServiceException) return { name: error.name, message: error.message };
      throw error;
    }
    throw new Error(`${operation} was expected to fail`);
  }

  /** Changes a global index's definition, as the background task that builds and deletes indexes would. */
  async changeIndex(tableName: string, indexName: string, change: object): Promise<void> {
    await this.node.tables.change(tableName, ({ table }) => {
      const derived = derivedDataOf(table);
      const { id } = derived.globalIndexes.find(({ name }) => name === indexName)!;
      return withDerivedData(table, changeGlobalIndex(derived, id, change));
    });
  }
}
