/** The process that runs a chaos run's clients. It runs on a host in the cluster's network and exits with the run. */
import { GrpcClient, HttpClient } from "./clients.js";
import type { FromLoad, LoadReport, SecondStats, ToLoad } from "./messages.js";
import { LoadRecord, type Second } from "./record.js";
import { createTable } from "./table.js";
import { judge } from "./verdict.js";
import { Workload } from "./workload.js";

const PROGRESS_MS = 500;

const { http, grpc } = JSON.parse(process.argv[2]!) as { http: string[]; grpc: string[] };
const tell = (message: FromLoad): void => void process.send!(message);
process.on("disconnect", () => process.exit());

const record = new LoadRecord();
const clients = [
  new HttpClient(http, 0),
  new HttpClient(http, 1),
  new GrpcClient(grpc),
  new GrpcClient(grpc),
];
await createTable(clients[0]!);
const witnesses = http.map((endpoint) => new HttpClient([endpoint], 0, 0));
const workload = new Workload(clients, witnesses, record);
tell({ kind: "started" });
const progress = setInterval(() => {
  tell({ kind: "progress", succeeded: record.seconds.reduce((sum, { ok }) => sum + ok, 0) });
}, PROGRESS_MS);

process.on("message", ({ http: nodes }: ToLoad) => {
  clearInterval(progress);
  void finish(nodes).then((report) => tell({ kind: "finished", report }));
});

async function finish(nodes: readonly string[]): Promise<LoadReport> {
  let outcome: Pick<LoadReport, "verdict" | "violation">;
  try {
    await workload.stop();
    const perNode = nodes.map((endpoint) => new HttpClient([endpoint], 0));
    outcome = { verdict: await judge(record, new GrpcClient(grpc), perNode) };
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
