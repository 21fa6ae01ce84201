/**
 * Clients that run transactions and single-item operations on a few items, and record a history for the strict
 * serializability checker. Used by both the simulator and the tests with real processes.
 */
import { nextBetween, nextInteger, shuffle, type Random } from "../../core/random.js";
import {
  checkStrictlySerializable,
  type Step,
  type Transaction,
} from "../checkers/strict-serializability.js";
import { InvariantViolation } from "../checkers/violation.js";

export interface Call {
  readonly operation: string;
  readonly input: object;
  /** Set only for writes. */
  readonly operationId?: string;
  /** True if this operation was sent before. */
  readonly retry?: boolean;
}

export interface Reply {
  readonly end: Transaction["outcome"];
  /** The error code, if the call failed. */
  readonly code?: string | undefined;
  /** The response body, or the error's details. */
  readonly body?: object | undefined;
}

export interface TransactionClientsOptions {
  /** A table whose only key is the string attribute `pk`. */
  readonly table: string;
  /** Number of lists, and also the number of registers. */
  readonly itemCount: number;
  readonly pauseMsMax: number;
  /** Makes one attempt through any node. */
  readonly send: (call: Call, random: Random) => Promise<Reply>;
  readonly sleep: (ms: number) => Promise<void>;
  /** Called once no client will send this token again. */
  readonly onTokenDone?: (token: string) => void;
}

interface StoredItem {
  readonly writer?: { readonly S: string };
  readonly writers?: { readonly L: readonly { readonly S: string }[] };
}

interface Body {
  readonly Item?: StoredItem;
  readonly Items?: readonly StoredItem[];
  readonly Responses?: readonly { readonly Item?: StoredItem }[];
  readonly CancellationReasons?: readonly { readonly Code: string }[];
}

interface Action {
  readonly kind: "Put" | "Update" | "Delete" | "ConditionCheck";
  readonly input: object;
  readonly steps: readonly Step[];
}

const RETRIES_MAX = 3;
/** The error codes that a valid request may receive. */
const REFUSALS =
  /^(Transaction(Canceled|Conflict|InProgress)|ConditionalCheckFailed|Throttling|ServiceUnavailable)/;

export class TransactionClients {
  /** Counts writes by outcome, successful reads, and successful transactions of either kind. */
  readonly counts = { ok: 0, failed: 0, unknown: 0, reads: 0, transactions: 0 };
  active = 0;
  readonly #options: TransactionClientsOptions;
  readonly #lists: readonly string[];
  readonly #registers: readonly string[];
  readonly #history: Transaction[] = [];
  #moment = 0;
  #isRunning = true;

  constructor(options: TransactionClientsOptions) {
    this.#options = options;
    this.#lists = Array.from({ length: options.itemCount }, (_, i) => `list${i}`);
    this.#registers = Array.from({ length: options.itemCount }, (_, i) => `register${i}`);
  }

