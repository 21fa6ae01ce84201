/** A scriptable fake database and its helpers. */
import { pino } from "pino";
import { Registry } from "prom-client";
import { SystemClock } from "../../../core/system.js";
import { Scheduler } from "../../../core/scheduler.js";
import type { Database, RequestContext } from "../../../database/database.js";
import { Admission } from "../../../node/admission/admission.js";
import { MemoryAccount } from "../../../node/memory/memory-account.js";
import { CallRunner, type CallRunnerOptions } from "../../../node/grpc/call-runner.js";
import { RequestMetrics } from "../../../node/metrics/request-metrics.js";
import { databaseMethods } from "../../../proto/services.js";

export interface Execution {
  readonly operation: string;
  readonly input: Record<string, unknown>;
  readonly context: RequestContext;
}

export class FakeDatabase implements Pick<Database, "operations" | "execute"> {
  readonly operations: ReadonlySet<string>;
  readonly executions: Execution[] = [];
  /** Produces the result of `execute`. If it throws, `execute` rejects. */
  respond: (execution: Execution) => unknown = () => ({});

  constructor(operations = Object.keys(databaseMethods)) {
    this.operations = new Set(operations);
  }

  async execute(operation: string, input: unknown, context: RequestContext): Promise<Uint8Array> {
    const execution = { operation, input: input as Record<string, unknown>, context };
    this.executions.push(execution);
    return Buffer.from(JSON.stringify(await this.respond(execution)));
  }
}

export function runnerFor(database: FakeDatabase, options: Partial<CallRunnerOptions> = {}): CallRunner {
  const clock = new SystemClock();
  return new CallRunner({
    database,
    clock,
    admission: new Admission({ clock, costMax: 256 }),
    scheduler: new Scheduler(clock),
    arrivedMs: () => clock.monotonicMs(),
    logger: pino({ level: "silent" }),
    metrics: new RequestMetrics(new Registry()),
    memory: new MemoryAccount(512 * 2 ** 20),
    requestTimeoutMs: 10_000,
    requestsInFlightMax: 10_000,
    ...options,
  });
}
