/** Drops a host's incoming packets with firewall rules. */
import { execFileSync } from "node:child_process";

const TABLE = "ip faults";
/** Loss rates have a resolution of 1 / `PARTS`. */
const PARTS = 1_000;

/**
 * Returns an `nft` script that atomically replaces the rules. `lossFrom` maps each source address to the fraction of
 * its packets to drop.
 */
export function packetRules(lossFrom: ReadonlyMap<string, number>): string {
  const rules = [...lossFrom]
    .filter(([, share]) => share > 0)
    .map(([address, share]) => {
      const some = share < 1 ? `numgen random mod ${PARTS} < ${Math.round(share * PARTS)} ` : "";
      return `ip saddr ${address} ${some}counter drop`;
    });
  const chain = ["type filter hook input priority -10;", ...rules].join("\n");
  return `table ${TABLE}\ndelete table ${TABLE}\ntable ${TABLE} {\nchain input {\n${chain}\n}\n}\n`;
}

/** Returns the number of packets dropped by a namespace's current rules. */
export function packetsDropped(namespace: string): number {
  const list = ["ip", "netns", "exec", namespace, "nft", "list", "ruleset"] as const;
  const text = execFileSync(list[0], list.slice(1), { encoding: "utf8" });
  return [...text.matchAll(/counter packets (\d+)/g)].reduce((sum, [, packets]) => sum + Number(packets), 0);
}
