/** The process that runs a chaos run's clients. It runs on a host in the cluster's network and exits with the run. */
import { Program } from "../../end-to-end/support/program.js";
import { eventually } from "../../end-to-end/support/waiting.js";
import { MAIN } from "../../support/local-nodes.js";
import { Receiver } from "../../support/receiver.js";
import { signIn } from "../../support/signed-fetch.js";
import { GrpcClient, HttpClient } from "./clients.js";
import type { FromLoad, LoadReport, LoadSettings, SecondStats, ToLoad } from "./messages.js";
import { LoadRecord, type Second } from "./record.js";
import { createTable, TABLE } from "./table.js";
import { checkWebhook, judge } from "./verdict.js";
import { Workload } from "./workload.js";

const PROGRESS_MS = 500;

const { http, grpc, access, sinkFlags, ...options } = JSON.parse(process.argv[2]!) as LoadSettings;
if (access !== undefined) signIn(http, access);
const tell = (message: FromLoad): void => void process.send!(message);
process.on("disconnect", () => process.exit());

const record = new LoadRecord();
const clients = [
  new HttpClient(http, 0),
  new HttpClient(http, 1),
  new GrpcClient(grpc, access),
  new GrpcClient(grpc, access),
];
await createTable(clients[0]!);
const receiver = sinkFlags && (await startSink(sinkFlags));
const witnesses = http.map((endpoint) => new HttpClient([endpoint], 0, 0));
const workload = new Workload(clients, witnesses, record, options);
tell({ kind: "started" });
const progress = setInterval(() => {
  tell({ kind: "progress", succeeded: record.seconds.reduce((sum, { ok }) => sum + ok, 0) });
}, PROGRESS_MS);

process.on("message", ({ http: nodes }: ToLoad) => {
  clearInterval(progress);
  void finish(nodes).then((report) => tell({ kind: "finished", report }));
});

async function startSink(flags: readonly string[]): Promise<Receiver> {
  const started = await new Receiver().start();
  const sink = new Program(MAIN, [
    "sink",
    "webhook",
    started.url,
    "--table",
    TABLE,
    "--nodes",
    grpc.join(),
    ...flags,
  ]);
  void sink.ended.then((code) => {
    throw new Error(`the sink ended with ${code}: ${sink.errors}`);
  });
  return started;
}

async function finish(nodes: readonly string[]): Promise<LoadReport> {
  let outcome: Pick<LoadReport, "verdict" | "violation">;
  try {
    await workload.stop();
    const perNode = nodes.map((endpoint) => new HttpClient([endpoint], 0));
    const client = new GrpcClient(grpc, access);
    const verdict = await judge(record, client, perNode);
    if (receiver !== undefined)
      verdict.push(await eventually(() => checkWebhook(record, client, receiver.bodies)));
    outcome = { verdict };
  } catch (error) {
    outcome = { violation: (error as Error).stack! };
  }
  return {
    seconds: record.seconds.map(statsOf),
    slowWrites: record.slowWrites,
    byProtocol: record.byProtocol,
    reasons: [...record.reasons],
    ...outcome,
  };
}

function statsOf({ atMs, ok, failed, unknown, latenciesMs }: Second): SecondStats {
  const sorted = latenciesMs.sort((a, b) => a - b);
  const quantile = (share: number): number => sorted[Math.floor(share * (sorted.length - 1))] ?? 0;
  return { atMs, ok, failed, unknown, medianMs: quantile(0.5), p99Ms: quantile(0.99) };
}
