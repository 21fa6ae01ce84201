/**
 * Decides whether the admin port passes a request to the DynamoDB handler. A firewall may let more people reach the
 * admin port than the DynamoDB port, and the console must not open the data to them.
 */
import { isLoopback } from "../config/exposure.js";
import type { NodeConfig } from "../config/settings.js";

/** Returns the reason to refuse a client with this IP address, or undefined. */
export function consoleDataRefusal(setting: NodeConfig["consoleData"], address = ""): string | undefined {
  if (setting === "all" || (setting === "local" && isLoopback(address))) return undefined;
  return setting === "none"
    ? "this node serves no tables or identities on its admin port (the setting consoleData)"
    : "this node serves tables and identities on its admin port only to its own machine: use a tunnel, or change the setting consoleData";
}
