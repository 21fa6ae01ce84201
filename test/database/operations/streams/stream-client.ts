/** An AWS SDK client for tables with streams, connected to a single in-memory node through a DynamoDB endpoint. */
import { DynamoDBStreamsClient, type _Record } from "@aws-sdk/client-dynamodb-streams";
import {
  DescribeStreamCommand,
  GetRecordsCommand,
  GetShardIteratorCommand,
  type GetShardIteratorCommandInput,
  type GetRecordsCommandOutput,
} from "@aws-sdk/client-dynamodb-streams";
import { Endpoint } from "../../../node/http/endpoint.js";
import { unevenMap } from "../../../support/local-partitions.js";
import { SingleNode } from "../../../support/single-node.js";
import { createTable } from "../../../support/tables.js";

export const HOUR_MS = 60 * 60 * 1000;

export class StreamClient {
  readonly node: SingleNode;
  readonly sdk: DynamoDBStreamsClient;
  readonly #endpoint: Endpoint;

  private constructor(node: SingleNode, endpoint: Endpoint) {
    this.node = node;
    this.#endpoint = endpoint;
    this.sdk = new DynamoDBStreamsClient({
      endpoint: `http://127.0.0.1:${endpoint.port}`,
      region: "us-east-1",
      credentials: { accessKeyId: "any", secretAccessKey: "any" },
      maxAttempts: 1,
    });
  }

  static async start(partitionCount = 4): Promise<StreamClient> {
    const node = new SingleNode({ map: unevenMap(partitionCount, 3) });
    return new StreamClient(node, await new Endpoint({ database: node.database }).start());
  }

  async stop(): Promise<void> {
    this.sdk.destroy();
    await this.#endpoint.stop();
  }

  /** Creates a table with the key `pk` and returns the ARN of its stream. */
  async createTable(name: string, StreamViewType = "NEW_AND_OLD_IMAGES"): Promise<string> {
    const StreamSpecification = { StreamEnabled: true, StreamViewType };
    await createTable(this.node, name, "pk:S", { request: { StreamSpecification } });
    return (await this.node.run("DescribeTable", { TableName: name })).Table.LatestStreamArn;
  }

  async put(TableName: string, pk: string, more: object = {}): Promise<void> {
    await this.node.run("PutItem", { TableName, Item: { pk: { S: pk }, ...more } });
  }

  async delete(TableName: string, pk: string): Promise<void> {
    await this.node.run("DeleteItem", { TableName, Key: { pk: { S: pk } } });
  }

  async shards(StreamArn: string): Promise<string[]> {
    const { StreamDescription } = await this.sdk.send(new DescribeStreamCommand({ StreamArn }));
    return StreamDescription!.Shards!.map(({ ShardId }) => ShardId!);
  }

  async iterator(input: GetShardIteratorCommandInput): Promise<string> {
    return (await this.sdk.send(new GetShardIteratorCommand(input))).ShardIterator!;
  }

  async page(ShardIterator: string, Limit?: number): Promise<GetRecordsCommandOutput> {
    return await this.sdk.send(new GetRecordsCommand({ ShardIterator, Limit }));
  }

  /** Reads a shard's records from `TRIM_HORIZON`. */
  async read(StreamArn: string, ShardId: string): Promise<_Record[]> {
    const iterator = await this.iterator({ StreamArn, ShardId, ShardIteratorType: "TRIM_HORIZON" });
    return (await this.page(iterator)).Records!;
  }

  async readAll(arn: string): Promise<_Record[]> {
    const records = await Promise.all((await this.shards(arn)).map((shard) => this.read(arn, shard)));
    return records.flat();
  }

  /** Returns the first shard that has records. */
  async shardWithRecords(arn: string): Promise<string> {
    for (const shard of await this.shards(arn)) {
      if ((await this.read(arn, shard)).length > 0) return shard;
    }
    throw new Error("no shard has records");
  }
}