  /** Runs one client until `stop` is called. Throws InvariantViolation. */
  async run(random: Random): Promise<void> {
    this.active++;
    while (this.#isRunning) {
      const keys = shuffle(random, [...this.#lists, ...this.#registers]);
      const dice = random.next();
      if (dice < 0.4) await this.#transact(random, keys);
      else if (dice < 0.5) await this.#writeOne(random, keys[0]!);
      else if (dice < 0.75) await this.#readSnapshot(random, keys.slice(0, 2 + nextInteger(random, 2)));
      else if (dice < 0.9) await this.#get(random, keys[0]!);
      else await this.#query(random, this.#firstList(keys));
      await this.#options.sleep(nextBetween(random, 1, this.#options.pauseMsMax));
    }
    this.active--;
  }

  /** Stops starting new operations. */
  stop(): void {
    this.#isRunning = false;
  }

  /** Reads all items and checks the history. Call it after all clients have finished. Throws InvariantViolation. */
  async check(random: Random): Promise<void> {
    while (!(await this.#readSnapshot(random, [...this.#lists, ...this.#registers])))
      await this.#options.sleep(100);
    const lists = this.#history.at(-1)!.steps.filter((step) => step.kind === "readList");
    checkStrictlySerializable(this.#history, new Map(lists.map(({ key, names }) => [key, names])));
  }

  /**
   * Runs a random write transaction. It always appends to a list, so that the final state shows whether it took effect.
   */
  async #transact(random: Random, keys: readonly string[]): Promise<void> {
    const name = this.#newName();
    const chosen = new Set([...keys.slice(0, 2 + nextInteger(random, 2)), this.#firstList(keys)]);
    const actions = Array.from(chosen, (key) => this.#action(random, key, name, true));
    const TransactItems = actions.map(({ kind, input }) => ({ [kind]: input }));
    const hasToken = random.next() < 0.7;
    const input = { TransactItems, ...(hasToken && { ClientRequestToken: name }) };
    const call = { operation: "TransactWriteItems", input };
    const end = await this.#write(random, name, call, actions);
    if (end === "ok") this.counts.transactions++;
    if (!hasToken) return;
    // Resend with a new operation id, as an application-level retry would. Only the token identifies the duplicate
    // (T11).
    if (end !== "failed" && random.next() < 0.25) {
      const { code } = await this.#send({ ...call, operationId: `${name}-again` }, random);
      if (end === "ok" && code === "TransactionCanceledException")
        throw new InvariantViolation("T11", `${name} was committed, and is canceled when it is sent again`);
    }
    this.#options.onTokenDone?.(name);
  }

  async #writeOne(random: Random, key: string): Promise<void> {
    const name = this.#newName();
    const action = this.#action(random, key, name, false);
    await this.#write(random, name, { operation: `${action.kind}Item`, input: action.input }, [action]);
  }

  #action(random: Random, key: string, name: string, mayOnlyCheck: boolean): Action {
    const target = this.#target(key);
    if (this.#lists.includes(key)) {
      const input = {
        ...target,
        UpdateExpression: "SET writers = list_append(if_not_exists(writers, :none), :name)",
        ExpressionAttributeValues: { ":none": { L: [] }, ":name": { L: [{ S: name }] } },
      };
      return { kind: "Update", input, steps: [{ kind: "append", key }] };
    }
    const kind = (["Put", "Delete", "ConditionCheck"] as const)[nextInteger(random, mayOnlyCheck ? 3 : 2)]!;
    const exists = random.next() < 0.5;
    const hasCondition = kind === "ConditionCheck" || random.next() < 0.2;
    const steps: Step[] = hasCondition ? [{ kind: "check", key, exists }] : [];
    if (kind !== "ConditionCheck") steps.push({ kind: "set", key, value: kind === "Put" ? name : undefined });
    const input = {
      ...(kind === "Put"
        ? { TableName: target.TableName, Item: { ...target.Key, writer: { S: name } } }
        : target),
      ...(hasCondition && { ConditionExpression: `attribute_${exists ? "" : "not_"}exists(pk)` }),
    };
    return { kind, input, steps };
  }

  /**
   * Sends a write, and may retry it while its outcome is unknown. If a retry definitely fails, then none of the
   * attempts took effect (R11, T12).
   */
  async #write(random: Random, name: string, call: Call, actions: readonly Action[]): Promise<Reply["end"]> {
    const called = ++this.#moment;
    let reply = await this.#send({ ...call, operationId: name }, random);
    for (let i = 0; i < RETRIES_MAX && reply.end === "unknown" && random.next() < 0.7; i++)
      reply = await this.#send({ ...call, operationId: name, retry: true }, random);
    const times = { called, returned: ++this.#moment };
    this.#history.push({ name, steps: actions.flatMap(({ steps }) => steps), outcome: reply.end, ...times });
    this.counts[reply.end]++;
    // A failed condition counts as a read of its item.
    const reasons = (reply.body as Body | undefined)?.CancellationReasons?.map(({ Code }) => Code) ?? [
      reply.code,
    ];
    for (const [i, reason] of reasons.entries()) {
      if (reason?.startsWith("ConditionalCheckFailed") !== true) continue;
      const check = actions[i]!.steps[0]!;
      if (check.kind !== "check")
        throw new InvariantViolation("T3", `action ${i} of ${name} has no condition`);
      const steps = [{ ...check, exists: !check.exists }];
      this.#history.push({ name: `${name}.${i}`, steps, outcome: "ok", ...times });
    }
    return reply.end;
  }

  async #readSnapshot(random: Random, keys: readonly string[]): Promise<boolean> {
    const input = { TransactItems: keys.map((key) => ({ Get: this.#target(key) })) };
    const isRead = await this.#read(random, keys, { operation: "TransactGetItems", input });
    if (isRead) this.counts.transactions++;
    return isRead;
  }

  async #get(random: Random, key: string): Promise<void> {
    await this.#read(random, [key], {
      operation: "GetItem",
      input: { ...this.#target(key), ConsistentRead: true },
    });
  }

  async #query(random: Random, key: string): Promise<void> {
    const input = {
      TableName: this.#options.table,
      ConsistentRead: true,
      KeyConditionExpression: "pk = :pk",
      ExpressionAttributeValues: { ":pk": { S: key } },
    };
    await this.#read(random, [key], { operation: "Query", input });
  }

  /** Sends a read and records it. Returns true if it succeeded. */
  async #read(random: Random, keys: readonly string[], call: Call): Promise<boolean> {
    const called = ++this.#moment;
    const { end, body } = await this.#send(call, random);
    if (end !== "ok") return false;
    const { Item, Items, Responses } = body as Body;
    const items = Responses?.map((response) => response.Item) ?? Items ?? [Item];
    const steps = keys.map((key, i): Step =>
      this.#lists.includes(key)
        ? { kind: "readList", key, names: items[i]?.writers?.L.map(({ S }) => S) ?? [] }
        : { kind: "read", key, value: items[i]?.writer?.S },
    );
    const isReadCommitted = call.operation === "Query";
    this.#history.push({
      name: `r${called}`,
      steps,
      outcome: end,
      called,
      returned: ++this.#moment,
      isReadCommitted,
    });
    this.counts.reads++;
    return true;
  }

  async #send(call: Call, random: Random): Promise<Reply> {
    const reply = await this.#options.send(call, random);
    if (reply.code !== undefined && !REFUSALS.test(reply.code))
      throw new InvariantViolation(
        "T",
        `${call.operation} ${call.operationId} was refused with ${reply.code}`,
      );
    return reply;
  }

  #firstList(keys: readonly string[]): string {
    return keys.find((key) => this.#lists.includes(key))!;
  }

  #target(key: string): { readonly TableName: string; readonly Key: object } {
    return { TableName: this.#options.table, Key: { pk: { S: key } } };
  }

  #newName(): string {
    return `w${++this.#moment}`;
  }
}
