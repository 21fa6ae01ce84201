/** Resolves hostnames through the operating system. */
import { lookup } from "node:dns/promises";
import { isIP } from "node:net";
import { networkInterfaces } from "node:os";

/** Maximum number of addresses used per hostname. */
const ADDRESSES_MAX = 16;

/** Returns the addresses of a hostname, in the operating system's order of preference. Rejects if there are none. */
export type Resolve = (host: string) => Promise<readonly string[]>;

export const systemResolve: Resolve = async (host) => {
  if (isIP(host) !== 0) return [host];
  const found = await lookup(host, { all: true });
  return found.slice(0, ADDRESSES_MAX).map(({ address }) => address);
};

/**
 * Returns the IP address that other nodes should use. In order of preference, this is the configured `advertise`
 * address, the bind address if it is not a wildcard, or this machine's first non-loopback address.
 *
 * If `advertise` is a hostname, it is used only with a wildcard bind, because DNS may return a pod's old address for
 * half a minute after the pod restarts. The hostname is resolved only once, since a node whose address changes comes
 * back with a new incarnation.
 */
export async function advertisedHost(
  resolve: Resolve,
  hosts: { bind: string; advertise?: string | undefined },
): Promise<string> {
  const { bind, advertise } = hosts;
  const isUsed = advertise !== undefined && (isIP(advertise) !== 0 || isWildcard(bind));
  const host = isUsed ? advertise : isWildcard(bind) ? ownAddress() : bind;
  const [address] = await resolve(host);
  if (address === undefined) throw new Error(`gossip cannot resolve the advertised host ${host}`);
  return address;
}

function isWildcard(host: string): boolean {
  return host === "0.0.0.0" || host === "::" || host === "";
}

function ownAddress(): string {
  const addresses = Object.values(networkInterfaces()).flatMap((list) => list ?? []);
  const outward = addresses.filter((address) => !address.internal);
  return (outward.find(({ family }) => family === "IPv4") ?? outward[0])?.address ?? "127.0.0.1";
}
