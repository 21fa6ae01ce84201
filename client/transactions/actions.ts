/** The parts of transactions. Members mean what they mean in requests for single items. */
import type { DeleteItemInput, GetItemInput, PutItemInput, UpdateItemInput } from "../requests.js";

type Action<Input> = Omit<Input, "returnValues" | "returnConsumedCapacity" | "consistentRead">;

export type PutAction = Action<PutItemInput>;
export type UpdateAction = Action<UpdateItemInput> & { readonly updateExpression: string };
export type DeleteAction = Action<DeleteItemInput>;
export type ConditionCheckAction = DeleteAction & { readonly conditionExpression: string };
export type GetAction = Action<GetItemInput>;

export interface TransactionOptions {
  /** The time for a commit with all its retries, in milliseconds. Default: the client's `requestTimeoutMs`. */
  readonly timeoutMs?: number;
  /**
   * Up to 36 characters. For 10 minutes, the same actions with the same token have no second effect, whichever process
   * commits them; other actions are refused with IdempotentParameterMismatchException. Default: a random one.
   */
  readonly clientRequestToken?: string;
  /** "ALL_OLD": the error carries the items whose conditions failed. An action's own setting wins. */
  readonly returnValuesOnConditionCheckFailure?: "NONE" | "ALL_OLD";
}
