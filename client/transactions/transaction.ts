/** The public transaction API. Nothing is sent or locked until `commit`. */
import { newId } from "../../core/system.js";
import type { NativeValue } from "../marshalling.js";
import { fromWire, statementOf, toWire, type Json } from "../request-shape.js";
import type { ReturnedItem } from "../requests.js";
import type * as actions from "./actions.js";
import { TransactionRequest, type TransactionSender } from "./transaction-request.js";

/**
 * Up to 100 actions, each on a different item, that commit atomically. Adding an action throws TypeError if a value
 * cannot be stored or if `commit` has already been called.
 */
export class Transaction {
  readonly #draft: Draft;

  constructor(sender: TransactionSender, options: actions.TransactionOptions) {
    this.#draft = new Draft(sender, "TransactWriteItems", options);
  }

  /**
   * Adds a write of a whole item.
   *
   * @returns This transaction.
   * @throws TypeError if a value cannot be stored or `commit` has been called.
   * @example
   * client.transaction().put({ tableName: "orders", item: { id: 7, total: 30 } });
   */
  put(action: actions.PutAction): this {
    this.#draft.add(action, "Put");
    return this;
  }

  /**
   * Adds a change of an item's attributes.
   *
   * @returns This transaction.
   * @throws TypeError if a value cannot be stored or `commit` has been called.
   * @example
   * client.transaction().update({ tableName: "orders", key: { id: 7 }, updateExpression: "REMOVE coupon" });
   */
  update(action: actions.UpdateAction): this {
    this.#draft.add(action, "Update");
    return this;
  }

  /**
   * Adds the deletion of an item.
   *
   * @returns This transaction.
   * @throws TypeError if a value cannot be stored or `commit` has been called.
   * @example
   * client.transaction().delete({ tableName: "carts", key: { user: "ann" } });
   */
  delete(action: actions.DeleteAction): this {
    this.#draft.add(action, "Delete");
    return this;
  }

  /**
   * Adds a condition on an item that the transaction does not change.
   *
   * @returns This transaction.
   * @throws TypeError if a value cannot be stored or `commit` has been called.
   * @example
   * const conditionExpression = "attribute_exists(id)";
   * client.transaction().conditionCheck({ tableName: "users", key: { id: 101 }, conditionExpression });
   */
  conditionCheck(action: actions.ConditionCheckAction): this {
    this.#draft.add(action, "ConditionCheck");
    return this;
  }

  /**
   * Commits the transaction. Conflicts, throttling and lost responses are retried according to the client's retry
   * policy; failed conditions are not. The transaction takes effect at most once.
   *
   * @throws TransactionCanceledError, which lists the failed actions, UnknownOutcomeError, or another CoveyError if the
   *   whole request was rejected. After UnknownOutcomeError, call `commit` again within 10 minutes to learn the
   *   outcome.
   * @example
   * await client.transaction().delete({ tableName: "carts", key: { user: "ann" } }).commit();
   */
  async commit(): Promise<void> {
    await this.#draft.commit();
  }
}

/** Up to 100 PartiQL statements, each on a different item. SELECT statements cannot be mixed with writes. */
export class SqlTransaction {
  readonly #draft: Draft;

  constructor(sender: TransactionSender, options: actions.TransactionOptions) {
    this.#draft = new Draft(sender, "ExecuteTransaction", options);
  }

  /**
   * Adds a statement, passing interpolated values as parameters.
   *
   * @returns This transaction.
   * @throws TypeError if a value cannot be stored or `commit` has been called.
   * @example
   * client.sqlTransaction().sql`UPDATE orders SET total = ${30} WHERE id = ${7}`;
   */
  sql(texts: TemplateStringsArray, ...parameters: readonly NativeValue[]): this {
    this.#draft.add(statementOf(texts, parameters));
    return this;
  }

  /**
   * Commits the statements, with the same retries as `Transaction.commit`.
   *
   * @returns One item per SELECT, in order, with `undefined` for missing items. An empty list for writes.
   * @throws The errors of `Transaction.commit`.
   * @example
   * const [order] = await client.sqlTransaction().sql`SELECT * FROM orders WHERE id = ${7}`.commit();
   */
  async commit(): Promise<(ReturnedItem | undefined)[]> {
    return itemsOf(await this.#draft.commit());
  }
}

/** See `CoveyClient.readTransaction`. */
export async function readTransaction(
  sender: TransactionSender,
  gets: readonly actions.GetAction[],
  timeoutMs: number | undefined,
): Promise<(ReturnedItem | undefined)[]> {
  const input = toWire({ transactItems: gets.map((get) => ({ get })) });
  return itemsOf(
    await new TransactionRequest(sender, { operation: "TransactGetItems", input }).run(timeoutMs),
  );
}

function itemsOf(response: Json): (ReturnedItem | undefined)[] {
  const { responses = [] } = fromWire(response) as { responses?: { item?: ReturnedItem }[] };
  return responses.map(({ item }) => item);
}

const LIST_MEMBER = { TransactWriteItems: "TransactItems", ExecuteTransaction: "TransactStatements" };

/** Collects a transaction's actions or statements until the first commit. */
class Draft {
  readonly #options: actions.TransactionOptions;
  readonly #parts: Json[] = [];
  readonly #request: TransactionRequest;
  #isSubmitted = false;
  /** The commit in flight, or the one that succeeded. */
  #commit: Promise<Json> | undefined;

  constructor(
    sender: TransactionSender,
    operation: keyof typeof LIST_MEMBER,
    options: actions.TransactionOptions,
  ) {
    const { clientRequestToken: token } = options;
    const input = { [LIST_MEMBER[operation]]: this.#parts, ClientRequestToken: token ?? newId() + newId() };
    this.#options = options;
    this.#request = new TransactionRequest(sender, { operation, input, mayBeRepeat: token !== undefined });
  }

  add(part: object, kind?: string): void {
    if (this.#isSubmitted) throw new TypeError("a transaction cannot be changed once commit has been called");
    const { returnValuesOnConditionCheckFailure } = this.#options;
    // Deep-copy the action, because every retry must send the same request even if the caller mutates its objects
    // (T13).
    const wire = structuredClone(toWire({ returnValuesOnConditionCheckFailure, ...part }));
    this.#parts.push(kind === undefined ? wire : { [kind]: wire });
  }

  commit(): Promise<Json> {
    this.#isSubmitted = true;
    this.#commit ??= this.#request.run(this.#options.timeoutMs).catch((error: unknown) => {
      this.#commit = undefined;
      throw error;
    });
    return this.#commit;
  }
}
