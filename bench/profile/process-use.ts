/** What a process uses, finely enough for one that hardly does anything. Linux only. */
import { readdirSync, readFileSync } from "node:fs";

const KIBIBYTES_PER_MEBIBYTE = 1024;

export interface ThreadUse {
  readonly id: string;
  readonly name: string;
  /** So far. */
  readonly cpuMs: number;
  /** How often it has waited for something and gone on. */
  readonly wakes: number;
}

export interface MemoryUse {
  readonly residentMib: number;
  /** Resident, each shared page divided by the number of processes that have it. */
  readonly proportionalMib: number;
  readonly privateMib: number;
}

export function threadUse(processId: number): ThreadUse[] {
  return readdirSync(`/proc/${processId}/task`).map((id) => {
    const read = (file: string): string => readFileSync(`/proc/${processId}/task/${id}/${file}`, "utf8");
    return {
      id,
      name: read("comm").trim(),
      cpuMs: Number(read("schedstat").split(" ")[0]) / 1e6,
      wakes: figureIn(read("status"), "voluntary_ctxt_switches"),
    };
  });
}

/** CPU time so far of all threads of the processes, as the scheduler counts it. Node.js and RocksDB keep their threads. */
export function cpuMicrosecondsOf(processIds: readonly number[]): number {
  let nanoseconds = 0;
  for (const processId of processIds) {
    for (const id of readdirSync(`/proc/${processId}/task`))
      nanoseconds += parseInt(readFileSync(`/proc/${processId}/task/${id}/schedstat`, "utf8"));
  }
  return nanoseconds / 1000;
}

export function memoryOf(processId: number): MemoryUse {
  const sums = readFileSync(`/proc/${processId}/smaps_rollup`, "utf8");
  const mebibytes = (name: string): number => figureIn(sums, name) / KIBIBYTES_PER_MEBIBYTE;
  return {
    residentMib: mebibytes("Rss"),
    proportionalMib: mebibytes("Pss"),
    privateMib: mebibytes("Private_Clean") + mebibytes("Private_Dirty"),
  };
}

function figureIn(text: string, name: string): number {
  return Number(new RegExp(`^${name}:\\s+(\\d+)`, "m").exec(text)![1]);
}
