/**
 * Stops web pages from using a visitor's browser to send requests to a node. Signatures are no protection, because they
 * are not verified on loopback. Such requests are recognized by headers that browsers set and scripts cannot change:
 * `Origin` (on every cross-origin POST, with or without a preflight), `Sec-Fetch-Site`, and `Host` (known-hosts.ts).
 * SDKs and tools never send `Origin` or `Sec-Fetch-Site`.
 */
import { quoted } from "../core/errors.js";
import { KnownHosts } from "./known-hosts.js";

/** The headers that identify the source of a request. */
export interface RequestSource {
  readonly host?: string | undefined;
  readonly origin?: string | undefined;
  /** The value of `Sec-Fetch-Site`. */
  readonly fetchSite?: string | undefined;
}

export interface PageGuardOptions {
  /** Allowed host names, in addition to localhost and IP addresses (see KnownHosts). */
  readonly hosts: readonly string[];
  /** Allowed origins, exactly as browsers send them. `*` allows all. */
  readonly origins: readonly string[];
  /**
   * Under which of `hosts` the port's own pages are allowed: all, or only the names that are listed (see KnownHosts).
   * Absent if the port serves no pages.
   */
  readonly ownPages?: "all" | "listed";
}

export class PageGuard {
  readonly #hosts: KnownHosts;
  readonly #origins: ReadonlySet<string>;
  readonly #ownHosts: KnownHosts | undefined;

  constructor({ hosts, origins, ownPages }: PageGuardOptions) {
    this.#hosts = new KnownHosts(hosts);
    this.#origins = new Set(origins);
    this.#ownHosts = ownPages && new KnownHosts(hosts, ownPages === "listed");
  }

  /** Returns the reason to refuse the request, or undefined if it is allowed. */
  refusal({ host, origin, fetchSite }: RequestSource): string | undefined {
    const ownHosts = isSameOrigin(origin, host) ? this.#ownHosts : undefined;
    if (!(ownHosts ?? this.#hosts).accepts(host))
      return `unknown host name ${quoted(host!.replace(/:\d*$/, ""))}: if clients use it, add it to the setting allowedHosts`;
    if (origin !== undefined && ownHosts === undefined) {
      if (this.allowedOrigin(origin) !== undefined) return undefined;
      return `web pages of origin ${quoted(origin)} have no access: to allow them on the DynamoDB endpoint, add the origin to the setting allowedOrigins`;
    }
    // Refuse "same-site" too, because a page on another port of this machine has a different origin but the same site.
    if (fetchSite === "cross-site" || fetchSite === "same-site")
      return "web pages of other origins have no access";
    return undefined;
  }

  /** Returns the `Access-Control-Allow-Origin` value for `origin`, or undefined if it is not allowed. */
  allowedOrigin(origin: string): string | undefined {
    if (this.#origins.has("*")) return "*";
    return this.#origins.has(origin) ? origin : undefined;
  }
}

/** Either scheme is accepted, because a proxy may have ended TLS. `Sec-Fetch-Site` tells the two apart. */
function isSameOrigin(origin: string | undefined, host: string | undefined): boolean {
  return Boolean(host) && (origin === `http://${host}` || origin === `https://${host}`);
}

/** Returns true for `*` or a well-formed `Origin` value. `null` is rejected, because any page can send it. */
export function isOrigin(value: string): boolean {
  if (value === "*") return true;
  if (!/^[a-z][a-z0-9+.-]*:\/\/[^/?#@\s]+$/.test(value) || !URL.canParse(value)) return false;
  const { protocol, host } = new URL(value);
  return value === `${protocol}//${host}`;
}
