/** A client and a real in-memory database with the table "chat". A test can intercept the requests between them. */
import { afterEach, beforeEach } from "vitest";
import { CoveyClient, type Table } from "../../client/index.js";
import type { Execution } from "../node/grpc/fake-database.js";
import { createTable } from "../support/tables.js";
import { StreamCluster } from "./streams/stream-cluster.js";

export interface Message {
  chat: string;
  number: number;
  text?: string;
  author?: { name: string };
}

export const ATTEMPTS_MAX = 4;

/** `run` sends the request, or a changed one, to the database. `count` is 1 for the operation's first request. */
type Interceptor = (
  input: Execution["input"],
  run: (input?: object) => Promise<Record<string, unknown>>,
  count: number,
) => unknown;

export class ScriptedCluster {
  client!: CoveyClient;
  chat!: Table<Message, Pick<Message, "chat" | "number">>;
  #executions: Execution[] = [];
  readonly #interceptors = new Map<string, Interceptor>();

  /** Registers hooks that start a new cluster for each test. */
  constructor() {
    let cluster: StreamCluster;
    beforeEach(async () => {
      cluster = await StreamCluster.start();
      await createTable(cluster.node, "chat", "chat:S number:N", {
        localIndexes: ["by-tag tag:S KEYS_ONLY"],
      });
      this.#executions = [];
      this.#interceptors.clear();
      for (const { database } of cluster.servers) {
        database.respond = (execution) => {
          const { operation, input } = execution;
          this.#executions.push(execution);
          const run = (changed: object = input) => cluster.node.run(operation, changed);
          const intercept = this.#interceptors.get(operation);
          return intercept ? intercept(input, run, this.requests(operation).length) : run();
        };
      }
      this.client = new CoveyClient({
        endpoints: cluster.servers.map(({ address }) => address),
        retryPolicy: { attemptsMax: ATTEMPTS_MAX, delayMsMin: 1, delayMsMax: 2 },
        attemptTimeoutMs: 60_000,
        requestTimeoutMs: 120_000,
      });
      this.chat = this.client.table<Message, "chat" | "number">("chat");
    });
    afterEach(async () => {
      this.client.close();
      await cluster.stop();
    });
  }

  intercept(operation: string, interceptor: Interceptor): void {
    this.#interceptors.set(operation, interceptor);
  }

  requests(operation: string): Execution["input"][] {
    return this.#executions.filter((one) => one.operation === operation).map(({ input }) => input);
  }

  /** Gives requests that should not have been sent the time to arrive. */
  async settle(): Promise<void> {
    for (let i = 0; i < 10; i++) await this.client.listTables();
  }
}

export function messages(count: number, chatCount = 1): Message[] {
  return Array.from({ length: count }, (_, number) => ({ chat: `chat-${number % chatCount}`, number }));
}

export async function collect<T>(elements: AsyncIterable<T>): Promise<T[]> {
  const all: T[] = [];
  for await (const element of elements) all.push(element);
  return all;
}

export function sortedNumbers(items: readonly Message[]): number[] {
  return items.map(({ number }) => number).sort((a, b) => a - b);
}

export function gate(): { readonly opened: Promise<void>; open(): void } {
  let open!: () => void;
  return { opened: new Promise((resolve) => (open = resolve)), open };
}

export const NEVER = new Promise<never>(() => {});
