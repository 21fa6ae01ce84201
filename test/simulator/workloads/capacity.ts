/**
 * Clients that write far more than their table's capacity allows, lose responses and retry through any node. A write that
 * took effect must never be reported as throttled (S21). Every operation writes new items, so an item that exists at the end
 * shows that its operation took effect.
 */
import { isThrottling } from "../../../core/errors.js";
import { nextBetween, nextInteger, type Random } from "../../../core/random.js";
import { InvariantViolation } from "../../checkers/violation.js";
import { tableRequest } from "../../support/tables.js";
import type { SimulatedCluster } from "../cluster.js";
import type { ApiResponse, Attempt, Outcome } from "../node.js";
import { NEEDS_EVERY_WRITE, type Run, type Workload, type WorkloadKind } from "../workload.js";

/** Few of the writes to the first table are admitted, and all of those to the second. */
const LIMITED_TABLE = "Limited";
const FREE_TABLE = "Free";
const ON_DEMAND = { OnDemandThroughput: { MaxWriteRequestUnits: 60 } };
const PROVISIONED = {
  BillingMode: "PROVISIONED",
  ProvisionedThroughput: { ReadCapacityUnits: 1_000, WriteCapacityUnits: 1 },
};

const CLIENTS = 5;
const ATTEMPTS_MAX = 3;
/** Fraction of the attempts whose response the client does not wait for, as if it were lost. */
const LOST_SHARE = 0.3;
const LOST_WAIT_MS = 40;
/** The items are 3 KB, so that a provisioned table spends its burst early in the run. */
const PADDING = { S: "x".repeat(3_000) };

interface Write {
  readonly table: string;
  readonly pk: string;
}

interface Operation {
  readonly name: string;
  readonly input: object;
  readonly writes: readonly Write[];
  /** Returns the writes that a successful response reports as not done. */
  readonly leftOut?: (response: ApiResponse) => readonly Write[];
}

export const capacity: WorkloadKind = {
  name: "capacity",
  excludes: NEEDS_EVERY_WRITE,
  racesMs: 3_000,
  create: (run) => new Capacity(run),
};

class Capacity implements Workload {
  readonly counts = { operations: 0, throttled: 0, "partly throttled": 0, unknown: 0, "refused retries": 0 };
  readonly #run: Run;
  readonly #cluster: SimulatedCluster;
  /** The writes that were reported as throttled, and by which operation. */
  readonly #denied = new Map<string, string>();
  #lastNumber = 0;

  constructor(run: Run) {
    this.#run = run;
    this.#cluster = run.cluster;
  }

  async setUp(): Promise<void> {
    const request = this.#run.world.seed % 3 === 0 ? PROVISIONED : ON_DEMAND;
    await this.#cluster.createTable(tableRequest(LIMITED_TABLE, "pk:S", { request }));
    await this.#cluster.createTable(tableRequest(FREE_TABLE, "pk:S"));
  }

