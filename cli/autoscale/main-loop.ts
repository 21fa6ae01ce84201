/** The main loop of `covey autoscale`. */
import { randomUUID } from "node:crypto";
import { hostname } from "node:os";
import { createLogger } from "../../node/logging.js";
import { FailoverClient } from "../admin/failover-client.js";
import { Connection, type ConnectionOptions } from "../connection.js";
import { CommandError, type CommandContext } from "../command-context.js";
import { Autoscaler } from "./autoscaler.js";
import { ApiClient } from "./kubernetes/api-client.js";
import { apiServer, ownNamespace } from "./kubernetes/in-pod.js";
import { Lease } from "./kubernetes/lease.js";
import { StatefulSet } from "./kubernetes/stateful-set.js";
import { Observer } from "./observation.js";

/**
 * The lease lasts this many poll intervals, but at least `LEASE_MS_MIN`. If it is not renewed in that time, another
 * instance takes over.
 */
const POLLS_PER_LEASE = 4;
const LEASE_MS_MIN = 15_000;
const INTERVAL_MS_MIN = 1_000;

export interface AutoscaleOptions extends ConnectionOptions {
  readonly admin: string;
  readonly statefulset: string;
  readonly namespace?: string;
  readonly apiServer?: string;
  readonly min: number;
  readonly max: number;
  readonly targetCpu: number;
  readonly targetDisk: number;
  readonly upAfter: number;
  readonly downAfter: number;
  readonly interval: number;
  readonly dryRun?: true;
}

export async function autoscale(options: AutoscaleOptions, { clock }: CommandContext): Promise<void> {
  const { statefulset, min, max, interval, upAfter, downAfter } = options;
  if (max < min) throw new CommandError("--max must not be below --min");
  if (interval < INTERVAL_MS_MIN) throw new CommandError("--interval must be at least 1s");
  if (upAfter < interval || downAfter < upAfter)
    throw new CommandError("--up-after must be at least --interval, and --down-after at least --up-after");
  const connection = Connection.of(options);
  // Load the settings now so that an unusable file fails at startup. After this point, it would only fail individual
  // polls.
  await connection.settings();
  const api = new ApiClient(apiServer(options.apiServer, process.env));
  const namespace = options.namespace ?? ownNamespace();
  const identity = `${hostname()}_${randomUUID()}`;
  const durationMs = Math.max(LEASE_MS_MIN, POLLS_PER_LEASE * interval);
  const lease =
    options.dryRun === true
      ? undefined
      : new Lease({ api, clock, namespace, name: `${statefulset}-autoscaler`, identity, durationMs });
  const logger = createLogger({ level: "info", node: `${statefulset}-autoscaler` });
  const autoscaler = new Autoscaler({
    clock,
    observer: new Observer(new FailoverClient(options.admin.split(","), connection), statefulset),
    statefulSet: new StatefulSet(api, namespace, statefulset),
    lease,
    limits: { min, max, cpu: options.targetCpu / 100, disk: options.targetDisk / 100 },
    windows: { upAfterMs: upAfter, downAfterMs: downAfter },
    log: (what, message) => logger.info(what, message),
  });
  let wake = (): void => undefined;
  let isStopping = false;
  for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"])
    process.once(signal, () => {
      isStopping = true;
      wake();
    });
  for (;;) {
    await autoscaler.poll();
    // A signal may have arrived during the poll.
    if (isStopping as boolean) break;
    await new Promise<void>((resolve) => {
      const cancel = clock.after(interval, resolve);
      wake = () => {
        cancel();
        resolve();
      };
    });
    if (isStopping as boolean) break;
  }
  await lease?.release();
}
