/**
 * The operator's side of a node, on a port of its own so that it can be kept from clients and answers when they overload
 * the others:
 *
 *     /livez    200 while the event loop turns and the disk answers; a node that cannot serve must not be killed for it
 *     /readyz   200, or 503 with the reasons, as JSON
 *     /metrics  figures in the text format of Prometheus
 *     /status   what the node knows about itself and its cluster, as JSON
 *     /load     CPU, disk and refused requests, as JSON, for `covey autoscale`
 *     /topology who owns what, and how that is changed (topology-pages.ts)
 *     /secret   the rotation of the cluster secret (secret-pages.ts)
 *     /drain    prepares the node for its stop (drain-pages.ts)
 *     /keys     rotates the keys of tables (key-pages.ts)
 *
 * Web pages have no access (page-guard.ts). `/livez` and `/readyz` are for everyone: probes may use any host name, a refused
 * one would end a healthy node, and they tell nothing of the data.
 */
import type { IncomingMessage, ServerResponse } from "node:http";
import type { Clock } from "../../core/clock.js";
import { Strangers } from "../../core/connections/strangers.js";
import type { KeyRotation } from "../../database/jobs/key-rotation.js";
import { closeServer, createHttpServer, listen } from "../listener.js";
import type { Logger } from "../logging.js";
import type { Metrics } from "../metrics/metrics.js";
import { sharedScrape } from "../metrics/shared-scrape.js";
import { ADMIN_CONNECTIONS_MAX } from "../open-files.js";
import type { PageGuard, RequestSource } from "../page-guard.js";
import type { TopologyAdmin } from "../../cluster/topology/topology-admin.js";
import type { Drain } from "../composition/drain.js";
import type { Gate } from "../security/gate.js";
import { ownerOf, type Pass } from "../security/pass.js";
import { OPEN_PAGES, throughGate } from "./admin-gate.js";
import { answerDrain } from "./drain-pages.js";
import type { SecretKeeper } from "../security/secret-keeper.js";
import { answerSecret } from "./secret-pages.js";
import { answerKeys } from "./key-pages.js";
import { answerTopology } from "./topology-pages.js";
import type { NodeTls } from "../tls/node-tls.js";
import { TlsAcceptor } from "../tls/tls-acceptor.js";

export interface Readiness {
  readonly ready: boolean;
  /** Why not, one line each. */
  readonly reasons: readonly string[];
}

export interface AdminServerOptions {
  readonly clock: Clock;
  readonly logger: Logger;
  readonly metrics: Metrics;
  /** Absent: plaintext. */
  readonly tls?: NodeTls | undefined;
  readonly pageGuard: PageGuard;
  /** Absent: no page needs a signature. */
  readonly gate?: Gate | undefined;
  /** Absent: the node has no cluster secret. */
  readonly secretKeeper?: SecretKeeper | undefined;
  /** Why the process should be started anew, in one line; empty while it should not. Must not wait. */
  readonly illness: () => string;
  /** Asked at each request; must not wait. */
  readonly readiness: () => Readiness;
  readonly drain: Pick<Drain, "begin" | "end">;
  /** Any value that JSON can say. */
  readonly status: () => unknown;
  readonly load: () => Promise<unknown>;
  /** Absent until the node belongs to a cluster. */
  readonly topology: () => TopologyAdmin | undefined;
  readonly keys?: () => KeyRotation | undefined;
}

export interface AdminServer {
  /** Resolves to the port bound. Rejects with StartError. */
  start(host: string, port: number): Promise<{ port: number }>;
  stop(): Promise<void>;
}

interface Page {
  readonly status: number;
  readonly contentType: string;
  readonly body: string | Buffer;
  readonly allow?: string | undefined;
}

const PROBES: ReadonlySet<string> = new Set(["/livez", "/readyz"]);
const REQUEST_TIMEOUT_MS = 10_000;
const STOP_GRACE_MS = 1_000;

