/** `covey function run` with real triggers on a real node, and handlers on AWS's own runtimes and libraries. */
import { spawn } from "node:child_process";
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { Connection } from "../../../cli/connection.js";
import type { Failure } from "../../../core/subscriptions/subscription.js";
import { LAMBDA_FOLDER, needs } from "../../harness/requirements.js";
import { isAlive } from "../../sinks/function/invocations.js";
import { TemporaryDirectory } from "../../support/guard.js";
import { MAIN } from "../../support/local-nodes.js";
import { startDevNode, type DevNode } from "../support/dev-node.js";
import { Program } from "../support/program.js";
import { LANGUAGES, Shop } from "./shop.js";

const PAID = JSON.stringify({ dynamodb: { NewImage: { status: { S: ["paid"] } } } });
/** A handler's first call can be slow on a busy machine. */
const NO_HURRY = ["--timeout", "2m"];

let node: DevNode;
let shop: Shop;
let folder: TemporaryDirectory;

beforeAll(async () => {
  folder = new TemporaryDirectory("covey-handlers-");
  node = await startDevNode();
  shop = new Shop(node.config);
  await shop.createLedger();
});
afterAll(() => Promise.all([node.stop(), folder.remove()]));

async function failuresOf(id: string): Promise<string[]> {
  const { text } = await Connection.of({}, { AWS_ACCESS_KEY_ID: "any", AWS_SECRET_ACCESS_KEY: "any" }).send({
    address: node.endpoint,
    path: "/",
    service: "dynamodb",
    headers: {
      "x-amz-target": "CoveySubscriptions_20120810.ListFailures",
      "content-type": "application/x-amz-json-1.0",
    },
    body: JSON.stringify({ id }),
  });
  const { failures } = JSON.parse(text) as { failures: Failure[] };
  return failures.map(({ event }) => /"pk":{"S":"(\w+)"/.exec(event)![1]!);
}

/** Writes a handler that runs `fault` for as long as a file exists, and prints its orders otherwise. */
function faultyHandler(name: string, fault: { readonly atStart?: string; readonly inCall?: string }) {
  const flag = join(folder.path, `${name}-is-broken`);
  writeFileSync(flag, "");
  writeFileSync(
    join(folder.path, `${name}.cjs`),
    `const isBroken = () => require("node:fs").existsSync(${JSON.stringify(flag)});
    if (isBroken()) { ${fault.atStart ?? ""} }
    exports.handler = async ({ Records }) => {
      if (isBroken()) { ${fault.inCall ?? ""} }
      for (const { dynamodb } of Records) console.log("handled", dynamodb.Keys.pk.S);
    };`,
  );
  return { flags: ["--handler", join(folder.path, `${name}.handler`)], repair: () => rmSync(flag) };
}

describe("a handler written for AWS", () => {
  for (const [name, flags] of Object.entries(LANGUAGES)) {
    const requirements = name === "node" ? {} : needs("lambda runtimes");
    it(`books paid orders, and fails only the one without a total: ${name}`, requirements, async () => {
      const table = `${name}-orders`;
      const id = await shop.createOrders(table, {
        FilterCriteria: { Filters: [{ Pattern: PAID }] },
        FunctionResponseTypes: ["ReportBatchItemFailures"],
        BisectBatchOnFunctionError: true,
        MaximumRetryAttempts: 1,
      });
      await shop.order(table, "first", "paid", 10);
      await shop.order(table, "unpaid", "new", 20);
      await shop.order(table, "broken", "paid");
      await shop.order(table, "last", "paid", 30);
      shop.run(table, [...NO_HURRY, ...flags]);
      await expect.poll(() => failuresOf(id)).toEqual(["broken"]);
      await shop.order(table, "later", "paid", 40);
      await expect.poll(() => shop.booked(table)).toEqual(["first", "last", "later"]);
      expect(await failuresOf(id)).toEqual(["broken"]);
    });
  }

  it("runs beside a worker that only serves the Runtime API", needs("lambda runtimes"), async () => {
    await shop.createOrders("sidecar");
    await shop.order("sidecar", "first", "paid", 10);
    const worker = shop.run("sidecar", [...NO_HURRY, "--runtime-port", "0", "--nodes", node.grpcEndpoint]);
    await worker.shown(/AWS_LAMBDA_RUNTIME_API=/);
    const env = {
      AWS_LAMBDA_RUNTIME_API: /AWS_LAMBDA_RUNTIME_API=([\d.:]+)/.exec(worker.output)![1],
      AWS_LAMBDA_FUNCTION_NAME: "sidecar",
      AWS_ENDPOINT_URL: node.endpoint,
      AWS_REGION: "us-east-1",
      AWS_ACCESS_KEY_ID: "any",
      AWS_SECRET_ACCESS_KEY: "any",
      AWS_EC2_METADATA_DISABLED: "true",
    };
    const runtime = spawn(join(LAMBDA_FOLDER, "bootstrap"), { env, stdio: "ignore" });
    onTestFinished(() => void runtime.kill("SIGKILL"));
    await expect.poll(() => shop.booked("sidecar")).toEqual(["first"]);
  });
});

describe("a worker", () => {
  it.each([
    ["crashes", { inCall: "process.exit(7)" }, -1, /Runtime.ExitError.*exit status 7/],
    ["hangs", { inCall: "for (;;);" }, -1, /Sandbox.Timedout.*Task timed out after 1.00 seconds/],
    // A failure before the function runs uses no retry.
    [
      "fails-to-start",
      { atStart: "require('absent')" },
      0,
      /Runtime.ImportModuleError.*Cannot find module 'absent'/,
    ],
  ])("says why a handler %s, and loses no record", async (name, fault, MaximumRetryAttempts, message) => {
    const id = await shop.createOrders(name, { MaximumRetryAttempts });
    await shop.order(name, "first", "paid");
    await shop.order(name, "second", "paid");
    const { flags, repair } = faultyHandler(name, fault);
    const worker = shop.run(name, ["--timeout", "1s", ...flags]);
    await worker.shown(new RegExp(`${message.source}.*trying again`));
    repair();
    await worker.shown(/^handled first/);
    await worker.shown(/^handled second/);
    expect(await failuresOf(id)).toEqual([]);
  });

  it.for(["SIGTERM", "SIGKILL"] as const)(
    "leaves no process behind after %s",
    needs("ps"),
    async (signal) => {
      await shop.createOrders(signal);
      await shop.order(signal, "first", "paid");
      const pids = join(folder.path, `${signal}-pids`);
      // On SIGTERM, a worker would first wait for a call that hangs.
      const inCall = `const { pid } = require("node:child_process").spawn("sleep", ["1000"]);
      require("node:fs").writeFileSync(${JSON.stringify(pids)}, JSON.stringify([pid, process.pid]));
      require("node:fs").writeSync(1, "called\\n");
      ${signal === "SIGKILL" ? "for (;;);" : ""}`;
      const worker = shop.run(signal, [...NO_HURRY, ...faultyHandler(signal, { inCall }).flags]);
      await worker.shown(/^called/);
      const started = JSON.parse(readFileSync(pids, "utf8")) as number[];
      expect(started.filter(isAlive)).toHaveLength(2);
      worker.signal(signal);
      await expect.poll(() => started.filter(isAlive)).toEqual([]);
    },
  );

  it("goes on after a restart of covey dev, which then has another gRPC port", async () => {
    const data = ["dev", "--data", join(folder.path, "data"), "--port"];
    const start = async (port: string) => {
      const dev = new Program(MAIN, [...data, port]);
      const stop = () => (dev.signal("SIGTERM"), dev.ended);
      onTestFinished(async () => {
        await stop();
      });
      await dev.shown(/^covey ready/);
      return { stop, endpoint: /^DynamoDB +(\S+)/m.exec(dev.output)![1]! };
    };
    const { stop, endpoint } = await start("0");
    const own = new Shop({ ...node.config, endpoint });
    await own.createOrders("restarts");
    const worker = own.run("restarts", [...NO_HURRY, ...faultyHandler("restarts", {}).flags]);
    await worker.shown(/delivering changes/);
    await stop();
    await start(new URL(endpoint).port);
    await own.order("restarts", "later", "paid");
    await worker.shown(/^handled later/);
    worker.signal("SIGTERM");
    expect(await worker.ended).toBe(0);
  });

  it.each([
    ["orders", ["--", "no-such-program"], 'cannot run "no-such-program": there is no such program'],
    ["orders", ["--handler", "a.b", "--", "c"], "give either --handler or a command, not both"],
    ["orders", ["--env", "A=1"], "--env needs --handler or a command"],
    ["a/b", [], "a function's name has 1 to 64 letters, digits, hyphens and underscores"],
  ])("refuses to start with one line: %s %j", async (name, flags, line) => {
    const worker = shop.run(name, flags);
    expect(await worker.ended).toBe(1);
    expect(worker.errors).toBe(`covey: ${line}\n`);
  });
});
