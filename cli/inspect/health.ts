/** How `covey status` and `covey doctor` get and print the findings of `cli/health`. */
import type { AdminClient } from "../admin/admin-client.js";
import { escapeControls } from "../format.js";
import type { RegionStatus } from "../health/region-findings.js";
import type { Finding } from "../health/trouble.js";

const LABELS = { ok: "ok", warning: "WARNING", problem: "PROBLEM" };
const LABEL_WIDTH = 9;
const CHECK_WIDTH = 13;

/** Resolves to the responses that `findingsOf` needs. Rejects with AdminError. */
export async function readHealth(node: AdminClient) {
  const [nodes, topology, backups] = await Promise.all([
    node.call("nodes"),
    node.call("topology"),
    node.call("backupStatus"),
  ]);
  return { nodes, topology, backups, regions: await regionsOf(node) };
}

/** The links stay out of a bundle. */
async function regionsOf(node: AdminClient): Promise<RegionStatus> {
  const { region, nowMs, tables } = await node.call("regions");
  return { region, nowMs, tables };
}

export function describeFindings(findings: readonly Finding[]): string {
  return findings
    .map(({ level, check, message, advice }) => {
      const line = `${LABELS[level].padEnd(LABEL_WIDTH)}${check.padEnd(CHECK_WIDTH)}${escapeControls(message)}\n`;
      if (advice === undefined) return line;
      return `${line}${" ".repeat(LABEL_WIDTH + CHECK_WIDTH)}${escapeControls(advice)}\n`;
    })
    .join("");
}
