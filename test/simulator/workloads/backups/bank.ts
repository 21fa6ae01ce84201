/**
 * Clients that transfer money between accounts in two tables and write notes, and the ledger of what they asked for. Every
 * write stores its operation's name in the item, so no two versions of an item are equal.
 */
import type { Item } from "../../../../core/items/attribute-value.js";
import { nextInteger, type Random } from "../../../../core/random.js";
import type { Outcome } from "../../node.js";
import type { Run } from "../../workload.js";

export const TABLES = ["Left", "Right"] as const;
const CLIENTS = 4;
const ACCOUNTS = 5;
const NOTES = 12;
const PAUSE_MS = 400;

export interface Action {
  readonly table: string;
  readonly pk: string;
  /** `add` changes an account. The others are for notes. */
  readonly kind: "add" | "put" | "delete" | "check";
  readonly amount: number;
}

export interface Operation {
  readonly name: string;
  /** Several actions make a transaction. */
  readonly actions: readonly Action[];
  readonly beganMs: number;
  /** Infinity unless the operation was acknowledged. */
  acknowledgedMs: number;
  end: Outcome["end"];
}

/** Returns an item after an action, as the client expects it. */
export function applied(item: Item | undefined, action: Action, { name }: Operation): Item | undefined {
  const { kind, pk, amount } = action;
  if (kind === "check") return item;
  if (kind === "delete") return undefined;
  const note = { pk: { S: pk }, by: { S: name } };
  return kind === "put" ? note : { ...note, balance: { N: String(balanceOf(item) + amount) } };
}

export function balanceOf(item: Item | undefined): number {
  return Number(item?.["balance"]?.N ?? 0);
}

export class Bank {
  /** By name. */
  readonly ledger = new Map<string, Operation>();
  /** The tables that clients use. */
  tables: readonly string[] = TABLES;
  readonly #run: Run;

  constructor(run: Run) {
    this.#run = run;
  }

  /** The partition keys of all items that clients may write. */
  static get keys(): string[] {
    const keys = (kind: string, length: number): string[] => Array.from({ length }, (_, i) => kind + i);
    return [...keys("account", ACCOUNTS), ...keys("note", NOTES)];
  }

  /** Writes every note once. Some are never written again, so restores get them from a base. */
  async writeNotes(random: Random): Promise<void> {
    const notes = TABLES.flatMap((table) =>
      Array.from({ length: NOTES }, (_, i) => ({ table, pk: `note${i}` })),
    );
    await Promise.all(notes.map((note) => this.#send(random, [{ ...note, kind: "put", amount: 0 }])));
  }

  run(signal: AbortSignal): Promise<void> {
    return this.#run.clients({ name: "bank client", count: CLIENTS, pauseMs: PAUSE_MS, signal }, (random) =>
      this.#send(random, this.#draw(random)),
    );
  }

  #draw(random: Random): Action[] {
    const table = (): string => this.tables[nextInteger(random, this.tables.length)]!;
    const add = (account: number, amount: number): Action => ({
      table: table(),
      pk: `account${account % ACCOUNTS}`,
      kind: "add",
      amount,
    });
    const note = (...kinds: Action["kind"][]): Action => ({
      table: table(),
      pk: `note${Math.floor(NOTES * random.next() ** 3)}`,
      kind: kinds[nextInteger(random, kinds.length)]!,
      amount: 0,
    });
    const dice = random.next();
    const from = nextInteger(random, ACCOUNTS);
    if (dice < 0.4) return [note("put", "put", "delete")];
    if (dice < 0.55) return [add(from, 0)];
    const amount = 1 + nextInteger(random, 100);
    const transfer = [add(from, -amount), add(from + 1 + nextInteger(random, ACCOUNTS - 1), amount)];
    return dice < 0.7 ? transfer : [...transfer, note("put", "delete", "check", "check")];
  }

  async #send(random: Random, actions: readonly Action[]): Promise<void> {
    const { cluster, world } = this.#run;
    const node = cluster.anyNode(random);
    if (node === undefined) return;
    const name = `bank${this.ledger.size + 1}`;
    const operation: Operation = {
      name,
      actions,
      beganMs: world.nowMs,
      acknowledgedMs: Infinity,
      end: "unknown",
    };
    this.ledger.set(name, operation);
    const requests = actions.map((action) => requestFor(action, operation));
    const [api, input] =
      requests.length === 1
        ? [`${requests[0]![0]}Item`, requests[0]![1]]
        : ["TransactWriteItems", { TransactItems: requests.map(([member, one]) => ({ [member]: one })) }];
    const { end } = await node.execute(api, input, { operationId: name });
    operation.end = end;
    if (end === "ok") operation.acknowledgedMs = world.nowMs;
    world.trace(`${name} ${end}`);
  }
}

/** Returns the action's member name in TransactWriteItems, and its request. */
function requestFor(action: Action, operation: Operation): readonly [string, object] {
  const { table: TableName, pk, kind, amount } = action;
  const target = { TableName, Key: { pk: { S: pk } } };
  switch (kind) {
    case "put":
      return ["Put", { TableName, Item: applied(undefined, action, operation) }];
    case "delete":
      return ["Delete", target];
    case "check":
      return ["ConditionCheck", { ...target, ConditionExpression: "attribute_not_exists(balance)" }];
    case "add":
      return [
        "Update",
        {
          ...target,
          UpdateExpression: "SET #by = :by ADD balance :amount",
          ExpressionAttributeNames: { "#by": "by" },
          ExpressionAttributeValues: { ":by": { S: operation.name }, ":amount": { N: String(amount) } },
        },
      ];
  }
}
