/** Controls the process that sends one tenant's requests (`tenant-main.ts`). */
import { fork, type ChildProcess } from "node:child_process";
import { once } from "node:events";
import { setTimeout as sleep } from "node:timers/promises";
import type { Credentials } from "../../core/signature.js";
import type { BenchCluster } from "../cluster/bench-cluster.js";
import { createUser } from "../cluster/bench-user.js";
import type { LoadName } from "./loads.js";

export interface TenantOptions {
  /** host:port of every node's DynamoDB endpoint. */
  readonly addresses: readonly string[];
  readonly ca: string | undefined;
  /** One for each user. */
  readonly credentials: readonly Credentials[];
}

export interface Run {
  readonly load: LoadName;
  readonly connections: number;
  /** How many users the connections belong to. Defaults to 1. */
  readonly users?: number;
  /** Requests per second. If absent, each connection sends its next request as soon as it has a response. */
  readonly rate?: number;
  readonly seconds: number;
  /** Whether to open new connections, all at once, instead of using those of the last run. */
  readonly reconnects?: boolean;
}

/** The outcome of one request. */
export interface Sample {
  /** When the request should have been sent, counted from the start of the run. */
  readonly dueMs: number;
  readonly latencyMs: number;
  /** 1 if it was served, 0 if it failed, and in between for a batch with unprocessed items. */
  readonly served: number;
  readonly error: string | undefined;
}

export class Tenant {
  readonly #child: ChildProcess;
  readonly #exited = new AbortController();

  constructor(options: TenantOptions) {
    this.#child = fork(new URL("tenant-main.js", import.meta.url), [JSON.stringify(options)], {
      execArgv: [],
    });
    this.#child.once("exit", (code) =>
      this.#exited.abort(new Error(`a tenant's process exited with ${code}`)),
    );
  }

  /** Resolves when every request has its response. Rejects if the process exits. Runs with the same number of connections share them. */
  async run(run: Run): Promise<Sample[]> {
    this.#child.send(run);
    const [samples] = (await once(this.#child, "message", { signal: this.#exited.signal })) as [Sample[]];
    return samples;
  }

  stop(): void {
    this.#child.kill();
  }
}

/** Creates users who may use `tables`, and starts a process for their requests. */
export async function tenantOf(
  cluster: BenchCluster,
  name: string,
  tables: readonly string[],
  users = 1,
): Promise<Tenant> {
  const Resource = tables.map((table) => `arn:aws:dynamodb:*:*:table/${table}`);
  const Statement = [
    { Effect: "Allow", Action: "dynamodb:*", Resource },
    { Effect: "Allow", Action: "dynamodb:DescribeEndpoints", Resource: "*" },
  ];
  const policy = { Version: "2012-10-17", Statement };
  const credentials: Credentials[] = [];
  for (let i = 0; i < users; i++) credentials.push(await createUser(cluster, `${name}${i}`, policy));
  // Let the policy reach the other nodes.
  await sleep(500);
  return new Tenant({ addresses: cluster.httpAddresses, ca: (await cluster.access()).ca, credentials });
}
