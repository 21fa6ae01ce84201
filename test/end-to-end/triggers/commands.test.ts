/** `covey trigger`, as the bundled program, against `covey dev`. */
import { Lambda } from "@aws-sdk/client-lambda";
import { writeFileSync } from "node:fs";
import { afterAll, beforeAll, expect, it, onTestFinished } from "vitest";
import type { SubscriptionStatus } from "../../../core/subscriptions/subscription.js";
import { examplesOf } from "../../support/help-examples.js";
import { Shell } from "../support/shell.js";
import { createStream, useDev } from "./use-dev.js";

const dev = useDev();
let shell: Shell;

beforeAll(async () => {
  shell = new Shell(dev().endpoint);
  for (const table of ["orders", "returns", "notes"]) await createStream(dev().config, table);
});
afterAll(() => shell?.remove());

const statuses = async (name: string) =>
  JSON.parse(await shell.ok(`covey trigger list ${name} --output json`)) as SubscriptionStatus[];

it("runs every example in the help of trigger", async () => {
  const commands = ["create", "list", "pause", "resume", "failures", "replay", "delete"];
  for (const example of commands.flatMap((command) => examplesOf("trigger", command)))
    await shell.ok(`covey ${example}`);
  expect(await shell.ok("covey trigger list --table orders --output table")).toMatch(
    /^name.*\nbook +trigger +orders +active +0 +0 ms +0 +[-\w]{36}\n\nbook on orders: no worker has run yet\n$/,
  );
});

it("create has a flag for every field, and starts at the oldest record", async () => {
  writeFileSync(shell.path("paid.json"), '{"eventName": ["INSERT"]}\n');
  const flags =
    `--filter @paid.json --filter '{"eventName": ["REMOVE"]}' --retries 0 --max-age 2h --batch 7 --window 1m --parallel 3 ` +
    "--bisect --report-failures --role mailer --paused --output json";
  const { UUID } = JSON.parse(await shell.ok(`covey trigger create mail --table returns ${flags}`)) as {
    UUID: string;
  };
  const lambda = new Lambda(dev().config);
  onTestFinished(() => lambda.destroy());
  const mapping = await lambda.getEventSourceMapping({ UUID });
  expect(mapping).toMatchObject({
    FilterCriteria: {
      Filters: [{ Pattern: '{"eventName": ["INSERT"]}' }, { Pattern: '{"eventName": ["REMOVE"]}' }],
    },
    ...{ MaximumRetryAttempts: 0, MaximumRecordAgeInSeconds: 7_200, MaximumBatchingWindowInSeconds: 60 },
    ...{ BatchSize: 7, ParallelizationFactor: 3, BisectBatchOnFunctionError: true },
    ...{
      FunctionResponseTypes: ["ReportBatchItemFailures"],
      State: "Disabled",
      StartingPosition: "TRIM_HORIZON",
    },
  });
  expect((await lambda.listTags({ Resource: mapping.EventSourceMappingArn })).Tags).toEqual({
    "covey:role": "mailer",
  });
  expect(await shell.ok("covey trigger create mail --table notes --from-latest --output json")).toContain(
    '"LATEST"',
  );

  const lines: [string, string][] = [
    ["create mail --table notes", "ResourceConflictException: The function mail has"],
    [`create a --table notes --filter '{"a": 1}'`, "--filter: Invalid filter pattern definition."],
    ["create a --table notes --filter @/dev/zero", "too long for a pattern"],
    [`create a --table notes --filter '{"a": [1]}'`, '--filter: no record has a value at "a"'],
    ["create a --table notes --window 500ms", "--window must be a whole number of seconds"],
    ["create a --table plain", 'first run "covey table update plain --stream'],
    ["pause mail", '"mail" is used on the tables notes, returns; choose one with --table'],
    ["pause absent", 'there is no trigger or sink "absent"'],
    [`delete ${UUID}`, "use --yes"],
  ];
  await shell.ok("covey table create plain --key id:S");
  for (const [line, cause] of lines) {
    const { status, stderr } = await shell.run(`covey trigger ${line}`);
    expect([status, stderr.split("\n")]).toEqual([1, [expect.stringContaining(cause), ""]]);
  }
  expect(await statuses("mail")).toHaveLength(2);
});

it("shows and replays what a function has given up", { timeout: 120_000 }, async () => {
  writeFileSync(
    shell.path("refund.cjs"),
    'exports.handler = async () => { if (!require("node:fs").existsSync("fixed")) throw new Error("no funds"); };',
  );
  await shell.ok("covey trigger create refund --table returns --retries 0");
  await shell.ok(`covey put returns '{"id": "a"}'`);
  shell.start("covey function run refund --handler refund.handler");
  await expect
    .poll(() => statuses("refund"), { timeout: 60_000 })
    .toMatchObject([{ workers: 1, failures: 1 }]);
  expect(JSON.parse(await shell.ok("covey trigger failures refund"))).toMatchObject({
    reason: expect.stringContaining("no funds"),
    event: { dynamodb: { Keys: { id: { S: "a" } } } },
  });
  await expect(shell.ok("covey trigger replay refund")).rejects.toThrow("still has 1 failure");
  writeFileSync(shell.path("fixed"), "");
  await shell.ok("covey trigger replay refund");
  await shell.ok("covey trigger pause refund");
  expect(await statuses("refund")).toMatchObject([{ state: "paused", failures: 0 }]);
});

it("pauses, resumes and deletes a sink", { timeout: 120_000 }, async () => {
  const worker = shell.start(
    `covey sink files out --table notes --name archive --nodes ${dev().grpcEndpoint}`,
  );
  await expect
    .poll(() => statuses("archive"), { timeout: 60_000 })
    .toMatchObject([{ kind: "files", workers: 1 }]);
  await shell.ok("covey trigger pause archive");
  expect(await statuses("archive")).toMatchObject([{ state: "paused" }]);
  await worker.kill("SIGTERM");
  await shell.ok("covey trigger resume archive");
  expect(await statuses("archive")).toMatchObject([{ state: "active" }]);
  await shell.ok("covey trigger delete archive --yes");
  expect(await statuses("archive")).toEqual([]);
});

it("a worker that expects TLS says that the port has none", async () => {
  writeFileSync(shell.path("book.cjs"), "exports.handler = async () => {};\n");
  const { stderr } = await shell.run("COVEY_TLS=true covey function run book --handler book.handler");
  expect(stderr).toMatch(/^covey: cannot connect to .*: the port does not use TLS; .* COVEY_TLS=false$/m);
});
