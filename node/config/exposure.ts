/** What a node's addresses mean for its security (D1). */
import { BlockList, isIP } from "node:net";

const HOST_SETTINGS = ["httpHost", "grpcHost", "gossipHost", "adminHost"] as const;
type HostSetting = (typeof HOST_SETTINGS)[number];

const LOOPBACK = new BlockList();
LOOPBACK.addSubnet("127.0.0.0", 8);
LOOPBACK.addAddress("::1", "ipv6");

/** The first setting by which the node listens beyond loopback. Any name but `localhost` counts as such. */
export function exposedHost(hosts: Readonly<Record<HostSetting, string>>): HostSetting | undefined {
  return HOST_SETTINGS.find((setting) => !isLoopback(hosts[setting]));
}

export function isLoopback(host: string): boolean {
  const version = isIP(host);
  return version === 0 ? host === "localhost" : LOOPBACK.check(host, version === 4 ? "ipv4" : "ipv6");
}
