/** The generated text of `docs/sizing.md`. That page explains the assumptions, and `bench/README.md` has the prices. */
import { conditionsOf, costTable, tableOf } from "./document.js";
import type { Run } from "./plan.js";
import { numberText } from "./summary.js";

/** How many times as much CPU a write takes on twelve nodes as on three (docs/performance.md). */
const LARGE_CLUSTER_FACTOR = 2;
/** A forwarded strong read takes 1.5 times the CPU of a local one, and shares fewer frames in a large cluster. */
const FORWARDED_READ_FACTOR = 2;
/** A cloud's virtual core is often half of a physical one. */
const SLOWER_CORE_FACTOR = 2;
const PLAN_STEP_MICROSECONDS = 50;
const BUSY_SHARE = 0.6;
const COMPACTION_FACTOR = 2;
const ZONES = 3;
const CORES_MAX = 16;
const MACHINE_CORES = [2, 4, 8, CORES_MAX];
const CLUSTER_NODES_MAX = 340;
const WRITE_RATES = [1_000, 10_000, 100_000, 2_000_000];
const MONTH_HOURS = 730;
const DOLLARS = {
  coreHour: 0.0432,
  diskMonth: 28,
  byteBetweenZones: 0.02e-9,
  writeUnitHour: 0.00065,
  write: 0.625e-6,
};

/** Returns the page's blocks by name. */
export function sizingBlocks(run: Run): Record<string, string> {
  const serverOf = (name: string) => run.results.find(({ operation }) => operation === name)!.servers[0]!;
  const cpuOf = (name: string) => serverOf(name).cpu!.value * SLOWER_CORE_FACTOR;
  const write = roundUp(cpuOf("PutItem") * LARGE_CLUSTER_FACTOR, PLAN_STEP_MICROSECONDS);
  const read = roundUp(cpuOf("GetItemStrong") * FORWARDED_READ_FACTOR, PLAN_STEP_MICROSECONDS);
  const { peerBytes, diskBytes, syncs } = serverOf("PutItem").traffic!;
  const coreRate = (BUSY_SHARE * 1e6) / write;
  const megabytes = (CORES_MAX * coreRate * diskBytes * COMPACTION_FACTOR) / 1e6;
  const written = Number.isNaN(megabytes) ? "an unknown number of bytes" : `about ${rough(megabytes, 2)} MB`;
  return {
    costs: `${costTable(run)}\n\n${conditionsOf(run)}`,
    cores: [
      `So plan with **${numberText(write)} µs per write and ${numberText(read)} µs per read**:`,
      `    cores = (writes per second × ${write / 1e6} + reads per second × ${read / 1e6}) / ${BUSY_SHARE}`,
    ].join("\n\n"),
    limit: `**Extrapolated.** By the formula above, ${CLUSTER_NODES_MAX} nodes take about ${rough(CLUSTER_NODES_MAX * coreRate, 2)} writes per second.`,
    disks: `A machine with ${CORES_MAX} cores at the planned load then writes ${written} per second, with about ${rough(CORES_MAX * coreRate * syncs, 2)} syncs per second.`,
    money: moneyText(coreRate, peerBytes, serverOf("Load").traffic!.peerBytes),
  };
}

function moneyText(coreRate: number, peerBytes: number, largePeerBytes: number): string {
  const bills = WRITE_RATES.map((rate) => billOf(rate, coreRate, peerBytes));
  const rows = bills.map(({ rate, fleet, machines, disks, traffic, provisioned, onDemand }) => [
    numberText(rate),
    fleet,
    ...[machines, disks, traffic].map((dollars) => rough(dollars)),
    `**${rough(machines + disks + traffic)}**`,
    rough(provisioned),
    rough(onDemand),
  ]);
  const headings = [
    "writes per second",
    "machines",
    "for machines",
    "for disks",
    "for traffic between zones",
    "**Covey**",
    "DynamoDB, provisioned",
    "DynamoDB, on demand",
  ];
  const { traffic, machines } = bills.at(-1)!;
  return [
    tableOf(headings, rows, 2),
    "",
    `At scale, traffic between zones costs ${numberText(traffic / machines, 1)} times as much as the machines.`,
    `Items of 1 KB cause ${numberText(largePeerBytes / peerBytes, 1)} times the traffic, while DynamoDB's price stays the same.`,
  ].join("\n");
}

/** A month of `rate` writes per second, of which a core takes `coreRate`. */
function billOf(rate: number, coreRate: number, peerBytes: number) {
  const cores = rate / coreRate;
  const size = MACHINE_CORES.find((each) => each * ZONES >= cores) ?? CORES_MAX;
  const clusters = Math.ceil(cores / size / Math.floor(CLUSTER_NODES_MAX / size));
  const count = roundUp(cores / size, ZONES);
  const writes = rate * MONTH_HOURS * 3600;
  return {
    rate,
    fleet: `${count} with ${size} cores${clusters > 1 ? `, in ${clusters} clusters` : ""}`,
    machines: count * size * DOLLARS.coreHour * MONTH_HOURS,
    disks: count * DOLLARS.diskMonth,
    traffic: writes * peerBytes * DOLLARS.byteBetweenZones,
    provisioned: rate * DOLLARS.writeUnitHour * MONTH_HOURS,
    onDemand: writes * DOLLARS.write,
  };
}

function roundUp(value: number, step: number): number {
  return Math.ceil(value / step) * step;
}

function rough(value: number, digits = 3): string {
  return numberText(Number(value.toPrecision(digits)));
}
