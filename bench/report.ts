/** Formats measurements as text tables. */
import type { Traffic } from "./cluster/traffic.js";
import type { Machine } from "./machine.js";
import type { Measurement } from "./measurement.js";
import { loadName } from "./options.js";

export const TRAFFIC_HEADINGS = [
  "messages/op",
  "frames/op",
  "peer B/op",
  "syncs/op",
  "mutations/op",
  "heap KiB/op",
  "disk B/op",
];
const HEADINGS = [
  "nodes",
  "protocol",
  "operation",
  "ops/s",
  "p50 ms",
  "p95 ms",
  "p99 ms",
  "errors",
  "server µs/op",
  "server cores",
  "client µs/op",
  "other cores",
  ...TRAFFIC_HEADINGS,
];
/** Number of left-aligned text columns. The numeric columns after them are right-aligned. */
const WORDS = 3;

export function machineLines(machine: Machine): string[] {
  const { cpuModel, cpuCores, memoryGib, system, nodeVersion, filesystem, commit, date } = machine;
  return [
    `${cpuModel}, ${cpuCores} cores, ${memoryGib} GiB, ${system}, Node.js ${nodeVersion}, data on ${filesystem}`,
    `commit ${commit}, ${date}`,
  ];
}

export function measurementLines(measurements: readonly Measurement[]): string[] {
  return tableLines([HEADINGS, ...measurements.map(rowOf)]);
}

/** Pads each column to its widest cell. The first `words` columns are left-aligned. */
export function tableLines(rows: readonly (readonly string[])[], words = WORDS): string[] {
  const widths = rows[0]!.map((_, column) => Math.max(...rows.map((row) => row[column]!.length)));
  return rows.map((row) =>
    row
      .map((cell, column) => (column < words ? cell.padEnd(widths[column]!) : cell.padStart(widths[column]!)))
      .join("  ")
      .trimEnd(),
  );
}

function rowOf(measurement: Measurement): string[] {
  const { nodes, protocol, latencyMs, traffic, serverCpuMicroseconds } = measurement;
  return [
    String(nodes),
    protocol,
    loadName(measurement),
    String(measurement.operationsPerSecond),
    latencyMs.p50.toFixed(2),
    latencyMs.p95.toFixed(2),
    latencyMs.p99.toFixed(2),
    String(measurement.errors),
    serverCpuMicroseconds.toFixed(1),
    ((serverCpuMicroseconds * measurement.operationsPerSecond) / 1e6).toFixed(2),
    measurement.clientCpuMicroseconds.toFixed(1),
    measurement.otherCores.toFixed(1),
    ...trafficCells(traffic),
  ];
}

/** The cells under `TRAFFIC_HEADINGS`. */
export function trafficCells(traffic: Traffic): string[] {
  const cell = (count: number, digits: number) => (Number.isFinite(count) ? count.toFixed(digits) : "-");
  return [
    cell(traffic.messages, 2),
    cell(traffic.frames, 2),
    cell(traffic.peerBytes, 0),
    cell(traffic.syncs, 2),
    cell(traffic.mutations, 2),
    cell(traffic.heapBytes / 1024, 1),
    cell(traffic.diskBytes, 0),
  ];
}
