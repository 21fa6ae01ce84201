/** Lists the marks of rare cases (`core/reached.ts`) that no seed has reached. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { ReportTally } from "./tally.js";

const FOLDERS = ["replication", "cluster", "database", "node/runtime", "test/simulator"];

/** The cases that no seed can reach, with the reason. Other tests cover them. */
const EXPLAINED: Readonly<Record<string, string>> = {
  "a campaign would undo a committed entry":
    "it needs an acknowledged write that is lost, as after covey accept-loss",
  "a decision is too large for one entry": "it needs a transaction of many megabytes",
  "a new leader drops the end of its own log":
    "adopting a newer log has already cut it, at the first entry that differs",
  "a node finds that its bulk job was taken over":
    "jobs are taken over, but the frozen owner's request times out, and its retry no longer gets the job",
  "a node learns from gossip that its directory is an older copy":
    "it needs two processes on copies of one directory, as in the tests of gossip",
  "a transfer continues inside a record of operations":
    "it needs a repeated request while the log is trimmed, which the simulation transfers aims at",
  "an unsafe recovery replaces the system group":
    "the checks need tables and backups that are never rolled back",
};

/** Returns the names of all marks in the sources or the build that contains this file. */
export function allMarks(): string[] {
  const files = FOLDERS.map((folder) => join(import.meta.dirname, "../../..", folder)).flatMap((folder) =>
    readdirSync(folder, { recursive: true, encoding: "utf8" }).flatMap((name) =>
      /\.[jt]s$/.test(name) ? join(folder, name) : [],
    ),
  );
  const names = files.flatMap((file) =>
    Array.from(readFileSync(file, "utf8").matchAll(/\breached\(\s*"([^"]+)"/g), (found) => found[1]!),
  );
  return [...new Set(names)].sort();
}

export function describeMarks(tally: ReportTally): string[] {
  const all = allMarks();
  const missed = all.filter((name) => tally.reached(name) === 0);
  return [
    `reached ${all.length - missed.length} of ${all.length} rare cases${missed.length > 0 ? ", but not these:" : ""}`,
    ...missed.map((name) => `  ${name}${name in EXPLAINED ? ` (${EXPLAINED[name]})` : ""}`),
  ];
}
