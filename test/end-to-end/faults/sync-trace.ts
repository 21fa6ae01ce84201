/** Uses `strace` to record which files a node syncs, and when. */
import { readFileSync } from "node:fs";

/** A successful sync call. Times are in milliseconds since the Unix epoch. */
export interface Sync {
  readonly path: string;
  readonly startMs: number;
  readonly endMs: number;
}

/**
 * Returns a command prefix that logs a node's syncs to the file `trace`. strace detaches (-D), so the node remains our
 * direct child. The seccomp filter lets other system calls run without a stop.
 */
export function tracedTo(trace: string): string[] {
  return [
    "strace",
    "-f",
    "-D",
    "--seccomp-bpf",
    "-q",
    "-y",
    "-ttt",
    "-T",
    "-e",
    "trace=fsync,fdatasync,pwrite64,openat",
    "-e",
    "signal=none",
  ].concat("-o", trace);
}

/*
 * A line is one of
 *     4711 1764000000.123456 fdatasync(25</data/000012.log>) = 0 <0.000321>
 *     4711 1764000000.123456 fdatasync(25</data/000012.log> <unfinished ...>
 *     4711 1764000000.123777 <... fdatasync resumed>) = 0 <0.000321>
 */
const CALL =
  /^(?<thread>\d+) +(?<time>[\d.]+) (?<name>f(?:data)?sync|pwrite64)\(\d+<(?<path>[^>]*)>(?<rest>.*)$/;
const RESUMED = /^(?<thread>\d+) +[\d.]+ <\.\.\. (?:f(?:data)?sync|pwrite64) resumed>(?<rest>.*)$/;
const SUCCEEDED = /\) += \d+ <(?<seconds>[\d.]+)>$/;
/** A write counts as a sync if its file was opened with O_DSYNC. */
const OPENED = /^\d+ +[\d.]+ openat\([^"]*"(?<path>[^"]*)", [\w|]*O_DSYNC/;

/** Returns the syncs that have succeeded so far, in order of completion. */
export function readSyncs(trace: string): Sync[] {
  const syncs: Sync[] = [];
  /** Calls in progress, keyed by thread. */
  const begun = new Map<string, { path: string; startMs: number }>();
  const syncedFiles = new Set<string | undefined>();
  for (const line of readFileSync(trace, "utf8").split("\n")) {
    syncedFiles.add(OPENED.exec(line)?.groups?.["path"]);
    const call = CALL.exec(line)?.groups;
    const resumed = call ? undefined : RESUMED.exec(line)?.groups;
    const { thread, rest } = call ?? resumed ?? {};
    if (thread === undefined || rest === undefined) continue;
    if (call?.["name"] === "pwrite64" && !syncedFiles.has(call["path"])) begun.delete(thread);
    else if (call) begun.set(thread, { path: call["path"]!, startMs: Number(call["time"]) * 1000 });
    const seconds = SUCCEEDED.exec(rest)?.groups?.["seconds"];
    const sync = begun.get(thread);
    if (seconds !== undefined && sync) syncs.push({ ...sync, endMs: sync.startMs + Number(seconds) * 1000 });
  }
  return syncs;
}
