/** Tests the cluster's region and account id on a node that joined with different settings. */
import { CreateTableCommand, type CreateTableInput } from "@aws-sdk/client-dynamodb";
import { STS } from "@aws-sdk/client-sts";
import { readFileSync } from "node:fs";
import { expect, it, onTestFinished } from "vitest";
import { LocalNodes } from "../../support/local-nodes.js";
import { tableRequest } from "../../support/tables.js";

it("all nodes use the AWS region and account id that the cluster was created with, and a node configured differently logs a warning", async () => {
  const nodes = await LocalNodes.start({
    count: 2,
    initialMembers: 1,
    wrapper: (i) =>
      i === 0
        ? ["env", "COVEY_REGION=eu-west-1", "COVEY_ACCOUNT_ID=123456789012"]
        : ["env", "COVEY_REGION=us-west-2"],
  });
  onTestFinished(() => nodes.remove());
  await nodes.restart(1);
  const [sdk, sts] = [nodes.sdk(1), new STS(nodes.sdkConfig(1))];
  onTestFinished(() => [sdk, sts].forEach((client) => client.destroy()));
  const { TableDescription } = await sdk.send(
    new CreateTableCommand(tableRequest("vault", "pk:S") as CreateTableInput),
  );
  expect(TableDescription!.TableArn).toBe("arn:aws:dynamodb:eu-west-1:123456789012:table/vault");
  expect((await sts.getCallerIdentity({})).Arn).toBe("arn:aws:iam::123456789012:root");
  const logs = [0, 1].map((i) => readFileSync(nodes.logFile(i), "utf8"));
  expect(logs.map((log) => log.includes("but the cluster began with eu-west-1"))).toEqual([false, true]);
});