export function createAdminServer(options: AdminServerOptions): AdminServer {
  const { clock, logger, metrics, pageGuard, illness, readiness, drain, status, load, topology } = options;
  const strangers = new Strangers(ADMIN_CONNECTIONS_MAX);
  const scrape = sharedScrape(metrics.registry, clock);
  const pages: Readonly<Record<string, () => Page | Promise<Page>>> = {
    "/livez": () => {
      const why = illness();
      return why === "" ? text(200, "live\n") : text(503, `${why}\n`);
    },
    "/readyz": () => {
      const answer = readiness();
      return json(answer.ready ? 200 : 503, answer);
    },
    "/metrics": async () => ({
      status: 200,
      contentType: metrics.registry.contentType,
      body: await scrape(),
    }),
    "/status": () => json(200, status()),
    "/load": async () => json(200, await load()),
  };

  const pageOf = async (path: string, request: IncomingMessage): Promise<Page> => {
    const refusal = PROBES.has(path) ? undefined : pageGuard.refusal(sourceOf(request));
    if (refusal !== undefined)
      return json(403, { error: { code: "AccessDeniedException", message: refusal } });
    const { socket } = request;
    const serve = (pass?: Pass): Promise<Page> => {
      if (!OPEN_PAGES.has(path)) strangers.trust(socket, ownerOf(pass));
      return admittedPage(path, request);
    };
    if (options.gate === undefined) return await serve();
    return await throughGate(
      options.gate,
      { path, request },
      { serve, refuse: (why) => json(why.status, why.body) },
    );
  };

  const admittedPage = async (path: string, request: IncomingMessage): Promise<Page> => {
    const answered =
      (await answerDrain(path, request, drain)) ??
      (await answerSecret(path, request, {
        keeper: options.secretKeeper,
        hasCatalog: topology() !== undefined,
      })) ??
      (await answerKeys(path, request, options.keys?.())) ??
      (await answerTopology(path, request, topology()));
    if (answered) return { ...json(answered.status, answered.body), allow: answered.allow };
    const render = Object.hasOwn(pages, path) ? pages[path] : undefined;
    if (!render)
      return text(
        404,
        `unknown path; pages:\n${[...Object.keys(pages), "/topology", "/drain", "/secret", "/keys"].join("\n")}\n`,
      );
    if (request.method !== "GET" && request.method !== "HEAD")
      return { ...text(405, "use GET\n"), allow: "GET, HEAD" };
    return render();
  };

  const answer = async (request: IncomingMessage, response: ServerResponse): Promise<void> => {
    const path = request.url!.split("?", 1)[0]!;
    const { socket } = request;
    let page: Page;
    try {
      page = await pageOf(path, request);
    } catch (error) {
      // Who asked has gone away in the middle of the request: there is nobody to answer.
      if (request.destroyed && !request.complete) return;
      logger.error({ err: error, path }, "unhandled error in request");
      page = text(500, "internal error, see the log of this node\n");
    }
    response.writeHead(page.status, {
      "Content-Type": page.contentType,
      "Content-Length": Buffer.byteLength(page.body),
      "Cache-Control": "no-store",
      ...(options.gate?.mustClose(socket) === true ? { Connection: "close" } : {}),
      ...(page.allow === undefined ? {} : { Allow: page.allow }),
    });
    response.end(page.body);
  };

  const server = createHttpServer(
    { requestTimeout: REQUEST_TIMEOUT_MS, headersTimeout: REQUEST_TIMEOUT_MS },
    (request, response) => void answer(request, response),
  );
  const acceptor = options.tls && new TlsAcceptor(server, options.tls, "http/1.1", strangers);
  strangers.watch(server);

  return {
    start: async (host, port) => ({
      port: await listen(server, { host, port, purpose: "the admin port", flag: "--admin-port" }),
    }),
    stop: () => {
      acceptor?.close();
      return closeServer(server, clock, STOP_GRACE_MS);
    },
  };
}

/** A link to a page here may stand anywhere: the browser shows the answer to its user, not to the page with the link. */
function sourceOf({ method, headers }: IncomingMessage): RequestSource {
  const { host, origin } = headers;
  const isLink = method === "GET" && headers["sec-fetch-mode"] === "navigate";
  return { host, origin, fetchSite: isLink ? undefined : headers["sec-fetch-site"] };
}

function text(status: number, body: string): Page {
  return { status, contentType: "text/plain; charset=utf-8", body };
}

function json(status: number, value: unknown): Page {
  return { status, contentType: "application/json", body: `${JSON.stringify(value)}\n` };
}
