/** Options and main loop of `covey autoscale`. */
import { randomUUID } from "node:crypto";
import { hostname } from "node:os";
import { type Command, InvalidArgumentError } from "commander";
import { FailoverClient } from "../admin/failover-client.js";
import { Connection, withConnectionOptions, type ConnectionOptions } from "../connection.js";
import { durationOption } from "../duration.js";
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

interface AutoscaleOptions extends ConnectionOptions {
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

/** Registers `covey autoscale`. `run` awaits the command and reports any failure. */
export function addAutoscaleCommand(
  program: Command,
  context: CommandContext,
  run: (running: Promise<void>) => Promise<void>,
): void {
  withConnectionOptions(program.command("autoscale"))
    .description("scale a Kubernetes StatefulSet of nodes with the load; runs until stopped")
    .requiredOption("--admin <host:port,…>", "admin address of the nodes or their service (required)")
    .requiredOption("--max <nodes>", "maximum number of nodes (required)", wholeNumber)
    .option("--min <nodes>", "minimum number of nodes; never below the number of replicas", wholeNumber, 3)
    .option("--statefulset <name>", "name of the StatefulSet", "covey")
    .option("--namespace <name>", "its namespace; default: this pod's namespace")
    .option("--target-cpu <percent>", "add a node when average CPU use exceeds this", percentage, 60)
    .option(
      "--target-disk <percent>",
      "add a node when disk use exceeds this; 100 ignores disks",
      percentage,
      70,
    )
    .addOption(durationOption("--up-after", "time over which CPU use is averaged", { defaultMs: 60_000 }))
    .addOption(
      durationOption("--down-after", "how long load must stay low before a node is removed", {
        defaultMs: 900_000,
      }),
    )
    .addOption(durationOption("--interval", "time between checks of the cluster", { defaultMs: 10_000 }))
    .option("--api-server <url>", "Kubernetes API server, such as kubectl proxy; default: the in-cluster one")
    .option("--dry-run", "log what would be done, and change nothing")
    .action((options: AutoscaleOptions) => run(autoscale(options, context)));
}

async function autoscale(options: AutoscaleOptions, { clock, createLog }: CommandContext): Promise<void> {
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
  const autoscaler = new Autoscaler({
    clock,
    observer: new Observer(new FailoverClient(options.admin.split(","), connection), statefulset),
    statefulSet: new StatefulSet(api, namespace, statefulset),
    lease,
    limits: { min, max, cpu: options.targetCpu / 100, disk: options.targetDisk / 100 },
    windows: { upAfterMs: upAfter, downAfterMs: downAfter },
    log: createLog(`${statefulset}-autoscaler`),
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

function wholeNumber(text: string): number {
  const number = Number(text);
  if (Number.isInteger(number) && number > 0 && number <= 1_000) return number;
  throw new InvalidArgumentError("It must be a whole number from 1 to 1000.");
}

function percentage(text: string): number {
  const number = Number(text);
  if (number > 0 && number <= 100) return number;
  throw new InvalidArgumentError("It must be above 0 and at most 100.");
}
