/** The generated text of `README.md` and `bench/README.md`. */
import { CONNECTIONS, loadName, type Load, type Part } from "../options.js";
import { machineLines } from "../report.js";
import { isYcsb, YCSB } from "../ycsb/workloads.js";
import type { Run } from "./plan.js";
import { numberText, spreadText, type Result, type ServerResult } from "./summary.js";

/**
 * The machine is reported as disturbed if other processes and the hypervisor together take at least this many cores.
 * Servers that are idle between their windows use far less.
 */
const DISTURBING_CORES = 0.3;
/** A server that serves less of the offered load has fallen behind. */
const KEPT_UP_SHARE = 0.9;
const TITLES: Record<Part, string> = {
  put: "PutItem on three nodes",
  latency: "Latency against offered load",
  ycsb3: "YCSB on three nodes",
  ycsb1: "YCSB on one node",
  sizing: "Three secured nodes",
};
const OPERATION_NAMES: Partial<Record<Load["operation"], string>> = {
  PutItem: "PutItem of 400 bytes",
  GetItemEventual: "eventually consistent GetItem",
  GetItemStrong: "strongly consistent GetItem",
  Load: "Load: inserts of 1 KB",
};
const HEADINGS = [
  "load",
  "server",
  "CPU µs per operation",
  "Covey's CPU, as a multiple",
  "operations/s",
  "p50 ms",
  "p99 ms",
  "client CPU µs",
];

/** Names a load by what it does, and by its connections or rate unless these are the default. */
export function workloadName(load: Load): string {
  const { operation, connections, rate } = load;
  if (rate !== undefined || connections !== CONNECTIONS) return loadName(load);
  return (
    OPERATION_NAMES[operation] ?? (isYcsb(operation) ? `${operation}: ${YCSB[operation].title}` : operation)
  );
}

export function nodesOf({ part }: Run): string {
  return part === "ycsb1" ? "1 node" : "3 nodes";
}

export function fellBehind({ rate = 0 }: Result, server: ServerResult): boolean {
  return server.throughput.value < rate * KEPT_UP_SHARE;
}

export function sectionOf(run: Run): string {
  const table = run.part === "sizing" ? costTable(run) : tableOf(HEADINGS, run.results.flatMap(rowsOf), 2);
  return [`### ${TITLES[run.part]}`, table, conditionsOf(run)].join("\n\n");
}

export function costTable({ results }: Run): string {
  const rows = results.map((result) => {
    const { peerBytes, diskBytes, syncs } = result.servers[0]!.traffic!;
    const cpu = cpuText(result.servers[0]!);
    return [workloadName(result), cpu, numberText(peerBytes), numberText(diskBytes), numberText(syncs, 2)];
  });
  return tableOf(
    ["operation", "CPU µs (quartiles)", "bytes between nodes", "bytes written to disk", "syncs"],
    rows,
    1,
  );
}

/** The README's table: PutItem, and YCSB's best and worst workload for Covey, beside etcd or dynalite. */
export function overviewOf(runs: readonly Run[]): string {
  const ratioOf = ({ servers }: Result) => servers[1]!.ratios!.cpu!;
  const rows = runs.flatMap((run) => {
    const sorted = run.results.toSorted((a, b) => ratioOf(a).value - ratioOf(b).value);
    return [...new Set([sorted[0]!, sorted.at(-1)!])].map((result) => {
      const pair = result.servers.slice(0, 2);
      return [
        `${isYcsb(result.operation) ? "YCSB " : ""}${workloadName(result)}`,
        `${nodesOf(run)} / ${pair[1]!.name}`,
        pair.map((server) => numberText(server.cpu!.value) + markOf(server)).join(" / "),
        spreadText(ratioOf(result), 2),
        pair.map((server) => numberText(server.throughput.value)).join(" / "),
      ];
    });
  });
  const table = tableOf(
    ["load", "Covey / other", "CPU µs per operation", "CPU ratio (quartiles)", "operations/s"],
    rows,
    2,
  );
  const notes = new Set([
    "Of YCSB's workloads, the table has Covey's best and worst.",
    ...runs.map(({ machine }) => `All servers and the client shared ${machine.cpuCores} cores.`),
    ...runs.map(settingsOf),
    ...(table.includes("†") ? ["† This cost had not settled when the warm-up ended."] : []),
    ...(runs.some(isDisturbed) ? ["**Other work disturbed the machine.**"] : []),
  ]);
  return `${table}\n\n${[...notes].join("\n")}`;
}

/** Says how a run was made, and what makes it less trustworthy. */
export function conditionsOf(run: Run): string {
  const { machine, items, keys, results } = run;
  const warmUps = results.flatMap(({ servers }) => servers.map(({ warmUp }) => warmUp));
  const seconds = numberText(Math.max(...warmUps.map((warmUp) => warmUp.seconds)));
  return [
    `${numberText(items)} items, ${keys} keys, ${results[0]!.rounds} rounds. ${settingsOf(run)}`,
    warmUps.every(({ isSettled }) => isSettled)
      ? `Every cost settled within ${seconds} s of warm-up.`
      : `**Costs marked † had not settled** after a warm-up of up to ${seconds} s.`,
    `The machine was ${isDisturbed(run) ? "**disturbed**" : "quiet"}: other processes and the hypervisor took up to ${numberText(disturbanceOf(run), 2)} cores.`,
    `${machineLines(machine).join("; ")}.`,
  ].join("\n");
}

/** A Markdown table whose first `words` columns are aligned to the left. */
export function tableOf(headings: readonly string[], rows: readonly string[][], words: number): string {
  const rule = headings.map((_, i) => (i < words ? "---" : "---:"));
  return [headings, rule, ...rows].map((cells) => `| ${cells.join(" | ")} |`).join("\n");
}

export function markOf({ warmUp }: ServerResult): string {
  return warmUp.isSettled ? "" : " †";
}

function rowsOf(result: Result): string[][] {
  return result.servers.map((server, i) => [
    i === 0 ? workloadName(result) : "",
    server.name,
    cpuText(server),
    server.ratios ? spreadText(server.ratios.cpu, 2) : "",
    spreadText(server.throughput) + (fellBehind(result, server) ? ", **fell behind**" : ""),
    spreadText(server.p50, 1),
    spreadText(server.p99, 1),
    numberText(server.clientCpuMicroseconds),
  ]);
}

function cpuText(server: ServerResult): string {
  return spreadText(server.cpu) + markOf(server);
}

function settingsOf({ durability, isSecure }: Run): string {
  return `Covey had durability \`${durability}\`, and TLS and signatures ${isSecure ? "on" : "off"}.`;
}

function isDisturbed(run: Run): boolean {
  return disturbanceOf(run) >= DISTURBING_CORES;
}

/** Leaves out servers whose CPU time is unknown, because it would count as that of other processes. */
function disturbanceOf({ results }: Run): number {
  const metered = results.flatMap(({ servers }) => servers).filter(({ cpu }) => cpu !== undefined);
  return Math.max(...metered.map(({ otherCores, stolenCores }) => otherCores + stolenCores));
}
