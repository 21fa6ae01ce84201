/**
 * The host names that a node answers to. Without this check DNS rebinding opens it to web pages: a page of evil.example
 * points that name at 127.0.0.1, and the browser then takes the node for the page's own server, so that no rule about
 * origins applies. The `Host` header still says evil.example.
 *
 * Any IP address is accepted: a page cannot rebind an address, only a name. So is a name without a dot, such as that of a
 * Docker Compose or Kubernetes service: it has no place in the public DNS, where pages get their names.
 */
import { isIP } from "node:net";
import { hostname } from "node:os";

/** What an entry of the setting looks like. */
export const HOST_PATTERN = /^(?:\*|(?:\*\.)?[a-z0-9_](?:[a-z0-9._-]{0,251}[a-z0-9_])?)$/i;

/** A name or an address, and perhaps a port. */
const HOST_HEADER = /^(?:\[([0-9a-f:.]+)\]|([^:[\]]+))(?::\d*)?$/i;

type HostSettings = Readonly<Record<"name" | "advertiseHost" | "httpHost" | "adminHost", string>>;

/** The names under which clients may ask for a node with these settings. */
export function hostsOf(config: HostSettings & { readonly allowedHosts: readonly string[] }): string[] {
  const { name, advertiseHost, httpHost, adminHost, allowedHosts } = config;
  return [name, hostname(), advertiseHost, httpHost, adminHost, ...allowedHosts];
}

export class KnownHosts {
  readonly #names = new Set<string>();
  /** With the dot before them. */
  readonly #suffixes: string[] = [];
  readonly #any: boolean;
  /** The header accepted last: clients of a node mostly send the same one. */
  #last: string | undefined;

  /** Host names; `*.` before one stands for all names below it, and `*` for any host. */
  constructor(entries: readonly string[]) {
    this.#any = entries.includes("*");
    for (const entry of ["localhost", "*.localhost", ...entries]) {
      const name = entry.toLowerCase();
      if (name.startsWith("*.")) this.#suffixes.push(name.slice(1));
      else this.#names.add(name);
    }
  }

  /** `header` is the value of `Host`. A request without one comes from no browser. */
  accepts(header: string | undefined): boolean {
    if (header === this.#last || header === undefined || header === "" || this.#any) return true;
    const [, address, host = ""] = HOST_HEADER.exec(header) ?? [];
    const name = host.toLowerCase().replace(/\.$/, "");
    const known =
      isIP(address ?? name) !== 0 ||
      (name !== "" && !name.includes(".")) ||
      this.#names.has(name) ||
      this.#suffixes.some((suffix) => name.endsWith(suffix));
    if (known) this.#last = header;
    return known;
  }
}
