/** The actions in a transaction. Their fields have the same meaning as in single-item requests. */
import type { DeleteItemInput, GetItemInput, PutItemInput, UpdateItemInput } from "../requests.js";

type Action<Input> = Omit<Input, "returnValues" | "returnConsumedCapacity" | "consistentRead">;

export type PutAction = Action<PutItemInput>;
export type UpdateAction = Action<UpdateItemInput> & { readonly updateExpression: string };
export type DeleteAction = Action<DeleteItemInput>;
export type ConditionCheckAction = DeleteAction & { readonly conditionExpression: string };
export type GetAction = Action<GetItemInput>;

export interface TransactionOptions {
  /** Timeout for a commit, including all retries. Defaults to the client's `requestTimeoutMs`. */
  readonly timeoutMs?: number;
  /**
   * Idempotency token, up to 36 characters. For 10 minutes, committing the same actions with the same token has no
   * further effect, even from another process. Different actions with that token fail with
   * IdempotentParameterMismatchException. Defaults to a random token.
   */
  readonly clientRequestToken?: string;
  /**
   * With "ALL_OLD", the error includes the items that failed their conditions. An action's own setting takes
   * precedence.
   */
  readonly returnValuesOnConditionCheckFailure?: "NONE" | "ALL_OLD";
}
