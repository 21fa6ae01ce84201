/**
 * Keeps web pages from a node that their reader's browser can reach. Signatures do not: on loopback they are not verified. A page is
 * told from other clients by what browsers add to its requests and do not let it change: `Origin` (on every POST to another
 * origin, also those without a preflight), `Sec-Fetch-Site`, and `Host` (known-hosts.ts). SDKs and tools send neither of the
 * first two.
 */
import { quoted } from "../core/errors.js";
import { KnownHosts } from "./known-hosts.js";

/** The headers that tell where a request comes from. */
export interface RequestSource {
  readonly host?: string | undefined;
  readonly origin?: string | undefined;
  /** The value of `Sec-Fetch-Site`. */
  readonly fetchSite?: string | undefined;
}

export interface PageGuardOptions {
  /** Beside those of loopback and all addresses (see KnownHosts). */
  readonly hosts: readonly string[];
  /** Exactly as browsers send them; `*` stands for all. */
  readonly origins: readonly string[];
}

export class PageGuard {
  readonly #hosts: KnownHosts;
  readonly #origins: ReadonlySet<string>;

  constructor({ hosts, origins }: PageGuardOptions) {
    this.#hosts = new KnownHosts(hosts);
    this.#origins = new Set(origins);
  }

  /** Why the request is refused; undefined when it is not. */
  refusal({ host, origin, fetchSite }: RequestSource): string | undefined {
    if (!this.#hosts.accepts(host))
      return `unknown host name ${quoted(host!.replace(/:\d*$/, ""))}: if clients use it, add it to the setting allowedHosts`;
    if (origin !== undefined) {
      if (this.allowedOrigin(origin) !== undefined) return undefined;
      return `web pages of origin ${quoted(origin)} have no access: to allow them on the DynamoDB endpoint, add the origin to the setting allowedOrigins`;
    }
    // A port is part of the origin, not of the site: a page on another port of this machine is of the same site.
    if (fetchSite === "cross-site" || fetchSite === "same-site")
      return "web pages of other origins have no access";
    return undefined;
  }

  /** What `Access-Control-Allow-Origin` says to pages of `origin`; undefined when they have no access. */
  allowedOrigin(origin: string): string | undefined {
    if (this.#origins.has("*")) return "*";
    return this.#origins.has(origin) ? origin : undefined;
  }
}

/** Whether a browser could send this as `Origin`, or it is `*`. `null` is what any page can have itself called. */
export function isOrigin(value: string): boolean {
  if (value === "*") return true;
  if (!/^[a-z][a-z0-9+.-]*:\/\/[^/?#@\s]+$/.test(value) || !URL.canParse(value)) return false;
  const { protocol, host } = new URL(value);
  return value === `${protocol}//${host}`;
}
