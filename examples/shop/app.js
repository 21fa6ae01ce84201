// The shop's stack: three tables, two functions on their streams, and a role for the application.
import { fileURLToPath } from "node:url";
import { App, CfnOutput, Duration, Stack } from "aws-cdk-lib";
import { AttributeType, BillingMode, StreamViewType, Table, TableV2 } from "aws-cdk-lib/aws-dynamodb";
import { AccountRootPrincipal, Role } from "aws-cdk-lib/aws-iam";
import {
  Code,
  FilterCriteria,
  FilterRule,
  Function as LambdaFunction,
  Runtime,
  StartingPosition,
} from "aws-cdk-lib/aws-lambda";
import { DynamoEventSource } from "aws-cdk-lib/aws-lambda-event-sources";

const app = new App();
const stack = new Stack(app, "Shop");
const text = (name) => ({ name, type: AttributeType.STRING });

const products = new Table(stack, "Products", {
  partitionKey: text("id"),
  billingMode: BillingMode.PAY_PER_REQUEST,
  stream: StreamViewType.NEW_AND_OLD_IMAGES,
});
const carts = new Table(stack, "Carts", {
  partitionKey: text("customer"),
  billingMode: BillingMode.PAY_PER_REQUEST,
  timeToLiveAttribute: "expires",
});
const orders = new TableV2(stack, "Orders", {
  partitionKey: text("id"),
  globalSecondaryIndexes: [
    { indexName: "byCustomer", partitionKey: text("customer"), sortKey: text("placed") },
  ],
  dynamoStream: StreamViewType.NEW_AND_OLD_IMAGES,
  pointInTimeRecoverySpecification: { pointInTimeRecoveryEnabled: true },
});

/** Calls a handler for each item of the table that matches `NewImage`, and lets it write to that table. */
function onChange(id, handler, table, NewImage) {
  const fn = new LambdaFunction(stack, id, {
    runtime: Runtime.NODEJS_22_X,
    code: Code.fromAsset(fileURLToPath(new URL("handlers", import.meta.url))),
    handler,
    timeout: Duration.seconds(10),
    environment: { TABLE: table.tableName },
  });
  fn.addEventSource(
    new DynamoEventSource(table, {
      startingPosition: StartingPosition.TRIM_HORIZON,
      filters: [FilterCriteria.filter({ dynamodb: { NewImage } })],
      retryAttempts: 3,
    }),
  );
  table.grantWriteData(fn);
}
onChange("Ship", "ship.handler", orders, { status: { S: FilterRule.isEqual("paid") } });
onChange("Restock", "restock.handler", products, { stock: { N: FilterRule.isEqual("0") } });

const role = new Role(stack, "Application", { assumedBy: new AccountRootPrincipal() });
for (const table of [products, carts, orders]) {
  table.grantReadWriteData(role);
  new CfnOutput(stack, `${table.node.id}Table`, { value: table.tableName });
}
new CfnOutput(stack, "ApplicationRole", { value: role.roleArn });

app.synth();
