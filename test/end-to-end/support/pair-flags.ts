import type { LocalNodes } from "../../support/local-nodes.js";

type Reachable = Pick<LocalNodes, "admin" | "http" | "secretFile">;

/** Returns the flags with which a command such as `covey region link` reaches two clusters as their administrator. */
export function pairFlags(own: Reachable, peer: Reachable): string {
  const flags = (prefix: string, { admin, http, secretFile }: Reachable) =>
    `${prefix}admin ${new URL(admin[0]!).host} ${prefix}endpoint ${new URL(http[0]!).host} ${prefix}cluster-secret-file ${secretFile}`;
  return `${flags("--", own)} ${flags("--peer-", peer)}`;
}
