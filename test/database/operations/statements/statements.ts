import type { AttributeValue } from "@aws-sdk/client-dynamodb";
import { SdkNode } from "../../../support/sdk-node.js";
import { createTable } from "../../../support/tables.js";

export type ApiResponse = Readonly<Record<string, unknown>> & {
  readonly Items: unknown[];
  readonly NextToken?: string;
};

/** A node with the tables `Things` (key `pk:S sk:N`) and `users` (key `user_id:N`). */
export class Statements {
  readonly sdk: SdkNode;

  private constructor(sdk: SdkNode) {
    this.sdk = sdk;
  }

  static async start(): Promise<Statements> {
    const sdk = await SdkNode.start();
    await createTable(sdk.node, "Things", "pk:S sk:N", {
      localIndexes: ["by-weight weight:N KEYS_ONLY"],
      globalIndexes: ["by-group group:S weight:N KEYS_ONLY"],
    });
    await createTable(sdk.node, "users", "user_id:N");
    return new Statements(sdk);
  }

  stop(): Promise<void> {
    return this.sdk.stop();
  }

  async run(
    Statement: string,
    Parameters?: readonly AttributeValue[],
    more: object = {},
  ): Promise<ApiResponse> {
    const input = { Statement, ...(Parameters && { Parameters }), ...more };
    return (await this.sdk.run("ExecuteStatement", input)) as ApiResponse;
  }

  /** Returns the statement's error as `Name: message`. */
  async error(Statement: string, Parameters?: readonly AttributeValue[], more: object = {}): Promise<string> {
    const input = { Statement, ...(Parameters && { Parameters }), ...more };
    const { name, message } = await this.sdk.error("ExecuteStatement", input);
    return `${name}: ${message}`;
  }

  async put(...items: readonly object[]): Promise<void> {
    for (const Item of items) await this.sdk.node.run("PutItem", { TableName: "Things", Item });
  }
}
