/**
 * Checks that other nodes can reach a node at the hosts in its settings. Without the check, such a node would start and
 * wait for its peers forever. Host names are resolved, because Debian and Ubuntu map a machine's own name to 127.0.1.1.
 */
import { isIP } from "node:net";
import { networkInterfaces } from "node:os";
import { StartError } from "../../core/start-error.js";
import { systemResolve, type Resolve } from "../../gossip/resolver.js";
import type { Logger } from "../logging.js";
import { isLoopback, isWildcard, sourceOf, type ListenerHost } from "./exposure.js";
import { flagOf, variableOf } from "./names.js";
import type { NodeConfig } from "./settings.js";

/** A setting whose host is, or resolves to, a loopback address. */
interface LoopbackSetting {
  readonly name: ListenerHost | "host" | "advertiseHost";
  readonly address: string;
}

/**
 * Rejects with StartError if the node has peers on other machines but listens on loopback or advertises it, or if
 * gossip cannot resolve `advertiseHost`. Only warns about an advertised address that is not this machine's, because it
 * may be forwarded here.
 */
export async function checkReachable(
  config: NodeConfig,
  logger: Pick<Logger, "warn">,
  resolve: Resolve = systemResolve,
): Promise<void> {
  const { advertiseHost, gossipHost, seeds, expect } = config;
  // Gossip resolves `advertiseHost` only if it listens on all addresses. Otherwise only other machines resolve it.
  const advertised = isWildcard(gossipHost) ? await advertisedAddress(advertiseHost, resolve) : advertiseHost;
  if (seeds.length === 0 && expect === 1) return;

  const loopback = await loopbackSetting(config, advertised, resolve);
  if (loopback !== undefined) {
    const seed = await remoteSeed(seeds, resolve);
    if (seed !== undefined) throw unreachable(config, loopback, `the seed ${seed}`);
    // The first node of a cluster often has no seed but itself.
    if (!isLoopback(advertiseHost)) throw unreachable(config, loopback, "other machines");
  } else if (advertiseHost !== gossipHost && isIP(advertised) !== 0 && !isOwnAddress(advertised)) {
    logger.warn(
      { advertiseHost, address: advertised },
      "advertiseHost is not an address of this machine: other nodes can reach this node only if its ports are forwarded",
    );
  }
}

async function advertisedAddress(advertiseHost: string, resolve: Resolve): Promise<string> {
  try {
    return (await resolve(advertiseHost))[0]!;
  } catch (cause) {
    throw new StartError(
      "address-unusable",
      `advertiseHost = "${advertiseHost}" cannot be resolved: ${(cause as Error).message}`,
      { cause },
    );
  }
}

/** Returns the first setting that makes the node unreachable for peers on other machines. */
async function loopbackSetting(
  config: NodeConfig,
  advertised: string,
  resolve: Resolve,
): Promise<LoopbackSetting | undefined> {
  for (const listener of ["gossipHost", "grpcHost"] as const) {
    // A listener binds the first address. If there is none, the listener reports that itself.
    const [address] = await resolve(config[listener]).catch(() => []);
    if (address !== undefined && isLoopback(address)) return { name: sourceOf(config, listener), address };
  }
  return isLoopback(advertised) ? { name: "advertiseHost", address: advertised } : undefined;
}

/** Returns the first seed that is not on loopback. A name that does not resolve yet counts as remote. */
async function remoteSeed(seeds: readonly string[], resolve: Resolve): Promise<string | undefined> {
  for (const seed of seeds) {
    const host = seed.replace(/:\d+$/, "").replace(/^\[|\]$/g, "");
    const addresses = await resolve(host).catch(() => []);
    if (!addresses.some(isLoopback)) return seed;
  }
  return undefined;
}

function isOwnAddress(address: string): boolean {
  return Object.values(networkInterfaces()).some((list) => list?.some((own) => own.address === address));
}

function unreachable(config: NodeConfig, { name, address }: LoopbackSetting, peer: string): StartError {
  const what = address === config[name] ? "is a loopback address" : `resolves to ${address} on this machine`;
  return new StartError(
    "configuration",
    `${name} = "${config[name]}" ${what}, which ${peer} cannot reach: set --${flagOf(name)} or ${variableOf(name)} to this machine's IP address on the cluster's network`,
  );
}
