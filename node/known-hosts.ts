/**
 * Checks the `Host` header against the node's known host names, to prevent DNS rebinding. In that attack, a page on
 * evil.example makes its own name resolve to the loopback address. The browser then treats the node as the page's own
 * server, so no cross-origin rules apply. The `Host` header still says evil.example, which is how the attack is
 * detected.
 *
 * Any IP address is accepted, because only names can be rebound. Someone on the local network can rebind even a name
 * that public DNS lacks, such as one without a dot or in `.local`. So browsers get a shorter list than other clients.
 */
import { isIP } from "node:net";
import { hostname } from "node:os";

/** Matches one entry of the `allowedHosts` setting. */
export const HOST_PATTERN = /^(?:\*|(?:\*\.)?[a-z0-9_](?:[a-z0-9._-]{0,251}[a-z0-9_])?)$/i;

/** Matches a host name or address with an optional port. */
const HOST_HEADER = /^(?:\[([0-9a-f:.]+)\]|([^:[\]]+))(?::\d*)?$/i;

/** Container tools use names such as host.docker.internal. */
const DEV_HOSTS = ["*.internal", "*.local", "*.svc", "*.test"];

type HostSettings = Readonly<Record<"name" | "advertiseHost" | "httpHost" | "adminHost", string>> & {
  readonly allowedHosts: readonly string[];
  /** See `NodeConfig`. */
  readonly firstNodeName?: string;
  readonly isDev?: boolean;
};

/** Returns the host names that clients other than browsers may use for a node with these settings. */
export function hostsOf(config: HostSettings): string[] {
  const { name, firstNodeName, isDev } = config;
  const more = [
    ...(firstNodeName === undefined ? [] : [firstNodeName]),
    ...(isDev === true ? DEV_HOSTS : []),
  ];
  return [name, hostname(), ...browserHostsOf(config), ...more];
}

/** Returns the host names that browsers may use: only those that the operator has set as addresses. */
export function browserHostsOf({ advertiseHost, httpHost, adminHost, allowedHosts }: HostSettings): string[] {
  return [advertiseHost, httpHost, adminHost, ...allowedHosts];
}

export class KnownHosts {
  readonly #names = new Set<string>();
  /** Wildcard suffixes, including the leading dot. */
  readonly #suffixes: string[] = [];
  readonly #any: boolean;
  readonly #acceptsShortNames: boolean;
  /** Caches the last accepted header, because most clients send the same one. */
  #last: string | undefined;

  /**
   * `entries` are host names. A `*.` prefix matches all subdomains, and `*` matches any host. With `isStrict`, neither
   * `*` nor the lack of a dot is enough, because whoever runs a local network can rebind a name without a dot.
   */
  constructor(entries: readonly string[], isStrict = false) {
    this.#any = !isStrict && entries.includes("*");
    this.#acceptsShortNames = !isStrict;
    for (const entry of ["localhost", "*.localhost", ...entries]) {
      const name = entry.toLowerCase();
      if (name.startsWith("*.")) this.#suffixes.push(name.slice(1));
      else this.#names.add(name);
    }
  }

  /** Returns true if the `Host` header is allowed. A missing header is allowed, because browsers always send one. */
  accepts(header: string | undefined): boolean {
    if (header === this.#last || header === undefined || header === "" || this.#any) return true;
    const [, address, host = ""] = HOST_HEADER.exec(header) ?? [];
    const name = host.toLowerCase().replace(/\.$/, "");
    const known =
      isIP(address ?? name) !== 0 ||
      (this.#acceptsShortNames && name !== "" && !name.includes(".")) ||
      this.#names.has(name) ||
      this.#suffixes.some((suffix) => name.endsWith(suffix));
    if (known) this.#last = header;
    return known;
  }
}
