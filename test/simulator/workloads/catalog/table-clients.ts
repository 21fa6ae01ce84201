/** Sends every kind of request for the table to a node, and checks the responses against the table's history. */
import { CoveyError } from "../../../../core/errors.js";
import type { Item } from "../../../../core/items/attribute-value.js";
import { InvariantViolation } from "../../../checkers/violation.js";
import type { SimulatedCluster } from "../../cluster.js";
import type { Attempt, SimulatedNode } from "../../node.js";
import { keyIn } from "../indexes/simulated-table.js";
import type { Incarnation, TableHistory } from "./table-history.js";

export const TABLE_NAME = "Recreated";
/** A table's read capacity is this plus its number. */
export const READ_UNITS = 1_000;
const TableName = TABLE_NAME;
const ConsistentRead = true;
/**
 * A node that has waited this long for the system group may conclude that it is cut off (F5). The value includes a
 * margin for a clock that runs fast.
 */
const CUT_OFF_MS = 7_000;

/** The response fields that the checks use. */
interface Response {
  readonly Item?: Item;
  readonly Items?: readonly Item[];
  readonly Responses?: readonly { readonly Item?: Item; readonly Error?: { readonly Code: string } }[] &
    Readonly<Record<string, readonly Item[]>>;
  readonly Table?: { readonly ProvisionedThroughput: { readonly ReadCapacityUnits: number } };
}

export class TableClients {
  readonly counts = { operations: 0, "requests to stale nodes": 0 };
  /** Partition keys of the items written to every table, one per partition. */
  readonly fixedKeys: readonly string[];
  readonly #cluster: SimulatedCluster;
  readonly #history: TableHistory;
  readonly #mayBeCutOff = new Set<SimulatedNode>();
  #writes = 0;

  constructor(cluster: SimulatedCluster, history: TableHistory) {
    this.#cluster = cluster;
    this.#history = history;
    const { partitionCount } = cluster.options;
    this.fixedKeys = Array.from({ length: partitionCount }, (_, i) => keyIn(i, cluster));
  }

  /** Sends a request with no timeout. Resolves to undefined if the node is down or crashes. */
  async send(
    node: SimulatedNode,
    ...request: [string, object, (Attempt | undefined)?]
  ): Promise<Response | CoveyError | undefined> {
    const { response, error } = await node.send<Response>(...request);
    return response ?? error;
  }

  /** Returns one function per kind of request. Each rejects with InvariantViolation if the response is invalid. */
  requests(node: SimulatedNode, table: Incarnation): readonly (() => Promise<void>)[] {
    const pk = this.fixedKeys[this.counts.operations % this.fixedKeys.length]!;
    const Key = { [table.keyName]: { S: pk } };
    const Statement = `SELECT * FROM "${TableName}" WHERE "${table.keyName}" = '${pk}'`;
    const KeyConditions = { [table.keyName]: { ComparisonOperator: "EQ", AttributeValueList: [{ S: pk }] } };
    const read =
      (operation: string, input: object, itemsOf: (response: Response) => (Item | undefined)[]) => () =>
        this.#read(node, table, { operation, input }, (response) => itemsOf(response).map(numberOf));
    const write = (operation: string, inputOf: (Item: Item, id: string) => object) => () =>
      this.#write(node, table, operation, inputOf);
    return [
      read("GetItem", { TableName, Key, ConsistentRead }, ({ Item }) => [Item]),
      read("Query", { TableName, KeyConditions, ConsistentRead }, ({ Items }) => [Items![0]]),
      read("Scan", { TableName, ConsistentRead }, ({ Items }) =>
        this.fixedKeys.map((key) => Items!.find((item) => (item["a"] ?? item["b"])?.S === key)),
      ),
      read(
        "BatchGetItem",
        { RequestItems: { [TableName]: { Keys: [Key], ConsistentRead } } },
        ({ Responses }) => [Responses![TableName]![0]],
      ),
      read("TransactGetItems", { TransactItems: [{ Get: { TableName, Key } }] }, ({ Responses }) => [
        Responses![0]!.Item,
      ]),
      read("BatchExecuteStatement", { Statements: [{ Statement, ConsistentRead }] }, ({ Responses }) => {
        const { Item, Error: error } = Responses![0]!;
        if (error === undefined) return [Item];
        if (/NotFound|Validation/.test(error.Code) && table.deleteSentMs === Infinity)
          throw new InvariantViolation("F3", `a valid statement at ${node.nodeId} got ${error.Code}`);
        return [];
      }),
      () => this.#describe(node, table),
      write("PutItem", (Item) => ({ TableName, Item })),
      write("BatchWriteItem", (Item) => ({ RequestItems: { [TableName]: [{ PutRequest: { Item } }] } })),
      // The second item may or may not be in the same partition, so this covers both one-phase and two-phase
      // transactions.
      write("TransactWriteItems", (Item, id) => ({
        ClientRequestToken: id,
        TransactItems: [Item, { [table.keyName]: { S: `${id}+` } }].map((one) => ({
          Put: { TableName, Item: one },
        })),
      })),
    ];
  }

