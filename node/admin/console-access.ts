/** Where the console is, and who gets data through it. */
import { isIPv6 } from "node:net";
import { isLoopback, isWildcard } from "../config/exposure.js";
import type { NodeConfig } from "../config/settings.js";

/** Returns the console's URL for a browser that sent this `Host` header to the DynamoDB port. */
export function consoleUrl(
  { tls, adminHost, httpHost }: Pick<NodeConfig, "tls" | "adminHost" | "httpHost">,
  adminPort: number,
  hostHeader: string,
): string {
  const ownHost = isIPv6(adminHost) ? `[${adminHost}]` : adminHost;
  const host = isWildcard(adminHost) || adminHost === httpHost ? hostHeader.replace(/:\d*$/, "") : ownHost;
  return `${tls ? "https" : "http"}://${host}:${adminPort}/`;
}

/**
 * Returns the reason why the admin port serves no data to a client with this IP address, or undefined. A firewall may
 * let more people reach the admin port than the DynamoDB port, and the console must not open the data to them.
 */
export function consoleDataRefusal(setting: NodeConfig["consoleData"], address = ""): string | undefined {
  if (setting === "all" || (setting === "local" && isLoopback(address))) return undefined;
  return setting === "none"
    ? "this node serves no tables or identities on its admin port (the setting consoleData)"
    : "this node serves tables and identities on its admin port only to its own machine: use a tunnel, or change the setting consoleData";
}
