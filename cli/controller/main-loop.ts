/** The main loop of `covey controller`. */
import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { createServer, type Server } from "node:http";
import { hostname } from "node:os";
import { pause } from "../../core/async/pause.js";
import { createLogger } from "../../node/logging.js";
import { Connection, type ConnectionOptions } from "../connection.js";
import { CommandError, type CommandContext } from "../command-context.js";
import { Controller } from "./controller.js";
import { ApiClient } from "./kubernetes/api-client.js";
import { apiServer, ownNamespace, stopSignal } from "./kubernetes/in-pod.js";
import { Lease } from "./kubernetes/lease.js";
import { Workload } from "./kubernetes/workload.js";
import { Observer } from "./observation.js";

/**
 * The lease lasts this many poll intervals, but at least `LEASE_MS_MIN`, because a poll may wait for nodes that do not
 * respond. If it is not renewed in that time, another instance takes over.
 */
const POLLS_PER_LEASE = 4;
const LEASE_MS_MIN = 30_000;

export interface ControllerFlags extends ConnectionOptions {
  readonly admin: string;
  readonly statefulset: string;
  readonly namespace?: string;
  readonly apiServer?: string;
  readonly healthPort: number;
  readonly interval: number;
}

export async function control(options: ControllerFlags, { clock }: CommandContext): Promise<void> {
  const { statefulset, interval } = options;
  const api = new ApiClient(apiServer(options.apiServer, process.env));
  const namespace = options.namespace ?? ownNamespace();
  const name = `${statefulset}-controller`;
  const identity = `${hostname()}_${randomUUID()}`;
  const durationMs = Math.max(LEASE_MS_MIN, POLLS_PER_LEASE * interval);
  const lease = new Lease({ api, clock, namespace, name, identity, durationMs });
  const logger = createLogger({ level: "info", node: name });
  const controller = new Controller({
    clock,
    observer: new Observer(options.admin, Connection.of(options)),
    workload: new Workload(api, namespace, statefulset),
    lease,
    log: (what, message) => logger.info(what, message),
  });
  const server = await serveStatus(controller, options.healthPort);
  try {
    const stop = stopSignal();
    while (!stop.aborted) {
      await controller.poll();
      await pause(clock, interval, stop);
    }
    await lease.release();
  } finally {
    server.closeAllConnections();
    server.close();
  }
}

/** The pod's readiness is what `helm --wait` and `kubectl rollout status` wait for. */
async function serveStatus(controller: Controller, port: number): Promise<Server> {
  const server = createServer(({ url }, response) => {
    const { isSettled, message } = controller.status;
    if (url !== "/readyz") response.writeHead(404).end();
    else response.writeHead(isSettled ? 200 : 503, { "content-type": "text/plain" }).end(`${message}\n`);
  });
  await once(server.listen(port), "listening").catch((error: Error) => {
    throw new CommandError(`cannot use --health-port: ${error.message}`);
  });
  return server;
}
