/** Transactions as their users see them. Nothing is sent, and nothing is locked, before `commit`. */
import { newId } from "../../core/system.js";
import type { NativeValue } from "../marshalling.js";
import { fromWire, statementOf, toWire, type Json } from "../request-shape.js";
import type { AnsweredItem } from "../requests.js";
import type * as actions from "./actions.js";
import { TransactionRequest, type TransactionSender } from "./transaction-request.js";

/**
 * Up to 100 actions, each on a different item, of which all take effect or none. Adding one throws TypeError if a value
 * cannot be stored, or once `commit` has been called.
 */
export class Transaction {
  readonly #draft: Draft;

  constructor(sender: TransactionSender, options: actions.TransactionOptions) {
    this.#draft = new Draft(sender, "TransactWriteItems", options);
  }

  put(action: actions.PutAction): this {
    this.#draft.add(action, "Put");
    return this;
  }

  update(action: actions.UpdateAction): this {
    this.#draft.add(action, "Update");
    return this;
  }

  delete(action: actions.DeleteAction): this {
    this.#draft.add(action, "Delete");
    return this;
  }

  /** A condition on an item that the transaction does not change. */
  conditionCheck(action: actions.ConditionCheckAction): this {
    this.#draft.add(action, "ConditionCheck");
    return this;
  }

  /**
   * Retries conflicts, throttling and lost responses within the client's retry policy, but never a failed condition.
   * Rejects with TransactionCanceledError, which names the actions that failed; with UnknownOutcomeError; or with another
   * CoveyError if the request was refused as a whole. After UnknownOutcomeError, call it again within 10 minutes to
   * learn the outcome: the transaction takes effect at most once.
   */
  async commit(): Promise<void> {
    await this.#draft.commit();
  }
}

/** Up to 100 PartiQL statements, each on a different item: either all are SELECT, or none is. */
export class SqlTransaction {
  readonly #draft: Draft;

  constructor(sender: TransactionSender, options: actions.TransactionOptions) {
    this.#draft = new Draft(sender, "ExecuteTransaction", options);
  }

  /** Adds a statement with values as parameters. Throws TypeError as the methods of `Transaction` do. */
  sql(texts: TemplateStringsArray, ...parameters: readonly NativeValue[]): this {
    this.#draft.add(statementOf(texts, parameters));
    return this;
  }

  /**
   * Resolves to the item of each SELECT in order, `undefined` where there is none; to an empty list for writes.
   * Retries and rejects as `Transaction.commit` does.
   */
  async commit(): Promise<(AnsweredItem | undefined)[]> {
    return itemsOf(await this.#draft.commit());
  }
}

/** See `CoveyClient.readTransaction`. */
export async function readTransaction(
  sender: TransactionSender,
  gets: readonly actions.GetAction[],
  timeoutMs: number | undefined,
): Promise<(AnsweredItem | undefined)[]> {
  const input = toWire({ transactItems: gets.map((get) => ({ get })) });
  return itemsOf(
    await new TransactionRequest(sender, { operation: "TransactGetItems", input }).run(timeoutMs),
  );
}

function itemsOf(response: Json): (AnsweredItem | undefined)[] {
  const { responses = [] } = fromWire(response) as { responses?: { item?: AnsweredItem }[] };
  return responses.map(({ item }) => item);
}

const LIST_MEMBER = { TransactWriteItems: "TransactItems", ExecuteTransaction: "TransactStatements" };

/** Gathers the parts of a request until it is first sent. */
class Draft {
  readonly #options: actions.TransactionOptions;
  readonly #parts: Json[] = [];
  readonly #request: TransactionRequest;
  #isSealed = false;
  /** The commit that is under way or has succeeded. */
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
    if (this.#isSealed) throw new TypeError("a transaction cannot be changed once commit has been called");
    const { returnValuesOnConditionCheckFailure } = this.#options;
    // A copy: every retry must send the same request, whatever the caller does with its objects (T13).
    const wire = structuredClone(toWire({ returnValuesOnConditionCheckFailure, ...part }));
    this.#parts.push(kind === undefined ? wire : { [kind]: wire });
  }

  commit(): Promise<Json> {
    this.#isSealed = true;
    this.#commit ??= this.#request.run(this.#options.timeoutMs).catch((error: unknown) => {
      this.#commit = undefined;
      throw error;
    });
    return this.#commit;
  }
}
