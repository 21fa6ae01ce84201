/** The real AWS CLI, and OpenTofu with the AWS provider, manage triggers on a node that verifies signatures. */
import { Lambda } from "@aws-sdk/client-lambda";
import { writeFileSync } from "node:fs";
import { expect, it, onTestFinished } from "vitest";
import { needs } from "../../harness/requirements.js";
import { blocksOf } from "../../support/code-blocks.js";
import { tofuWorkspace } from "../../support/tofu.js";
import { Shell } from "../support/shell.js";
import { useNodes } from "../support/use-nodes.js";
import { startSharedProvider } from "./shared-provider.js";
import { createStream } from "./use-dev.js";

const REGION = "eu-west-1";
const PROVIDER = blocksOf("docs/terraform.md")[0]!.text;
const CONFIGURATION = `
variable "first" { default = true }
variable "stream" {}
resource "aws_lambda_event_source_mapping" "plain" {
  event_source_arn  = var.stream
  function_name     = "mail"
  starting_position = "LATEST"
  enabled           = !var.first
}
resource "aws_lambda_event_source_mapping" "book" {
  event_source_arn                   = var.stream
  function_name                      = "book"
  starting_position                  = "TRIM_HORIZON"
  enabled                            = var.first
  batch_size                         = var.first ? 10 : 20
  maximum_batching_window_in_seconds = var.first ? 2 : 0
  maximum_retry_attempts             = var.first ? 3 : 0
  maximum_record_age_in_seconds      = 3600
  parallelization_factor             = 2
  bisect_batch_on_function_error     = var.first
  function_response_types            = var.first ? ["ReportBatchItemFailures"] : []
  tags                               = var.first ? { team = "shop", "covey:role" = "book" } : { team = "sales" }
  filter_criteria {
    filter { pattern = jsonencode({ eventName = [var.first ? "INSERT" : "REMOVE"] }) }
  }
  dynamic "destination_config" {
    for_each = var.first ? [1] : []
    content {
      on_failure { destination_arn = "arn:aws:sqs:eu-west-1:000000000000:failed" }
    }
  }
}
`;

const nodes = useNodes({ count: 1, security: "full", environment: { COVEY_REGION: REGION } });

function variables(): Record<string, string> {
  const { accessKeyId, secretAccessKey } = nodes().credentials;
  return {
    AWS_ACCESS_KEY_ID: accessKeyId,
    AWS_SECRET_ACCESS_KEY: secretAccessKey,
    AWS_EC2_METADATA_DISABLED: "true",
  };
}

/** Returns a shell that has the node's CA in ca.pem, and the words that give a command the administrator's key. */
function signedShell(): { shell: Shell; prefix: string } {
  const shell = new Shell(nodes().http[0]!);
  onTestFinished(() => shell.remove());
  writeFileSync(shell.path("ca.pem"), nodes().ca);
  const words = Object.entries(variables()).map(([name, value]) => `${name}='${value}'`);
  return { shell, prefix: words.join(" ") };
}

/** Resolves to the triggers with their tags, by the name of their function. */
async function triggers(): Promise<Record<string, object>> {
  const lambda = new Lambda(nodes().sdkConfig(0));
  onTestFinished(() => lambda.destroy());
  const found: Record<string, object> = {};
  for (const one of (await lambda.listEventSourceMappings({})).EventSourceMappings!) {
    const { Tags } = await lambda.listTags({ Resource: one.EventSourceMappingArn });
    found[one.FunctionArn!.split(":").at(-1)!] = {
      ...one,
      tags: Object.entries(Tags!).map(String).sort().join(" "),
    };
  }
  return found;
}

const onEvent = (name: string) => ({ Filters: [{ Pattern: `{"eventName":["${name}"]}` }] });

it("the AWS CLI creates, changes and deletes a trigger", needs("aws and jq"), async () => {
  const endpoint = nodes().http[0]!;
  const { shell, prefix } = signedShell();
  const aws = (line: string) =>
    shell.ok(`${prefix} aws --endpoint-url ${endpoint} --ca-bundle ca.pem --region ${REGION} lambda ${line}`);
  const stream = await createStream(nodes().sdkConfig(0), "returns");

  const { UUID, EventSourceMappingArn: arn } = JSON.parse(
    await aws(
      `create-event-source-mapping --function-name refund --event-source-arn ${stream} --starting-position LATEST ` +
        `--filter-criteria '${JSON.stringify(onEvent("INSERT"))}' --tags '{"team": "shop", "cost center": "7"}'`,
    ),
  ) as { UUID: string; EventSourceMappingArn: string };
  await aws(`update-event-source-mapping --uuid ${UUID} --no-enabled --batch-size 5`);
  await aws(`untag-resource --resource ${arn} --tag-keys 'cost center'`);
  expect(await triggers()).toMatchObject({
    refund: { State: "Disabled", BatchSize: 5, FilterCriteria: onEvent("INSERT"), tags: "team,shop" },
  });
  expect(await aws(`list-event-source-mappings --event-source-arn ${stream}`)).toContain(UUID);
  await aws(`delete-event-source-mapping --uuid ${UUID}`);
  await expect(aws(`get-event-source-mapping --uuid ${UUID}`)).rejects.toThrow(
    /\(ResourceNotFoundException\).*There is no trigger/,
  );
});

it(
  "OpenTofu creates, changes and deletes triggers, with empty plans",
  { ...needs("opentofu"), timeout: 600_000 },
  async () => {
    const provider = PROVIDER.replaceAll("https://localhost:8000", nodes().http[0]!);
    const files = { "provider.tf": provider, "main.tf": CONFIGURATION, "ca.pem": nodes().ca };
    expect(provider).toMatch(/lambda += "https:\/\/(127\.0\.0\.1|localhost):/);
    const { shell, prefix } = signedShell();
    const { tofu, apply } = tofuWorkspace(files, {
      ...variables(),
      TF_REATTACH_PROVIDERS: await startSharedProvider(shell, prefix),
      TF_VAR_stream: await createStream(nodes().sdkConfig(0), "orders"),
    });

    expect(await apply()).toContain("2 added");
    expect(await triggers()).toMatchObject({
      mail: { State: "Disabled" },
      book: {
        State: "Enabled",
        BatchSize: 10,
        FilterCriteria: onEvent("INSERT"),
        tags: "covey:role,book team,shop",
      },
    });
    expect(await apply("-var=first=false")).toContain("0 added, 2 changed, 0 destroyed");
    expect(await triggers()).toMatchObject({
      mail: { State: "Enabled" },
      book: {
        State: "Disabled",
        MaximumRetryAttempts: 0,
        FilterCriteria: onEvent("REMOVE"),
        tags: "team,sales",
      },
    });
    expect(await tofu("destroy", "-auto-approve", "-var=first=false")).toContain("2 destroyed");
    expect(await triggers()).toEqual({});
  },
);
