/**
 * Stops web pages from using a visitor's browser to send requests to a node. Signatures are no protection, because they
 * are not verified on loopback. Such requests are recognized by headers that browsers set and scripts cannot change:
 * `Origin` (on every cross-origin POST, with or without a preflight), `Sec-Fetch-Site`, and `Host` (known-hosts.ts).
 * SDKs and tools never send `Origin` or `Sec-Fetch-Site`. Neither does a rebound page's GET: see `isBrowser`.
 */
import { quoted } from "../core/errors.js";
import { KnownHosts } from "./known-hosts.js";

/** The headers that identify the source of a request. */
export interface RequestSource {
  readonly host?: string | undefined;
  readonly origin?: string | undefined;
  /** The value of `Sec-Fetch-Site`. */
  readonly fetchSite?: string | undefined;
  /** The value of `Sec-Fetch-Mode`. */
  readonly fetchMode?: string | undefined;
  readonly acceptLanguage?: string | undefined;
}

export interface PageGuardOptions {
  /** Allowed host names, in addition to localhost and IP addresses (see KnownHosts). */
  readonly hosts: readonly string[];
  /** Allowed origins, exactly as browsers send them. `*` allows all. */
  readonly origins: readonly string[];
  /** If present, a browser must use one of exactly these host names, unless its page is of an allowed origin. */
  readonly browserHosts?: readonly string[] | undefined;
  /** True if the port serves pages, which may then send requests to it. */
  readonly hasPages?: boolean;
}

export class PageGuard {
  readonly #hosts: KnownHosts;
  readonly #browserHosts: KnownHosts;
  readonly #origins: ReadonlySet<string>;
  readonly #hasPages: boolean;

  constructor({ hosts, browserHosts, origins, hasPages = false }: PageGuardOptions) {
    this.#hosts = new KnownHosts(hosts);
    this.#browserHosts = browserHosts === undefined ? this.#hosts : new KnownHosts(browserHosts, true);
    this.#origins = new Set(origins);
    this.#hasPages = hasPages;
  }

  /** Returns the reason to refuse the request, or undefined if it is allowed. */
  refusal(source: RequestSource): string | undefined {
    const { host, origin, fetchSite } = source;
    const isAllowedOrigin = origin !== undefined && this.allowedOrigin(origin) !== undefined;
    if (!(isBrowser(source) && !isAllowedOrigin ? this.#browserHosts : this.#hosts).accepts(host))
      return `unknown host name ${quoted(host!.replace(/:\d*$/, ""))}: if clients use it, add it to the setting allowedHosts`;
    if (isAllowedOrigin) return undefined;
    if (origin !== undefined && !(this.#hasPages && isSameOrigin(origin, host)))
      return `web pages of origin ${quoted(origin)} have no access: to allow them on the DynamoDB endpoint, add the origin to the setting allowedOrigins`;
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

/**
 * A page's GET to its own plaintext origin has neither `Origin` nor `Sec-Fetch-*`, and some browsers let it change
 * `User-Agent`. But it cannot remove `Accept-Language`. Node.js's `fetch` sends that too, together with `Sec-Fetch-Mode`,
 * which a page can neither set nor get without `Sec-Fetch-Site`.
 */
function isBrowser({ origin, fetchSite, fetchMode, acceptLanguage }: RequestSource): boolean {
  return (
    origin !== undefined || fetchSite !== undefined || (acceptLanguage !== undefined && fetchMode !== "cors")
  );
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
