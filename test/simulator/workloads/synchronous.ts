/**
 * Clients that write to a table with synchronous indexes, and then read an index through any node (X17 to X20). Each client
 * changes items of its own, step by step, and abandons them when an outcome is unknown. So it knows exactly which rows the
 * index must have. Meanwhile index changes are delayed, leaders change often, and two indexes are backfilled.
 */
import type { Item } from "../../../core/items/attribute-value.js";
import { nextBetween, nextInteger, type Random } from "../../../core/random.js";
import { decodeCommand } from "../../../database/commands/write-command.js";
import { derivedDataOf, type GlobalIndex } from "../../../database/tables/derived-data.js";
import { INDEXES_TAG } from "../../../database/tables/indexes-tag.js";
import { InvariantViolation } from "../../checkers/violation.js";
import type { SimulatedCluster } from "../cluster.js";
import { NEEDS_EVERY_WRITE, type Run, type Workload, type WorkloadKind } from "../workload.js";
import { tableWithIndexes } from "./indexes/simulated-table.js";
import { TableOperator } from "./indexes/table-operator.js";

const TableName = "Synchronous";
const CLIENTS = 6;
const HAND_OVER_MS = 200;
const DELAYED_SHARE = 0.3;
const DELAY_MS = 150;
const ITEMS_MAX = 3;
const STEPS_MAX = 6;
const RETRIES_MAX = 2;
const COLORS = 6;
/** Fraction of the steps that two clients request at about the same time, so that one of them changes nothing. */
const TWIN_SHARE = 0.4;
const TWIN_DELAY_MS = 30;

/** The attributes of an item, other than its key. Undefined if it does not exist. */
type State = Item | undefined;

interface Step {
  readonly keys: readonly string[];
  readonly before: State;
  readonly after: State;
}

/** `late` is a success during which the node counted a timeout. */
type End = "confirmed" | "late" | "failed" | "unknown";

export const synchronous: WorkloadKind = {
  name: "synchronous",
  excludes: NEEDS_EVERY_WRITE,
  // Most writes are confirmed only while no node is failing.
  racesMs: 2_000,
  // An item, its old index row and its new one can all be in different partitions.
  partitionCount: 4,
  create: (run) => new Synchronous(run),
};

class Synchronous implements Workload {
  readonly counts = {
    operations: 0,
    late: 0,
    failed: 0,
    unknown: 0,
    "index reads checked": 0,
    "index changes": 0,
  };
  readonly #run: Run;
  readonly #cluster: SimulatedCluster;
  readonly #operator: TableOperator;
  readonly #failedSteps: Step[] = [];
  #lastNumber = 0;

  constructor(run: Run) {
    this.#run = run;
    this.#cluster = run.cluster;
    // An index that is being deleted stops following its table while some nodes still serve it.
    this.#operator = new TableOperator(run, TableName, { keepsIndexes: true });
    const random = run.world.stream("delayed feeds");
    run.cluster.disturbances.add((partitions, clock) => ({
      ...partitions,
      write: async (partition, command, options) => {
        if (decodeCommand(command).kind === "feed" && random.next() < DELAYED_SHARE)
          await clock.sleep(nextBetween(random, 0, DELAY_MS));
        return await partitions.write(partition, command, options);
      },
    }));
  }