  run(signal: AbortSignal): Promise<void> {
    return this.#run.clients(
      { name: "throttled client", count: CLIENTS, pauseMs: 120, signal },
      async (random) => {
        const operation = anyOperation(random, `capacity${++this.#lastNumber}`);
        const isDone = await this.#send(random, operation);
        // An application repeats a transaction with its token. To the SDK, that is a new call and not a retry.
        if (isDone && "ClientRequestToken" in operation.input) await this.#send(random, operation);
      },
    );
  }

  /** Checks that no write that was reported as throttled has happened. */
  async check(): Promise<void> {
    for (const TableName of [LIMITED_TABLE, FREE_TABLE]) {
      let ExclusiveStartKey: unknown;
      do {
        const input = { TableName, ConsistentRead: true, ProjectionExpression: "pk", ExclusiveStartKey };
        const response = await this.#cluster.insist("Scan", input);
        for (const { pk } of response["Items"] as { pk: { S: string } }[])
          if (this.#denied.has(pk.S))
            throw new InvariantViolation(
              "S21",
              `${this.#denied.get(pk.S)} reported ${pk.S} as throttled, but wrote it`,
            );
        ExclusiveStartKey = response["LastEvaluatedKey"];
      } while (ExclusiveStartKey !== undefined);
    }
  }

  /**
   * Sends the operation, and retries it while its outcome is unknown. An SDK also retries when it is throttled, and the
   * application sees only the last error. Resolves to true if it succeeded.
   */
  async #send(random: Random, operation: Operation): Promise<boolean> {
    const operationId = `call.${++this.#lastNumber}`;
    const isSdk = this.#lastNumber % 3 === 0;
    for (let number = 1; number <= ATTEMPTS_MAX; number++) {
      const attempt = isSdk ? { sdkNumber: number } : { retry: number > 1 };
      const outcome = await this.#attempt(random, operation, { operationId, ...attempt });
      this.#cluster.world.trace(`${operationId} ${operation.name}: ${outcome.end}`);
      if (outcome.end === "ok") {
        const leftOut = operation.leftOut?.(outcome.response) ?? [];
        this.counts[leftOut.length > 0 ? "partly throttled" : "operations"]++;
        this.#deny(operation, leftOut);
        return true;
      }
      const { end, error } = outcome;
      if (end === "unknown" && /throughput/i.test(error?.message ?? "")) this.counts["refused retries"]++;
      if (end === "unknown" || (isSdk && number < ATTEMPTS_MAX && isThrottling(error?.code))) continue;
      if (isThrottling(error?.code) || error?.code === "TransactionCanceledException") {
        this.counts.throttled++;
        this.#deny(operation, operation.writes);
      }
      return false;
    }
    this.counts.unknown++;
    return false;
  }

  async #attempt(random: Random, { name, input }: Operation, attempt: Attempt): Promise<Outcome> {
    const node = this.#cluster.anyNode(random);
    if (node === undefined) return { end: "unknown" };
    const outcome = node.execute(name, input, attempt);
    if (random.next() >= LOST_SHARE) return await outcome;
    await this.#cluster.world.sleep(nextBetween(random, 0, LOST_WAIT_MS));
    return { end: "unknown" };
  }

  #deny({ name }: Operation, writes: readonly Write[]): void {
    for (const { pk } of writes) this.#denied.set(pk, name);
  }
}

function anyOperation(random: Random, id: string): Operation {
  const writes = Array.from({ length: 1 + nextInteger(random, 3) }, (_, i) => ({
    table: i > 0 && random.next() < 0.5 ? FREE_TABLE : LIMITED_TABLE,
    pk: `${id}.${i}`,
  }));
  const put = ({ table, pk }: Write) => ({ TableName: table, Item: { pk: { S: pk }, padding: PADDING } });
  switch (nextInteger(random, 4)) {
    case 0:
      return { name: "PutItem", input: put(writes[0]!), writes: writes.slice(0, 1) };
    case 1: {
      const RequestItems: Record<string, object[]> = {};
      for (const write of writes)
        (RequestItems[write.table] ??= []).push({ PutRequest: { Item: put(write).Item } });
      const leftOut = (response: ApiResponse): Write[] =>
        writes.filter(({ pk }) => JSON.stringify(response["UnprocessedItems"]).includes(`"${pk}"`));
      return { name: "BatchWriteItem", input: { RequestItems }, writes, leftOut };
    }
    case 2: {
      const Statements = writes.map(({ table, pk }) => ({
        Statement: `INSERT INTO ${table} VALUE {'pk': '${pk}'}`,
      }));
      const leftOut = (response: ApiResponse): Write[] => {
        const results = response["Responses"] as { Error?: { Code: string } }[];
        return writes.filter((_, i) => /Throttling|Throughput/.test(results[i]!.Error?.Code ?? ""));
      };
      return { name: "BatchExecuteStatement", input: { Statements }, writes, leftOut };
    }
    default: {
      const TransactItems = writes.map((write) => ({ Put: put(write) }));
      const token = random.next() < 0.5 && { ClientRequestToken: id };
      return { name: "TransactWriteItems", input: { TransactItems, ...token }, writes };
    }
  }
}
