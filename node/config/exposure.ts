/** Detects whether a node listens beyond loopback (D1). */
import { BlockList, isIP } from "node:net";

const HOST_SETTINGS = ["httpHost", "grpcHost", "gossipHost", "adminHost"] as const;
type HostSetting = (typeof HOST_SETTINGS)[number];

const LOOPBACK = new BlockList();
LOOPBACK.addSubnet("127.0.0.0", 8);
LOOPBACK.addAddress("::1", "ipv6");

/**
 * Returns the first host setting that is not a loopback address. `localhost` is the only host name treated as loopback.
 */
export function exposedHost(hosts: Readonly<Record<HostSetting, string>>): HostSetting | undefined {
  return HOST_SETTINGS.find((setting) => !isLoopback(hosts[setting]));
}

export function isLoopback(host: string): boolean {
  const version = isIP(host);
  return version === 0 ? host === "localhost" : LOOPBACK.check(host, version === 4 ? "ipv4" : "ipv6");
}