  async #read(
    node: SimulatedNode,
    table: Incarnation,
    { operation, input }: { readonly operation: string; readonly input: object },
    numbersOf: (response: Response) => readonly (number | undefined)[],
  ): Promise<void> {
    const { world } = this.#cluster;
    const calledMs = world.nowMs;
    const response = await this.#checked(node, table, { operation, input });
    if (response === undefined) return;
    const what = `${operation} at ${node.nodeId}, sent at ${calledMs.toFixed(0)} ms,`;
    this.#history.checkRead({ what, calledMs, returnedMs: world.nowMs }, numbersOf(response));
  }

  async #describe(node: SimulatedNode, table: Incarnation): Promise<void> {
    const cancel = this.#cluster.world.after(CUT_OFF_MS, () => this.#mayBeCutOff.add(node));
    await this.#read(node, table, { operation: "DescribeTable", input: { TableName } }, ({ Table }) =>
      this.#mayBeCutOff.has(node) ? [] : [Table!.ProvisionedThroughput.ReadCapacityUnits - READ_UNITS],
    );
    cancel();
  }

  /** Writes a new item and reads it back. Every other write is marked as a retry. */
  async #write(
    node: SimulatedNode,
    table: Incarnation,
    operation: string,
    inputOf: (item: Item, id: string) => object,
  ): Promise<void> {
    const operationId = `write${++this.#writes}`;
    const Key = { [table.keyName]: { S: operationId } };
    const context = { operationId, retry: this.#writes % 2 === 0 };
    if (!(await this.#checked(node, table, { operation, input: inputOf(Key, operationId), context }))) return;
    const other = this.#cluster.nodes[this.#writes % this.#cluster.nodes.length]!;
    const input = { TableName, Key, ConsistentRead };
    const found = await this.#checked(other, table, { operation: "GetItem", input });
    if (found !== undefined && found.Item === undefined && table.deleteSentMs === Infinity)
      throw new InvariantViolation(
        "F2",
        `${operation} at ${node.nodeId} was acknowledged, but its item is missing`,
      );
  }

  /** Sends a request. Returns undefined if it failed in a way that the history allows. */
  async #checked(
    node: SimulatedNode,
    table: Incarnation,
    request: { readonly operation: string; readonly input: object; readonly context?: Attempt },
  ): Promise<Response | undefined> {
    if (!node.isUp) return undefined;
    const { world } = this.#cluster;
    const known = node.tables.byName(TableName)?.table;
    if (known !== undefined && known.throughput.readUnits - READ_UNITS < table.number)
      this.counts["requests to stale nodes"]++;
    this.counts.operations++;
    const calledMs = world.nowMs;
    const response = await this.send(node, request.operation, request.input, request.context);
    if (!(response instanceof CoveyError)) return response;
    const what = `${request.operation} at ${node.nodeId}, sent at ${calledMs.toFixed(0)} ms,`;
    this.#history.checkRefusal({ what, calledMs, returnedMs: world.nowMs }, table, response.code);
    return undefined;
  }
}

function numberOf(item: Item | undefined): number | undefined {
  return item && Number(item["table"]!.N);
}