  setUp(): Promise<void> {
    return this.#cluster.createTable(
      tableWithIndexes(TableName, 1, { Tags: [{ Key: INDEXES_TAG, Value: "synchronous" }] }),
    );
  }

  async run(signal: AbortSignal): Promise<void> {
    const { cluster, world } = this.#run;
    this.#run.repeat("hand-overs", HAND_OVER_MS, (random) => {
      const partition = nextInteger(random, cluster.partitionCount);
      const next = cluster.anyReplica(random, partition);
      if (next !== undefined) cluster.handOver(partition, next);
    });
    await Promise.all([
      this.#run.clients({ name: "index client", count: CLIENTS, pauseMs: 1, signal }, (random) =>
        this.#changeItems(random, signal),
      ),
      world.sleep(nextBetween(world.random, 0, 5_000)).then(() => this.#operator.run(signal)),
    ]);
  }

  /** Checks that no write that was reported as failed has happened. */
  async check(): Promise<void> {
    this.counts["index changes"] = this.#operator.changes;
    for (const { keys, before } of this.#failedSteps) {
      const response = await this.#cluster.insist("GetItem", {
        TableName,
        Key: { pk: { S: keys[0] } },
        ConsistentRead: true,
      });
      if ((response["Item"] as State)?.["v"]!.N !== before?.["v"]!.N)
        throw new InvariantViolation(
          "X20",
          `a write of ${keys[0]} was reported as failed, but it has happened`,
        );
    }
  }

  async #changeItems(random: Random, signal: AbortSignal): Promise<void> {
    const keys = Array.from({ length: 1 + nextInteger(random, ITEMS_MAX) }, () => `own${++this.#lastNumber}`);
    let before: State;
    for (let i = 0; i < STEPS_MAX && !signal.aborted; i++) {
      await this.#cluster.world.sleep(nextBetween(random, 1, 80));
      if (this.#cluster.nodesUp.length === 0) continue;
      const after = before !== undefined && random.next() < 0.3 ? undefined : this.#newState(random);
      if (!(await this.#take(random, { keys, before, after }))) return;
      before = after;
    }
  }

  #newState(random: Random): Item {
    return {
      color: { S: `color${nextInteger(random, COLORS)}` },
      size: { N: String(nextInteger(random, 3)) },
      v: { N: String(++this.#lastNumber) },
    };
  }

  /** Takes one step and checks it. Resolves to true if the items now have the new state and will keep it. */
  async #take(random: Random, step: Step): Promise<boolean> {
    const delaysMs = random.next() < TWIN_SHARE ? [0, nextBetween(random, 0, TWIN_DELAY_MS)] : [0];
    const ends = await Promise.all(
      delaysMs.map(async (delayMs) => {
        await this.#cluster.world.sleep(delayMs);
        const end = await this.#write(random, step);
        this.counts[end === "confirmed" ? "operations" : end]++;
        if (end === "confirmed") await this.#checkIndex(random, step);
        return end;
      }),
    );
    if (ends.includes("unknown")) return false;
    if (ends.some((end) => end !== "failed")) return true;
    this.#failedSteps.push(step);
    return false;
  }

  /** Sends the step's write, and retries it through other nodes while its outcome is unknown. */
  async #write(random: Random, step: Step): Promise<End> {
    const [operation, input] = requestFor(random, step);
    const operationId = `step.${++this.#lastNumber}`;
    for (let attempt = 0; attempt <= RETRIES_MAX; attempt++) {
      const node = this.#cluster.anyNode(random);
      if (node === undefined) break;
      const { indexWaits } = node.database;
      const { timeouts } = indexWaits;
      const { end, response } = await node.execute(operation, input, {
        operationId,
        retry: attempt > 0,
      });
      this.#cluster.world.trace(
        `${operationId} ${operation} of ${step.keys.join()} at ${node.nodeId}: ${end}`,
      );
      if (end === "failed") return end;
      if (end === "unknown") continue;
      if (Object.keys(response!["UnprocessedItems"] ?? {}).length > 0) break;
      return indexWaits.timeouts === timeouts ? "confirmed" : "late";
    }
    return "unknown";
  }

  /** Checks that an index has the items' new rows and none of their old ones. */
  async #checkIndex(random: Random, { keys, before, after }: Step): Promise<void> {
    const node = this.#cluster.anyNode(random);
    const table = node?.tables.byName(TableName)?.table;
    if (node === undefined || table === undefined) return;
    const indexes = derivedDataOf(table).globalIndexes.filter(({ state }) => state === "active");
    const index = indexes[nextInteger(random, indexes.length)]!;
    // Read the whole index, or only where the old or the new rows belong.
    const at = [undefined, before, after][nextInteger(random, 3)];
    const [operation, input] = readOf(random, index, at);
    const { end, response } = await node.execute(operation, input);
    if (end !== "ok") return;
    const textOf = (pk: string, row: Item): string =>
      [pk, row["color"]!.S, row["size"]!.N, index.projection === "KEYS_ONLY" ? "" : row["v"]!.N].join("/");
    const found = (response["Items"] as Item[])
      .filter((row) => keys.includes(row["pk"]!.S!))
      .map((row) => textOf(row["pk"]!.S!, row));
    const isInRange = (state: Item): boolean =>
      at === undefined || index.partition.every(({ name, type }) => state[name]![type] === at[name]![type]);
    const expected = after !== undefined && isInRange(after) ? keys.map((pk) => textOf(pk, after)) : [];
    this.counts["index reads checked"]++;
    if (found.sort().join() === expected.sort().join()) return;
    throw new InvariantViolation(
      "X17",
      `${operation} on ${index.name} at ${node.nodeId} shows [${found.join()}] after a write of [${expected.join()}]`,
    );
  }
}

/** Returns a random operation that takes the step, and its input. */
function requestFor(random: Random, { keys, after }: Step): readonly [string, object] {
  const kind = after === undefined ? "Delete" : "Put";
  const writes = keys.map((pk) =>
    after === undefined ? { Key: { pk: { S: pk } } } : { Item: { pk: { S: pk }, ...after } },
  );
  const dice = random.next();
  if (keys.length === 1 && dice < 0.5) return [`${kind}Item`, { TableName, ...writes[0] }];
  if (keys.length === 1 && dice < 0.8 && after !== undefined) {
    const update = {
      UpdateExpression: "SET color = :c, #s = :s, v = :v",
      ExpressionAttributeNames: { "#s": "size" },
      ExpressionAttributeValues: { ":c": after["color"], ":s": after["size"], ":v": after["v"] },
    };
    return ["UpdateItem", { TableName, Key: { pk: { S: keys[0] } }, ...update }];
  }
  if (random.next() < 0.5)
    return [
      "BatchWriteItem",
      { RequestItems: { [TableName]: writes.map((write) => ({ [`${kind}Request`]: write })) } },
    ];
  return [
    "TransactWriteItems",
    { TransactItems: writes.map((write) => ({ [kind]: { TableName, ...write } })) },
  ];
}

/** Returns a random operation that reads the index, either all of it or the partition key that `at` has. */
function readOf(
  random: Random,
  { name: IndexName, partition }: GlobalIndex,
  at: State,
): readonly [string, object] {
  if (at === undefined) return ["Scan", { TableName, IndexName }];
  if (random.next() < 0.3) {
    const where = partition.map(({ name }) => `"${name}" = ?`).join(" AND ");
    const Parameters = partition.map(({ name }) => at[name]);
    return [
      "ExecuteStatement",
      { Statement: `SELECT * FROM "${TableName}"."${IndexName}" WHERE ${where}`, Parameters },
    ];
  }
  return [
    "Query",
    {
      TableName,
      IndexName,
      KeyConditionExpression: partition.map(({ name }) => `#${name} = :${name}`).join(" AND "),
      ExpressionAttributeNames: Object.fromEntries(partition.map(({ name }) => [`#${name}`, name])),
      ExpressionAttributeValues: Object.fromEntries(partition.map(({ name }) => [`:${name}`, at[name]])),
    },
  ];
}
