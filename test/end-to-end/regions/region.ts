/**
 * A secured cluster with a secret of its own. Its three nodes share one host of a test network, which has the region's
 * name. So that host's delay and cuts affect only the link to other regions, and not the test's own clients.
 */
import { DynamoDB, paginateScan } from "@aws-sdk/client-dynamodb";
import { LocalNodes } from "../../support/local-nodes.js";
import { Gateway } from "../../support/network/gateway.js";
import type { Network } from "../../support/network/network.js";

export const TableName = "orders";

export class Region {
  readonly name: string;
  readonly nodes: LocalNodes;
  readonly #gateway: Gateway;
  readonly #clients: readonly DynamoDB[];
  #turn = 0;

  static async prepare(network: Network, name: string, partitions: number): Promise<Region> {
    const nodes = await LocalNodes.prepare({
      security: "full",
      wrapper: () => network.command(name),
      environment: {
        COVEY_REGION: name,
        COVEY_PARTITIONS: String(partitions),
        COVEY_HTTP_HOST: "0.0.0.0",
        COVEY_ALLOWED_HOSTS: name,
      },
    });
    return new Region(name, nodes, new Gateway(network, name));
  }

  private constructor(name: string, nodes: LocalNodes, gateway: Gateway) {
    this.name = name;
    this.nodes = nodes;
    this.#gateway = gateway;
    this.#clients = nodes.http.map((_, i) => new DynamoDB({ ...nodes.sdkConfig(i), region: name }));
  }

  async start(): Promise<void> {
    for (const url of [...this.nodes.http, ...this.nodes.admin])
      await this.#gateway.mirror(Number(new URL(url).port));
    await this.nodes.startAll();
  }

  /** Comma-separated endpoints that other regions use to reach this one. */
  get urls(): string {
    return this.nodes.http.map((url) => `https://${this.name}:${new URL(url).port}`).join(",");
  }

  /** Returns the client of each node in turn, also of one that is down. */
  client(): DynamoDB {
    return this.#clients[this.#turn++ % this.#clients.length]!;
  }

  async put(key: string, text = this.name): Promise<void> {
    await this.client().putItem({ TableName, Item: { pk: { S: key }, text: { S: text } } });
  }

  async delete(key: string): Promise<void> {
    await this.client().deleteItem({ TableName, Key: { pk: { S: key } } });
  }

  /** Returns each item's text by its key. */
  async scan(): Promise<Record<string, string>> {
    const texts: Record<string, string> = {};
    for await (const { Items } of paginateScan(
      { client: this.client() },
      { TableName, ConsistentRead: true },
    ))
      for (const { pk, text } of Items!) texts[pk!.S!] = text!.S!;
    return texts;
  }

  async remove(): Promise<void> {
    for (const client of this.#clients) client.destroy();
    this.#gateway.close();
    await this.nodes.remove();
  }
}
